import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CheckProgram } from '../../../../src/daemon/readiness/check-program.ts';
import type { HookCall } from '../../../../src/ports/agents.ts';
import type { CheckRequest } from '../../../../src/protocol/readiness.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let folder: string;
let program: CheckProgram;
let starts: number;

beforeEach(() => {
  folder = temporaryDirectory();
  starts = 0;
  mkdirSync(`${folder}/ready.d`, 0o755);
  writeFileSync(`${folder}/ready.d/web`, '#!/bin/sh\necho "note: $PPID"\n', { mode: 0o755 });
  const runHook = ({ file, args }: HookCall, ended?: () => void): void => {
    starts += 1;
    execFile(file, args, () => ended?.());
  };
  program = new CheckProgram({ runHook }, folder, () => {});
});
afterEach(() => {
  vi.useRealTimers();
  program.close();
});

/** Returns the process that has run the checks. */
async function run(id = 'web'): Promise<number> {
  const resource = { id, agent: 'web', kind: 'script', args: [], parameters: {}, instance: id, addresses: [] };
  const request = {
    ...{ self: 'one', peer: 'two', directories: { haDir: folder, stateDir: folder, runDir: folder } },
    ...{ resources: [resource], localAddresses: [], clusterAddresses: [], digestKeys: [], memories: {}, fromPeer: {} },
  };
  const outcome = (await program.run(request as unknown as CheckRequest))['ready.d']!;
  return 'error' in outcome ? Number.NaN : Number(outcome.findings[0]!.text);
}

function runs(pid: number): boolean {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

const ended = (pid: number) => vi.waitUntil(() => !runs(pid), { timeout: 60_000 });

it('starts one process for all later runs, which ends with the daemon and leaves no file', async () => {
  const [first, second, third] = [await run(), await run(), await run()];
  expect([starts, second === first, third]).toEqual([1, false, second]);
  expect(runs(second)).toBe(true);
  program.close();
  await ended(second);
  expect(readdirSync(folder).filter((name) => name.startsWith('readiness-'))).toEqual([]);
});

it('keeps no process while no resource has a check', async () => {
  await run();
  await ended(await run('other'));
  await run('other');
  await run('other');
  expect(starts).toBe(3);
});

it('has a result although the resident process was killed', async () => {
  await run();
  const resident = await run();
  process.kill(resident, 'SIGKILL');
  expect(await run()).toBeGreaterThan(0);
  expect(starts).toBe(2);
});

it('kills a resident process that does not answer, and starts another', async () => {
  await run();
  const resident = await run();
  process.kill(resident, 'SIGSTOP');
  vi.useFakeTimers();
  const failed = expect(run()).rejects.toThrow('timed out');
  await vi.advanceTimersByTimeAsync(40_000);
  vi.useRealTimers();
  await failed;
  await ended(resident);
  expect(await run()).toBeGreaterThan(0);
});
