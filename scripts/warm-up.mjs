/** The warm-up runs that create the V8 code caches. `warm-up.mjs FOLDER` runs them for the bundles in that folder. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const sample = here('warm-up.cib.xml');
const noDaemon = here('.');
/**
 * The single-file programs, each with the command lines of its warm-up run. The code that these execute is in the
 * cache.
 */
export const single = {
  'pairbeat-query-process': [
    ['status', '--json', '--run-dir', noDaemon],
    ['check-health', '--run-dir', noDaemon],
    ['--version'],
    ['--help'],
  ],
  'simulate-process': [['simulate', '--cib', sample, '--steps', '--json']],
  'crm-simulate-process': [['-x', sample, '-S']],
  'crm-command-process': [
    ['crm_resource', '--list'],
    ['crm_diff', '--original', sample, '--new', sample],
  ],
  'crm-query-process': [
    ['crm_mon', '-1'],
    ['crm_mon', '-1', '--output-as=xml'],
    ['cibadmin', '-Q'],
  ],
  'crm-process': [
    ['-c', sample, 'configure', 'show'],
    ['-c', sample, 'status'],
  ],
};

export function warmUp(folder, name) {
  const { status } = spawnSync(
    process.execPath,
    [here('warm-bundle.mjs'), folder, name, JSON.stringify(single[name])],
    {
      stdio: ['ignore', 'ignore', 'inherit'],
      env: { ...process.env, CIB_file: sample },
    },
  );
  // A missing code cache would only slow the start, but a bundle that cannot run must fail the build.
  if (status !== 0) process.exit(status ?? 1);
}

if (process.argv[1] === here('warm-up.mjs')) for (const name of Object.keys(single)) warmUp(process.argv[2], name);
