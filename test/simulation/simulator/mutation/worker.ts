/**
 * The worker process for simulator mutants. It is bundled with mutated sources (`bundle.ts`), runs one seed or scenario
 * at a time, and reports any violation. The parent kills it if a mutant never ends.
 */
import type { CheckerException } from '../../../../src/simulator/checkers/exceptions.ts';
import { World } from '../../../../src/simulator/world/world.ts';
import { complaintsPlan, runComplaints } from '../complaint-runs.ts';
import { runSeed } from '../run-seed.ts';
import { parseScenario, runScenario } from '../scenario.ts';
import { switchboard } from './instrument.ts';
import { runSituation } from './run-situation.ts';
import { type SituationName, situations } from './situations.ts';

export interface Job {
  /** The ID of the generated mutant to activate, or 0 for the sources as bundled. */
  readonly awake: number;
  /** The mutants of a survey (`instrument.ts`). */
  readonly surveyed?: readonly number[];
  readonly seed?: number;
  /** The mode, if the seed is one with complaints. */
  readonly complaints?: 'haresources' | 'crm';
  /** The whole text of a scenario file. */
  readonly scenario?: string;
  readonly situation?: SituationName;
  /** The only checker whose violations count, so that no other one ends the run first. */
  readonly only?: string;
  /** An exception that applies always in this run. */
  readonly widened?: CheckerException;
}

export interface JobResult {
  /** The checker that reported a violation, or `trace` if a scenario's trace differs. */
  readonly objection?: string;
  readonly text?: string;
  /** The IDs of the sites that were reached. */
  readonly reached: readonly number[];
  /** The surveyed mutants whose value never differed. */
  readonly agreeing?: readonly number[];
}

const switches = switchboard();
const { violate } = World.prototype;
/** A run cannot continue after these violations. */
const fatal: readonly string[] = ['no exception', 'livelock'];

process.on('message', (job: Job) => process.send?.(perform(job)));
process.on('disconnect', () => process.exit(0));

function perform(job: Job): JobResult {
  switches.awake = job.awake;
  switches.reached.fill(0);
  switches.agreeing = job.surveyed && new Set(job.surveyed);
  Object.assign(globalThis, { widenedException: job.widened });
  World.prototype.violate = function (checker: string, text: string): void {
    if (checker === (job.only ?? checker) || fatal.includes(checker)) violate.call(this, checker, text);
  };
  const found = attempt(job);
  const reached = [...switches.reached.keys()].filter((id) => switches.reached[id] === 1);
  return { ...found, reached: job.awake === 0 ? reached : [], agreeing: [...(switches.agreeing ?? [])] };
}

function attempt({ seed, complaints, scenario, situation }: Job): {
  readonly objection?: string;
  readonly text?: string;
} {
  try {
    if (complaints !== undefined)
      return objectionOf(runComplaints(complaintsPlan(seed!, complaints === 'crm')).violation);
    if (seed !== undefined) return objectionOf(runSeed(seed).violation);
    if (situation !== undefined) return objectionOf(runSituation(situations[situation]).violation);
    const parsed = parseScenario(scenario!);
    const { trace, violation } = runScenario(parsed);
    if (violation !== undefined) return objectionOf(violation);
    return trace === parsed.expected ? {} : { objection: 'trace', text: firstDifference(trace, parsed.expected) };
  } catch (error) {
    // A mutant can also throw outside the engine, for example in a checker that reads its state.
    return { objection: 'no exception', text: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

function objectionOf(violation: { readonly checker: string; readonly text: string } | undefined): {
  readonly objection?: string;
  readonly text?: string;
} {
  return violation === undefined ? {} : { objection: violation.checker, text: violation.text };
}

function firstDifference(actual: string, expected: string): string {
  const [ours, theirs] = [actual.split('\n'), expected.split('\n')];
  const at = ours.findIndex((line, index) => line !== theirs[index]);
  return at < 0 ? `ends before: ${theirs[ours.length]}` : `${ours[at]} (expected: ${theirs[at]})`;
}
