/**
 * Resources that already run when a daemon starts are kept or stopped in the order of their dependencies (S10, order).
 */
import { expect, it } from 'vitest';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { inventoryOf, LoneNode } from '../lone-node.ts';
import { Pair } from './pair.ts';

const chain = `<group id="all">${dummy('disk')}${dummy('database')}${dummy('website')}</group>`;

/**
 * Daemon and agent host were killed. Everything is in the inventory, but `dead` no longer runs. The peer holds nothing.
 * The probe of `failed` returns an error, so that it gets a start.
 */
function returned(dead: readonly string[] = [], failed?: string): LoneNode {
  const { options } = new Pair(cibOf(chain)).nodes.node1.state;
  const node = new LoneNode(options);
  node.answer = ({ action, group }) =>
    action === 'status' && group !== failed ? (dead.includes(group) ? 'not-running' : 'running') : 'hold';
  const inventory = options.groups.flatMap((group) => inventoryOf(group, 'unknown'));
  node.boot({ inventory: inventory.map((entry) => ({ ...entry, wasRunning: true })) }).heard();
  for (const probe of node.held.filter(({ action }) => action === 'status'))
    node.result(probe, 'failed', { exitCode: 1 });
  return node.peerReports();
}

/** Answers all operations. Those that were requested at the same time form one entry. */
function answerAll(node: LoneNode): string[] {
  const asked: string[] = [];
  while (node.held.length > 0 && asked.length < 10) {
    const together = [...node.held];
    asked.push(together.map(({ action, group }) => `${action} ${group}`).join(' '));
    for (const operation of together) node.result(operation, 'done');
    node.peerReports();
  }
  return asked;
}

it('adopts the resources that it finds without a start', () => {
  const node = returned();
  expect(answerAll(node)).toEqual([]);
  expect(node.state.groups.map(({ ownership }) => ownership)).toEqual(['running', 'running', 'running']);
});

it('stops resources whose dependency is missing, from the end of the chain', () => {
  const node = returned(['disk']);
  expect(answerAll(node)).toEqual(['stop website', 'stop database', 'stop disk']);
});

it('keeps the resources before one that does not run', () => {
  const node = returned(['database']);
  expect(answerAll(node)).toEqual(['stop website', 'stop database']);
  expect(node.state.groups.map(({ ownership }) => ownership)).toEqual(['running', 'stopped', 'stopped']);
});

it('does not stop a resource that failed to start while a dependent is still stopping', () => {
  const node = returned(['database'], 'disk');
  node.result(node.held.find(({ group }) => group === 'website')!, 'done');
  node.result(node.held.find(({ group }) => group === 'disk')!, 'failed');
  expect(answerAll(node)).toEqual(['stop database', 'stop disk']);
});

it('stops the dependents of a resource that fails to start before that resource', () => {
  const node = returned([], 'disk');
  const [disk] = node.held;
  expect(disk).toMatchObject({ action: 'start', group: 'disk' });
  node.result(disk!, 'failed');
  node.peerReports();
  expect(answerAll(node)).toEqual(['stop website', 'stop database', 'stop disk']);
  expect(node.state.crm?.failures).toMatchObject([{ resource: 'disk', task: 'start' }]);
});

it.each(['maintenance-mode', 'is-managed'])('does not touch unmanaged resources: %s', (how) => {
  const meta = '<meta_attributes id="g"><nvpair id="g-m" name="is-managed" value="false"/></meta_attributes>';
  const cib =
    how === 'is-managed'
      ? cibOf(chain.replace('<group id="all">', `<group id="all">${meta}`))
      : cibOf(chain, { 'maintenance-mode': 'true' });
  const { options } = new Pair(cib).nodes.node1.state;
  const node = new LoneNode(options);
  // Its dependency was stopped manually.
  node.answer = ({ action, group }) => (action === 'status' ? (group === 'disk' ? 'not-running' : 'running') : 'hold');
  const inventory = options.groups.flatMap((group) => inventoryOf(group, 'unknown'));
  node.boot({ inventory: inventory.map((entry) => ({ ...entry, wasRunning: true })) }).heard();
  node.peerReports().peerReports();
  expect(node.changes).toEqual([]);
  expect(node.state.groups.map(({ ownership }) => ownership)).toEqual(['stopped', 'running', 'running']);
});
