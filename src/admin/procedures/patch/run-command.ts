/** Starts the user's command on a host, and shows its output until it has ended. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { plainText } from '../../../messages/plain-text.ts';
import type { Notes, TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { commandSteps, type Launch } from './command-unit.ts';

/** A command that reboots its host must not be repeated for ever. */
const startsMax = 2;
const hoursMax = 6;
/** The command may upgrade Pairbeat, whose daemon then restarts. */
const silenceMsMax = 600_000;

export const hasStarted = (notes: Notes, node: string): boolean => notes.get(`starts on ${node}`) !== undefined;
const hasSucceeded = (notes: Notes, node: string): boolean => notes.get(`result on ${node}`) !== undefined;

/** `prepare` runs before each start. */
export async function runCommand(
  context: TaskContext,
  node: string,
  launch: Launch,
  notes: Notes,
  prepare: () => Promise<Result<unknown>>,
): Promise<Result<unknown>> {
  const host = context.pair.on(node, commandSteps);
  const deadlineMs = performance.now() + hoursMax * 3_600_000;
  let offset = 0;
  let lastLine = '';
  while (!hasSucceeded(notes, node)) {
    const followed = await waitFor(context, silenceMsMax, () => host.follow({ id: launch.id, offset }));
    if (!followed.ok) return followed;
    const { state, lines } = followed.value;
    for (const line of lines) context.progress(plainText(line));
    offset = followed.value.offset;
    lastLine = lines.at(-1) ?? lastLine;
    if (state.kind === 'succeeded') notes.set(`result on ${node}`, state.kind);
    else if (state.kind === 'failed') {
      await host.removeUnit({});
      return failure('patch-command-failed', { node, how: state.how, lastLine });
    } else if (context.interrupted.aborted) return failure('procedure-interrupted');
    else if (performance.now() > deadlineMs) return failure('patch-still-running', { node });
    else if (state.kind === 'absent') {
      const starts = Number(notes.get(`starts on ${node}`) ?? 0);
      if (starts >= startsMax) return failure('patch-command-lost', { node });
      const prepared = await prepare();
      if (!prepared.ok) return prepared;
      if (context.interrupted.aborted) return failure('procedure-interrupted');
      if (starts > 0) context.progress(`The command did not end on ${node}, so it runs once more.`);
      notes.set(`starts on ${node}`, String(starts + 1));
      offset = 0;
      const started = await host.start({ ...launch, isRepeated: starts > 0, marksFiles: true });
      if (!started.ok) return started;
    }
  }
  await host.removeUnit({});
  return success(undefined);
}

/** An interrupted package manager leaves a broken host, so the command is left to end by itself. */
export async function leaveCommand(context: TaskContext, node: string, { id }: Launch): Promise<Result<unknown>> {
  const host = context.pair.on(node, commandSteps);
  const followed = await host.follow({ id, offset: 0 });
  if (followed.ok && followed.value.state.kind === 'running')
    context.warn({ code: 'patch-still-running', fields: { node } });
  else if (followed.ok) await host.removeUnit({});
  return success(undefined);
}
