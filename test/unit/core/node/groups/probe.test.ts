import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../../src/core/base/non-empty.ts';
import type { HostHello } from '../../../../../src/core/node/agents.ts';
import type { ProbeResult } from '../../../../../src/core/node/ownership/report-state.ts';
import { encodeProbeResult } from '../../../../../src/core/node/ownership/state-letters.ts';
import { answering, inventoryOf, LoneNode, ms, vip } from '../lone-node.ts';

const firstStart = { firstStart: true, peerNeverHeard: true };

/** Returns a node on which these resources run although no daemon has started them. */
function finding(running: readonly string[], self: 'node1' | 'node2' = 'node1'): LoneNode {
  const node = new LoneNode({ groups: [vip] }, self);
  node.answer = answering(Object.fromEntries(running.map((words) => [`status ${words}`, 'running'])));
  return node;
}

/** The report fields of a peer whose own probe of vip has this result. */
const peerProbeFields = (result: ProbeResult | undefined): { readonly fields: Record<string, string> } => ({
  fields: { pbfnd: result === undefined ? '.' : encodeProbeResult(result) },
});

describe('a group that already runs when the daemon starts', () => {
  it('is stopped, address first, if the peer holds it, and the log names the unit to disable', () => {
    const node = finding(['vip#0', 'vip#1']).boot().heard().peerReports({ vip: 'running' });
    expect(node.changes).toEqual(['stop vip#1', 'stop vip#0']);
    expect(node.effects.findIndex(({ type }) => type === 'releaseAddresses')).toBeGreaterThan(-1);
    expect(node.states).toBe('stopped');
    const [found] = node.ofType('log').filter(({ message }) => message.code === 'found-running-at-boot');
    expect(found?.message.fields).toMatchObject({ group: 'vip', units: 'apache' });
  });

  it('raises an alarm if the peer holds it and it cannot be stopped here', () => {
    const node = finding(['vip#1']);
    node.answer = answering({ 'status vip#1': 'running', 'stop vip#1': 'failed' });
    node.boot().heard().peerReports({ vip: 'running' }).pass(1000);
    expect(node.states).toBe('stopFailed');
    expect(node.alarms).toContain('group-stop-failed vip');
  });

  it.each(['node1', 'node2'] as const)(
    'is kept by %s without a stop if the peer does not hold it, and missing resources are started',
    (self) => {
      const node = finding(['vip#1'], self).boot().heard().peerReports();
      expect(node.changes).toEqual(['start vip#0']);
      expect(node.evidence[0]).toBe('vip#0 peerConfirmedStopped');
      expect(node.states.split(' ')[0]).toBe('running');
    },
  );

  it('is held, recorded for the guardian and not touched until the peer has reported', () => {
    const node = finding(['vip#0']).boot().heard();
    expect([node.states, ...node.changes]).toEqual(['unknown']);
    expect(node.ofType('keep').flatMap(({ operations }) => operations.map(({ index }) => index))).toEqual([0]);
  });

  it('is stopped if the peer is never seen, because the peer may hold it', () => {
    const node = finding(['vip#0', 'vip#1']).boot().pass(299);
    expect(node.changes).toEqual([]);
    expect(node.pass(1).changes).toEqual(['stop vip#1', 'stop vip#0']);
  });

  it('is stopped if the haresources of the peer has no such group', () => {
    const node = finding(['vip#0']).boot().heard();
    node.peerReports({}, { groups: [] });
    expect(node.changes).toEqual(['stop vip#1', 'stop vip#0']);
  });
});

describe('a probed group that exits by itself', () => {
  /** While the peer has not reported, a daemon on its first start probes again after five seconds. */
  const bootUntilReprobe = (node: LoneNode): LoneNode => node.boot({}, firstStart).heard();

  it('is stopped anyway, because it would otherwise stay in the inventory of the guardian', () => {
    const node = bootUntilReprobe(finding(['vip#0']));
    expect(node.states).toBe('unknown');
    node.answer = answering({});
    node.pass(5000);
    expect([node.states, ...node.changes]).toEqual(['stopped', 'stop vip#1', 'stop vip#0']);
  });
});

describe('a group that both nodes find running', () => {
  it.each<[string, readonly string[], ProbeResult, 'node1' | 'node2', boolean]>([
    ['the owner, if both have the address', ['vip#0', 'vip#1'], 'address', 'node1', true],
    ['not the other one, if both have the address', ['vip#0', 'vip#1'], 'address', 'node2', false],
    ['who has the address', ['vip#0', 'vip#1'], 'service', 'node2', true],
    ['not the owner without the address', ['vip#1'], 'address', 'node1', false],
  ])('%s keeps it', (_, running, theirs, self, keeps) => {
    const node = finding(running, self).boot().heard();
    node.peerReports({ vip: 'unknown' }, peerProbeFields('probing'));
    expect(node.changes).toEqual([]);
    node.peerReports({ vip: 'unknown' }, peerProbeFields(theirs));
    expect(node.changes).toEqual(keeps ? [] : ['stop vip#1', 'stop vip#0']);
    if (!keeps) return;
    // The peer releases it, and nothing starts here until that is done.
    node.peerReports({ vip: 'stopping' }, peerProbeFields(undefined));
    expect(node.changes).toEqual([]);
    node.peerReports({ vip: 'stopped' });
    expect([node.states, ...node.changes]).toEqual(['running', 'announce vip#0']);
  });
});

