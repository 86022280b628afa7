/** Tests the comparison of values on the recordings themselves. */
import { expect, it } from 'vitest';
import { releasesWith } from '../scenarios.ts';
import { changes, missingValues } from './expectations.ts';
import { readRecording } from './recordings.ts';
import { stories } from './stories.ts';
import { valuesOf } from './values.ts';

const crm = stories.find(({ mode }) => mode === 'crm')!;

it.each([
  ['healthy: GET /primary?group=db%23promoted', 'outcome=200'],
  ['healthy: node2: GET /primary?group=db', 'outcome=200'],
  ['healthy: GET /metrics', 'group="db#promoted"'],
  ['healthy: GET /metrics', 'agent="IPaddr2"'],
  ['standby: crm doctor --json', 'node-left-in-standby'],
  ['edited: crm -w resource param job set note hello', 'outcome=0'],
])('finds that 1.0.0 answered "%s" without %s', (key, value) => {
  const [before, after] = [readRecording('0373321f', crm), readRecording('1.0.0', crm)];
  expect(missingValues('0373321f', key, before[key]!, after[key]!).join('\n')).toContain(value);
});

it.each(changes)('the change of %s, %s, %s names a recorded value', (release, keys, pattern) => {
  const values = stories
    .filter((story) => releasesWith(story).includes(release))
    .flatMap((story) => Object.entries(readRecording(release, story)))
    .flatMap(([key, answer]) => (keys.test(key) ? valuesOf(answer) : []));
  expect(values).toContainEqual(expect.stringMatching(pattern));
});
