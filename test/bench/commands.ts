/**
 * `npm run bench -- commands` measures short commands, each in turn with its yardstick:
 *
 * - Commands that start Node.js, against an empty Node.js program. With `--beside DIRECTORY` (dist/bin of another build),
 *   that build's commands alternate with these.
 * - `crm_mon` and `cibadmin` on a file, against Pacemaker's.
 * - The commands that agents call in their monitors, against `/bin/true`.
 * - The read-only commands on a running pair, against those of a running Pacemaker pair (commands-live.ts).
 *
 * `--only installed` instead measures the most frequent `pairbeat` commands from a Debian package (commands-installed.ts).
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { enterLab } from '../../src/demo/lab/enter.ts';
import { createAttributeFiles } from '../../src/io/files/attribute-files.ts';
import { productFile } from '../../src/io/system/product-files.ts';
import { missingPrograms } from '../compatibility/pacemaker/real-pacemaker.ts';
import { currentPackage, packageVariable } from '../system/hosts/packages.ts';
import { compare, printComparisons } from './command-times.ts';
import { compareInstalled } from './commands-installed.ts';
import { compareLiveQueries, dummyCib } from './commands-live.ts';

const options = new Command('bench:commands')
  .option('--runs <number>', 'of each command', '21')
  .option('--resources <number>', 'in the configuration', '20')
  .option('--beside <directory>', 'dist/bin of another build')
  .option('--only <part>', '"local" needs no lab and no Pacemaker; "live" is the rest; "installed" measures a package')
  .option('--package <file>', 'the .deb for "--only installed", which otherwise builds one')
  .parse()
  .opts<{ runs: string; resources: string; beside?: string; only?: string; package?: string }>();
const [runs, resources] = [Number(options.runs), Number(options.resources)];
const missing = missingPrograms();

if (options.only === 'local') await measureLocal();
else if (options.only === 'installed') {
  // The program starts again inside the lab, and must not build the package a second time.
  const file = options.package ?? currentPackage();
  process.env[packageVariable] = file;
  await enterLab(import.meta.url, async () => {
    printComparisons('installed', 'Node.js', await compareInstalled(file, resources, runs));
    return 0;
  });
} else if (missing.length > 0) throw new Error(`Not installed: ${missing.join(', ')}. Use --only local.`);
else
  await enterLab(import.meta.url, async () => {
    if (options.only !== 'live') await measureLocal();
    printComparisons(`live, ${resources} resources`, 'Pacemaker', await compareLiveQueries(resources, runs));
    return 0;
  });

async function measureLocal(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-commands-'));
  try {
    await measureStarts(folder);
    await measureMonitors(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function measureStarts(folder: string): Promise<void> {
  const [file, empty] = [join(folder, 'cib.xml'), join(folder, 'empty.cjs')];
  writeFileSync(file, dummyCib(resources));
  writeFileSync(empty, '');
  const here = productFile('dist/bin');
  const variables = `PAIRBEAT_RUN_DIR=${folder} PAIRBEAT_STATE_DIR=${folder} PAIRBEAT_HA_DIR=${folder} CIB_file=${file}`;
  const lineOf = (build: string, command: string): string =>
    `${variables} node ${build}/${command.replace(' ', '.js ')}`;
  const onFile = ['crm_mon -1', 'cibadmin -Q', 'crm_resource --list', 'crm status'];
  // These report that no daemon runs, with an exit code that is not 0.
  const withoutDaemon = ['heartbeat -s', 'pairbeat status', 'cl_status hbstatus', 'hb_standby all'];
  const builds = options.beside === undefined ? [here] : [here, options.beside];
  const starts = [...onFile, 'crm_simulate --version', ...withoutDaemon].flatMap((command) =>
    builds.map((build) => ({
      name: `${command}${build === here ? '' : ' (other build)'}`,
      own: `${lineOf(build, command)}${withoutDaemon.includes(command) ? ' || true' : ''}`,
      other: `node ${empty}`,
    })),
  );
  printComparisons('starts Node.js', 'Node.js', await compare(starts, runs));
  if (missing.length > 0) return;
  const pairs = onFile
    .slice(0, 2)
    .map((name) => ({ name, own: lineOf(here, name), other: `CIB_file=${file} /usr/sbin/${name}` }));
  printComparisons(`CIB_file, ${resources} resources`, 'Pacemaker', await compare(pairs, runs));
}

/** Fills the folder with the files that a running daemon keeps in its run directory. */
async function measureMonitors(folder: string): Promise<void> {
  writeFileSync(join(folder, 'heartbeat.pid'), `${process.pid}\n`);
  const files = createAttributeFiles(join(folder, 'known'), { self: 'node1', peer: 'node2' }, (error) => {
    throw error;
  });
  files.write({ node: 'node1', name: 'master-db', value: '5' });
  const monitors = ['crm_node -n', 'attrd_updater -n master-db -Q', 'crm_attribute --promotion -v 5'].map((name) => ({
    name,
    own: `PAIRBEAT_RUN_DIR=${folder} OCF_RESOURCE_INSTANCE=db ${productFile('dist/commands')}/${name}`,
    other: '/bin/true',
  }));
  printComparisons('called by an agent', '/bin/true', await compare(monitors, runs));
}
