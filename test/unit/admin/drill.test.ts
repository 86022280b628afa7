/** Tests the plan, the rounds and the measurements of `pairbeat drill`, on a cluster model that the tests change. */
import { createServer } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { describe, expect, it, vi } from 'vitest';
import { type Probe, tcpProbe, watchAddresses } from '../../../src/admin/drill/address-watch.ts';
import { ClusterWatch } from '../../../src/admin/drill/cluster-watch.ts';
import { type CrmAccess, crmSwitchover } from '../../../src/admin/drill/crm-switchover.ts';
import { planDrill, type Round } from '../../../src/admin/drill/plan.ts';
import { type DrillParts, runDrill } from '../../../src/admin/drill/run-drill.ts';
import { recordOf } from '../../../src/cli/pairbeat/drill/drill-text.ts';
import type { CibSource } from '../../../src/client/cib-source.ts';
import { failure, success } from '../../../src/core/base/result.ts';
import type { ClusterModel, ClusterResource } from '../../../src/protocol/cluster-model.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';

const names = ['a', 'b'];

function resource(key: string, servingOn: string[], more: Partial<ClusterResource> = {}): ClusterResource {
  const stateOn = (name: string) =>
    ({ state: servingOn.includes(name) ? 'running' : 'stopped', failCount: 0 }) as const;
  const on = { a: stateOn('a'), b: stateOn('b') };
  const survivesLossOf = { a: { answer: 'yes' }, b: { answer: 'yes' } } as const;
  return { id: key, key, agent: 'Dummy', shouldRun: true, managed: true, servingOn, on, survivesLossOf, ...more };
}

const model = (...resources: ClusterResource[]): ClusterModel => ({
  nodes: names.map((name) => ({ name, online: true, standby: false, maintenance: false })),
  resources,
  verdict: { state: 'ok', canFailOver: true, reasons: [] },
});

const planOf = (cluster: ClusterModel, node?: string) =>
  planDrill({ node: 'a', nodes: [], cluster } as unknown as StatusReport, node);

const round: Round = { from: 'a', to: 'b', keys: ['web'], addresses: [] };

describe('the plan of a drill', () => {
  const both = model(
    resource('web', ['a'], { address: '192.0.2.1' }),
    resource('db', ['b']),
    resource('ping', names, { clone: 'pings' }),
    resource('off', [], { shouldRun: false }),
  );

  it('has a round for each node that serves something alone, or for the named node', () => {
    const rounds = [
      { ...round, addresses: ['192.0.2.1'] },
      { from: 'b', to: 'a', keys: ['db'], addresses: [] },
    ];
    expect(planOf(both)).toEqual(success({ mode: 'haresources', node: 'a', rounds }));
    expect(planOf(both, 'B')).toMatchObject({ value: { rounds: [rounds[1]] } });
    expect(planOf(both, 'c')).toMatchObject({ problem: { code: 'node-unknown' } });
    expect(planOf(model(resource('web', ['a'])), 'b')).toMatchObject({ problem: { code: 'drill-nothing-to-move' } });
  });

  it.each([
    ['ocf:heartbeat:pgsql', true, 'drill-manual-rejoin'],
    ['ocf:recipe:pgsql', true, 'drill-manual-rejoin'],
    ['ocf:heartbeat:pgsql', false, undefined],
    ['ocf:heartbeat:pgsqlms', true, undefined],
  ])('is refused only if the former primary needs a copy: %s, promotable %s', (agent, promotable, code) => {
    const plan = planOf(model(resource('db', ['a'], { agent, ...(promotable && { promotable }) })));
    expect(plan.ok ? undefined : plan.problem.code).toBe(code);
  });

  it.each<[string, ClusterModel]>([
    ['cannot fail over', { ...both, verdict: { state: 'degraded', canFailOver: false, reasons: [] } }],
    ['standby', { ...both, nodes: both.nodes.map((node) => ({ ...node, standby: node.name === 'b' })) }],
    ['not managed', model(resource('web', ['a'], { managed: false }))],
    ['starting', model(resource('web', [], { on: { a: { state: 'starting', failCount: 0 } } }))],
  ])('is refused: %s', (reason, cluster) => {
    const problem = { code: 'drill-not-ready', fields: { reason: expect.stringContaining(reason) } };
    expect(planOf(cluster)).toMatchObject({ problem });
  });
});