describe('the copy that the cluster started', () => {
  const inventory = inventoryOf(vip).map((entry) => ({ ...entry, state: 'unknown' as const, wasRunning: true }));

  it.each([
    ['stays if the peer has a stray one', { pbrank: '1' }, 'unknown'],
    ['yields to the owner if that runs an older release, which waits for that', {}, 'stopped'],
  ])('%s', (_, rank, expected) => {
    const node = finding(['vip#0', 'vip#1'], 'node2').boot({ inventory }).heard();
    node.peerReports({ vip: 'unknown' }, { fields: { pbfnd: 'a', ...rank } });
    expect(node.states).toBe(expected);
  });

  it('stays although the stray copy answers for the address, which is then announced', () => {
    const node = finding([]);
    node.answer = () => 'hold';
    node.boot({ inventory }).heard().peerReports({ vip: 'unknown' }, peerProbeFields('probing'));
    for (const operation of [...node.held]) node.result(operation, 'running', { conflictWith: '02:00:00:00:00:09' });
    node.peerReports({ vip: 'stopped' });
    expect([node.states, ...node.changes]).toEqual(['running', 'announce vip#0']);
  });

  it.each([
    [{ kind: 'crash' }, '100'],
    [{ kind: 'stop', atUs: 1 }, undefined],
  ] as const)('after the end %j of all processes, finds the attribute %s', (end, value) => {
    const left = { attributes: [{ name: 'pingd', value: '100' }], predecessor: { beganUs: 0, followedUs: 2, end } };
    expect(finding(['vip#0']).boot({ inventory }, left).state.attributes.own.get('pingd')).toBe(value);
  });
});

it('the owner keeps a group that its faster peer is already releasing', () => {
  const node = finding(['vip#1']).boot().heard();
  node.peerReports({ vip: 'stopping' }, peerProbeFields('service'));
  expect([node.states, ...node.changes]).toEqual(['unknown']);
  node.peerReports({ vip: 'stopped' });
  expect(node.changes).toEqual(['start vip#0']);
});

it('the probe result stays in the report until the group has stopped', () => {
  const node = finding(['vip#1'], 'node2').boot().heard();
  node.answer = () => 'hold';
  node.peerReports({ vip: 'unknown' }, peerProbeFields('service'));
  expect(node.states).toBe('stopping');
  expect(node.ofType('advertise').at(-1)?.fields).toContainEqual({ name: 'pbfnd', value: 's' });
});

describe('the first start on a server that is already in service', () => {
  it('keeps a group whose address is here, and starts the missing resources after initdead, unfenced', () => {
    const node = finding(['vip#0']).boot({}, firstStart).pass(599);
    expect([node.states, ...node.changes]).toEqual(['unknown']);
    expect(node.alarms).toContain('found-running-kept vip');
    node.pass(1);
    expect(node.changes).toEqual(['announce vip#0', 'start vip#1']);
    expect(node.evidence[0]).toBe('vip#1 unprotected');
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

  it('does not keep a service without its address, nor anything once a peer has ever been seen', () => {
    expect(finding(['vip#1']).boot({}, firstStart).pass(300).changes).toEqual(['stop vip#1', 'stop vip#0']);
    const again = finding(['vip#0'])
      .boot({}, { ...firstStart, peerNeverHeard: false })
      .pass(300);
    expect(again.changes).toEqual(['stop vip#1', 'stop vip#0']);
  });

  it('continues the probe after a restart of the daemon within the deadtime', () => {
    const node = finding(['vip#0']);
    const inventory = inventoryOf(vip)
      .slice(0, 1)
      .map((entry) => ({ ...entry, found: true }));
    const hello: Partial<HostHello> = { adopted: true, inventory, lastBeatUs: node.nowUs - ms(50) };
    node.boot(hello, { peerNeverHeard: true }).pass(500);
    expect([node.states, ...node.changes]).toEqual(['unknown']);
  });
});

describe('a group that was found running', () => {
  it('is stopped and started in order if a dependency is missing, such as the file system of a database', () => {
    const three = {
      ...vip,
      resources: nonEmpty([vip.resources[0]!, { ...vip.resources[1]!, written: 'fs', type: 'fs' }, vip.resources[1]!]),
    };
    const node = new LoneNode({ groups: [three] });
    node.answer = answering({ 'status vip#0': 'running', 'status vip#2': 'running' });
    node.boot().heard().peerReports();
    expect(node.changes.slice(0, 3)).toEqual(['stop vip#2', 'stop vip#1', 'stop vip#0']);
    expect(node.logged).toContain('found-without-its-base');
  });

  it('is stopped by a node that leaves or has stalled', () => {
    const leaving = finding(['vip#0']).boot();
    leaving.dispatch({ type: 'stopRequested' });
    expect(leaving.changes).toEqual(['stop vip#1', 'stop vip#0']);
    const paused = finding(['vip#0']).boot();
    paused.dispatch({ type: 'stall', gapUs: ms(400) });
    expect(paused.changes).toEqual(['stop vip#1', 'stop vip#0']);
  });

  it('is probed again if the agent host dies during the probe', () => {
    const node = finding(['vip#0']);
    node.answer = () => 'hold';
    node.boot();
    for (const operation of [...node.held]) node.result(operation, 'unknown');
    node.dispatch({ type: 'hostLost', reason: 'gone' });
    for (const operation of [...node.held]) node.result(operation, 'unknown');
    expect(node.states).toBe('unknown');
    node.answer = answering({ 'status vip#0': 'running' });
    node.dispatch({
      type: 'hostReady',
      hello: { hostPid: 2, adopted: false, inventory: [], guardianActed: false, lastBeatUs: 0 },
    });
    expect(node.states).toBe('unknown');
  });
});
