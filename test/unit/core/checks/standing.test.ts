/** Tests the rules that both modes share: the state of a check, and the comparison of two nodes. */
import { expect, it } from 'vitest';
import { afterRun, type CheckProgress } from '../../../../src/core/checks/progress.ts';
import { readCheckReport } from '../../../../src/core/checks/report.ts';
import { isUnfit, type Standing, shouldLeave, standingOf } from '../../../../src/core/checks/standing.ts';
import { type Published, published } from './attributes.ts';

it.each([
  ['+', 'p'],
  ['---', 'uuf'],
  ['+--+---', 'ppppppf'],
  ['---+-++++', 'uuffffrrp'],
  ['---++---', 'uuffrrrf'],
])('turns the runs %s into the states %s with fall=3, rise=2 and a hold of two runs', (runs, states) => {
  let progress: CheckProgress = { state: 'unknown', streak: 0, sinceMs: 0 };
  const seen = [...runs].map((run, second) => {
    progress = afterRun(progress, run === '+', { fall: 3, rise: 2, holdMs: 2000 }, second * 1000);
    return progress.state[0];
  });
  expect(seen.join('')).toBe(states);
});

it('never sends a group back under the results that have moved it', () => {
  const nodes = (['unknown', 'passing', 'recovering', 'failing'] as const).flatMap((state) =>
    [0, -60, -20, 2].flatMap((weight) =>
      [100, 101, 150].map((value) => ({ state, weight, priority: { value, preempts: true } })),
    ),
  );
  const standing = (node: Published, runs: boolean): Standing =>
    standingOf(readCheckReport(new Map(Object.entries(published(node)))), { names: ['vip'], isDefault: true }, runs);
  const moves = nodes.flatMap((from) =>
    nodes.filter((to) => shouldLeave(standing(from, true), standing(to, false))).map((to) => ({ from, to })),
  );
  expect(moves.length).toBeGreaterThan(100);
  const returns = moves.filter(({ from, to }) => {
    const [holder, former] = [standing(to, true), standing(from, false)];
    return shouldLeave(holder, former) || !isUnfit(former, holder);
  });
  expect(returns).toEqual([]);
});
