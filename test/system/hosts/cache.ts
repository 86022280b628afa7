/** The folder in which the images and packages of the test hosts are kept between runs. */
import { mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const cache: string = '/var/tmp/pairbeat-hosts';

/** Fills a temporary folder and renames it to `target`, so that no run sees half of its contents. */
export function createOnce(target: string, fill: (folder: string) => void): void {
  mkdirSync(dirname(target), { recursive: true });
  const scratch = mkdtempSync(`${target}.partial-`);
  const folder = join(scratch, 'contents');
  mkdirSync(folder, { mode: 0o755 });
  try {
    fill(folder);
    try {
      renameSync(folder, target);
    } catch (error) {
      // Another run has built the same folder meanwhile.
      if ((error as NodeJS.ErrnoException).code !== 'ENOTEMPTY') throw error;
    }
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
