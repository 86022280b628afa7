/** Reloads of haresources on one node or on both, with a peer whose resource lists are the same or different. */

import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../../src/core/base/types.ts';
import type { GroupConfiguration } from '../../../../../src/core/config/configuration.ts';
import { planChange } from '../../../../../src/core/node/groups/change-plan.ts';
import { reportedLists } from '../../../../../src/core/node/groups/reservations.ts';
import { digestOfLists, resourceId, toReportedResources } from '../../../../../src/core/node/groups/resource-lists.ts';
import { conditionProblems } from '../../../../../src/core/node/status/condition.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { inventoryOf, LoneNode, ms, node1, nodeOptions, resourceOf, vip, web } from '../lone-node.ts';

const second = resourceOf('10.0.0.2');
const nfs = resourceOf('nfs');
const withSecond: GroupConfiguration = { ...vip, resources: nonEmpty([vip.resources[0]!, second, vip.resources[1]!]) };

function reread(node: LoneNode, groups: readonly GroupConfiguration[]): LoneNode {
  node.dispatch({ type: 'reconfigure', settings: nodeOptions('node1', { groups }) });
  return node;
}

/** Sends a peer report with these resource lists, for the groups of the node under test and in their order. */
function reportLists(node: LoneNode, groups: readonly GroupConfiguration[], ack = node.state.reportVersion): LoneNode {
  const said = groups.map((group) => ({ key: group.key, resources: toReportedResources(group.resources, []) }));
  const statements = said.map(({ key, resources }) => ({
    key,
    ownership: key === 'web' || key === 'early' ? ('running' as const) : ('stopped' as const),
    takenUnfenced: false,
    owner: groups.find((group) => group.key === key)!.owner,
    resources,
  }));
  return node.peerReports({}, { groups: statements, lists: digestOfLists(said), ack });
}

describe('a resource that a reload adds', () => {
  it('is started at its position at once if no peer could have it, and nothing else is touched', () => {
    const node = LoneNode.settled().silent().forget();
    reread(node, [withSecond, web]);
    expect(node.operations).toEqual(['start vip#1']);
    expect(node.evidence).toEqual(['vip#1 heldHere']);
    expect(node.state.groups[0]!.configuration.resources).toEqual(withSecond.resources);
    expect(node.ofType('regroup')).toMatchObject([{ group: 'vip', resources: withSecond.resources }]);
  });

  it('is started once the peer has acknowledged the reservation', () => {
    const node = LoneNode.settled();
    reportLists(node, [vip, web]).forget();
    reread(node, [withSecond, web]);
    expect(node.operations).toEqual([]);
    reportLists(node, [vip, web], node.state.reportVersion - 1);
    expect(node.operations).toEqual([]);
    reportLists(node, [vip, web]);
    expect(node.operations).toEqual(['start vip#1']);
  });

  it('is not started while the peer has it in another group, which is reported, and starts once the peer releases it', () => {
    const node = LoneNode.settled();
    const both = { ...web, resources: nonEmpty([...web.resources, second]) };
    reportLists(node, [vip, both]);
    reread(node.forget(), [withSecond, web]);
    reportLists(node, [vip, both]);
    expect(node.operations).toEqual([]);
    expect(node.alarms).toEqual(['resource-elsewhere vip 10.0.0.2']);
    reportLists(node, [vip, web]);
    expect(node.operations).toEqual([]);
    reportLists(node, [vip, web]);
    expect(node.operations).toEqual(['start vip#1']);
    expect(node.alarms).toEqual([]);
  });
});

it('is not started because of a digest that matches only in the middle of the change', () => {
  const before = { ...web, resources: nonEmpty([...web.resources, second]) };
  const node = LoneNode.settled({ groups: [before, vip] });
  // The peer runs it in its group, and reports only a digest that our lists have for a moment during the change.
  const lists = digestOfLists(
    [before, withSecond].map((group) => ({ key: group.key, resources: toReportedResources(group.resources, []) })),
  );
  const { peer } = node.forget().state;
  peer.report = { ...peer.report!, lists };
  reread(node, [web, withSecond]);
  expect(node.operations).toEqual([]);
});

it('the lists are reported while a resource is not active, even if both nodes have the same digest', () => {
  const node = LoneNode.settled();
  const both = { ...web, resources: nonEmpty([...web.resources, second]) };
  reportLists(node, [vip, both]);
  reread(node, [withSecond, web]);
  reportLists(node, [vip, both]);
  const { peer } = node.state;
  peer.report = { ...peer.report!, lists: reportedLists(node.state).digest };
  expect(reportedLists(node.state).lists).toBeDefined();
});

