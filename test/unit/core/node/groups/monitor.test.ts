import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../../src/core/base/types.ts';
import type { MonitoringOptions } from '../../../../../src/core/config/resources/monitoring.ts';
import type { OperationOutcome } from '../../../../../src/core/node/agents.ts';
import { answering, inventoryOf, LoneNode, ms, node1, resourceOf, vip, wordsOf } from '../lone-node.ts';

/** Checks every second. 10.0.0.1 and the first service are staggered within that interval. */
const monitoring: MonitoringOptions = { intervalMs: 1000, intervalsMs: {}, failuresMax: 3, failureWindowMs: 60_000 };

/** Returns a node on which `vip` runs. Every status check succeeds, unless a test sets another result in `outcomes`. */
function watched(
  changes: Partial<MonitoringOptions> = {},
): LoneNode & { outcomes: Record<string, OperationOutcome | 'hold'> } {
  const node = new LoneNode({ monitoring: { ...monitoring, ...changes } });
  const outcomes: Record<string, OperationOutcome | 'hold'> = {};
  // A restart repairs a failed resource.
  node.answer = (operation) => {
    const key = `${operation.group}#${operation.index}`;
    if (operation.action === 'status')
      return node.states === 'stopped stopped' ? 'not-running' : (outcomes[key] ?? ('running' as const));
    return outcomes[wordsOf(operation)] ?? 'done';
  };
  node.boot().heard().peerReports({ web: 'running' }).peerReports().forget();
  return Object.assign(node, { outcomes });
}

const restartsOf = (node: LoneNode): string[] => node.operations.filter((words) => !words.startsWith('status'));

describe('monitoring', () => {
  it('checks every resource right after its start, and then once in each interval at staggered times', () => {
    const node = watched().pass(30_000);
    const asked = node.operations.filter((words) => words === 'status vip#1');
    expect(asked.length).toBeGreaterThanOrEqual(29);
    expect(asked.length).toBeLessThanOrEqual(31);
    const watches = node.state.groups[0]!.monitor.watches;
    expect(watches.map(({ dueUs }) => dueUs)).not.toContain(undefined);
    expect(watches[0]!.dueUs).not.toBe(watches[1]!.dueUs);
    expect(node.states).toBe('running stopped');
  });

  it('is off with an interval of 0, which can be set for one resource, group or type', () => {
    expect(watched({ intervalMs: 0 }).pass(5000).operations).toEqual([]);
    for (const name of ['apache', '10.0.0.1', 'IPaddr', 'vip']) {
      const asked = new Set(
        watched({ intervalsMs: { [name]: 0 } })
          .forget()
          .pass(5000).operations,
      );
      const rest = name === 'vip' ? [] : name === 'apache' ? ['status vip#0'] : ['status vip#1'];
      expect([...asked], name).toEqual(rest);
    }
  });

  it('runs at most four checks at a time, and the next as soon as a result arrives', () => {
    const many = {
      ...vip,
      resources: nonEmpty(Array.from({ length: 9 }, (_, index) => resourceOf(`service${index}`))),
    };
    const node = new LoneNode({ groups: [many], monitoring });
    node.answer = ({ action }) => (action !== 'status' ? 'done' : node.states === 'unknown' ? 'not-running' : 'hold');
    node.boot().heard().peerReports().peerReports();
    expect(node.states).toBe('running');
    expect(node.held.map(wordsOf)).toEqual(['status vip#0', 'status vip#1', 'status vip#2', 'status vip#3']);
    node.pass(10_000);
    expect(node.held).toHaveLength(4);
    node.result(node.held[0]!, 'running');
    expect(node.held.map(wordsOf)).toContain('status vip#4');
    expect(node.held).toHaveLength(4);
  });
});

