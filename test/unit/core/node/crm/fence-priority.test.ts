/** Tests which node fences first after a split if `priority-fencing-delay` is set, with the real planner. */
import { expect, it } from 'vitest';
import { delayBeforeFirstAttemptMs } from '../../../../../src/core/node/fencing/precedence.ts';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { CallNames } from '../../../../../src/planner/call-name.ts';
import { prepareConfiguration } from '../../../../../src/planner/prepare-configuration.ts';
import { cibOf, dummy, environment } from '../../../planner/cluster.ts';
import { fencing } from '../fencing/fenced-pair.ts';
import { Pair } from './pair.ts';

const withDelay = { 'stonith-enabled': 'true', 'priority-fencing-delay': '15s' };
const meta = (id: string, name: string, value: string | number): string =>
  `<meta_attributes id="${id}-m"><nvpair id="${id}-p" name="${name}" value="${value}"/></meta_attributes>`;

/** Node1 runs one resource and node2 two, with these priorities. */
function pairOf(priorities: readonly number[], options: Record<string, string>, more: Partial<FencingSettings> = {}) {
  const resources = priorities.map((priority, at) => dummy(`r${at}`, meta(`r${at}`, 'priority', priority)));
  const places = priorities.map(
    (_, at) => `<rsc_location id="l${at}" rsc="r${at}" node="node${at === 0 ? 1 : 2}" score="INFINITY"/>`,
  );
  const settings = { fencing: { ...fencing, delayMs: 15_000, ...more } };
  const pair = new Pair(cibOf(resources.join(''), options, places.join('')), 'node1', false, settings).rounds(20);
  expect(pair.held).toEqual({ node1: ['r0'], node2: ['r1', 'r2'] });
  return pair;
}

const delaysOf = ({ nodes }: Pair): number[] =>
  [nodes.node1, nodes.node2].map(({ state }) => delayBeforeFirstAttemptMs(state));

it.each([
  ['the higher priority beats more resources', [100, 0, 0], [0, 15_000]],
  ['the priorities of a node add up', [100, 60, 60], [15_000, 0]],
  ['a negative priority counts against its node', [0, -5, 0], [0, 15_000]],
  ['the number of resources decides between equal sums', [10, 5, 5], [15_000, 0]],
])('%s', (_, priorities, delays) => {
  expect(delaysOf(pairOf(priorities, withDelay))).toEqual(delays);
});

it('the node with the higher priority fences as soon as its peer is silent, and the other does not', () => {
  const { node1, node2 } = pairOf([100, 0, 0], withDelay).nodes;
  expect([node1, node2].map((node) => node.silent().ofType('fence').length)).toEqual([1, 0]);
});

it('priorities do not count without priority-fencing-delay', () => {
  expect(delaysOf(pairOf([100, 0, 0], { 'stonith-enabled': 'true' }))).toEqual([15_000, 0]);
});

it('priorities outrank a fixed delay', () => {
  expect(delaysOf(pairOf([100, 0, 0], withDelay, { fixedDelayMs: 3000 }))).toEqual([0, 15_000]);
});

it('a peer of an earlier release reports no priority, so resources are counted as it does', () => {
  const { state } = pairOf([100, 0, 0], withDelay).nodes.node1;
  const { fencePriority: _, ...crm } = state.peer.report!.crm!;
  state.peer.report = { ...state.peer.report!, crm };
  expect(delayBeforeFirstAttemptMs(state)).toBe(15_000);
});

it('a promoted instance counts one more than an unpromoted one', () => {
  const clone = `<clone id="c">${meta('c', 'promotable', 'true')}${dummy('db', meta('db', 'priority', 10))}</clone>`;
  const names = new CallNames();
  const planning = { ...environment, nameCall: (text: string): string => names.name(text) };
  const { configuration } = prepareConfiguration(cibOf(clone, withDelay), 'd', 'node1', planning);
  expect(configuration.fencePriorities).toEqual({ db: 10, 'db#promoted': 1 });
});
