/** Tests that the checkers accept three correct outcomes which few seeds reach. Each needs an exception of a checker. */
import { expect, it } from 'vitest';
import { runSituation } from './mutation/run-situation.ts';
import { type SituationName, situations } from './mutation/situations.ts';

it.each<[SituationName, RegExp]>([
  // The daemon is killed at 3 s, so its deadtime has not expired when it is fenced.
  ['crm: the resources of a killed daemon are managed again', / 3\.[0-2]\d+ node2 fence off node1/],
  [
    'fencing: wait_for_all is turned on during an attempt',
    /node1 fence off.*node1 command reload.*node1 do start \S+ on peerFenced/s,
  ],
  ['witness: a resource of a hung node without a watchdog is moved', /node2 do start service-web-1 on heldHere/],
])('reports no violation in the situation "%s"', (name, outcome) => {
  const lines: string[] = [];
  const { violation } = runSituation(situations[name], (line) => lines.push(line));
  expect(violation).toBeUndefined();
  expect(lines.join('\n')).toMatch(outcome);
});
