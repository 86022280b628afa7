/** `npm test -- random`: a seed draws a pair on whole hosts, and rounds of overlapping faults and commands. */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArguments } from '../../support/arguments.ts';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode, report } from '../../support/results.ts';
import { packages } from '../every-feature/pair.ts';
import type { AnySite } from '../hosts/any-host.ts';
import { enterHosts } from '../hosts/enter.ts';
import { enterKernelHosts } from '../hosts/kernels/site.ts';
import { currentPackage, packageVariable } from '../hosts/packages.ts';
import { reportRun } from '../hosts/steps.ts';
import { volumePackages } from '../tasks/volume/services.ts';
import { cards } from './cards.ts';
import { controls } from './controls.ts';
import { setUp } from './features.ts';
import { hasVolume, type PairPlan, type RandomPair } from './pair.ts';
import { describePair, describeRound, drawPair, drawRound, type Round } from './plan.ts';
import { type Played, playRound } from './round.ts';
import { setUpVolume } from './volume.ts';

const { values } = parseArguments({
  options: {
    seed: { type: 'string', default: '1' },
    seeds: { type: 'string', default: '1' },
    first: { type: 'string', default: '1' },
    rounds: { type: 'string', default: '10' },
    cards: { type: 'string' },
    list: { type: 'boolean', default: false },
    verbose: { type: 'boolean', default: false },
    controls: { type: 'boolean', default: false },
  },
});
const seed: number = Number(values.seed);
const only: readonly string[] | undefined = values.cards?.split(',');

if (only?.some((name) => !Object.hasOwn(cards, name))) {
  console.error(`--cards takes some of these, separated by commas: ${Object.keys(cards).join(' ')}`);
  process.exit(2);
}

if (Number(values.seeds) > 1) {
  // Each pair needs a lab of its own. Of two equal options, the later one counts.
  const env = values.list ? process.env : { ...process.env, [packageVariable]: currentPackage() };
  const codes = Array.from({ length: Number(values.seeds) }, (_, index) => {
    const argv = [...process.argv.slice(1), '--seeds', '1', '--seed', String(seed + index)];
    return spawnSync(process.execPath, argv, { stdio: 'inherit', env }).status ?? 1;
  });
  process.exit(Math.max(...codes));
}

const plan: PairPlan = values.controls ? { mode: 'crm', protection: 'strip', features: ['files'] } : drawPair(seed);
const rounds: readonly Round[] = values.controls
  ? Object.entries(controls).map(([card, { hasTrial = false }], index) => ({
      ...{ number: index + 1, hasTrial },
      actions: [{ card, on: 'active', atMs: 0 }],
    }))
  : Array.from({ length: Number(values.rounds) }, (_, index) =>
      drawRound(seed, plan, Number(values.first) + index, only),
    );
const title: string = values.controls ? 'controls' : `seed ${seed}`;
const nameOf = (round: Round): string => `${title}, round ${round.number}: ${describeRound(round)}`;

if (values.list) {
  console.log([`${title}: ${describePair(plan)}`, ...rounds.map(nameOf)].join('\n'));
  process.exit(0);
}

function keepLogs(site: AnySite, round: number): void {
  const folder = join(projectRoot, 'tmp/random', `${seed}-${round}`);
  rmSync(folder, { recursive: true, force: true });
  site.keepLogs(folder, ['/var/log/postgresql']);
  console.log(`The logs of both hosts are in ${folder}.`);
}

async function explain({ site }: RandomPair, { number }: Round, { notes }: Played, seconds: number): Promise<void> {
  console.log(`--- ${title}: ${describePair(plan)}\n${notes.join('\n')}`);
  for (const host of site.hosts) {
    const { stdout, stderr } = await host.run(['pairbeat', 'timeline', '--since', `${seconds}s`], {
      timeoutMs: 20_000,
    });
    console.log(`--- ${host.name}: pairbeat timeline\n${stdout}${stderr}`);
  }
  keepLogs(site, number);
  if (!values.controls)
    console.log(
      `To repeat it: npm test -- random --seed ${seed} --first ${number} --rounds 1${only ? ` --cards ${only}` : ''}`,
    );
}

/** Returns whether another round can follow. */
async function reportRound(pair: RandomPair, round: Round): Promise<boolean> {
  const beganMs = performance.now();
  const played = await playRound(pair, round, { ...cards, ...controls }, values.verbose);
  const { violations, longestOutageMs, hasRecovered } = played;
  const broken = [...new Set(violations.map(({ rule }) => rule))].sort().join();
  const isRight = broken === (controls[round.actions[0]!.card]?.breaks.join() ?? '');
  const texts = violations.map(({ rule, text }) => `${rule}: ${text}`);
  const detail = [`longest outage ${(longestOutageMs / 1000).toFixed(1)} s`, ...texts].join('\n');
  const ms = performance.now() - beganMs;
  report({ name: nameOf(round), outcome: isRight ? 'passed' : 'failed', detail, ms });
  if (!isRight) await explain(pair, round, played, Math.ceil(ms / 1000));
  // The checks of later rounds would only fail on the same loss.
  return hasRecovered && (isRight || !broken.includes('data'));
}

async function play(site: AnySite, makePair: () => Promise<RandomPair>): Promise<number> {
  let pair: RandomPair | undefined;
  await reportRun(`${title}: ${describePair(plan)}`, async () => {
    pair = await makePair();
    return undefined;
  });
  if (pair === undefined) keepLogs(site, 0);
  for (const round of rounds) {
    if (pair === undefined) report({ name: nameOf(round), outcome: 'skipped', detail: 'the pair is not healthy' });
    else if (!(await reportRound(pair, round))) pair = undefined;
  }
  return exitCode();
}

await (hasVolume(plan)
  ? enterKernelHosts(import.meta.url, volumePackages, (site) => play(site, () => setUpVolume(site, plan)))
  : enterHosts(import.meta.url, { packages }, (site) => play(site, () => setUp(site, plan))));
