/**
 * Defines the files through which `unit-batch.ts` and `mutant-runner.ts` communicate. They are in a directory that an
 * environment variable names.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const batchVariable = 'PAIRBEAT_MUTANT_BATCH';
/** The prefix of a marker file, followed by a process ID. The file exists while a mutant is active in that process. */
export const beganPrefix = 'began-';
export const bundleFolder = 'bundled-tests';

export interface BatchPlan {
  readonly mutants: readonly { readonly id: number; readonly site: number; readonly file: string }[];
  /** How many tests a process tries for each mutant, apart from those that are named after the mutant's file. */
  readonly otherTestsMax: number;
  /** Only tests whose CPU time is below `toMs` are run against mutants. */
  readonly toMs: number;
}

/** One line of `found.jsonl`. */
export type BatchLine =
  | { readonly what: 'killed'; readonly id: number; readonly test: string; readonly file: string }
  /** The test failed with the mutant but also without it afterwards, so it keeps state between runs. */
  | { readonly what: 'suspect'; readonly id: number; readonly file: string }
  | { readonly what: 'reached'; readonly sites: readonly number[] }
  /** The test fails, or cannot be run twice, without any mutant. */
  | { readonly what: 'unsound'; readonly test: string; readonly words: string };

export function readLines(directory: string): readonly BatchLine[] {
  let text: string;
  try {
    text = readFileSync(join(directory, 'found.jsonl'), 'utf8');
  } catch {
    return [];
  }
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as BatchLine);
}
