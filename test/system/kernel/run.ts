/**
 * `npm test -- kernel [PART OF A NAME ... PACKAGE.deb ...]`: tests DRBD, LVS and watchdogs on two virtual machines
 * with Debian's kernel. Without packages it builds them from this checkout.
 *
 * Each suite gets new machines. For that the program starts itself again as process 1 of a lab's namespaces
 * (src/demo/lab/enter.ts), so the kernel removes the machines, their networks and their disks however the suite ends.
 */

import { existsSync, mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { currentLabMode, enterLab, findCommand, outcomeOf, spawnInLab } from '../../../src/demo/lab/enter.ts';
import { exitCode, report } from '../../support/results.ts';
import { must } from '../hosts/commands.ts';
import { testedPackage, whyNoHosts } from '../hosts/enter.ts';
import { packageFilesOf } from '../hosts/packages.ts';
import { reportRun } from '../hosts/steps.ts';
import { drbdSuites } from './drbd.ts';
import { ensureBootImage } from './image.ts';
import { lvsSuite } from './lvs.ts';
import { Pair, type Suite } from './pair.ts';
import { packPayload } from './payload.ts';
import { watchdogSuites } from './watchdog.ts';

/** What the outer process tells the process in the lab. */
interface SuitePlan {
  readonly suite: string;
  readonly cases: readonly string[];
  readonly image: string;
  readonly packages: readonly string[];
  /** The folder for the machines' consoles. */
  readonly logs: string;
}

const suites: readonly Suite[] = [lvsSuite, ...drbdSuites, ...watchdogSuites];

if (currentLabMode() === undefined) process.exit(await runSuites(process.argv.slice(2)));
await enterLab(import.meta.url, () => runSuite(JSON.parse(process.argv[2]!) as SuitePlan));

async function runSuites(words: readonly string[]): Promise<number> {
  const given = words.filter((word) => word.endsWith('.deb')).map((file) => resolve(file));
  const parts = words.filter((word) => !word.endsWith('.deb'));
  const isWanted = (name: string): boolean => parts.length === 0 || parts.some((part) => name.includes(part));
  const selected = suites
    .map(({ name, cases }) => ({ suite: name, cases: Object.keys(cases).filter((key) => isWanted(`${name}: ${key}`)) }))
    .filter(({ cases }) => cases.length > 0);
  const missing = given.find((file) => !existsSync(file));
  if (missing !== undefined) return refuse(`The package ${missing} does not exist.`);
  if (selected.length === 0) return refuse(`No case has ${parts.map((part) => `"${part}"`).join(' or ')} in its name.`);
  const reason = whyNoMachines();
  if (reason !== undefined) {
    for (const { suite, cases } of selected)
      for (const key of cases) report({ name: `${suite}: ${key}`, outcome: 'skipped', detail: reason });
    return exitCode();
  }

  const image = await ensureBootImage();
  const packages = given.length > 0 ? given : packageFilesOf(testedPackage(undefined));
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-kernel-'));
  console.log(`The consoles of the machines are in ${folder}.`);
  let hasFailed = false;
  for (const selection of selected) {
    const plan: SuitePlan = { ...selection, image, packages, logs: join(folder, selection.suite) };
    mkdirSync(plan.logs);
    const argv = [process.execPath, ...process.execArgv, fileURLToPath(import.meta.url), JSON.stringify(plan)];
    const code = await outcomeOf(spawnInLab('root', argv, ['ignore', 'inherit', 'inherit']));
    // The run was interrupted.
    if (code > 128) return code;
    hasFailed ||= code !== 0;
  }
  return hasFailed ? 1 : 0;
}

function whyNoMachines(): string | undefined {
  if (process.arch !== 'x64') return 'the image of the virtual machines is built from x86-64 packages';
  const commands = ['qemu-system-x86_64', 'qemu-img', 'mke2fs', 'cpio', 'xz', 'zstd', 'etcd'];
  const missing = commands.filter((command) => findCommand(command) === undefined);
  return missing.length > 0 ? `missing commands: ${missing.join(', ')}` : whyNoHosts();
}

async function runSuite(plan: SuitePlan): Promise<number> {
  const suite = suites.find(({ name }) => name === plan.suite)!;
  // If the boot fails, every case fails with its error.
  const pair = bootPair(suite, plan);
  for (const key of plan.cases) await reportRun(`${suite.name}: ${key}`, async () => suite.cases[key]!(await pair));
  return exitCode();
}

async function bootPair(suite: Suite, { image, packages, logs }: SuitePlan): Promise<Pair> {
  console.log(`${suite.name}: booting two machines`);
  await must(['mount', '-t', 'tmpfs', 'machines', '/run']);
  const disks = '/run/machines';
  const pair = await Pair.up({
    image,
    disks,
    logs,
    hardware: suite.hardware,
    payload: await packPayload(disks, packages, suite.configuration()),
  });
  await suite.prepare(pair);
  return pair;
}

function refuse(message: string): number {
  console.error(message);
  return 2;
}
