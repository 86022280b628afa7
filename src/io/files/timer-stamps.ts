/** The files in whose modification time systemd keeps the last start of each timer with `Persistent=true`. */
import { constants } from 'node:fs';
import { lstat, open } from 'node:fs/promises';
import { join } from 'node:path';
import { makeDirectory, realFileOperations } from './file-operations.ts';

/** The times are milliseconds since 1970. */
export interface TimerStamps {
  /** Resolves to undefined if the timer has no stamp. */
  read(unit: string): Promise<number | undefined>;
  /** The stamp is durable when it resolves. It rejects with the error of the system call. */
  write(unit: string, timeMs: number): Promise<void>;
}

const { O_WRONLY, O_CREAT, O_NOFOLLOW, O_NONBLOCK } = constants;

export const timerStamps = (folder = '/var/lib/systemd/timers'): TimerStamps => ({
  read: (unit) =>
    lstat(join(folder, `stamp-${unit}`)).then(
      ({ mtimeMs }) => Math.round(mtimeMs),
      () => undefined,
    ),
  async write(unit, timeMs) {
    await makeDirectory(folder);
    const file = await open(join(folder, `stamp-${unit}`), O_WRONLY | O_CREAT | O_NOFOLLOW | O_NONBLOCK, 0o644);
    try {
      await file.utimes(timeMs / 1000, timeMs / 1000);
      await file.sync();
    } finally {
      await file.close();
    }
    await realFileOperations.syncDirectory(folder);
  },
});
