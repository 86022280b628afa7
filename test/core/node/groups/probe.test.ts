import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../src/core/base/non-empty.ts';
import type { HostHello } from '../../../../src/core/node/agents.ts';
import type { ProbeResult } from '../../../../src/core/node/ownership/report-state.ts';
import { encodeProbeResult } from '../../../../src/core/node/ownership/state-letters.ts';
import { answering, inventoryOf, LoneNode, ms, vip } from '../lone-node.ts';

const firstStart = { firstStart: true, peerNeverHeard: true };

/** A node on which these run although no daemon has started them. */
function finding(running: readonly string[], self: 'node1' | 'node2' = 'node1'): LoneNode {
  const node = new LoneNode({ groups: [vip] }, self);
  node.answer = answering(Object.fromEntries(running.map((words) => [`status ${words}`, 'running'])));
  return node;
}

/** The peer has found something of vip as well. */
const foundThere = (result: ProbeResult | undefined): { readonly fields: Record<string, string> } => ({
  fields: { pbfnd: result === undefined ? '.' : encodeProbeResult(result) },
});

describe('what runs when the daemon starts, and the peer', () => {
  it('holds: it is stopped here, the address first, and the unit to disable is named', () => {
    const node = finding(['vip#0', 'vip#1']).boot().heard().says({ vip: 'running' });
    expect(node.changes).toEqual(['stop vip#1', 'stop vip#0']);
    expect(node.effects.findIndex(({ type }) => type === 'releaseAddresses')).toBeGreaterThan(-1);
    expect(node.states).toBe('stopped');
    const [found] = node.ofType('log').filter(({ message }) => message.code === 'found-running-at-boot');
    expect(found?.message.fields).toMatchObject({ group: 'vip', units: 'apache' });
  });

  it('holds, and it cannot be stopped here: an alarm says so', () => {
    const node = finding(['vip#1']);
    node.answer = answering({ 'status vip#1': 'running', 'stop vip#1': 'failed' });
    node.boot().heard().says({ vip: 'running' }).pass(1000);
    expect(node.states).toBe('stopFailed');
    expect(node.alarms).toContain('group-stop-failed vip');
  });

  it.each(['node1', 'node2'] as const)(
    'does not hold: %s keeps it without a stop, and starts what is missing',
    (self) => {
      const node = finding(['vip#1'], self).boot().heard().says();
      expect(node.changes.slice(0, 2)).toEqual(['start vip#0', 'start vip#1']);
      expect(node.evidence[0]).toBe('vip#0 peerConfirmedStopped');
      expect(node.states.split(' ')[0]).toBe('running');
    },
  );

  it('has not said yet whether it does: the group is held, known to the guardian, and left alone', () => {
    const node = finding(['vip#0']).boot().heard();
    expect([node.states, ...node.changes]).toEqual(['unknown']);
    expect(node.ofType('keep').flatMap(({ operations }) => operations.map(({ index }) => index))).toEqual([0]);
  });

  it('is never heard: it is released, for it may have it', () => {
    const node = finding(['vip#0', 'vip#1']).boot().pass(299);
    expect(node.changes).toEqual([]);
    expect(node.pass(1).changes).toEqual(['stop vip#1', 'stop vip#0']);
  });

  it('reads haresources otherwise and knows no such group: it is released', () => {
    const node = finding(['vip#0']).boot().heard();
    node.says({}, { groups: [] });
    expect(node.changes).toEqual(['stop vip#1', 'stop vip#0']);
  });
});

describe('what was found and ends by itself', () => {
  /** Beside a peer that does not answer yet, a daemon on its first start asks again after five seconds. */
  const untilAskedAgain = (node: LoneNode): LoneNode => node.boot({}, firstStart).heard();

  it('is stopped as well: the guardian was told of it, and would go on holding it', () => {
    const node = untilAskedAgain(finding(['vip#0']));
    expect(node.states).toBe('unknown');
    node.answer = answering({});
    node.pass(5000);
    expect([node.states, ...node.changes]).toEqual(['stopped', 'stop vip#1', 'stop vip#0']);
  });
});

describe('what both nodes find', () => {
  it.each<[string, readonly string[], ProbeResult, 'node1' | 'node2', boolean]>([
    ['the owner, if both have the address', ['vip#0', 'vip#1'], 'address', 'node1', true],
    ['not the other one, if both have the address', ['vip#0', 'vip#1'], 'address', 'node2', false],
    ['who has the address', ['vip#0', 'vip#1'], 'service', 'node2', true],
    ['not the owner without the address', ['vip#1'], 'address', 'node1', false],
  ])('%s keeps it', (_, running, theirs, self, keeps) => {
    const node = finding(running, self).boot().heard();
    node.says({ vip: 'unknown' }, foundThere('probing'));
    expect(node.changes).toEqual([]);
    node.says({ vip: 'unknown' }, foundThere(theirs));
    expect(node.changes).toEqual(keeps ? [] : ['stop vip#1', 'stop vip#0']);
    if (!keeps) return;
    // The other one lets go of it; until it has, nothing is started here.
    node.says({ vip: 'stopping' }, foundThere(undefined));
    expect(node.changes).toEqual([]);
    node.says({ vip: 'stopped' });
    expect(node.changes.slice(0, 2)).toEqual(['start vip#0', 'start vip#1']);
  });
});

