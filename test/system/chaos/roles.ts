/** Determines which nodes are promoted, from the agents' state files. */
import { readFileSync } from 'node:fs';

export interface WatchedMachine {
  readonly name: string;
  /** The ID of the machine's PID 1 in the lab's namespace. */
  readonly pid: number;
}

/** Reads all machines until two passes agree, so that a role that moves between two reads does not count twice. */
export function promotedOn(
  machines: readonly WatchedMachine[],
  file: string,
  read: (machine: WatchedMachine, file: string) => boolean = isPromoted,
): string[] {
  const look = (): string[] => machines.filter((machine) => read(machine, file)).map(({ name }) => name);
  let found = look();
  while (found.length > 1) {
    const again = look();
    if (again.length >= found.length) return again;
    found = again;
  }
  return found;
}

function isPromoted({ pid }: WatchedMachine, file: string): boolean {
  try {
    return readFileSync(`/proc/${pid}/root${file}`, 'latin1').trim() === 'Promoted';
  } catch {
    // The instance is not started, or the machine has no power.
    return false;
  }
}
