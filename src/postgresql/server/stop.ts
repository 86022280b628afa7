/** Stops a server with signals alone, so that it also works when the server does not answer. */
import { signal } from '../../io/process/process-identity.ts';
import { attempt, ServerError, waitUntil } from './outcome.ts';
import { type DataDirectory, findPostmaster, isServerProcess, serverProcesses, toolProcesses } from './processes.ts';
import type { Outcome, StopLimits } from './types.ts';

const immediateMs = 1000;
const killMs = 10_000;

export function stopServer(directory: DataDirectory, { fastMs }: StopLimits): Promise<Outcome> {
  return attempt(async () => {
    // On a failed disk postmaster.pid is unreadable, and the processes must still end.
    const found = await attempt(() => findPostmaster(directory));
    const pid = found.ok ? found.value?.pid : undefined;
    if (pid !== undefined) {
      const isStopped = fastMs > 0 && (await shutDown(directory, pid, 'SIGINT', fastMs));
      if (!isStopped) await shutDown(directory, pid, 'SIGQUIT', immediateMs);
    }
    await killAll(() => [...serverProcesses(directory), ...toolProcesses(directory)]);
  });
}

function shutDown(directory: DataDirectory, pid: number, mode: NodeJS.Signals, timeoutMs: number): Promise<boolean> {
  signal(pid, mode);
  for (const member of serverProcesses(directory)) signal(member, 'SIGCONT');
  return waitUntil(() => !isServerProcess(directory, pid), timeoutMs);
}

export async function killAll(find: () => readonly number[]): Promise<void> {
  const areGone = await waitUntil(() => {
    const pids = find();
    for (const pid of pids) signal(pid, 'SIGKILL');
    return pids.length === 0;
  }, killMs);
  if (!areGone)
    throw new ServerError(
      'stop-failed',
      `The processes ${find().join(', ')} survive SIGKILL. Check the database's disk.`,
    );
}
