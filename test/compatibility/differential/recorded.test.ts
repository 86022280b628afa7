/**
 * Plays every story that has a recording of Pacemaker on a virtual pair, and compares the results. It needs neither
 * Pacemaker nor whole hosts. `RECORDINGS` names another folder of recordings, and `KEEP` a folder for our results and logs.
 * `PACE` is a seed for other timings.
 */
import './virtual/mocks.ts';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { compare } from './compare.ts';
import { describeDifference, isExcused } from './excuses.ts';
import { generateStory } from './generate.ts';
import type { Observation } from './observation.ts';
import { stories } from './stories.ts';
import type { Story } from './story.ts';
import { playVirtually } from './virtual/player.ts';

const { RECORDINGS: recordings = join(import.meta.dirname, 'recorded'), KEEP: keep, PACE: pace = '0' } = process.env;
const page = readFileSync(join(import.meta.dirname, '../../../docs/reference/pacemaker-differences.md'), 'utf8');

async function storyNamed(name: string): Promise<Story> {
  const seed = /^seed-(\d+)$/.exec(name)?.[1];
  const story = seed === undefined ? stories.find((one) => one.name === name) : await generateStory(Number(seed));
  if (story === undefined) throw new Error(`There is no story ${name}.`);
  return story;
}

for (const file of readdirSync(recordings).filter((name) => name.endsWith('.json'))) {
  const name = basename(file, '.json');
  it(`${name} goes as on Pacemaker`, async () => {
    const story = await storyNamed(name);
    const { observation, log } = await playVirtually(story, Number(pace));
    const recorded = JSON.parse(readFileSync(join(recordings, file), 'utf8')) as Observation;
    const lines = compare(story, recorded, observation).map((found) => describeDifference(name, found));
    const open = lines.filter((line) => !isExcused(line, page, { story, pacemaker: recorded, pairbeat: observation }));
    if (keep !== undefined) {
      mkdirSync(keep, { recursive: true });
      writeFileSync(join(keep, file), `${JSON.stringify(observation, null, 2)}\n`);
      writeFileSync(join(keep, `${name}.log`), log);
      writeFileSync(join(keep, `${name}.differences`), open.map((line) => `${line}\n`).join(''));
    }
    expect(open).toEqual([]);
  });
}
