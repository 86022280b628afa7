/**
 * A group without active resources keeps its list, so every agent result and every migration finds a resource to act
 * on.
 */
import { describe, expect, it } from 'vitest';
import { dumpNode, restoreNode } from '../../../../../src/core/journal/recording/checkpoint.ts';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { findGroup } from '../../../../../src/core/node/groups/find-group.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, other, Pair } from './pair.ts';

const meta = (name: string): string =>
  `<meta_attributes id="m"><nvpair id="m1" name="${name}" value="true"/></meta_attributes>`;
const monitor = '<operations><op id="o" name="monitor" interval="1s"/></operations>';
const database = `<clone id="all">${meta('promotable')}${dummy('db', monitor)}</clone>`;
const fencing: FencingSettings = {
  devices: [{ name: 'board', type: 'fence_ipmilan' }],
  action: 'reset',
  timeoutMs: 20_000,
  delayMs: 0,
  waitForAll: false,
  probeIntervalMs: 0,
};
const role = 'db#promoted';

/**
 * `primary` is promoted and has fallen silent. Its peer has applied a new configuration, and waits for its fence
 * device.
 */
function waitingForFencing(primary: Name, next: string) {
  const fenced = { 'stonith-enabled': 'true' };
  const pair = new Pair(cibOf(database, fenced), 'node1', false, { fencing });
  for (const node of Object.values(pair.nodes))
    node.answer = ({ action, intervalMs }) =>
      action !== 'status' ? 'done' : intervalMs === undefined ? 'not-running' : 'hold';
  setDampenedAttribute(pair.nodes[primary].state, 'master-db', '10', 0);
  pair.nodes[primary].heard();
  expect(pair.rounds(14).held[primary]).toContain(role);
  pair.cutPower(primary).reload(other(primary), cibOf(next, fenced));
  return pair.nodes[other(primary)].pass(2000).forget();
}

describe.each(['node1', 'node2'] as const)('while the promoted node %s is being fenced after a commit', (primary) => {
  it('the monitor result of the unpromoted instance changes nothing', () => {
    const survivor = waitingForFencing(primary, database + dummy('web'));
    expect(findGroup(survivor.state, role)?.isPending).toBe(true);
    survivor.result(survivor.held[0]!, 'running', { exitCode: 0 });
    expect(survivor.changes).toEqual([]);
    expect(findGroup(survivor.state, 'db')?.ownership).toBe('running');
  });

  it('an instance that reports the Promoted role is demoted, and the role stays pending', () => {
    const survivor = waitingForFencing(primary, database + dummy('web'));
    survivor.result(survivor.held[0]!, 'running', { exitCode: 8 });
    expect(survivor.changes).toEqual([`stop ${role}#0`]);
    expect(findGroup(survivor.state, role)).toMatchObject({ ownership: 'stopped', isPending: true });
  });
});

it('restores a group that an earlier release recorded with an empty list as pending', () => {
  const { state } = waitingForFencing('node1', database + dummy('web'));
  const web = findGroup(state, 'web')!;
  Object.assign(web, { configuration: { ...web.configuration, resources: [] } });
  web.monitor.watches = [];
  for (const group of state.groups) Reflect.deleteProperty(group, 'isPending');
  const restored = restoreNode(dumpNode(state));
  expect(findGroup(restored, 'web')).toMatchObject({
    isPending: true,
    configuration: { resources: [{ written: 'web' }] },
    monitor: { watches: [{ written: 'web' }] },
  });
  expect(findGroup(restored, 'db')?.isPending).toBe(false);
});

it('a migrating resource arrives although only the source has a commit that adds an identical one', () => {
  const machine = dummy('vm', meta('allow-migrate'));
  const pair = new Pair(cibOf(machine));
  const home = pair.held.node1.includes('vm') ? 'node1' : 'node2';
  const source = pair.nodes[home];
  source.answer = ({ action }) => (action === 'migrate_to' ? 'hold' : 'done');
  setDampenedAttribute(source.state, 'standby', 'on', 0);
  source.heard();
  pair.rounds(10);
  const target = pair.nodes[other(home)].forget();
  pair.reload(home, cibOf(machine + dummy('a'))).rounds(3);
  source.result(source.held[0]!, 'done');
  pair.rounds(5);
  expect(target.changes).toEqual(['migrate_from vm#0']);
  expect(pair.held[other(home)]).toEqual(['vm']);
});
