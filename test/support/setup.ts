/**
 * Separates each vitest file from the machine and from the caller's environment. The time zone and the locale are set
 * in vitest.config.ts, because Node.js reads the locale only when it starts.
 */

import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { afterAll, beforeAll, expect } from 'vitest';
import { removeInheritedVariables } from './environment.ts';
import { hideMachinePaths, takeRefusedPaths } from './machine-paths.ts';
import { removeTemporaryDirectories } from './temporary-directory.ts';

removeInheritedVariables(process.env);
// A worker thread cannot set the mask.
if (isMainThread) process.umask(0o022);
hideMachinePaths();

// Child processes inherit these variables, which keep them out of the machine's directories.
const home = join(tmpdir(), `pairbeat-home-${randomUUID()}`);
process.env['HOME'] = home;
for (const kind of ['HA', 'STATE', 'RUN', 'LOG']) process.env[`PAIRBEAT_${kind}_DIR`] = join(home, kind.toLowerCase());
process.env['npm_config_cache'] = join(home, '.npm');
process.env['npm_config_update_notifier'] = 'false';

// No hook runs for a file whose tests are all filtered out, so the directory must not be created earlier.
beforeAll(() => void mkdirSync(home, { recursive: true }));

afterAll(() => {
  removeTemporaryDirectories();
  rmSync(home, { recursive: true, force: true });
  expect(takeRefusedPaths(), "the machine's files that a test tried to change or run").toEqual([]);
});
