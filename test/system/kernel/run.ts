/**
 * `npm test -- kernel [PART OF A NAME ... PACKAGE.deb ...]`: runs the DRBD and LVS recipes on two virtual machines
 * with Debian's kernel. Without packages it builds them from this checkout.
 *
 * Each suite gets new machines. For that the program starts itself again as process 1 of a lab's namespaces
 * (src/demo/lab/enter.ts), so the kernel removes the machines, their networks and their disks however the suite ends.
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { currentLabMode, enterLab, outcomeOf, spawnInLab } from '../../../src/demo/lab/enter.ts';
import { must, projectRoot } from '../hosts/commands.ts';
import { whyNoHosts } from '../hosts/enter.ts';
import { drbdSuites } from './drbd.ts';
import { ensureBootImage } from './image.ts';
import { lvsSuite } from './lvs.ts';
import { Pair, type Suite } from './pair.ts';
import { packPayload } from './payload.ts';

/** What the outer process tells the process in the lab. */
interface SuitePlan {
  readonly suite: string;
  readonly cases: readonly string[];
  readonly image: string;
  readonly packages: readonly string[];
  /** The folder for the machines' consoles, and for the file `passed` with the number of cases that passed. */
  readonly logs: string;
}

const suites: readonly Suite[] = [lvsSuite, ...drbdSuites];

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
  const total = selected.flatMap(({ cases }) => cases).length;
  const reason = process.arch === 'x64' ? whyNoHosts() : 'their image is built from x86-64 packages';
  if (reason !== undefined) return skip(reason, total);

  const image = await ensureBootImage();
  const packages = given.length > 0 ? given : await buildPackages();
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-kernel-'));
  console.log(`The consoles of the machines are in ${folder}.`);
  let passed = 0;
  for (const selection of selected) {
    const plan: SuitePlan = { ...selection, image, packages, logs: join(folder, selection.suite) };
    mkdirSync(plan.logs);
    writeFileSync(join(plan.logs, 'passed'), '0');
    const argv = [process.execPath, ...process.execArgv, fileURLToPath(import.meta.url), JSON.stringify(plan)];
    const code = await outcomeOf(spawnInLab('root', argv, ['ignore', 'inherit', 'inherit']));
    // The run was interrupted.
    if (code > 128) return code;
    passed += Number(readFileSync(join(plan.logs, 'passed'), 'utf8'));
  }
  console.log(`${passed} passed, ${total - passed} failed`);
  return passed === total ? 0 : 1;
}

async function runSuite({ suite: name, cases, image, packages, logs }: SuitePlan): Promise<number> {
  const suite = suites.find((candidate) => candidate.name === name)!;
  console.log(`${name}: booting two machines`);
  await must(['mount', '-t', 'tmpfs', 'machines', '/run']);
  const disks = '/run/machines';
  const pair = await Pair.up({
    image,
    disks,
    logs,
    payload: await packPayload(disks, packages, suite.configuration()),
  });
  await suite.prepare(pair);
  let passed = 0;
  for (const key of cases) {
    try {
      console.log(`ok     ${name}: ${key} (${await suite.cases[key]!(pair)})`);
      writeFileSync(join(logs, 'passed'), String(++passed));
    } catch (error) {
      console.log(`FAILED ${name}: ${key}\n${(error as Error).message}`);
    }
  }
  return 0;
}

async function buildPackages(): Promise<string[]> {
  process.stderr.write('Building the Debian packages (npm run deb).\n');
  const output = await must(['npm', '--prefix', projectRoot, 'run', '--silent', 'deb'], { timeoutMs: 1_800_000 });
  return [...output.matchAll(/^npm run deb: (\S+\.deb)$/gm)].map((match) => join(projectRoot, match[1]!));
}

function refuse(message: string): number {
  console.error(message);
  return 2;
}

function skip(reason: string, total: number): number {
  const isRequired = process.env['LAB'] === 'required';
  console.log(`The virtual machines cannot run here: ${reason}.`);
  console.log(isRequired ? `0 passed, ${total} failed` : `0 passed, 0 failed, ${total} skipped`);
  return isRequired ? 1 : 0;
}
