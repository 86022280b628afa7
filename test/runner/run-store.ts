/**
 * Keeps a run on disk, so that it can be continued. Each tier and each suite has its own folder, so a run of one suite
 * does not erase the progress of a tier.
 */
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Result, readResults, serializeResults } from '../support/results.ts';
import type { Selection } from './selection.ts';

/** The record of a suite that ran to its end. */
export interface Completion {
  readonly ms: number;
  /** The commit that was tested. */
  readonly version: string;
}

export class RunStore {
  readonly folder: string;
  private readonly allRuns: string;

  constructor(allRuns: string, name: string) {
    this.allRuns = allRuns;
    this.folder = join(allRuns, name);
  }

  static latestSelection(allRuns: string): Selection | undefined {
    return readJson(join(allRuns, 'latest.json'));
  }

  selection(): Selection | undefined {
    return readJson(join(this.folder, 'selection.json'));
  }

  clear(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  open(selection: Selection): void {
    mkdirSync(this.folder, { recursive: true });
    writeJson(join(this.folder, 'selection.json'), selection);
    writeJson(join(this.allRuns, 'latest.json'), selection);
  }

  resultsFile(suite: string): string {
    return join(this.folder, `${suite}.ndjson`);
  }

  logFile(suite: string): string {
    return join(this.folder, `${suite}.log`);
  }

  results(suite: string): Result[] {
    return readResults(this.resultsFile(suite));
  }

  completion(suite: string): Completion | undefined {
    return readJson(this.completionFile(suite));
  }

  begin(suite: string, kept: readonly Result[]): void {
    rmSync(this.completionFile(suite), { force: true });
    writeFileSync(this.resultsFile(suite), serializeResults(kept));
  }

  complete(suite: string, results: readonly Result[], completion: Completion): void {
    writeFileSync(this.resultsFile(suite), serializeResults(results));
    writeJson(this.completionFile(suite), completion);
  }

  private completionFile(suite: string): string {
    return join(this.folder, `${suite}.done.json`);
  }
}

function readJson<Value>(file: string): Value | undefined {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Value) : undefined;
}

function writeJson(file: string, value: unknown): void {
  writeFileSync(`${file}.${process.pid}`, JSON.stringify(value));
  renameSync(`${file}.${process.pid}`, file);
}
