/**
 * `npm test -- soak`: runs the events of the bad week for a given time, and measures memory, descriptors and disk. The
 * first half has all events. The second has only those that leave the processes running, so that a leak can add up.
 */
import { appendFileSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { exitCode } from '../../../support/results.ts';
import { enterHosts } from '../../hosts/enter.ts';
import type { Site } from '../../hosts/site.ts';
import { drawEvents } from '../draw.ts';
import { Pair } from '../pair.ts';
import { judgeStage, keepEvidence, lastIdleWindowMs, reportTo, reportVerdict, wholeNumber } from '../run.ts';
import { recoveryBound, timing } from '../timing.ts';
import { runEvent, type Verdict } from '../week.ts';
import { leavesProcessesRunning } from './gentle-events.ts';
import { findGrowth } from './growth.ts';
import { type Sample, sampleNode } from './sample.ts';
import { progressLines, sampleTables, summaryOf } from './tables.ts';

interface Options {
  readonly minutes: number;
  readonly seed: number;
  readonly package?: string;
  readonly results?: string;
}

const samplesPerRun = 120;
const trialEvery = 3;

const options = new Command('npm test -- soak')
  .description('Runs the bad week for a given time, and fails if memory, descriptors or disk use grow. Needs root.')
  .option('--minutes <count>', 'how long to run', wholeNumber, 120)
  .option('--seed <number>', 'the seed from which the events are drawn', wholeNumber, 1)
  .option('--package <file>', 'the Debian package to test (default: built from this checkout)')
  .option('--results <folder>', 'write the results there (default: a new folder in /var/tmp)')
  .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
  .parse()
  .opts<Options>();

/** Writes each result at once, so that an interrupted run keeps what it has measured. */
class Results {
  readonly folder = resolve(options.results ?? mkdtempSync(`/var/tmp/pairbeat-soak-${options.seed}-`));
  readonly samples: Sample[] = [];
  readonly verdicts: Verdict[] = [];

  constructor() {
    mkdirSync(this.folder, { recursive: true });
    for (const name of ['output.txt', 'report.txt', 'samples.ndjson', 'events.ndjson'])
      writeFileSync(this.#path(name), '');
  }

  readonly print = (line: string): void => {
    console.log(line);
    appendFileSync(this.#path('output.txt'), `${line}\n`);
  };

  addVerdict(verdict: Verdict): void {
    this.verdicts.push(verdict);
    appendFileSync(this.#path('events.ndjson'), `${JSON.stringify(verdict)}\n`);
    reportVerdict(verdict, this.print);
  }

  addSample(sample: Sample): void {
    this.samples.push(sample);
    appendFileSync(this.#path('samples.ndjson'), `${JSON.stringify(sample)}\n`);
    writeFileSync(this.#path('report.txt'), `${summaryOf(this.samples)}\n\n${sampleTables(this.samples)}\n`);
    for (const line of progressLines(sample)) this.print(line);
  }

  #path(name: string): string {
    return join(this.folder, name);
  }
}

/** Samples are taken between events, when the pair is healthy and idle. */
async function runEvents(pair: Pair, results: Results): Promise<void> {
  const beganAtMs = performance.now();
  const elapsed = (): number => (performance.now() - beganAtMs) / 1000;
  const duration = 60 * options.minutes;
  const sample = (half: Sample['half']): void => {
    const nodes = pair.site.hosts.map((host) => sampleNode(host, pair.observer.downs(host)));
    results.addSample({ seconds: Math.round(elapsed()), events: results.verdicts.length, half, nodes });
  };
  const events = drawEvents(options.seed);
  let number = 0;
  for (const half of [1, 2] as const) {
    results.print(half === 1 ? 'First half: all events.' : 'Second half: events that leave the processes running.');
    sample(half);
    for (const end = elapsed() + duration / 2; elapsed() < end;) {
      const event = events.next().value;
      number++;
      if (half === 2 && !leavesProcessesRunning(event)) continue;
      const verdict = await runEvent(pair, number, event, half === 1 && number % trialEvery === 0);
      results.addVerdict(verdict);
      if (!verdict.hasRecovered) return;
      if (elapsed() - results.samples.at(-1)!.seconds >= duration / samplesPerRun) sample(half);
    }
  }
  await judgeStage(pair, 'the end', () => pair.settle(lastIdleWindowMs), results.print);
  sample(2);
}

async function runSoak(site: Site): Promise<number> {
  const results = new Results();
  const { print, folder, samples, verdicts } = results;
  print(`Seed ${options.seed}, ${options.minutes} minutes, ${site.packageFile}. The results are in ${folder}.`);
  const pair = new Pair(site, recoveryBound(timing));
  const atStart = await judgeStage(pair, 'the start of the pair', () => pair.start(), print);
  if (atStart.length === 0) await runEvents(pair, results);
  const growth = findGrowth(samples);
  print(`\n${summaryOf(samples)}\n`);
  reportTo(print, { name: 'growth', outcome: growth.length === 0 ? 'passed' : 'failed', detail: growth.join('\n') });
  if (exitCode() !== 0) keepEvidence(site, join(folder, 'hosts'), print);
  print(`${verdicts.filter(({ wasCutShort }) => wasCutShort).length} of ${verdicts.length} events were cut short.`);
  return exitCode();
}

await enterHosts(import.meta.url, { packageFile: options.package }, runSoak);
