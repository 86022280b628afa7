/**
 * `npm test -- differential`: plays stories on Pairbeat, and compares the results with those recorded on Pacemaker.
 * docs/internals/testing.md describes the options.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArguments } from '../../support/arguments.ts';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode, reportCheck } from '../../support/results.ts';
import { enterHosts } from '../../system/hosts/enter.ts';
import type { Site } from '../../system/hosts/site.ts';
import { pacemaker, pairbeat, setUp } from './cluster.ts';
import { compare } from './compare.ts';
import { describeDifference, isExcused } from './excuses.ts';
import { generateStory } from './generate.ts';
import type { Observation } from './observation.ts';
import { Player } from './player.ts';
import { stories } from './stories.ts';
import type { Story } from './story.ts';

const { values, positionals } = parseArguments({
  allowPositionals: true,
  options: {
    record: { type: 'boolean' },
    package: { type: 'string' },
    keep: { type: 'string' },
    kept: { type: 'string' },
  },
});
const recorded = join(projectRoot, 'test/compatibility/differential/recorded');
const page = readFileSync(join(projectRoot, 'docs/reference/pacemaker-differences.md'), 'utf8');
const manager = values.record ? pacemaker : pairbeat;
const chosen = positionals.length === 0 ? stories : await Promise.all(positionals.map(storyNamed));

function refuse(text: string): never {
  process.stderr.write(`${text}\n`);
  process.exit(2);
}

async function storyNamed(name: string): Promise<Story> {
  if (/^seed-[1-9]\d*$/.test(name)) return generateStory(Number(name.slice('seed-'.length)));
  return stories.find((story) => story.name === name) ?? refuse(`There is no story ${name}.`);
}

function read(folder: string, { name }: Story): Observation | undefined {
  const file = join(folder, `${name}.json`);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Observation) : undefined;
}

function write(folder: string, { name }: Story, seen: Observation): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${name}.json`), `${JSON.stringify(seen, null, 2)}\n`);
}

/** A story fails if it has a difference without an excuse. */
function judge(story: Story, seen: Observation | undefined): void {
  const lines =
    seen === undefined
      ? [`${story.name} was not played`]
      : compare(story, read(recorded, story)!, seen).map((found) => describeDifference(story.name, found));
  const played = seen && { story, pacemaker: read(recorded, story)!, pairbeat: seen };
  const open = lines.filter((line) => played === undefined || !isExcused(line, page, played));
  // One wrong variable usually shows in every call, so only its first is printed.
  const topics = open.map((line) => /(?:environment|timeout): \w+/.exec(line)?.[0] ?? line);
  const shown = open.filter((_, at) => topics.indexOf(topics[at]!) === at);
  reportCheck(story.name, open.length === 0, shown.join('\n'));
}

/** A run in which a wait ran out is no standard, and is not stored. */
function record(story: Story, seen: Observation): void {
  const waits = seen.steps.flatMap(({ trouble }) => trouble).filter((text) => text.startsWith('waited'));
  if (waits.length === 0) write(recorded, story, seen);
  reportCheck(story.name, waits.length === 0, waits.join('; '));
}

async function playAll(site: Site): Promise<number> {
  await setUp(site, manager);
  const player = new Player(site, manager);
  try {
    for (const story of chosen) {
      const seen = await player.play(story);
      if (values.keep !== undefined) write(values.keep, story, seen);
      if (values.record) record(story, seen);
      else judge(story, seen);
    }
  } finally {
    if (values.keep !== undefined) site.keepLogs(values.keep, ['/var/log/pacemaker']);
  }
  return exitCode();
}

const unrecorded = values.record ? [] : chosen.filter((story) => read(recorded, story) === undefined);
if (unrecorded.length > 0) refuse(`Run with --record first: ${unrecorded.map(({ name }) => name).join(' ')}`);
const { kept } = values;
if (kept !== undefined) {
  for (const story of chosen) judge(story, read(kept, story));
  process.exitCode = exitCode();
} else await enterHosts(import.meta.url, { packages: manager.packages, packageFile: values.package }, playAll);
