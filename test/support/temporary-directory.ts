/** Provides the temporary directories of the vitest tests. `setup.ts` removes them after each test file. */
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const created: string[] = [];

/** Creates an empty directory, which lasts until the end of the test file. */
export function temporaryDirectory(mode = 0o700): string {
  const directory = mkdtempSync(join(tmpdir(), 'pairbeat-test-'));
  chmodSync(directory, mode);
  created.push(directory);
  return directory;
}

export function removeTemporaryDirectories(): void {
  for (const directory of created.splice(0)) rmSync(directory, { recursive: true, force: true });
}
