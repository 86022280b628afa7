import { beforeEach, describe, expect, it } from 'vitest';
import { ocf } from '../../../../resource-agents/context.ts';
import type { SimulatedNode } from '../../../simulation/postgresql/node.ts';
import { copyOf, newDatabase } from '../../../simulation/postgresql/server.ts';
import { World } from '../../../simulation/postgresql/world.ts';

const never = '-INFINITY';
let a: SimulatedNode;
let b: SimulatedNode;

beforeEach(() => {
  [a, b] = new World().nodes;
});

const pass = (seconds: number): Promise<void> => a.world.pass(seconds);

async function start(...nodes: readonly SimulatedNode[]): Promise<void> {
  for (const node of nodes) await node.run('start');
  await pass(3);
}

async function expectRedundant(primary: SimulatedNode): Promise<void> {
  await pass(15);
  expect([primary.report.state, primary.peer.report.state]).toEqual(['synchronous', 'synchronous']);
  expect([primary.score, primary.peer.score, primary.server.commitsWait]).toEqual(['1000', '100', true]);
}

async function promote(node: SimulatedNode): Promise<void> {
  expect(await node.run('promote')).toEqual({ exitCode: ocf.success });
}

async function expectNotPromotable(node: SimulatedNode): Promise<void> {
  expect(node.score).toBe(never);
  expect((await node.run('promote')).exitCode).toBe(ocf.generic);
  expect(node.server.state).not.toBe('primary');
  node.facts.role = 'stopped';
}

describe('a new pair', () => {
  it('gets no primary until it has fencing', async () => {
    a.pair = b.pair = { hasFencing: false, isProtected: false };
    await start(a, b);
    expect(a.report.detail).toContain('needs a fence device');
    await expectNotPromotable(a);
    a.pair = b.pair = {};
    await pass(3);
    await promote(a);
  });

  it('reports the loss of its protection as such, although a failover needs an administrator', async () => {
    await start(a, b);
    await promote(a);
    await expectRedundant(a);
    a.pair = b.pair = { hasFencing: false, isProtected: false };
    await pass(15);
    for (const { report } of [a, b]) expect(report).toMatchObject({ state: 'failed', isUnprotected: true });
  });

  it('refuses to start if both instances could be promoted', async () => {
    a.facts.hasOnePrimary = false;
    expect(await a.run('start')).toEqual({
      exitCode: ocf.configured,
      reason: expect.stringContaining('promoted-max=1'),
    });
  });

  it('never starts or overwrites another database', async () => {
    b.server.data = newDatabase('2');
    await start(a, b);
    await expectNotPromotable(a);
    expect(await a.force()).toBeUndefined();
    await promote(a);
    await pass(30);
    expect([b.server.state, b.server.data.systemId, b.report.detail]).toEqual([
      'stopped',
      '2',
      expect.stringContaining('different databases'),
    ]);
    b.server.data = undefined;
    await expectRedundant(a);
  });

  it('releases commits when the replica ends during a slow change to synchronous commits', async () => {
    a.faults.add('slow checkpoint');
    await start(a, b);
    await promote(a);
    await pass(20);
    expect([a.server.commitsWait, b.score]).toEqual([true, never]);
    b.reboot();
    await pass(2);
    expect(a.server.commitsWait).toBe(false);
    await start(b);
    await pass(50);
    expect(b.score).toBe(never);
    await expectRedundant(a);
  });

  it('grants nothing while the record cannot be written', async () => {
    await start(a, b);
    a.faults.add('record');
    await promote(a);
    await pass(10);
    expect([b.score, a.report.detail]).toEqual([never, expect.stringContaining('cannot be written')]);
    a.faults.clear();
    await expectRedundant(a);
  });
});