describe('a resource after one that may not be started here', () => {
  const db = resourceOf('db');
  const nfsThere = { ...web, resources: nonEmpty([...web.resources, nfs]) };

  it('is not started either, because it would run without its dependency', () => {
    const node = reportLists(LoneNode.settled(), [vip, nfsThere]);
    reread(node.forget(), [{ ...vip, resources: nonEmpty([...vip.resources, nfs, db]) }, web]);
    for (const _ of [1, 2, 3]) reportLists(node, [vip, nfsThere]);
    expect(node.operations).toEqual([]);
    expect(node.alarms).toEqual(['resource-elsewhere vip nfs']);
    for (const _ of [1, 2, 3]) reportLists(node, [vip, web]);
    expect(node.operations).toEqual(['start vip#2', 'start vip#3']);
  });

  it('keeps running if it already runs', () => {
    const node = reportLists(LoneNode.settled(), [vip, nfsThere]);
    reread(node.forget(), [{ ...vip, resources: nonEmpty(vip.resources.toSpliced(1, 0, nfs)) }, web]);
    for (const _ of [1, 2, 3]) reportLists(node, [vip, nfsThere]);
    expect([node.operations, node.states]).toEqual([[], 'running stopped']);
  });
});

describe('a running group that has to give up all its resources', () => {
  const early = { ...web, key: groupKey('early'), resources: vip.resources };

  it.each(['stop', 'suspect'] as const)(
    'is stopped as a whole and becomes pending; a later %s calls no agent',
    (asked) => {
      const node = LoneNode.settled({}, 'node1');
      // After a partition both run the same resource in different groups, and the group with the higher name gives it
      // up.
      for (const _ of [1, 2, 3]) reportLists(node, [early]);
      expect(node.changes).toEqual(['stop vip#1', 'stop vip#0']);
      expect(node.state.groups[0]).toMatchObject({ ownership: 'stopped', isPending: true });
      node.forget();
      if (asked === 'stop') node.dispatch({ type: 'stopRequested' });
      else node.dispatch({ type: 'stall', gapUs: 10_000_000 });
      expect(node.states).not.toContain('running');
      expect(node.operations).toEqual([]);
    },
  );
});