describe('the rounds of a drill', () => {
  type Scene = { cluster: ClusterModel; readonly interruption: AbortController };
  const moveTo = async (scene: Scene, node: string) => {
    scene.cluster = model(resource('web', []));
    await delay(60);
    scene.cluster = model(resource('web', [node]));
    await delay(60);
  };

  async function drill(leave: (scene: Scene) => unknown, more: Partial<DrillParts> = {}, home = 'a') {
    const scene = { cluster: model(resource('web', ['a'])), interruption: new AbortController() };
    const steps: string[] = [];
    const parts: DrillParts = {
      readCluster: async () => success(scene.cluster),
      switchoverOf: ({ watch }) => ({
        async leave() {
          steps.push('leave');
          return success(await leave(scene));
        },
        async comeBack() {
          steps.push('back');
          await moveTo(scene, home);
          return watch.next();
        },
      }),
      probe: tcpProbe(1),
      timeoutMs: 20_000,
      interrupted: scene.interruption.signal,
      onMove: () => {},
      ...more,
    };
    const result = await runDrill(parts, [round, round]);
    return { ...result, steps, codes: result.problems.map(({ code }) => code) };
  }

  it('measure both moves without an address, and never below the time without service', async () => {
    const result = await drill((scene) => moveTo(scene, 'b'));
    expect(result).toMatchObject({ codes: [], isRestored: true, steps: ['leave', 'back', 'leave', 'back'] });
    expect(result.moves.map(({ to }) => to)).toEqual(['b', 'a', 'b', 'a']);
    for (const { outageMs } of result.moves) expect(outageMs).toBeGreaterThanOrEqual(55);
  });

  const failed = resource('web', [], { on: { b: { state: 'stopped', failCount: 1 } } });
  it.each<[string, (scene: Scene) => unknown, Partial<DrillParts>]>([
    ['drill-resource-failed', (scene) => Object.assign(scene, { cluster: model(failed) }), {}],
    ['drill-interrupted', (scene) => scene.interruption.abort(), {}],
    ['drill-timeout', () => {}, { timeoutMs: 50 }],
    // A handover of haresources mode returns only when it is complete.
    ['drill-timeout', (scene) => moveTo(scene, 'b'), { timeoutMs: 50 }],
  ])('take the way back and end after %s', async (code, leave, more) => {
    expect(await drill(leave, more)).toMatchObject({
      codes: [code],
      steps: ['leave', 'back'],
      isRestored: true,
      moves: [],
    });
  });

  it('fail if the last way back is interrupted', async () => {
    const interruption = new AbortController();
    let moves = 0;
    const onMove = () => void (++moves === 4 && interruption.abort());
    const result = await drill((scene) => moveTo(scene, 'b'), { interrupted: interruption.signal, onMove });
    expect(result).toMatchObject({ codes: ['drill-interrupted'], isRestored: true });
  });

  it('fail if a resource is not back', async () => {
    const result = await drill((scene) => moveTo(scene, 'b'), {}, 'b');
    expect(result).toMatchObject({ codes: ['drill-not-restored'], isRestored: false });
  });

  it("keep an agent's output out of the public record", () => {
    const problems = [failure('resource-not-stopped', { resource: 'db::hunter2', reason: 'hunter2' }).problem];
    const plan = { mode: 'crm', node: 'a', rounds: [round] } as const;
    const record = recordOf(plan, tcpProbe(1), { moves: [], problems, isRestored: true });
    expect(record).toEqual({ outcome: 'failed', text: 'A step failed (resource-not-stopped).' });
  });
});

