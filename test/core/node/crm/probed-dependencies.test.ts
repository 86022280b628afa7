/** What runs already when a daemon starts is taken into its care along the chains of the configuration, and let go of along them (S10). */
import { expect, it } from 'vitest';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { inventoryOf, LoneNode } from '../lone-node.ts';
import { Pair } from './pair.ts';

const chain = `<group id="all">${dummy('disk')}${dummy('database')}${dummy('website')}</group>`;

/** Daemon and host were killed: all of it is on record, and `dead` does not run any more. The other node has nothing. */
function returned(dead: readonly string[] = []): LoneNode {
  const { options } = new Pair(cibOf(chain)).nodes.node1.state;
  const node = new LoneNode(options);
  node.answer = ({ action, group }) =>
    action === 'status' ? (dead.includes(group) ? 'not-running' : 'running') : 'hold';
  const inventory = options.groups.flatMap((group) => inventoryOf(group, 'unknown'));
  node.boot({ inventory: inventory.map((entry) => ({ ...entry, wasRunning: true })) }).heard();
  return node.says();
}

/** Whatever was asked for at the same time is one entry. */
function answerAll(node: LoneNode): string[] {
  const asked: string[] = [];
  while (node.held.length > 0 && asked.length < 10) {
    const together = [...node.held];
    asked.push(together.map(({ action, group }) => `${action} ${group}`).join(' '));
    for (const operation of together) node.result(operation, 'done');
    node.says();
  }
  return asked;
}

it('keeps what it finds from the beginning of its chain', () => {
  const node = returned();
  expect(answerAll(node)).toEqual(['start disk', 'start database', 'start website']);
  expect(node.state.groups.map(({ ownership }) => ownership)).toEqual(['running', 'running', 'running']);
});

it('lets go, from the end, of what runs without its base', () => {
  const node = returned(['disk']);
  expect(answerAll(node)).toEqual(['stop website', 'stop database', 'stop disk']);
});

it('keeps what stands before something that does not run', () => {
  const node = returned(['database']);
  expect(answerAll(node)).toEqual(['stop website start disk', 'stop database']);
  expect(node.state.groups.map(({ ownership }) => ownership)).toEqual(['running', 'stopped', 'stopped']);
});

it('does not stop what has failed to start under something that is still stopping', () => {
  const node = returned(['database']);
  node.result(node.held.find(({ group }) => group === 'website')!, 'done');
  node.result(node.held.find(({ group }) => group === 'disk')!, 'failed');
  expect(answerAll(node)).toEqual(['stop database', 'stop disk']);
});

it('lets go of what rests on something that does not start, before it stops that', () => {
  const node = returned();
  const [disk] = node.held;
  expect(disk).toMatchObject({ action: 'start', group: 'disk' });
  node.result(disk!, 'failed');
  node.says();
  expect(answerAll(node)).toEqual(['stop website', 'stop database', 'stop disk']);
  expect(node.state.crm?.failures).toMatchObject([{ resource: 'disk', task: 'start' }]);
});

it.each(['maintenance-mode', 'is-managed'])('touches nothing that is not managed: %s', (how) => {
  const meta = '<meta_attributes id="g"><nvpair id="g-m" name="is-managed" value="false"/></meta_attributes>';
  const cib =
    how === 'is-managed'
      ? cibOf(chain.replace('<group id="all">', `<group id="all">${meta}`))
      : cibOf(chain, { 'maintenance-mode': 'true' });
  const { options } = new Pair(cib).nodes.node1.state;
  const node = new LoneNode(options);
  // Its base was stopped by hand.
  node.answer = ({ action, group }) => (action === 'status' ? (group === 'disk' ? 'not-running' : 'running') : 'hold');
  const inventory = options.groups.flatMap((group) => inventoryOf(group, 'unknown'));
  node.boot({ inventory: inventory.map((entry) => ({ ...entry, wasRunning: true })) }).heard();
  node.says().says();
  expect(node.changes).toEqual([]);
  expect(node.state.groups.map(({ ownership }) => ownership)).toEqual(['stopped', 'running', 'running']);
});
