/** Reports the protection that a change of the fence devices has left. */
import { failure } from '../../../core/base/result.ts';
import type { Summary, TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';

/** The peer's report arrives a moment after the commit, so a state other than `expected` counts only after a wait. */
export async function reportProtection(context: TaskContext, expected: string): Promise<Summary> {
  await waitFor(context, 10_000, async () => {
    const now = await context.pair.status();
    return now.ok && now.value.protection.state === expected ? now : failure('procedure-step-failed');
  });
  const status = await context.pair.status();
  if (!status.ok) return { lines: ['"pairbeat status" shows the protection.'], data: {} };
  const { state, reason, advice } = status.value.protection;
  const gap = status.value.fencingGaps?.warning;
  return { lines: [`${state}: ${reason} ${advice}`.trim(), ...(gap ? [gap] : [])], data: { protection: state } };
}
