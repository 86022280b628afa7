/** Stops a server at once, with signals alone, so that it also works when the server does not answer. */
import { signal } from '../../io/process/process-identity.ts';
import { attempt, ServerError, waitUntil } from './outcome.ts';
import { type DataDirectory, findPostmaster, isServerProcess, serverProcesses, toolProcesses } from './processes.ts';
import type { Outcome } from './types.ts';

const immediateMs = 1000;
const killMs = 10_000;

export function stopServer(directory: DataDirectory): Promise<Outcome> {
  return attempt(async () => {
    // On a failed disk postmaster.pid is unreadable, and the processes must still end.
    const found = await attempt(() => findPostmaster(directory));
    const pid = found.ok ? found.value?.pid : undefined;
    if (pid !== undefined) {
      signal(pid, 'SIGQUIT');
      for (const member of serverProcesses(directory)) signal(member, 'SIGCONT');
      await waitUntil(() => !isServerProcess(directory, pid), immediateMs);
    }
    await killAll(() => [...serverProcesses(directory), ...toolProcesses(directory)]);
  });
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
