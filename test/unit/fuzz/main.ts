/**
 * The entry point of `npm test -- fuzz [--packets N] [--seed S]`. On a failure it prints the seed of the round and exits
 * with 1.
 */

import { parseArguments } from '../../support/arguments.ts';
import { exitCode, reportCheck } from '../../support/results.ts';
import { fuzz } from './fuzz.ts';

const { values } = parseArguments({
  options: { packets: { type: 'string', default: '1000000' }, seed: { type: 'string', default: '1' } },
});
const megabytes = (): number => {
  globalThis.gc?.();
  return Math.round(process.memoryUsage().rss / 1_048_576);
};

let before = 0;
const beganMs = performance.now();
const report = fuzz(Number(values.packets), Number(values.seed), (done) => {
  // Measure memory after the first rounds, so that one-time loading does not count as a leak.
  if (before === 0 && done >= 20_000) before = megabytes();
});
const seconds = (performance.now() - beganMs) / 1000;
const { packets, strangers, keyholders, believed, stillValid } = report;
console.log(
  `${packets} packets in ${seconds.toFixed(1)} s: ${strangers} of strangers (${stillValid} left as they were), ${keyholders} under a valid key (${believed} believed); memory ${before} MB after 20,000, ${megabytes()} MB at the end`,
);
reportCheck('damaged packets change only counters', packets > 0 && report.wrong === undefined, report.wrong);
process.exitCode = exitCode();
