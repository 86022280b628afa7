/** Copies the changed files of `pairbeat add files` before a planned move, so that the services start with them. */
import { orElse } from '../../../io/health/kernel-files.ts';
import { readSets } from '../../../io/kept-files/records.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import type { Directories } from '../../../protocol/directories.ts';

/** Returns warnings. Files that cannot be copied must not keep a service on its host. */
export async function copyBeforeMove(directories: Directories): Promise<string[]> {
  if (process.getuid?.() !== 0 || orElse([], () => readSets(directories)).length === 0) return [];
  const copied = await (await import('./sync.ts')).syncAll(directories);
  return (copied.ok ? copied.value : [copied.problem]).map((problem) => `Warning: ${describeWithAdvice(problem)}`);
}