describe('a failed resource', () => {
  it('is restarted here with everything to its right, and nothing to its left', () => {
    const node = watched().pass(2000).forget();
    node.outcomes['vip#1'] = 'not-running';
    node.answer = ((usual) => (operation) => {
      if (operation.action === 'start') delete node.outcomes['vip#1'];
      return usual(operation);
    })(node.answer);
    node.pass(1500);
    expect(restartsOf(node)).toEqual(['stop vip#1', 'start vip#1']);
    expect(node.evidence).toEqual(['vip#1 heldHere']);
    expect(node.states).toBe('running stopped');
    expect(node.logged).toContain('resource-failed');
    expect(node.state.groups[0]!.monitor).toMatchObject({ restarts: 1, failures: [expect.any(Number)] });
  });

  it('restarts the resources to its right in order', () => {
    const node = watched().pass(2000).forget();
    node.outcomes['vip#0'] = 'not-running';
    node.answer = ((usual) => (operation) => {
      if (operation.action === 'start') node.outcomes['vip#0'] = 'running';
      return usual(operation);
    })(node.answer);
    node.pass(1500);
    expect(restartsOf(node)).toEqual(['stop vip#1', 'stop vip#0', 'start vip#0', 'start vip#1']);
  });

  it('stays held in every report during the restart', () => {
    const node = watched().pass(2000).forget();
    node.outcomes['vip#0'] = 'not-running';
    node.outcomes['stop vip#1'] = 'hold';
    node.outcomes['stop vip#0'] = 'hold';
    node.outcomes['start vip#0'] = 'hold';
    node.pass(1500);
    const states = [node.states];
    for (let step = 0; step < 4 && node.held.length > 0; step++) {
      node.result(node.held[0]!, 'done');
      states.push(node.states);
    }
    expect(states).toEqual(['starting stopped', 'starting stopped', 'starting stopped', 'running stopped']);
  });

  it('whose restart fails has its whole group stopped and offered to the peer', () => {
    const node = watched().pass(2000).forget();
    node.outcomes['vip#1'] = 'not-running';
    node.outcomes['start vip#1'] = 'failed';
    node.pass(1500);
    expect(restartsOf(node)).toEqual(['stop vip#1', 'start vip#1', 'stop vip#1', 'stop vip#0']);
    expect(node.states).toBe('startFailed stopped');
  });

  it.each(['stopFailed', 'running'] as const)(
    'is not restarted if the peer has reported meanwhile that the group may run there (%s)',
    (ownership) => {
      const node = watched().pass(2000).forget();
      node.outcomes['vip#1'] = 'not-running';
      node.outcomes['stop vip#1'] = 'hold';
      node.pass(1500);
      expect(restartsOf(node)).toEqual(['stop vip#1']);
      receiveReports(node, { vip: ownership });
      node.outcomes['stop vip#1'] = 'done';
      node.result(node.held[0]!, 'done');
      node.pass(5000);
      expect(restartsOf(node).filter((words) => words.startsWith('start'))).toEqual([]);
      expect(node.state.groups[0]!.lastFailure).toBe('the group may run on node2');
      expect(node.states.split(' ')[0]).toBe('startFailed');
    },
  );

  it('is not restarted while a silent peer, whose stop has failed, is not known to be off', () => {
    const node = watched().pass(2000).forget();
    node.outcomes['vip#1'] = 'not-running';
    node.outcomes['stop vip#1'] = 'hold';
    node.pass(1500);
    receiveReports(node, { vip: 'stopFailed' });
    node.silent().outcomes['stop vip#1'] = 'done';
    node.result(node.held[0]!, 'done');
    expect(restartsOf(node.pass(20_000)).filter((words) => words.startsWith('start vip'))).toEqual([]);
  });

  it('is given up at the failure limit within the window, and the peer may take it', () => {
    const node = watched().pass(2000).forget();
    node.outcomes['vip#1'] = 'not-running';
    node.pass(20_000);
    expect(restartsOf(node)).toEqual([
      'stop vip#1',
      'start vip#1',
      'stop vip#1',
      'start vip#1',
      'stop vip#1',
      'stop vip#0',
    ]);
    expect(node.states).toBe('startFailed stopped');
    expect(node.alarms).toContain('monitor-gave-up vip');
  });

  it('that neither node can run is reported as running nowhere until a cleanup', () => {
    const node = watched().pass(2000);
    node.outcomes['vip#1'] = 'not-running';
    node.pass(6000);
    receiveReports(node, { vip: 'startFailed' });
    expect(node.alarms).toContain('group-runs-nowhere vip');
    delete node.outcomes['vip#1'];
    node.command({ verb: 'cleanup', group: 'vip' });
    expect(node.alarms).toEqual([]);
    receiveReports(node);
    expect(node.states).toBe('running stopped');
  });

  it('is still restarted, at a limited rate, while the peer cannot take it', () => {
    const node = watched().pass(2000);
    node.silent().forget();
    node.outcomes['vip#1'] = 'not-running';
    node.pass(6000);
    const starts = () => node.operations.filter((words) => words === 'start vip#1').length;
    expect(starts()).toBe(2);
    expect(node.alarms).toContain('monitor-nobody-else vip');
    expect(node.states.split(' ')[0]).toBe('running');
    node.pass(50_000);
    // The pauses are 5, 10 and 20 s.
    expect(starts()).toBe(2 + 3);
    node.heard(true);
    receiveReports(node, { vip: 'stopped', web: 'stopped' });
    node.pass(60_000);
    expect(node.states.split(' ')[0]).toBe('startFailed');
  });

  it('is forgotten once its failure is outside the window', () => {
    const node = watched({ failureWindowMs: 5000 }).pass(2000);
    for (let time = 0; time < 6; time++) {
      node.outcomes['vip#1'] = 'not-running';
      node.pass(1100);
      node.outcomes['vip#1'] = 'running';
      node.pass(4000);
    }
    expect(node.states).toBe('running stopped');
    expect(node.state.groups[0]!.monitor.restarts).toBe(6);
  });
});