describe('a redundant pair', () => {
  beforeEach(async () => {
    await start(a, b);
    await promote(a);
    await expectRedundant(a);
  });

  it('switches over, and the former primary has lost its score by then', async () => {
    await a.run('demote');
    expect(a.score).toBe(never);
    await promote(b);
    await expectRedundant(b);
  });

  it('waits with a demotion until a joining replica can take over', async () => {
    b.reboot();
    await pass(2);
    await b.run('start');
    await a.run('demote');
    await promote(b);
  });

  it('promotes the former primary again only after the replica has dropped its grant', async () => {
    await a.run('demote');
    b.faults.add('replication');
    await pass(10);
    expect([a.score, b.score]).toEqual(['10', '100']);
    await promote(a);
    expect(b.score).toBe(never);
  });

  it.each(['promotion', 'record'] as const)(
    'returns to the former primary if the %s fails on the replica',
    async (fault) => {
      b.faults.add(fault);
      await a.run('demote');
      expect((await b.run('promote')).exitCode).toBe(ocf.generic);
      await b.run('demote');
      await promote(a);
    },
  );

  it('continues alone after the timeout when replication is cut', async () => {
    b.faults.add('replication');
    await pass(3);
    expect([a.server.commitsWait, b.score]).toEqual([true, '100']);
    await pass(4);
    expect(a.server.commitsWait).toBe(false);
    a.reboot();
    await expectNotPromotable(b);
  });

  it('keeps commits waiting and the replica eligible with strict', async () => {
    a.parameters = { strict: 'true' };
    await a.run('monitor');
    b.faults.add('replication');
    await pass(60);
    expect([a.server.commitsWait, b.score]).toEqual([true, '100']);
  });

  it('keeps commits waiting until a silent peer is fenced', async () => {
    a.pair = { peerIs: 'lost' };
    b.reboot();
    await pass(60);
    expect([a.server.commitsWait, a.report.detail]).toEqual([true, expect.stringContaining('confirm-off')]);
    a.pair = { peerIs: 'ended' };
    await pass(2);
    expect(a.server.commitsWait).toBe(false);
  });

  it('releases commits before the replica stops', async () => {
    await b.run('stop');
    expect(a.server.commitsWait).toBe(false);
  });

  it('does not promote on silence after fencing was disabled', async () => {
    b.pair = { peerIs: 'lost', hasFencing: false };
    b.facts.role = 'unfenced';
    await pass(2);
    await expectNotPromotable(b);
  });

  it('keeps the grant for a new manager, but not for a new incarnation of the daemon', async () => {
    a.reboot();
    b.agent.killManager();
    b.daemon.attributes.clear();
    await b.run('monitor');
    await pass(2);
    expect(b.score).toBe('100');
    b.daemon.generation += 1;
    await pass(2);
    await expectNotPromotable(b);
  });

  it.each(['primary', 'replica'])('lets the %s wait for its peer after both have lost power', async (role) => {
    const first = role === 'primary' ? a : b;
    a.reboot();
    b.reboot();
    await start(first);
    expect(first.report.state).toBe('waiting');
    await expectNotPromotable(first);
    await start(first.peer);
    await promote(a);
    await expectRedundant(a);
  });

  it('does not take the answer of a reinstalled peer as proof', async () => {
    a.reboot();
    await promote(b);
    b.reboot();
    b.record = b.durableRecord = b.server.data = undefined;
    await start(a, b);
    await expectNotPromotable(a);
    expect(await a.force()).toBeUndefined();
    await promote(a);
    await expectRedundant(a);
  });

  it.each([{ created: 'later' }, { checkpoint: 1 }, { systemId: '2' }])(
    'does not vouch for a replaced directory (%o)',
    async (change) => {
      b.reboot();
      await pass(2);
      a.reboot();
      const original = a.server.data!;
      a.server.data = copyOf(original, change);
      await start(a);
      await expectNotPromotable(a);
      a.server.data = original;
      await pass(5);
      await promote(a);
    },
  );

  it('forces a stale copy only when the primary is known to be gone, which then follows it', async () => {
    b.faults.add('replication');
    await pass(10);
    expect(await b.force()).toBe('node1 is the primary.');
    a.reboot();
    b.faults.clear();
    b.pair = { peerIs: 'lost' };
    await pass(1);
    expect(await b.force()).toContain('may still be running');
    b.pair = {};
    expect(await b.force()).toBeUndefined();
    await promote(b);
    await start(a);
    await expectRedundant(b);
  });

  it.each([
    { kind: 'unresponsive', isStandby: false, reason: '' },
    { kind: 'refusing', isStandby: false, reason: '', cause: 'stopping' },
  ] as const)('fails the monitor of a primary that stays $kind, and keeps the replica eligible', async (symptom) => {
    // The first monitor sets the time after which a server counts as hung.
    await a.run('monitor');
    a.server.symptom = symptom;
    b.faults.add('replication');
    await pass(8);
    expect((await a.run('monitor')).exitCode).toBe(ocf.promoted);
    await pass(10);
    // A lower score would move the role before the cluster has counted and logged the failure.
    expect([(await a.run('monitor')).exitCode, a.score]).toEqual([ocf.generic, '1000']);
    await a.run('demote');
    expect([a.score, b.score]).toEqual([never, '100']);
  });

  it('neither fails a primary in a long crash recovery, nor gives up its replica', async () => {
    a.server.symptom = { kind: 'refusing', isStandby: false, reason: '', cause: 'starting' };
    b.faults.add('replication');
    await pass(120);
    expect([(await a.run('monitor')).exitCode, b.score]).toEqual([ocf.promoted, '100']);
  });

  it('finds a peer that has rebooted after the resource was renamed', async () => {
    a.facts.id = b.facts.id = 'shop';
    b.reboot();
    b.facts.name = 'shop';
    await start(b);
    await expectRedundant(a);
    expect(a.daemon.attributes.has('pairbeat-postgresql-db')).toBe(false);
  });

  it('reports a primary that refuses the manager, and still gives up its lost replica', async () => {
    a.server.symptom = { kind: 'refusing', isStandby: false, reason: 'No rule in pg_hba.conf.' };
    await pass(3);
    const { detail } = a.report;
    b.faults.add('replication');
    await pass(10);
    expect([detail, a.server.commitsWait]).toEqual([expect.stringContaining('pg_hba.conf'), false]);
    await pass(60);
    expect((await a.run('monitor')).exitCode).toBe(ocf.promoted);
  });

  it('reads a record again that was unreadable when the manager started', async () => {
    const { record } = a;
    a.agent.killManager();
    a.record = undefined;
    await a.run('monitor');
    a.record = record;
    b.reboot();
    await pass(5);
    expect(a.server.commitsWait).toBe(false);
  });

  it("fails a start without the daemon's facts only on that node, so that the primary is not stopped", async () => {
    b.reboot();
    b.pair = { instances: [] };
    expect((await b.run('start')).exitCode).toBe(ocf.generic);
  });

  it.each([true, false])(
    'fails a primary that nobody can log in to, if a replica can take over: %s',
    async (hasReplica) => {
      if (!hasReplica) b.reboot();
      a.server.symptom = { kind: 'refusing', isStandby: false, reason: '', loginFailure: 'could not open file' };
      await pass(5);
      expect((await a.run('monitor')).exitCode).toBe(ocf.promoted);
      await pass(15);
      expect((await a.run('monitor')).exitCode).toBe(hasReplica ? ocf.generic : ocf.promoted);
    },
  );

  it.each(['start', 'data'])('hands over after a power cut of both, if the primary has no %s', async (lack) => {
    a.reboot();
    b.reboot();
    if (lack === 'data') a.server.data = undefined;
    else a.faults.add('start');
    await start(a, b);
    await pass(20);
    expect([a.score, b.score]).toEqual([never, '100']);
    await promote(b);
    a.faults.clear();
    await expectRedundant(b);
  });

  it.each([{ created: 'later' }, { checkpoint: 1 }])(
    'does not hand over to a restored replica (%o)',
    async (change) => {
      a.reboot();
      b.reboot();
      a.faults.add('start');
      b.server.data = copyOf(b.server.data!, change);
      await start(a, b);
      // The restored copy replays its WAL, and so passes the recorded checkpoint.
      b.server.checkpoint();
      await pass(60);
      await expectNotPromotable(b);
    },
  );

  it('names the way to the other copy if the only current one does not start', async () => {
    b.reboot();
    await pass(2);
    a.reboot();
    a.faults.add('start');
    await start(a, b);
    await pass(20);
    expect(a.report).toMatchObject({
      state: 'failed',
      detail: expect.stringContaining('postgresql promote" on node2'),
    });
    a.reboot();
    expect(await b.force()).toBeUndefined();
    await promote(b);
  });

  it('reports an error in the configuration before it matters, and then that commits wait', async () => {
    a.server.configurationError = b.server.configurationError = 'syntax error in line 9';
    await pass(2);
    for (const node of [a, b])
      expect(node.report).toMatchObject({ state: 'failed', detail: expect.stringContaining('line 9') });
    b.reboot();
    await pass(3);
    expect(a.report.detail).toMatch(/^Commits wait.*line 9/);
    a.server.configurationError = undefined;
    await pass(3);
    expect(a.server.commitsWait).toBe(false);
  });

  it("lets the replica's own reason prevail in the status", async () => {
    b.faults.add('replication');
    await pass(14);
    expect([a.report.state, b.report]).toMatchObject(['catching-up', { state: 'disconnected', detail: 'It failed.' }]);
  });

  it('does not count the time in which both disks stall as a hang', async () => {
    await a.run('monitor');
    a.server.symptom = { kind: 'unresponsive', isStandby: false, reason: '' };
    // The simulated link returns the peer's attributes for both nodes.
    b.daemon.setAttribute('#host-sickness', JSON.stringify({ kind: 'hungDisk', cause: '', stage: 'sick' }));
    b.daemon.exchange();
    await pass(60);
    expect((await a.run('monitor')).exitCode).toBe(ocf.promoted);
    b.daemon.setAttribute('#host-sickness', undefined);
    b.daemon.exchange();
    await pass(25);
    expect((await a.run('monitor')).exitCode).toBe(ocf.generic);
  });

  it('restarts a hung replica', async () => {
    b.server.symptom = { kind: 'unresponsive', isStandby: true, reason: '' };
    await pass(10);
    await expectRedundant(a);
  });

  it('revokes the grant when synchronous commits are overridden', async () => {
    a.faults.add('slow checkpoint');
    a.server.configure('overridden');
    await pass(2);
    expect([a.server.commitsWait, b.score]).toEqual([true, never]);
  });

  it('does not adopt an outdated primary that was started at boot', async () => {
    a.reboot();
    await promote(b);
    b.reboot();
    a.server.becomeWritable();
    Object.assign(a.facts, { state: 'unknown', role: 'unknown' });
    expect((await a.run('monitor')).exitCode).toBe(ocf.success);
    Object.assign(a.facts, { state: 'started', role: 'stopped' });
    await pass(5);
    await expectNotPromotable(a);
  });

  it.each(['stopped', 'primary'] as const)(
    'leaves an unmanaged replica %s, and repairs it afterwards',
    async (server) => {
      b.facts.isManaged = false;
      if (server === 'stopped') b.server.kill();
      else b.server.becomeWritable();
      await pass(60);
      expect([b.server.state, b.score, a.server.commitsWait]).toEqual([server, never, false]);
      b.facts.isManaged = true;
      await expectRedundant(a);
    },
  );
});
