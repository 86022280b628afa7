/** The parts that a run of the bad week and a soak have in common. */
import { cpSync } from 'node:fs';
import { InvalidArgumentError } from 'commander';
import { describeResult, type Result, record } from '../../support/results.ts';
import type { Site } from '../hosts/site.ts';
import type { Violation } from './judge.ts';
import { Overdue, type Pair } from './pair.ts';
import type { Verdict } from './week.ts';

type Print = (line: string) => void;

/** A pause between two bursts of a storm can fill the short window after an event, but hardly this one. */
export const lastIdleWindowMs = 5000;

export function wholeNumber(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('It must be a whole number from 1 to 999999999.');
}

export function pattern(text: string): RegExp {
  try {
    return new RegExp(text);
  } catch (error) {
    throw new InvalidArgumentError((error as Error).message);
  }
}

/** Records a result. The caller chooses where it is printed, because standard output may be reserved for JSON. */
export function reportTo(print: Print, result: Result): void {
  record([result]);
  print(describeResult(result));
}

/** Returns a result that has failed if there is a violation. */
export function resultOf(name: string, violations: readonly Violation[]): Result {
  if (violations.length === 0) return { name, outcome: 'passed' };
  return { name, outcome: 'failed', detail: violations.map(({ check, text }) => `${check}: ${text}`).join('\n') };
}

export function reportVerdict(verdict: Verdict, print: Print): void {
  const { number, event, target, seconds, violations, refusals, wasCutShort } = verdict;
  const result = resultOf(`${number} ${event}`, violations);
  reportTo(print, { ...result, detail: `${target}\n${result.detail ?? ''}`.trim(), ms: seconds * 1000 });
  if (wasCutShort) print('         cut short: a further node stalled or was fenced');
  for (const refusal of refusals.slice(0, 3)) print(`         repeated: ${refusal.replaceAll('\n', ' ')}`);
}

/** Runs the start or the end of a run, and returns its violations. */
export async function judgeStage(
  pair: Pair,
  name: string,
  stage: () => Promise<void>,
  print: Print,
): Promise<Violation[]> {
  const violations: Violation[] = [];
  await stage().catch((error: unknown) => {
    if (!(error instanceof Overdue)) throw error;
    violations.push({ check: error.check, text: error.message });
  });
  violations.push(...pair.observer.takeViolations());
  reportTo(print, resultOf(name, violations));
  return violations;
}

export function keepEvidence(site: Site, folder: string, print: Print): void {
  site.keepLogs(folder);
  cpSync(site.shared, folder, { recursive: true, filter: (path) => !path.endsWith('.deb') });
  print(`The ledger, the logs and the state of both nodes are in ${folder}.`);
}