describe('something that a reload removes', () => {
  it('is stopped at once, whether it is a resource or a group', () => {
    const node = LoneNode.settled();
    reread(node, [{ ...vip, resources: nonEmpty(vip.resources.slice(0, 1)) }, web]);
    expect(node.operations).toEqual(['stop vip#1']);
    expect(node.states).toBe('running stopped');
    reread(node.forget(), [web]);
    expect(node.operations).toEqual(['stop vip#0']);
    expect(node.state.groups.map((group) => group.configuration.key)).toEqual(['web']);
  });

  describe('if it is a group that now has another name', () => {
    const renamed: GroupConfiguration = { ...vip, key: groupKey('10.0.0.1/24') };
    const actionsOnIt = (node: LoneNode): string[] => node.changes.filter((words) => !/^announce|web/.test(words));

    it('keeps running until the peer knows the new name, and then moves to it', () => {
      const node = reportLists(LoneNode.settled(), [vip, web]).forget();
      reread(node, [renamed, web]);
      reportLists(node, [vip, web]);
      expect(node.operations).toEqual([]);
      reportLists(node, [renamed, web]);
      expect(node.operations).toEqual(['stop vip#1', 'stop vip#0', 'start 10.0.0.1/24#0', 'start 10.0.0.1/24#1']);
    });

    it('keeps running if the peer has a third name for it', () => {
      const third = { ...vip, key: groupKey('third') };
      const node = reportLists(LoneNode.settled(), [third, web]).forget();
      reread(node, [renamed, web]);
      reportLists(node, [third, web]);
      expect(node.operations).toEqual([]);
    });

    it('needs no stop if the old name is restored', () => {
      const node = reportLists(LoneNode.settled(), [vip, web]).forget();
      reread(node, [renamed, web]);
      reread(node, [vip, web]);
      reportLists(node, [vip, web]);
      expect(node.operations).toEqual([]);
      expect(node.states).toBe('running stopped');
    });

    it('keeps running while the peer restarts, falls silent or leaves, because the new group could not start', () => {
      const node = reportLists(LoneNode.settled(), [vip, web]).forget();
      reread(node, [renamed, web]);
      node.peerRestarts().heard();
      reportLists(node, [vip, web]);
      node.silent().heard(true);
      reportLists(node, [vip, web]);
      node.message(messageOf('shutdone', { st: 'dead' }));
      expect(actionsOnIt(node)).toEqual([]);
      node.peerRestarts().heard().forget();
      reportLists(node, [renamed, web]);
      expect(node.operations.slice(0, 2)).toEqual(['stop vip#1', 'stop vip#0']);
    });

    it('is handed over under the name that the peer knows, and restarts only after the peer acknowledges the end of the offer', () => {
      const node = reportLists(LoneNode.settled(), [vip, web]).forget();
      reread(node, [renamed, web]);
      reportLists(node, [vip, web]);
      node.command({ verb: 'standby', scope: 'all' }).asks('other', 'vip');
      const offered = () => node.state.groups.find(({ key }) => key === 'vip')?.ownership;
      expect(offered()).toBe('offered');
      reportLists(node, [vip, web]);
      expect(offered()).toBeUndefined();
      const before = node.state.reportVersion;
      reread(node.forget(), [vip, web]);
      reportLists(node, [vip, web], before - 1);
      expect(actionsOnIt(node)).toEqual([]);
      for (const _ of [1, 2]) reportLists(node, [vip, web]);
      expect(actionsOnIt(node)).toEqual(['start vip#0', 'start vip#1']);
    });

    it('keeps running if the daemon restarts and the peer knows only the old name', () => {
      const node = new LoneNode({ groups: [renamed, web] });
      node.answer = ({ action, group }) => (action !== 'status' ? 'done' : group === 'web' ? 'not-running' : 'running');
      node.boot({ adopted: true, inventory: inventoryOf(vip), lastBeatUs: node.nowUs - ms(50) }).heard();
      for (const _ of [1, 2]) reportLists(node, [vip, web]);
      expect(node.changes).toEqual([]);
      for (const _ of [1, 2]) reportLists(node, [renamed, web]);
      expect(node.changes).toEqual(['stop vip#1', 'stop vip#0', 'start 10.0.0.1/24#0', 'start 10.0.0.1/24#1']);
    });

    it('moves to the new name if the daemon restarts without a peer', () => {
      const node = new LoneNode({ groups: [renamed, web] });
      node.boot({ adopted: true, inventory: inventoryOf(vip), lastBeatUs: node.nowUs - ms(50) });
      expect(node.changes).toEqual([]);
      expect(actionsOnIt(node.pass(700)).slice(0, 3)).toEqual(['stop vip#1', 'stop vip#0', 'start 10.0.0.1/24#0']);
    });

    it('moves to the new name at once if there is no peer', () => {
      const node = reportLists(LoneNode.settled(), [vip, web]).silent().forget();
      expect(reread(node, [renamed, web]).operations).toContain('stop vip#1');
    });
  });

  it('is not given to a peer that does not know it', () => {
    const node = LoneNode.settled();
    const mail: GroupConfiguration = {
      key: groupKey('mail'),
      index: 2,
      owner: node1,
      resources: nonEmpty([resourceOf('postfix')]),
    };
    reread(node, [vip, web, mail]);
    reportLists(node, [vip, web]);
    expect(node.operations).toEqual([]);
    expect(node.states).toBe('running stopped stopped');
  });
});

describe('the plan of a change', () => {
  const [address, apache] = vip.resources as [(typeof vip.resources)[0], (typeof vip.resources)[0]];

  it.each([
    ['an address comes and goes alone', [address, apache], [address, second, apache], [], [1]],
    ['an address goes alone', [address, second, apache], [address, apache], [1], []],
    ['what stands behind a service that comes is restarted', [address, apache], [address, nfs, apache], [2], [1, 2]],
    ['and behind one that goes', [address, nfs, apache], [address, apache], [2, 1], [2]],
    ['but no address', [nfs, address], [address], [0], []],
    ['at the end nothing is', [address], [address, apache], [], [1]],
  ])('%s', (_, present, wanted, stops, starts) => {
    expect(planChange(present, nonEmpty(wanted))).toMatchObject({ stops, starts });
  });

  it('is empty if only the order or the spelling changes', () => {
    expect(planChange([address, apache, nfs], [address, nfs, apache])).toBeUndefined();
    const spelled = { ...address, written: 'IPaddr::10.0.0.1' };
    expect(planChange([address], [spelled])).toBeUndefined();
  });
});

it('an address is one resource, whatever its mask and device', () => {
  const wide = { ...address24('10.0.0.2/24/eth0') };
  expect(resourceId(wide)).toBe(resourceId(second));
  expect(resourceId(nfs)).not.toBe(resourceId(resourceOf('nfs2')));
});