describe('results that are not failures', () => {
  it.each(['unknown', 'timeout'] as const)('%s: it is logged once, and nothing is done', (outcome) => {
    const node = watched().pass(2000).forget();
    node.outcomes['vip#1'] = outcome;
    node.pass(10_000);
    expect(restartsOf(node)).toEqual([]);
    expect(node.logged.filter((code) => code === 'status-unknown')).toHaveLength(1);
    node.outcomes['vip#1'] = 'running';
    node.pass(2000);
    expect(node.logged).toContain('status-known-again');
  });

  it('a script that reports "stopped" right after its start is logged once as unreliable, and ignored', () => {
    const only = new LoneNode({ monitoring, groups: [{ ...vip, resources: nonEmpty([resourceOf('apache')]) }] });
    only.boot().heard().peerReports().peerReports().pass(60_000);
    expect(only.states).toBe('running');
    expect(only.logged.filter((code) => code === 'status-unreliable')).toHaveLength(1);
    expect(restartsOf(only)).toEqual(['start vip#0']);
  });

  it('an unreliable status is trusted once it has reported "running"', () => {
    const fresh = new LoneNode({ monitoring, groups: [{ ...vip, resources: nonEmpty([resourceOf('apache')]) }] });
    let status: OperationOutcome = 'not-running';
    fresh.answer = ({ action }) => (action === 'status' ? status : 'done');
    fresh.boot().heard().peerReports().peerReports().pass(3000);
    status = 'running';
    fresh.pass(2000);
    expect(fresh.logged).toContain('status-reliable');
    status = 'not-running';
    fresh.forget().pass(1100);
    expect(restartsOf(fresh).slice(0, 2)).toEqual(['stop vip#0', 'start vip#0']);
  });

  it('a resource that has just been started is checked again before anything is done', () => {
    const node = watched().pass(2000).forget();
    node.outcomes['vip#1'] = 'not-running';
    node.pass(1000);
    expect(restartsOf(node)).toEqual(['stop vip#1', 'start vip#1']);
    expect(node.states).toBe('running stopped');
    node.outcomes['vip#1'] = 'running';
    node.pass(10_000);
    expect(restartsOf(node)).toEqual(['stop vip#1', 'start vip#1']);
  });

  it('the result of a check that was issued before the group moved', () => {
    const node = watched().pass(2000);
    node.outcomes['vip#1'] = 'hold';
    node.pass(1500);
    const late = node.held.find((operation) => wordsOf(operation) === 'status vip#1')!;
    node.command({ verb: 'standby', scope: 'all' }).asks('other', 'vip');
    expect(node.states).toBe('offered stopped');
    node.forget().result(late, 'not-running');
    expect(restartsOf(node)).toEqual([]);
  });

  it('any result while this node is not a member or is stalled', () => {
    const node = watched().pass(2000);
    node.dispatch({ type: 'stopRequested' });
    node.forget().pass(10);
    expect(node.operations.filter((words) => words.startsWith('status'))).toEqual([]);
  });
});

describe('a daemon that adopts a running group', () => {
  const adopt = (statusSeenRunning: boolean): LoneNode => {
    const node = new LoneNode({ monitoring, groups: [{ ...vip, key: groupKey('vip'), owner: node1 }] });
    const inventory = inventoryOf(vip).map((entry) => ({ ...entry, statusSeenRunning }));
    node.answer = answering({ 'status vip#0': 'running' });
    node.boot({ adopted: true, inventory, lastBeatUs: node.nowUs - ms(10) });
    return node.heard().peerReports().peerReports();
  };

  it('trusts at once a status that has reported "running" before', () => {
    const node = adopt(true).forget().pass(1000);
    expect(restartsOf(node)).toEqual(['stop vip#1', 'start vip#1']);
    expect(node.evidence).toEqual(['vip#1 heldHere']);
  });

  it('does not trust a status that has never reported "running"', () => {
    const node = adopt(false).forget().pass(1000);
    expect(restartsOf(node)).toEqual([]);
    expect(node.logged).toContain('status-unreliable');
  });
});

/** The peer keeps sending keepalives, and has acknowledged everything. */
function receiveReports(node: LoneNode, states: Parameters<LoneNode['peerReports']>[0] = {}): void {
  node.peerReports(states).peerReports();
}
