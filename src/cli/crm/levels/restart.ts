/**
 * `crm resource restart`, which stops resources, waits until they have stopped, and starts them again. It needs a
 * running cluster. The steps are in `src/admin/restart.ts`; this file supplies the shell's ways to commit and to wait.
 */
import { type RestartSteps, restartableResources, restartResources } from '../../../admin/restart.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { refuseWithoutCluster, withSnapshot } from './commit-change.ts';
import { waitAfterCommit } from './wait.ts';

export function restart(call: Call): Promise<number> {
  const { context, words, request } = call;
  const steps: Omit<RestartSteps, 'source'> = {
    interrupted: context.system.terminal.interrupted,
    read: () => context.read(),
    // The start reverts the stop, so neither commit is recorded for `crm undo`.
    commit: (before, after, options) =>
      context.commit(before, after, request, { ...options, undo: 'skip', ignoresInterruption: true }),
    wait(committed) {
      // `notice` is a warning that the commit is stored on this node only.
      printWarning(context, committed.notice);
      return waitAfterCommit(call, committed);
    },
  };
  // `isLive` means that the CIB comes from the running cluster, and not from a file.
  return withSnapshot(call, async (snapshot, source) => {
    if (!source.isLive) return refuseWithoutCluster(call, source);
    const ids = restartableResources(snapshot.cib, words);
    if (!ids.ok) return call.refuse(ids.problem);
    const data = { resource: ids.value[0], resources: ids.value };
    const names = ids.value.join(', ');
    if (context.options.dryRun) return call.answer(data, `Would restart: ${names}.\n`);
    const restarted = await restartResources({ ...steps, source }, snapshot, ids.value);
    if (!restarted.ok) return call.refuse(restarted.problem);
    // The value is the exit code of the waits, which fail for example after a timeout.
    return restarted.value === exitCodes.ok ? call.answer(data, `Restarted: ${names}.\n`) : restarted.value;
  });
}
