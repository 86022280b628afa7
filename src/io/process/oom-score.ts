/**
 * Resets the out-of-memory score of a child process (`oom_score_adj` in proc(5)). The daemon and the agent host may be
 * protected from the OOM killer. Agents, and the services that they start, must not inherit that protection.
 */
import { readFileSync, writeFileSync } from 'node:fs';

let ownScore: string | undefined;

export const resetOutOfMemoryScore = (pid: number): void => setOutOfMemoryScore(pid, 0);

export function setOutOfMemoryScore(pid: number, score: number): void {
  try {
    ownScore ??= readFileSync('/proc/self/oom_score_adj', 'latin1').trim();
    if (ownScore !== String(score)) writeFileSync(`/proc/${pid}/oom_score_adj`, String(score));
  } catch {
    // The process has already exited, or the write is not permitted. It keeps its score.
  }
}
