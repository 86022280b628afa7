/** Reboots a host, and tells whether it has booted again. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { bootId } from '../../../io/system/boot-id.ts';
import { runProgram } from '../init/systemd.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { type RunResult, rebooting } from '../runner/run-procedure.ts';
import { type Notes, rebootNote, type TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';

interface BootSteps {
  readonly readId: NodeStep<object, string>;
  readonly reboot: NodeStep<object, unknown>;
}

export const bootSteps: StepTable<BootSteps> = {
  name: 'boot',
  on: () => ({
    readId: async () => success(bootId()),
    reboot: () => runProgram(['systemctl', '--no-block', 'reboot']),
  }),
};

/** A server with much memory, or with a file system check, can need this long. */
const bootMinutesMax = 20;

/** Reboots the node once, however often the step is repeated. `prepare` runs only if the reboot is still to come. */
export async function rebootOnce(
  context: TaskContext,
  node: string,
  notes: Notes,
  prepare: () => Promise<Result<unknown>>,
): Promise<RunResult<unknown>> {
  const { pair, interrupted } = context;
  const host = pair.on(node, bootSteps);
  const note = `boot of ${node}`;
  if (notes.get(rebootNote)) notes.set(rebootNote, '');
  const id = await host.readId({});
  if (!id.ok || id.value !== (notes.get(note) ?? id.value)) return id;
  const prepared = await prepare();
  if (!prepared.ok) return prepared;
  notes.set(note, id.value);
  if (node === pair.nodes[0]) notes.set(rebootNote, node);
  await context.work?.expectAbsence(node);
  const asked = await host.reboot({});
  // The shutdown may end systemctl, or the peer's daemon, before the answer.
  if (node === pair.nodes[0]) return asked.ok || interrupted.aborted ? rebooting(node) : asked;
  if (!asked.ok && asked.problem.code === 'init-command-failed') return asked;
  const booted = await waitFor(context, bootMinutesMax * 60_000, async () => {
    const now = await host.readId({});
    return now.ok && now.value !== id.value ? now : failure('procedure-not-booted', { node, minutes: bootMinutesMax });
  });
  // With a rollback, the runner does not wait for the peer once more.
  return booted.ok || interrupted.aborted
    ? booted
    : { ok: false, problem: { ...booted.problem, rollback: 'complete' } };
}
