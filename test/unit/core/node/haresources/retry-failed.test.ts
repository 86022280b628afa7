/** A group that has failed wherever it could run is tried again without a command. */
import { expect, it } from 'vitest';
import { failovers } from '../../../../../src/core/journal/waterfall.ts';
import { LoneNode, vip, wordsOf } from '../lone-node.ts';
import { type Name, TwoNodes } from '../two-nodes.ts';

const monitoring = { intervalMs: 1000, intervalsMs: {}, failuresMax: 3, failureWindowMs: 600_000 };

/** `broken` holds the operations that fail, such as `node1 start vip#1`. */
function pairWith(broken: ReadonlySet<string>, names: readonly Name[] = ['node1', 'node2']): TwoNodes {
  const pair = new TwoNodes({ groups: [vip], monitoring });
  const usual = pair.outcome;
  pair.outcome = (name, operation) => (broken.has(`${name} ${wordsOf(operation)}`) ? 'failed' : usual(name, operation));
  return pair.boot(...names).run(1000);
}

const startsOn = (pair: TwoNodes, name: Name): number[] =>
  pair.timeline.filter((line) => line.endsWith(`${name} start vip#1`)).map((line) => Number.parseFloat(line) / 1000);

it.each([
  ['node1', 'running | startFailed'],
  ['node2', 'startFailed | running'],
])('a group that fails to start on both nodes returns once %s is repaired, after a single alarm', (name, states) => {
  const broken = new Set(['node1 start vip#1', 'node2 start vip#1']);
  const pair = pairWith(broken).run(20_000);
  expect(pair.members.node1.log.filter((code) => code === 'group-runs-nowhere')).toHaveLength(1);
  broken.delete(`${name} start vip#1`);
  expect(pair.run(20_000).states).toBe(states);
  expect(pair.ranTwice).toEqual(new Set());
  expect([...pair.members.node1.engine.node.alarms.keys()]).toEqual([]);
});

it('a lone node retries with growing pauses', () => {
  const starts = startsOn(pairWith(new Set(['node1 start vip#1']), ['node1']).run(100_000), 'node1');
  expect(starts.slice(1).map((at, index) => Math.round(at - starts[index]!))).toEqual([5, 10, 20, 30, 30]);
});

it('a group that keeps dying on the second node returns to the first', () => {
  const broken = new Set(['node1 start vip#1']);
  const pair = pairWith(broken);
  broken.clear();
  broken.add('node2 status vip#1');
  expect(pair.run(30_000).states).toBe('running | startFailed');
});

it('a survivor restarts a service of the group that its dead peer last reported as running', () => {
  const pair = pairWith(new Set()).crash('node1').run(3000);
  pair.members.node2.running.delete('vip#1');
  expect(startsOn(pair.run(2000), 'node2')).toHaveLength(2);
});

it('a failure stays while the peer runs the group', () => {
  expect(pairWith(new Set(['node1 start vip#1'])).run(40_000).states).toBe('startFailed | running');
});

it('a failed stop is never cleared', () => {
  const broken = new Set(['node1 start vip#1', 'node1 stop vip#1']);
  const pair = pairWith(broken);
  broken.clear();
  expect(pair.run(40_000).states).toBe('stopFailed | stopped');
});

it('the node on which the group has failed reports the failover too', () => {
  const node = new LoneNode({ groups: [vip] });
  const usual = node.answer;
  node.answer = (operation) => (operation.action === 'start' ? 'failed' : usual(operation));
  node.boot().heard().peerReports().peerReports().pass(40).peerReports({ vip: 'running' }).peerReports();
  const records = node.ofType('record').map(({ record }) => record);
  expect(failovers(records, node.nowUs)).toMatchObject([{ kind: 'failure', from: 'node1', totalMs: 40 }]);
});
