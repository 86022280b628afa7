/**
 * Records the processes of `respawn` and `failfast` programs in `<run-dir>/host-services.json`. A new agent host
 * terminates the processes that a crashed one left running, before it starts the same programs again.
 *
 * The agent host is the separate process that runs resource agents and these programs for the daemon.
 */

import { setTimeout as delay } from 'node:timers/promises';
import { jsonParser } from '../../core/base/json.ts';
import { readPlainFile, replacePlainFile } from '../../io/files/plain-file.ts';
import { isStillRunning, type ProcessIdentity, processRecord, signal } from '../../io/process/process-identity.ts';
import { bootId } from '../../io/system/boot-id.ts';

export interface RespawnRecord {
  /** Stores the processes that run now. A write error is ignored, so that a full disk does not affect the programs. */
  write(pids: readonly number[]): void;
  /** Terminates the processes of the previous host, and resolves to their number. */
  endLeftovers(): Promise<number>;
}

interface Content {
  readonly boot: string;
  readonly processes: readonly ProcessIdentity[];
}

const parseContent = jsonParser({
  type: 'object',
  properties: {
    boot: { type: 'string' },
    processes: {
      type: 'array',
      items: {
        type: 'object',
        properties: { pid: { type: 'integer' }, startTime: { type: 'integer' } },
        required: ['pid', 'startTime'],
      },
    },
  },
  required: ['boot', 'processes'],
});

const contentMaxBytes = 64 * 1024;
const killAfterMs = 3000;
const pollMs = 20;

export function createRespawnRecord(path: string): RespawnRecord {
  return {
    write(pids) {
      // The start time tells a process from a later one with the same PID. One that is already gone is stored with 0.
      const processes = pids.map((pid) => ({ pid, startTime: processRecord(pid)?.startTime ?? 0 }));
      try {
        replacePlainFile(path, JSON.stringify({ boot: bootId(), processes } satisfies Content), 0o600);
      } catch {
        // The next change writes the file again.
      }
    },
    async endLeftovers() {
      const leftovers = read(path).filter(isStillRunning);
      // A negative PID addresses the whole process group, so the program's children end too.
      for (const { pid } of leftovers) signal(-pid, 'SIGTERM');
      for (let waitedMs = 0; leftovers.some(isStillRunning) && waitedMs < killAfterMs; waitedMs += pollMs)
        await delay(pollMs);
      for (const leftover of leftovers.filter(isStillRunning)) signal(-leftover.pid, 'SIGKILL');
      return leftovers.length;
    },
  };
}

function read(path: string): readonly ProcessIdentity[] {
  try {
    const content = parseContent(readPlainFile(path, contentMaxBytes)?.toString() ?? '');
    // No process survives a reboot, so a file from an earlier boot is ignored.
    if (!content.ok || content.value.boot !== bootId()) return [];
    // Signalling the process group -1 or 0 would hit unrelated processes.
    return content.value.processes.filter(({ pid }) => pid > 1);
  } catch {
    return [];
  }
}
