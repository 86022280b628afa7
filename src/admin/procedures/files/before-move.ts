/** Copies the changed files of `pairbeat add files` before a planned move, while the services still run. That shortens the copy after their stop. */
import { setTimeout as delay } from 'node:timers/promises';
import { orElse } from '../../../io/health/kernel-files.ts';
import { readSets } from '../../../io/kept-files/records.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import type { Directories } from '../../../protocol/directories.ts';

const copyMsMax = 30_000;
const unfinished =
  'Warning: The latest changes of copied files may not have reached the peer. Run "pairbeat files sync".';

/** Returns warnings. A copy that fails or hangs must not keep a service on its host. */
export async function copyBeforeMove(directories: Directories, signal: AbortSignal): Promise<string[]> {
  if (process.getuid?.() !== 0 || orElse([], () => readSets(directories)).length === 0) return [];
  const { syncAll } = await import('./sync.ts');
  const late = delay(copyMsMax, undefined, { signal, ref: false });
  const copied = await Promise.race([syncAll(directories), late]).catch(() => undefined);
  return copied?.ok ? copied.value.map((problem) => `Warning: ${describeWithAdvice(problem)}`) : [unfinished];
}
