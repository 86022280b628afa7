/**
 * A daemon that starts in maintenance does not touch its resources, even if the configuration is not the one that
 * started them.
 */
import { describe, expect, it } from 'vitest';
import type { HostHello, InventoryEntry } from '../../../../../src/core/node/agents.ts';
import { isQuiet } from '../../../../../src/core/node/crm/question.ts';
import { sameResource } from '../../../../../src/core/node/groups/change.ts';
import { factsFor } from '../../../../../src/core/node/ownership/facts.ts';
import { evidenceFor } from '../../../../../src/core/node/ownership/gate.ts';
import type { NodeOptions } from '../../../../../src/core/node/settings.ts';
import { conditionProblems } from '../../../../../src/core/node/status/condition.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { emptyHello, inventoryOf, LoneNode } from '../lone-node.ts';
import { Pair } from './pair.ts';

type Cib = ReturnType<typeof cibOf>;
const inMaintenance = { 'maintenance-mode': 'true' };
const onNode1 = '<rsc_location id="l" rsc="web" node="node1" score="9"/>';
const web = (file: string, options = {}, location = onNode1): Cib =>
  cibOf(
    dummy('web', `<instance_attributes id="p"><nvpair id="p1" name="state" value="${file}"/></instance_attributes>`),
    options,
    location,
  );
const optionsOf = (cib: Cib): NodeOptions => new Pair(cib).nodes.node1.state.options;

/** What the agent host reports after each kind of end of the daemon. */
const ends: Readonly<Record<string, readonly [Partial<InventoryEntry>, Partial<HostHello>]>> = {
  'a stop': [{ state: 'unknown', wasRunning: true }, {}],
  'a short crash': [{}, { adopted: true, lastBeatUs: 9_990_000 }],
  'a long crash': [{}, { adopted: true, guardianActed: true, lastBeatUs: 1 }],
};

/**
 * Restarts a daemon whose predecessor ran everything in `before`. Only probes with exactly those parameters report
 * running.
 */
function restarted(before: NodeOptions, now: NodeOptions, end: string): LoneNode {
  const [entry, hello] = ends[end]!;
  const inventory = before.groups
    .flatMap((group) => inventoryOf(group))
    .map((each) => ({ ...each, ...entry, isLeftRunning: true as const }));
  const node = new LoneNode(now);
  node.answer = ({ action, resource }) => {
    if (action !== 'status') return 'done';
    return inventory.some((each) => sameResource(each.resource, resource)) ? 'running' : 'not-running';
  };
  return node.boot({ ...hello, inventory });
}

describe.each(Object.keys(ends))('after %s', (end) => {
  it('a resource whose parameters were changed in maintenance keeps running with the old ones', () => {
    const before = optionsOf(web('/old', inMaintenance));
    const node = restarted(before, optionsOf(web('/new', inMaintenance)), end)
      .heard()
      .peerReports()
      .peerReports();
    expect(node.changes).toEqual([]);
    expect(node.states).toBe('running');
    expect(node.state.groups[0]!.configuration.resources).toEqual(before.groups[0]!.resources);
  });

  it('a node whose disk could not store the start of maintenance does not touch its resources', () => {
    const node = restarted(optionsOf(web('/old', inMaintenance)), optionsOf(web('/old')), end);
    node.pass(400).heard().peerReports().peerReports();
    expect(node.changes).toEqual([]);
    expect(node.states).toBe('running');
  });

  it('the log says that a resource is kept, and not that it is started', () => {
    const options = optionsOf(web('/old', inMaintenance));
    const node = restarted(options, options, end).heard().peerReports().peerReports();
    const codes = node.ofType('log').map(({ message }) => message.code);
    expect(node.states).toBe('running');
    expect(codes).not.toContain('group-starting');
  });

  it('a resource that was deleted in maintenance does not keep the scheduler from running', () => {
    const node = restarted(optionsOf(web('/old', inMaintenance)), optionsOf(cibOf('', inMaintenance)), end);
    node.heard().peerReports({}, { groups: [] }).peerReports({}, { groups: [] });
    expect(node.changes).toEqual([]);
    expect(isQuiet(node.state)).toBe(true);
  });
});

it('status shows a resource as still running if maintenance has ended before the peer is seen', () => {
  const node = restarted(optionsOf(web('/old', inMaintenance)), optionsOf(web('/old')), 'a stop');
  expect(conditionProblems(node.state)).toMatchObject([
    { state: 'degraded', problem: { code: 'condition-found-waiting', fields: { group: 'web' } } },
    { problem: { code: 'condition-peer-never' } },
  ]);
});

it('new parameters reach the agent only when maintenance ends', () => {
  const pair = new Pair(web('/old')).rounds(5);
  const { node1 } = pair.nodes;
  node1.forget().answer = ({ action }) => (action === 'status' ? 'running' : 'done');
  const commit = (cib: Cib) => pair.reload('node1', cib).reload('node2', cib).rounds(8);
  commit(web('/new', inMaintenance));
  expect(node1.changes).toEqual([]);
  commit(web('/new'));
  expect(node1.changes).toEqual(['reload-agent web#0']);
});

it('a resource that was restarted manually with its new parameters is not started a second time', () => {
  const pair = new Pair(web('/old')).rounds(5);
  const { node1, node2 } = pair.nodes;
  const commit = (cib: Cib) => pair.reload('node2', cib).reload('node1', cib).rounds(8);
  const [started] = node1.state.groups[0]!.configuration.resources;
  commit(web('/new', inMaintenance));
  node1.forget().answer = ({ action, resource }) => {
    if (action !== 'status') return 'done';
    return sameResource(resource, started) ? 'not-running' : 'running';
  };
  node2.forget();
  commit(web('/new', {}, onNode1.replace('node1', 'node2')));
  expect(node2.changes).toEqual(['start web#0']);
  expect(node1.changes.at(-1)).toBe('stop web#0');
});

it('a damaged inventory is a reason to probe an unmanaged resource, not to stop it', () => {
  const node = new LoneNode(optionsOf(web('/old', inMaintenance)));
  node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
  node.boot({ inventoryLost: true }).heard().peerReports().peerReports();
  expect(node.changes).toEqual([]);
  expect(node.states).toBe('running');
});

it('a resource that the peer left running is not started after the peer has been renamed, until it reports', () => {
  const node = new LoneNode(optionsOf(web('/old')));
  const unmanagedAtPeer = { node: 'former-name', groups: ['web'], others: [] };
  node.dispatch({ type: 'boot', generation: 100, hello: emptyHello, stickyStopFailures: [], unmanagedAtPeer });
  const evidence = () => evidenceFor(factsFor(node.state, node.state.groups[0]!));
  node.pass(700);
  expect(evidence()).toMatchObject({ problem: { code: 'start-refused-unmanaged-at-peer' } });
  node.heard().peerReports().peerReports();
  expect(evidence().ok).toBe(true);
});