it('is kept by the owner whose peer was faster, and is letting go of it already', () => {
  const node = finding(['vip#1']).boot().heard();
  node.says({ vip: 'stopping' }, foundThere('service'));
  expect([node.states, ...node.changes]).toEqual(['unknown']);
  node.says({ vip: 'stopped' });
  expect(node.changes.slice(0, 2)).toEqual(['start vip#0', 'start vip#1']);
});

it('is named to the peer until it has stopped', () => {
  const node = finding(['vip#1'], 'node2').boot().heard();
  node.answer = () => 'hold';
  node.says({ vip: 'unknown' }, foundThere('service'));
  expect(node.states).toBe('stopping');
  expect(node.ofType('advertise').at(-1)?.fields).toContainEqual({ name: 'pbfnd', value: 's' });
});

describe('the first start on a server that works already', () => {
  it('keeps a group whose address is here, and starts what is missing after initdead, on silence', () => {
    const node = finding(['vip#0']).boot({}, firstStart).pass(599);
    expect([node.states, ...node.changes]).toEqual(['unknown']);
    expect(node.alarms).toContain('found-running-kept vip');
    node.pass(1);
    expect(node.changes.slice(0, 2)).toEqual(['start vip#0', 'start vip#1']);
    expect(node.evidence[0]).toBe('vip#0 unprotected');
    expect(node.alarms).not.toContain('found-running-kept vip');
  });

  it('releases it as soon as another machine answers for the address', () => {
    const node = finding(['vip#0']);
    node.answer = () => 'hold';
    node.boot({}, firstStart);
    for (const operation of node.held)
      if (operation.action === 'status')
        node.result(operation, operation.index === 0 && operation.group === vip.key ? 'running' : 'not-running', {
          ...(operation.index === 0 && operation.group === vip.key ? { conflictWith: '02:00:00:00:00:09' } : {}),
        });
    expect(node.changes).toEqual(['stop vip#1']);
  });

  it('does not keep a service without its address, nor anything once a peer was ever heard', () => {
    expect(finding(['vip#1']).boot({}, firstStart).pass(300).changes).toEqual(['stop vip#1', 'stop vip#0']);
    const again = finding(['vip#0'])
      .boot({}, { ...firstStart, peerNeverHeard: false })
      .pass(300);
    expect(again.changes).toEqual(['stop vip#1', 'stop vip#0']);
  });

  it('goes on with that after a restart of the daemon within the deadtime', () => {
    const node = finding(['vip#0']);
    const inventory = inventoryOf(vip)
      .slice(0, 1)
      .map((entry) => ({ ...entry, found: true }));
    const hello: Partial<HostHello> = { adopted: true, inventory, lastBeatUs: node.nowUs - ms(50) };
    node.boot(hello, { peerNeverHeard: true }).pass(500);
    expect([node.states, ...node.changes]).toEqual(['unknown']);
  });
});

describe('what was found', () => {
  it('without what stands before it is stopped and started in order: a data base beside its file system', () => {
    const three = {
      ...vip,
      resources: nonEmpty([vip.resources[0]!, { ...vip.resources[1]!, written: 'fs', type: 'fs' }, vip.resources[1]!]),
    };
    const node = new LoneNode({ groups: [three] });
    node.answer = answering({ 'status vip#0': 'running', 'status vip#2': 'running' });
    node.boot().heard().says();
    expect(node.changes.slice(0, 3)).toEqual(['stop vip#2', 'stop vip#1', 'stop vip#0']);
    expect(node.logged).toContain('found-without-its-base');
  });

  it('is stopped by a node that leaves, or has stood still', () => {
    const leaving = finding(['vip#0']).boot();
    leaving.give({ type: 'stopRequested' });
    expect(leaving.changes).toEqual(['stop vip#1', 'stop vip#0']);
    const paused = finding(['vip#0']).boot();
    paused.give({ type: 'ownPause', gapUs: ms(400) });
    expect(paused.changes).toEqual(['stop vip#1', 'stop vip#0']);
  });

  it('is asked anew when the host dies over the questions', () => {
    const node = finding(['vip#0']);
    node.answer = () => 'hold';
    node.boot();
    for (const operation of [...node.held]) node.result(operation, 'unknown');
    node.give({ type: 'hostLost', reason: 'gone' });
    for (const operation of [...node.held]) node.result(operation, 'unknown');
    expect(node.states).toBe('unknown');
    node.answer = answering({ 'status vip#0': 'running' });
    node.give({
      type: 'hostReady',
      hello: { hostPid: 2, adopted: false, inventory: [], guardianActed: false, lastBeatUs: 0 },
    });
    expect(node.states).toBe('unknown');
  });
});
