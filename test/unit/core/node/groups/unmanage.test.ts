import { describe, expect, it } from 'vitest';
import { inventoryOf, LoneNode, ms, vip } from '../lone-node.ts';

const monitoring = { intervalMs: 1000, intervalsMs: {}, failuresMax: 3, failureWindowMs: 60_000 };
const at = '2026-01-02T03:04:05Z';

function settled(): LoneNode {
  const node = LoneNode.settled({ monitoring });
  node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
  return node;
}

const unmanaged = (node = settled()): LoneNode => node.command({ verb: 'unmanage', group: 'vip', at });

describe('an unmanaged group', () => {
  it('is not monitored or restarted, and is flagged in every report and on disk', () => {
    const node = unmanaged().forget();
    node.answer = ({ action }) => (action === 'status' ? 'not-running' : 'done');
    node.pass(60_000);
    expect(node.operations).toEqual([]);
    expect(node.states).toBe('running stopped');
    const report = unmanaged().ofType('advertise').at(-1)!;
    expect(report.fields.find(({ name }) => name === 'pbgrp')?.value).toContain('r=node1:vip');
    expect(unmanaged().persisted('unmanaged.json')).toEqual([
      `{"unmanaged":[{"group":"vip","who":"root","at":"${at}"}]}`,
    ]);
  });

  it('ignores the result of a check that was in flight', () => {
    const node = settled();
    node.answer = ({ action }) => (action === 'status' ? 'hold' : 'done');
    node.pass(2000);
    const checks = [...node.held];
    expect(checks.length).toBeGreaterThan(0);
    unmanaged(node).forget();
    for (const check of checks) node.result(check, 'not-running');
    expect(node.operations).toEqual([]);
  });

  it('is neither handed over nor failed back, and a request for it alone is refused', () => {
    const node = unmanaged().command({ verb: 'standby', scope: 'all' }, 2);
    expect(node.replies).toContain('2 only-unmanaged final');
    expect(node.states).toBe('running stopped');
  });

  it('stays while other groups move', () => {
    const both = [vip, { ...vip, key: 'db' as typeof vip.key, index: 1 }];
    const node = LoneNode.settled({ monitoring, groups: both });
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    unmanaged(node).command({ verb: 'standby', scope: 'all' }, 2).asks('other', 'db');
    expect(node.states).toBe('running offered');
  });

  it('is not requested from a peer that reports it as unmanaged', () => {
    const node = LoneNode.settled({ monitoring });
    node.peerUnmanages('web');
    node.command({ verb: 'takeover', scope: 'all' }, 3);
    expect(node.replies).toContain('3 unmanaged-at-peer final');
    node.command({ verb: 'manage', group: 'web' }, 4).command({ verb: 'unmanage', group: 'web', at }, 5);
    expect(node.replies).toContain('4 manage-at-peer final');
    expect(node.replies).toContain('5 unmanage-at-peer final');
  });
});

describe('the end of unmanage', () => {
  it('manage checks every resource at once, and restarts those that have stopped', () => {
    const node = unmanaged(settled().pass(3000)).forget();
    node.answer = ({ action, index }) => (action === 'status' ? (index === 1 ? 'not-running' : 'running') : 'done');
    node.command({ verb: 'manage', group: 'vip' }, 2);
    expect(node.replies).toEqual(['2 ok final']);
    expect(node.operations.slice(0, 4)).toEqual(['status vip#0', 'status vip#1', 'stop vip#1', 'start vip#1']);
    expect(node.persisted('unmanaged.json')).toEqual(['{"unmanaged":[]}']);
  });

  it('manage checks even if monitoring is off', () => {
    const node = LoneNode.settled();
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    unmanaged(node).forget().command({ verb: 'manage', group: 'vip' });
    expect(node.operations).toEqual(['status vip#0', 'status vip#1']);
    expect(node.forget().pass(60_000).operations).toEqual([]);
  });

  it('a node that stops hands the group over like any other', () => {
    const node = unmanaged().forget();
    node.dispatch({ type: 'stopRequested' });
    expect(node.operations).toEqual(['stop vip#1', 'stop vip#0']);
    expect(node.logged).toContain('unmanage-over');
    expect(node.states).toBe('offered offered');
  });

  it('a stall releases the group although it is unmanaged, because the peer may have taken it', () => {
    const node = unmanaged().forget();
    node.dispatch({ type: 'stall', gapUs: ms(1000) });
    expect(node.states.split(' ')[0]).toBe('stopped');
    expect(node.state.groups[0]!.unmanaged).toBeUndefined();
  });
});

describe('the request', () => {
  it('is refused for a group that does not run here', () => {
    const node = settled();
    node.command({ verb: 'unmanage', group: 'web', at }, 1).command({ verb: 'unmanage', group: 'nothing', at }, 2);
    node.command({ verb: 'manage', group: 'vip' }, 3);
    expect(node.replies).toEqual(['1 unmanage-at-peer final', '2 no-such-group final', '3 not-unmanaged final']);
    node.peerReports({ web: 'stopped' }).command({ verb: 'unmanage', group: 'web', at }, 4);
    expect(node.replies.at(-1)).toBe('4 unmanage-not-running final');
  });

  it('survives a restart of the daemon, but only for adopted groups', () => {
    const record = [{ group: 'vip', who: 'root', at }];
    const adopted = new LoneNode({ monitoring });
    adopted.boot(
      { adopted: true, inventory: inventoryOf(vip), lastBeatUs: adopted.nowUs - ms(10) },
      { unmanaged: record },
    );
    expect(adopted.state.groups[0]!.unmanaged).toEqual({ who: 'root', at });
    const fresh = new LoneNode({ monitoring }).boot({}, { unmanaged: record });
    expect(fresh.state.groups[0]!.unmanaged).toBeUndefined();
    expect(fresh.persisted('unmanaged.json')).toEqual(['{"unmanaged":[]}']);
  });
});
