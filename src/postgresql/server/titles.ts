/** Tells the processes of a server apart by their titles, which also works while the server accepts no query. */
import { readFileSync } from 'node:fs';
import { signal } from '../../io/process/process-identity.ts';
import { type DataDirectory, serverProcesses } from './processes.ts';

export interface TitledProcess {
  readonly pid: number;
  /** Without `postgres: ` and the cluster's name. */
  readonly title: string;
  /** Whether the process serves a connection. Its title then has names that the client has chosen. */
  readonly isSession: boolean;
}

function titleOf(pid: number): string {
  try {
    return /^postgres: (?:[^\0]*?: )?([^\0]*)/.exec(readFileSync(`/proc/${pid}/cmdline`, 'utf8'))?.[1]?.trim() ?? '';
  } catch {
    return '';
  }
}

export function titledProcesses(directory: DataDirectory): TitledProcess[] {
  return serverProcesses(directory).map((pid) => {
    const title = titleOf(pid);
    return { pid, title, isSession: /\(\d+\)|\[local\]/.test(title) };
  });
}

export function signalWorker(
  directory: DataDirectory,
  worker: 'archiver' | 'slotsync worker',
  name: NodeJS.Signals,
): void {
  for (const { pid, title, isSession } of titledProcesses(directory))
    if (!isSession && title.startsWith(worker)) signal(pid, name);
}
