/**
 * Asks the agent host to run the programs that read and change units. They run as hooks, so that they also work under the
 * agent host of an earlier release.
 */
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result } from '../../core/base/result.ts';
import { readPlainFile, replacePlainFile } from '../../io/files/plain-file.ts';
import { productFile } from '../../io/system/product-files.ts';
import { type AgentHost, type HookCall, type HookOutcome, unitGuardQueue } from '../../ports/agents.ts';
import { unitGuardWaitMs } from '../../protocol/unit-guard.ts';
import { type GuardRequest, type GuardResult, parseGuardResult } from './guard-request.ts';

export interface UnitPrograms {
  applyGuard(request: GuardRequest): Promise<Result<GuardResult>>;
  /** Returns some of the units that run, or undefined if systemd does not answer. */
  findRunning(units: readonly string[]): Promise<string[] | undefined>;
  stop(unit: string): void;
}

const resultBytesMax = 4 << 20;
const foundMax = 8;
const listTimeoutMs = 20_000;
const listArguments = ['list-units', '--plain', '--full', '--no-legend', '--state=active,activating,reloading', '--'];

export function unitPrograms(host: Pick<AgentHost, 'runHook'>): UnitPrograms {
  const guardProgram = productFile('dist/bin/unit-guard.js');
  const run = (call: Pick<HookCall, 'file' | 'args' | 'timeoutMs'>): Promise<HookOutcome | undefined> =>
    new Promise((resolve) => host.runHook({ ...call, environment: {}, queue: unitGuardQueue, isQuiet: true }, resolve));
  return {
    async applyGuard(request) {
      // The program replaces the request in this file by its result. An earlier one may still be running.
      const file = join(request.runDir, `unit-guard-${randomUUID()}`);
      try {
        replacePlainFile(file, JSON.stringify(request), 0o600);
        const outcome = await run({ file: process.execPath, args: [guardProgram, file], timeoutMs: unitGuardWaitMs });
        const result = parseGuardResult(readPlainFile(file, resultBytesMax)?.toString() ?? '');
        rmSync(file, { force: true });
        if (result.ok) return result;
        return failure('unit-guard-failed', { reason: outcome?.said ?? outcome?.how ?? 'the agent host was lost' });
      } catch (error) {
        return failure('unit-guard-failed', { reason: (error as Error).message });
      }
    },
    stop: (unit) =>
      void run({ file: '/bin/systemctl', args: ['stop', '--no-block', '--', unit], timeoutMs: listTimeoutMs }),
    async findRunning(units) {
      const found: string[] = [];
      // The outcome of a hook has one line of its output, so each call finds one unit.
      while (found.length < Math.min(foundMax, units.length)) {
        const others = units.filter((unit) => !found.includes(unit));
        const args = [...listArguments, ...others];
        const outcome = await run({ file: '/bin/systemctl', args, timeoutMs: listTimeoutMs });
        if (outcome?.kind !== 'succeeded') return undefined;
        const unit = others.find((name) => outcome.said?.startsWith(`${name} `));
        if (unit === undefined) break;
        found.push(unit);
      }
      return found;
    },
  };
}
