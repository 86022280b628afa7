/** The last resource of a line cannot start on either node, while the service before it is healthy. */
import { expect, it } from 'vitest';
import { countTry, nextTryUs } from '../../../../../src/core/node/common-fault.ts';
import { situation } from '../groups/situation.ts';
import { resourceOf, vip, wordsOf } from '../lone-node.ts';
import { TwoNodes } from '../two-nodes.ts';

const hourUs = 3_600_000_000;

function brokenAfter(middle: string): TwoNodes {
  const pair = new TwoNodes({
    groups: [{ ...vip, resources: [vip.resources[0], resourceOf(middle), resourceOf('worker')] }],
  });
  const usual = pair.outcome;
  pair.outcome = (name, operation) => (wordsOf(operation) === 'start vip#2' ? 'failed' : usual(name, operation));
  return pair.boot('node1', 'node2').run(3000);
}

it('gives the other node a try after ten minutes', () => {
  const pair = brokenAfter('nginx').run(20_000);
  expect(pair.states).toBe('startFailed | running');
  pair.members.node2.engine.node.groups[0]!.startedUs -= hourUs / 6;
  expect(pair.run(60_000).states).toBe('running | startFailed');
  expect(pair.timeline.filter((line) => line.endsWith('start vip#1'))).toHaveLength(3);
  expect(pair.ranTwice).toEqual(new Set());
});

it('keeps no file system without its service', () => {
  expect(brokenAfter('Filesystem').states).toBe('startFailed | startFailed');
});

it('doubles the pause up to a day, and begins anew for a later fault', () => {
  const [state, group] = situation({ vip: {} });
  let sinceUs = 0;
  const minutes = Array.from({ length: 10 }, () => {
    const pauseUs = nextTryUs(state, group, sinceUs) - sinceUs;
    state.nowUs = sinceUs + pauseUs;
    countTry(state, group, sinceUs);
    // The other node then pauses for just as long.
    sinceUs += 2 * pauseUs;
    return (60 * pauseUs) / hourUs;
  });
  expect(minutes).toEqual([10, 20, 40, 80, 160, 320, 640, 1280, 1440, 1440]);
  expect(nextTryUs(state, group, 1000 * hourUs)).toBe(1000 * hourUs + hourUs / 6);
});

it.each<[string, (pair: TwoNodes) => unknown]>([
  ['beside its peer', () => {}],
  ['alone', (pair) => pair.crash('node1').run(20_000)],
  ['together with that of its peer', (pair) => pair.restartDaemon('node1')],
])('keeps retrying in place when the daemon restarts %s', (_, prepare) => {
  const pair = brokenAfter('nginx').run(20_000);
  prepare(pair);
  pair.timeline.length = 0;
  pair.restartDaemon('node2').run(60_000);
  const broken = pair.outcome;
  pair.outcome = (name, operation) => (operation.action === 'start' ? 'done' : broken(name, operation));
  expect(pair.run(35_000).members.node2.running.size).toBe(3);
  expect(pair.timeline.filter((line) => line.endsWith('stop vip#1'))).toEqual([]);
  expect(pair.ranTwice).toEqual(new Set());
});