function address24(written: string): ReturnType<typeof resourceOf> {
  return { ...resourceOf(written), args: [written] };
}

it('a group starts without a resource that another group failed to stop', () => {
  const node = LoneNode.settled();
  node.answer = ({ action, resource }) => (action === 'stop' && resource.written === 'apache' ? 'failed' : 'done');
  const mail: GroupConfiguration = {
    key: groupKey('mail'),
    index: 2,
    owner: node1,
    resources: nonEmpty([nfs, vip.resources[1]!]),
  };
  node.silent();
  reread(node, [{ ...vip, resources: nonEmpty(vip.resources.slice(0, 1)) }, web, mail]).pass(1000);
  expect(node.states.split(' ')[0]).toBe('stopFailed');
  expect(node.operations.filter((words) => words.includes('mail'))).toEqual(['start mail#0']);
});

it('a removed resource that fails to stop keeps the earlier resources of its line on the node', () => {
  const node = LoneNode.settled();
  node.answer = ({ action, resource }) => (action === 'stop' && resource.written === 'apache' ? 'failed' : 'done');
  reread(node, [{ ...vip, resources: nonEmpty(vip.resources.slice(0, 1)) }, web]).pass(1000);
  node.command({ verb: 'standby', scope: 'all' }).dispatch({ type: 'stopRequested' });
  expect(new Set(node.pass(1000).changes)).toEqual(new Set(['stop vip#1']));
  expect(node.alarms).toContain('leave-refused');
});

it('the status shows a removed line that the peer has failed to stop', () => {
  const node = reread(LoneNode.settled(), [vip]);
  node.peerReports({}, { groups: [{ key: 'web', ownership: 'stopFailed', takenUnfenced: false, owner: web.owner }] });
  expect(conditionProblems(node.state).map(({ problem }) => problem)).toEqual([
    { code: 'condition-removed-stop-failed', fields: { group: 'web', node: 'node2', pinned: '' } },
  ]);
});

describe('a group whose owner changes', () => {
  const ours: GroupConfiguration = { ...web, owner: node1 };
  const free = { key: web.key, ownership: 'stopped', takenUnfenced: false, owner: web.owner } as const;
  const rest = { key: vip.key, ownership: 'stopped', takenUnfenced: false, owner: vip.owner } as const;

  it('waits for the peer to acknowledge the change, because earlier reports may have permitted a start there', () => {
    const node = LoneNode.settled().peerReports({ web: 'stopped' });
    const before = node.state.reportVersion;
    reread(node.forget(), [vip, ours]);
    expect(node.operations).toEqual([]);
    node.peerReports({}, { groups: [rest, free], ack: before });
    expect(node.operations).toEqual([]);
    node.peerReports({}, { groups: [rest, free], ack: node.state.reportVersion });
    expect(node.operations).toEqual(['start web#0']);
  });

  it('is not started if the peer has started it', () => {
    const node = LoneNode.settled().peerReports({ web: 'stopped' });
    reread(node.forget(), [vip, ours]);
    node.peerReports({}, { groups: [rest, { ...free, ownership: 'starting' }], ack: node.state.reportVersion });
    expect(node.operations).toEqual([]);
  });
});

it('with fencing, an added resource is not started while the absent peer is not confirmed to be off', () => {
  const fencing = {
    devices: [{ name: 'ipmi', type: 'external/ipmi' }],
    action: 'reset',
    timeoutMs: 1000,
    delayMs: 0,
    waitForAll: true,
    probeIntervalMs: 0,
  } as const;
  const node = LoneNode.settled({ fencing }).silent().forget();
  node.dispatch({ type: 'reconfigure', settings: nodeOptions('node1', { groups: [withSecond, web], fencing }) });
  expect(node.operations).toEqual([]);
  node.dispatch({ type: 'fenceResult', attempt: 1, outcome: 'confirmed', verified: true, detail: '' });
  node.pass(600);
  expect(node.operations).toContain('start vip#1');
});

it.each([
  ['stopFailed', false],
  ['stopped', true],
] as const)('takes over an added group that the silent peer last reported as %s: %s', (ownership, starts) => {
  const node = LoneNode.settled();
  const added: GroupConfiguration = { ...web, key: groupKey('added'), index: 2, resources: nonEmpty([nfs]) };
  const statement = { key: added.key, ownership, takenUnfenced: false, owner: added.owner };
  node.peerReports({}, { groups: [...node.state.peer.report!.groups, statement] });
  reread(node, [vip, web, added]).silent();
  expect(node.operations.includes('start added#0')).toBe(starts);
});
