/** `npm test -- week`: draws operator actions and accidents from a seed, and applies them to the installed package. */
import { mkdtempSync } from 'node:fs';
import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { type WitnessKind, witnessKinds } from '../lab/witness/server.ts';
import { drawEvents, roundLength, witnessRoundLength } from './draw.ts';
import { describeEvent, type WeekEvent } from './events.ts';
import { Pair } from './pair.ts';
import { judgeStage, keepEvidence, lastIdleWindowMs, pattern, reportTo, reportVerdict, wholeNumber } from './run.ts';
import { recoveryBound, timing } from './timing.ts';
import { runEvent, type Verdict } from './week.ts';
import { startWeekWitness } from './witness.ts';

interface Options {
  readonly seed: number;
  readonly events: number;
  readonly first: number;
  readonly only?: RegExp;
  readonly bound: number;
  readonly trialEvery: number;
  readonly witness?: WitnessKind;
  readonly package?: string;
  readonly keep?: string;
  readonly list?: true;
  readonly json?: true;
}

const searchedEventsMax = 100_000;

const options = new Command('npm test -- week')
  .description('Applies operator actions and accidents to the installed package on two hosts with systemd. Needs root.')
  .option('--seed <number>', 'the seed from which the events are drawn', wholeNumber, 1)
  .option('--events <count>', 'how many events to run', wholeNumber, roundLength)
  .addOption(
    new Option('--witness <kind>', 'give the pair a witness, and add its faults to the events')
      .choices(witnessKinds)
      .implies({ events: witnessRoundLength }),
  )
  .option('--first <number>', 'begin with this event of the seed', wholeNumber, 1)
  .option('--only <pattern>', 'skip events whose description does not match this regular expression', pattern)
  .option('--bound <seconds>', 'how long to wait for the service', wholeNumber, recoveryBound(timing) / 1000)
  .option('--trial-every <count>', 'after every so many events, test "can fail over" by a power cut', wholeNumber, 1)
  .option('--package <file>', 'the Debian package to test (default: built from this checkout)')
  .option('--keep <folder>', 'keep the logs there (default: only after a violation, in /var/tmp)')
  .option('--list', 'print the events without running them')
  .option('--json', 'print one JSON report')
  .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
  .parse()
  .opts<Options>();

function chooseEvents(): Map<number, WeekEvent> {
  const chosen = new Map<number, WeekEvent>();
  const events = drawEvents(options.seed, options.witness !== undefined);
  for (let number = 1; chosen.size < options.events && number <= searchedEventsMax; number++) {
    const event = events.next().value;
    if (number >= options.first && (options.only?.test(describeEvent(event)) ?? true)) chosen.set(number, event);
  }
  return chosen;
}

const say = (line: string): void => void (options.json ? process.stderr : process.stdout).write(`${line}\n`);

function keepLogs(site: Site): string {
  const folder = resolve(options.keep ?? mkdtempSync(`/var/tmp/pairbeat-week-${options.seed}-`));
  keepEvidence(site, folder, say);
  return folder;
}

async function runWeek(site: Site): Promise<number> {
  say(
    `Seed ${options.seed}, ${chosen.size} events, ${site.packageFile}. Service must return within ${options.bound} s.`,
  );
  const witness = options.witness && (await startWeekWitness(site, options.witness));
  const pair = new Pair(site, options.bound * 1000, witness);
  const verdicts: Verdict[] = [];
  const outsideEvents = await judgeStage(pair, 'the start of the pair', () => pair.start(), say);
  let isHealthy = outsideEvents.length === 0;
  for (const [number, event] of chosen) {
    if (!isHealthy) {
      reportTo(say, {
        name: `${number} ${describeEvent(event)}`,
        outcome: 'skipped',
        detail: 'the pair is not healthy',
      });
      continue;
    }
    const verdict = await runEvent(pair, number, event, number % options.trialEvery === 0);
    verdicts.push(verdict);
    reportVerdict(verdict, say);
    isHealthy = verdict.hasRecovered;
  }
  if (isHealthy) outsideEvents.push(...(await judgeStage(pair, 'the end', () => pair.settle(lastIdleWindowMs), say)));
  await witness?.server.close();

  const passed = verdicts.filter(({ violations }) => violations.length === 0).length;
  const failed = verdicts.length - passed + (outsideEvents.length > 0 ? 1 : 0);
  const skipped = chosen.size - verdicts.length;
  const logs = failed > 0 || options.keep !== undefined ? keepLogs(site) : undefined;
  const seconds = verdicts.reduce((sum, verdict) => sum + verdict.seconds, 0);
  const cutShort = verdicts.filter((verdict) => verdict.wasCutShort).length;
  say(`The events took ${seconds.toFixed(0)} s, and ${cutShort} of them were cut short.`);
  const trials = verdicts.filter((verdict) => verdict.hasFailedOver).length;
  say(`After ${trials} of them, a power cut confirmed that the pair could fail over.`);
  if (options.json) {
    const summary = { seed: options.seed, package: site.packageFile, boundSeconds: options.bound, logs };
    const text = JSON.stringify({ ...summary, passed, failed, skipped, outsideEvents, events: verdicts });
    await new Promise((done) => process.stdout.write(`${text}\n`, done));
  }
  return exitCode();
}

const chosen = chooseEvents();
if (chosen.size === 0) {
  process.stderr.write('No event matches --only and --first. --list shows the descriptions.\n');
  process.exitCode = 2;
} else if (options.list) for (const [number, event] of chosen) console.log(`${number} ${describeEvent(event)}`);
else await enterHosts(import.meta.url, { packageFile: options.package }, runWeek);