describe('the way back in crm mode', () => {
  const text = `<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.9"><configuration><crm_config/>
    <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
    <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
      <meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes></primitive></resources>
    <constraints><rsc_location id="cli-prefer-web" rsc="web" node="b" score="5"/></constraints>
    </configuration><status/></cib>`;

  /** `web` is sticky: it moves only away from a standby or a ban. The CIB stops it, so that the scheduler plans nothing. */
  async function goAndReturn(others: ClusterResource[], startsAtHome = true, cib = text, laterCib = cib) {
    const commits: string[] = [];
    const standbys: string[] = [];
    let web = resource('web', ['a']);
    const leave = (node: string): void => {
      if (node === 'a' || startsAtHome) web = resource('web', [node === 'a' ? 'b' : 'a']);
      else web = resource('web', [], { on: { a: { state: 'failed', failCount: 1 } } });
    };
    const source: CibSource = {
      name: 'the cluster',
      isLive: true,
      read: async () => success({ text: commits.at(-1) ?? (standbys.length === 0 ? cib : laterCib), base: '' }),
      async commit(committed) {
        commits.push(committed);
        if (committed.includes('pairbeat-drill-web')) leave('b');
        return success({ version: '' });
      },
    };
    const setStandby = async (node: string, value: string | undefined, lifetimeMs?: number) => {
      expect(lifetimeMs !== undefined).toBe(value === 'on');
      standbys.push(`${node} ${value ?? 'deleted'}`);
      return success(value === 'on' && leave(node));
    };
    const watch = new ClusterWatch(async () => success(model(web, ...others)), 20_000);
    const context = { round, before: model(web, ...others), watch };
    const switchover = crmSwitchover({ source, setStandby, banLifetimeMs: 60_000 }, context);
    const left = await switchover.leave();
    const back = await switchover.comeBack();
    watch.close();
    return { left, back, commits, standbys };
  }

  it('needs no commit if the peer runs nothing else', async () => {
    const standbys = ['a on', 'a deleted', 'b on', 'b deleted'];
    expect(await goAndReturn([])).toMatchObject({ back: { ok: true }, commits: [], standbys });
  });

  const standby = '<instance_attributes id="i"><nvpair id="s" name="standby" value="on"/></instance_attributes>';
  const transient = (id: number, name: string) =>
    `<status><node_state id="${id}" uname="${name}"><transient_attributes id="${id}">${standby}</transient_attributes></node_state></status>`;
  it.each([
    ['a', text.replace('<status/>', transient(1, 'a'))],
    ['b', text.replace('<status/>', transient(2, 'b'))],
    ['b', text.replace('uname="b"/>', `uname="b">${standby}</node>`)],
  ])('is not needed if somebody else, such as a second drill, has just put %s in standby', async (node, cib) => {
    const left = failure('drill-foreign-standby', { node });
    expect(await goAndReturn([], true, cib)).toMatchObject({ left, back: { ok: true }, standbys: [], commits: [] });
  });

  it("ends with the reason if a standby outlasts the drill's own", async ({ onTestFinished }) => {
    let nowMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    onTestFinished(() => clock.mockRestore());
    const before = model(resource('web', ['b']));
    const nodes = before.nodes.map((node) => ({ ...node, standby: node.name === 'a' }));
    const watch = new ClusterWatch(async () => {
      setImmediate(() => {
        nowMs += 4000;
      });
      return success({ ...before, nodes });
    }, 60_000);
    const back = await crmSwitchover({} as CrmAccess, { round, before, watch }).comeBack();
    watch.close();
    expect(back).toEqual(failure('drill-foreign-standby', { node: 'a' }));
  });

  it('keeps the value that somebody else has given the standby meanwhile', async () => {
    const changed = text.replace('<status/>', transient(1, 'a').replace('"on"', '"false"'));
    expect((await goAndReturn([], true, text, changed)).standbys).toEqual(['a on', 'b on', 'b deleted']);
  });

  it.each([true, false])("removes its expiring ban and keeps the user's move (the start works: %s)", async (works) => {
    const { back, commits, standbys } = await goAndReturn([resource('db', ['b'])], works);
    expect([back.ok, standbys, commits.length]).toEqual([works, ['a on', 'a deleted'], 2]);
    expect(commits[0]).toMatch(/cli-prefer-web.*pairbeat-drill-web.*-INFINITY.*date_expression/s);
    expect(commits[1]).toContain('cli-prefer-web');
    expect(commits[1]).not.toContain('pairbeat-drill');
  });
});

describe('the probing of addresses', () => {
  it('finds the gap, leaves out an address that never answered, and marks one that stays silent', async () => {
    const answering = new Set(['moves', 'vanishes']);
    let onLost = (): void => {};
    const open: Probe['open'] = (answered) => ({
      send: (address) => (answering.has(address) ? answered(address) : onLost()),
      close: () => {},
    });
    const end = await watchAddresses({ ...tcpProbe(1), everyMs: 2, patienceMs: 1000, open }, [...answering, 'never']);
    answering.clear();
    await new Promise<void>((resolve) => {
      onLost = resolve;
    });
    await delay(80);
    answering.add('moves');
    const outages = await end(true);
    expect(outages).toEqual([{ address: 'moves', outageMs: expect.any(Number) }, { address: 'vanishes' }]);
    expect(outages[0]?.outageMs).toBeGreaterThanOrEqual(75);
  });

  it('gets an answer from a TCP port that listens', async () => {
    const server = createServer((socket) => socket.destroy());
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = await new Promise((resolve) => {
      tcpProbe((server.address() as { port: number }).port)
        .open(resolve)
        .send('127.0.0.1');
    });
    server.close();
    expect(address).toBe('127.0.0.1');
  });
});
