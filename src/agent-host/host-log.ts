/**
 * The agent host's own log, `<run-dir>/guardian.log`, with one JSON object per line. It records what happened even when
 * no daemon was there to log it. At 256 KiB the file is renamed to `guardian.log.1` and a new one begins.
 *
 * It is written synchronously and without pino, because the guardian must work when memory is short or the installed
 * package has been replaced.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs.
 */

import { closeSync, openSync, renameSync, statSync, writeSync } from 'node:fs';
import { escapeControls } from '../core/base/control-characters.ts';
import type { Problem } from '../core/base/result.ts';
import { appendingFlags } from '../io/files/plain-file.ts';
import { maskMessage } from '../io/log/masked-message.ts';
import type { LogLevel } from '../ports/log.ts';

export type HostLog = (level: LogLevel, message: Problem) => void;

const maximumBytes = 256 * 1024;

export function createHostLog(path: string): HostLog {
  return (level, message) => {
    const line = JSON.stringify({
      at: new Date().toISOString(),
      pid: process.pid,
      level,
      code: message.code,
      ...maskMessage(message).fields,
    });
    try {
      if ((statSync(path, { throwIfNoEntry: false })?.size ?? 0) > maximumBytes) renameSync(path, `${path}.1`);
      // These flags create or append, and neither follow a symbolic link nor block on a FIFO at the path.
      const file = openSync(path, appendingFlags, 0o600);
      try {
        writeSync(file, `${escapeControls(line)}\n`);
      } finally {
        closeSync(file);
      }
    } catch {
      // A full disk must not stop the guardian.
    }
  };
}
