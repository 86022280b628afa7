/**
 * Kills the processes of operations that were in progress when the previous agent host died. Otherwise an old `start`
 * could run in parallel with a new operation on the same resource.
 *
 * A process is killed only if it provably belongs to the operation. That holds for the recorded process, if its start
 * time matches, and for members of its process group that did not start before it. If no process was recorded, it holds
 * for those with the operation's token in their environment.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. The records come from its
 * inventory file. One with a `token`, the unique ID of an operation, was in progress.
 */
import { readFileSync } from 'node:fs';
import type { InventoryRecord } from '../../io/agent-host/inventory-file.ts';
import { operationMarker } from '../../io/agents/agent-environment.ts';
import { allProcesses, type ProcessRecord, processRecord, signal } from '../../io/process/process-identity.ts';

export interface Reaped {
  readonly token: string;
  readonly pids: readonly number[];
}

/** Sends SIGKILL at once. The stop that follows cleans up after the half-finished operation. */
export function reap(
  records: readonly InventoryRecord[],
  processes: () => readonly ProcessRecord[] = allProcesses,
): Reaped[] {
  const inFlight = records.filter((record) => record.token !== undefined);
  if (inFlight.length === 0) return [];
  // Zombies (state `Z`) have already ended.
  const present = processes().filter((process) => process.state !== 'Z');
  return inFlight.map((record) => {
    const token = record.token ?? '';
    const pids = present.filter((process) => belongsTo(process, record, token)).map((process) => process.pid);
    for (const pid of pids) signal(pid, 'SIGKILL');
    return { token, pids };
  });
}

/**
 * Waits until the killed processes have exited, which can take a while on a busy machine. One that hangs in the kernel
 * is given up at the timeout.
 */
export async function waitUntilEnded(reaped: readonly Reaped[], timeoutMs = 1000): Promise<void> {
  const isRunning = (pid: number): boolean => (processRecord(pid)?.state ?? 'Z') !== 'Z';
  const endMs = performance.now() + timeoutMs;
  let remaining = reaped.flatMap(({ pids }) => pids).filter(isRunning);
  while (remaining.length > 0 && performance.now() < endMs) {
    await new Promise((resolve) => setTimeout(resolve, 2));
    remaining = remaining.filter(isRunning);
  }
}

function belongsTo(process: ProcessRecord, { process: leader }: InventoryRecord, token: string): boolean {
  if (leader !== undefined && process.pid === leader.pid) return process.startTime === leader.startTime;
  // An operation's process leads a session and a process group of its own, so both have its PID as their ID. A service
  // that has detached into another session does not match.
  const inGroup = leader !== undefined && process.processGroup === leader.pid && process.session === leader.pid;
  if (inGroup && process.startTime >= leader.startTime) return true;
  // If the host died between the fork and the record, the process group is unknown and only the token identifies the
  // process. A service that an earlier operation started has a different token, and is not killed.
  return leader === undefined && carriesMarker(process.pid, token);
}

function carriesMarker(pid: number, token: string): boolean {
  try {
    return readFileSync(`/proc/${pid}/environ`, 'latin1').split('\0').includes(`${operationMarker}=${token}`);
  } catch {
    return false;
  }
}
