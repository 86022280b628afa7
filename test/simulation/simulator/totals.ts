/**
 * The totals of a batch of simulation runs. They are plain data, so that they can be sent between processes and saved,
 * and their sum does not depend on the order.
 */

import { coveragePoints } from '../../../src/simulator/coverage.ts';
import { addMatrix, emptyMatrix, type Matrix } from '../../../src/simulator/matrix.ts';
import type { Violation } from '../../../src/simulator/world/world.ts';
import { hasComplaints } from './complaint-runs.ts';
import { type OverlapSum, sumsOf } from './overlap-report.ts';
import type { Outcome } from './run-seed.ts';

/** The outcome of a run in a form that can be sent between processes. */
export type Result = Omit<Outcome, 'sometimes' | 'ending'> & {
  readonly sometimes: Readonly<Record<string, number>>;
};

export interface FoundViolation extends Violation {
  readonly seed: number;
}

/** The totals of the runs with fence devices or a witness, or of those without. */
export interface Share {
  runs: number;
  simulatedUs: number;
  faults: number;
  overlaps: OverlapSum[];
}

export interface Totals {
  seeds: number;
  /** The lowest seed that was not run. */
  nextSeed: number;
  simulatedUs: number;
  steps: number;
  faults: number;
  matrix: Matrix;
  sometimes: Record<string, number>;
  violations: FoundViolation[];
  unprotected: Share;
  protected: Share;
  /** The lowest rate of faults in any run, during its fault period. */
  leastFaultsPerMinute: number;
  /** A digest of the final states of all runs. It is the same for the same seeds. */
  digest: number;
  /** The number of seeds that were run again in another process. */
  repeated: number;
  notRepeatable: number[];
  processorS: number;
  wallS: number;
  jobs: number;
}

export function noTotals(first: number): Totals {
  return {
    seeds: 0,
    nextSeed: first,
    simulatedUs: 0,
    steps: 0,
    faults: 0,
    matrix: emptyMatrix(),
    sometimes: Object.fromEntries(coveragePoints.map((name) => [name, 0])),
    violations: [],
    unprotected: noShare(),
    protected: noShare(),
    leastFaultsPerMinute: Number.POSITIVE_INFINITY,
    digest: 0,
    repeated: 0,
    notRepeatable: [],
    processorS: 0,
    wallS: 0,
    jobs: 1,
  };
}

/** Returns the result of a run that crashed or hung. */
export function brokenRun(seed: number, checker: string, text: string): Result {
  const { matrix, sometimes } = noTotals(seed);
  const nothing = { simulatedUs: 0, faultPhaseUs: 0, steps: 0, faults: 0, isProtected: false, hash: 0, hashes: [] };
  return { seed, matrix, sometimes, ...nothing, overlaps: [], violation: { checker, atUs: 0, text } };
}

export function addResult(totals: Totals, result: Result): void {
  const { seed, violation, simulatedUs, faults, hash } = result;
  totals.seeds++;
  totals.nextSeed = Math.max(totals.nextSeed, seed + 1);
  totals.simulatedUs += simulatedUs;
  totals.steps += result.steps;
  totals.faults += faults;
  addMatrix(totals.matrix, result.matrix);
  addCounts(totals.sometimes, result.sometimes);
  if (violation !== undefined) totals.violations.push({ seed, ...violation });
  addShare(result.isProtected ? totals.protected : totals.unprotected, {
    runs: 1,
    simulatedUs,
    faults,
    overlaps: sumsOf(seed, result.overlaps),
  });
  // A run that ended early with a violation says nothing about the rate of faults. Nor does one with complaints,
  // each of which strikes again and again.
  if (violation === undefined && !hasComplaints(seed))
    totals.leastFaultsPerMinute = Math.min(totals.leastFaultsPerMinute, faults / (result.faultPhaseUs / 60e6));
  totals.digest = (totals.digest + Math.imul(hash ^ seed, 0x9e3779b1)) >>> 0;
}

/** Adds the totals of two batches with different seeds. */
export function mergeTotals(left: Totals, right: Totals): Totals {
  const sum = structuredClone(left);
  sum.seeds += right.seeds;
  sum.nextSeed = Math.max(left.nextSeed, right.nextSeed);
  sum.simulatedUs += right.simulatedUs;
  sum.steps += right.steps;
  sum.faults += right.faults;
  addMatrix(sum.matrix, right.matrix);
  addCounts(sum.sometimes, right.sometimes);
  sum.violations.push(...right.violations);
  addShare(sum.protected, right.protected);
  addShare(sum.unprotected, right.unprotected);
  sum.leastFaultsPerMinute = Math.min(left.leastFaultsPerMinute, right.leastFaultsPerMinute);
  sum.digest = (left.digest + right.digest) >>> 0;
  sum.repeated += right.repeated;
  sum.notRepeatable.push(...right.notRepeatable);
  sum.processorS += right.processorS;
  sum.wallS += right.wallS;
  sum.jobs = Math.max(left.jobs, right.jobs);
  return sum;
}

function noShare(): Share {
  return { runs: 0, simulatedUs: 0, faults: 0, overlaps: [] };
}

function addShare(sum: Share, more: Share): void {
  sum.runs += more.runs;
  sum.simulatedUs += more.simulatedUs;
  sum.faults += more.faults;
  for (const each of more.overlaps) sum.overlaps.push(each);
}

function addCounts(sum: Record<string, number>, more: Readonly<Record<string, number>>): void {
  for (const [name, count] of Object.entries(more)) sum[name] = (sum[name] ?? 0) + count;
}
