/** Runs plans whose suites are small real programs. */
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Result } from '../support/results.ts';
import { soon } from '../support/soon.ts';
import { temporaryDirectory } from '../support/temporary-directory.ts';
import { type RunContext, runPlan } from './run-plan.ts';
import { RunStore } from './run-store.ts';
import type { Job } from './selection.ts';
import type { Suite, Tier } from './suite.ts';
import { summarize } from './summary.ts';
import { resultsToKeep } from './verdict.ts';

const prelude = `
  const fs = require('node:fs'), { PAIRBEAT_TEST_RESULTS: file, TRACE } = process.env;
  const hang = () => setInterval(() => {}, 1000);
  const check = (name, outcome = 'passed', detail) => {
    if (fs.readFileSync(file, 'utf8').includes(JSON.stringify(name))) return;
    fs.appendFileSync(TRACE, name + ' ');
    fs.appendFileSync(file, JSON.stringify({ name, outcome, detail }) + '\\n');
    if (outcome === 'failed') process.exitCode = 1;
  };`;

let store: RunStore;
beforeEach(() => {
  store = new RunStore(temporaryDirectory(), 'run');
  store.open({ kind: 'tier', tier: 'quick' });
});

const job = (name: string, code: string, load: Suite['load'] = 'computes'): Job => ({
  suite: { name, load, purpose: '', tier: 'quick', program: { kind: 'node', file: '', resumes: true } },
  args: [code],
});

async function run(jobs: Job[], context: Partial<RunContext> = {}, tier: Tier = 'quick') {
  const plan = { name: 'run', tier, jobs };
  const TRACE = join(temporaryDirectory(), 'trace');
  appendFileSync(TRACE, '');
  await runPlan(plan, {
    store,
    launchOf: ({ args }) => ({ argv: [process.execPath, '-e', prelude + args[0]], env: { TRACE } }),
    mode: { kind: 'tier', limitMs: 240_000 },
    interruption: new AbortController().signal,
    continuation: { unfinished: true, failed: false },
    version: 'abc',
    print: () => {},
    ...context,
  });
  const { lines, hasPassed } = summarize(plan, store, 3_000_000);
  return { hasPassed, text: lines.join('\n'), count: lines.at(-1), ran: readFileSync(TRACE, 'utf8').trim() };
}

const onlyFailed = { continuation: { unfinished: false, failed: true } };

it('a failed part is named, does not stop the next one, and is the only one that is repeated', async () => {
  const part = (code: string) => ({ purpose: '', program: { kind: 'node', file: code } as const });
  const parts = { one: part("check('a', 'failed')"), two: part("check('b')") };
  const jobs: Job[] = [{ suite: { ...job('both', '').suite, program: { kind: 'parts', parts } }, args: [] }];
  const TRACE = join(temporaryDirectory(), 'trace');
  const launchOf: RunContext['launchOf'] = ({ suite: { program } }) => ({
    argv: [process.execPath, '-e', prelude + (program.kind === 'node' ? program.file : '')],
    env: { TRACE },
  });
  const first = await run(jobs, { launchOf });
  expect(first).toMatchObject({ hasPassed: false, text: expect.stringMatching(/FAILED +one: a \(both\)/) });
  parts.one = part("check('a')");
  expect(await run(jobs, { launchOf, ...onlyFailed })).toMatchObject({ hasPassed: true, count: '2 passed, 0 failed' });
  expect(readFileSync(TRACE, 'utf8')).toBe('a b a ');
});

it.each([
  ['computes', 'waits'],
  ['waits', 'computes'],
] as const)('a mixed suite follows the one that %s, if the one that %s takes longer', async (short, long) => {
  const untilMixed = `const timer = setInterval(() => {
    if (fs.readFileSync(TRACE, 'utf8').includes('mixed')) { clearInterval(timer); check('long'); }
  }, 20)`;
  const jobs = [
    job('mixed', "check('mixed')", 'mixed'),
    job('long', untilMixed, long),
    job('short', "check('short')", short),
  ];
  expect(await run(jobs)).toMatchObject({ hasPassed: true, ran: 'short mixed long' });
});

it.each([
  ['computes', 'waits'],
  ['waits', 'computes'],
] as const)(
  'two suites of the kind %s run side by side when no other kind is left, and each runs once',
  async (load, other) => {
    const untilSecond = "while (!fs.readFileSync(TRACE, 'utf8').includes('second')); check('first')";
    const jobs = [
      job('first', untilSecond, load),
      job('second', "fs.appendFileSync(TRACE, 'begun '); check('second')", load),
      job('other', "check('other')", other),
      job('mixed', "check('mixed')", 'mixed'),
    ];
    expect(await run(jobs)).toMatchObject({ hasPassed: true, ran: 'other mixed begun second first' });
  },
);

it('a long run prints its time, and passes', async () => {
  const ended = await run([job('one', "check('a')")]);
  expect(ended).toMatchObject({ hasPassed: true, text: expect.stringContaining('This run took 50 min 0 s.') });
});

describe('a skip', () => {
  const skipping = [job('one', "check('a'); check('b', 'skipped', 'no etcd'); check('c', 'skipped', 'no etcd')")];

  it('passes in the quick tier, with one line for its reason', async () => {
    const { text, ...rest } = await run(skipping);
    expect(rest).toMatchObject({ hasPassed: true, count: '1 passed, 0 failed, 2 skipped' });
    expect(text.match(/.*no etcd/g)).toEqual(['skipped one, 2 tests: no etcd']);
  });

  it.each(['ci', 'gate', 'rotation'] as const)('fails in the %s tier', async (tier) => {
    expect(await run(skipping, {}, tier)).toMatchObject({ hasPassed: false, count: '1 passed, 2 failed' });
  });

  it('of a whole suite fails in the ci tier, and is repeated as a failure', async () => {
    const jobs = [job('one', "check('a')")];
    const skipped = await run(jobs, { launchOf: () => ({ skipReason: 'no root' }) }, 'ci');
    expect(skipped).toMatchObject({ hasPassed: false, text: expect.stringContaining('no root') });
    expect(await run(jobs, onlyFailed, 'ci')).toMatchObject({ hasPassed: true, count: '1 passed, 0 failed' });
  });
});

it.each([
  ['crashes after a test has passed', "check('a'); throw new Error('x')"],
  ['is killed', "check('a'); process.kill(process.pid, 'SIGKILL')"],
  ['reports no test', ''],
  ['only prints a count', "console.log('5 passed, 0 failed')"],
  ['exits with 0 after a failure', "check('a', 'failed'); process.exit(0)"],
])('a suite fails if its program %s', async (_what, code) => {
  expect(await run([job('one', code)])).toMatchObject({ hasPassed: false, count: expect.stringMatching(/ 1 failed$/) });
});

it('a suite that hangs is ended, and fails', async () => {
  const ended = await run([job('one', 'hang()')], { mode: { kind: 'tier', limitMs: 50 } });
  expect(ended).toMatchObject({ hasPassed: false, text: expect.stringContaining('timed out') });
});

it('a suite that waits runs beside one that computes, and a suite that needs the machine runs after both', async () => {
  const after = (name: string) => `while (!fs.readFileSync(TRACE, 'utf8').includes('${name}'));`;
  const jobs = [
    job('last', "check('d')", 'alone'),
    job('one', `check('a'); ${after('b')} check('c')`),
    job('two', `${after('a')} check('b')`, 'waits'),
  ];
  expect(await run(jobs)).toMatchObject({ hasPassed: true, ran: 'a b c d' });
});

describe('a continued run', () => {
  const jobs = (second: string) => [job('one', "check('a')"), job('two', second), job('three', "check('d')")];
  const repaired = jobs("check('b'); check('c')");

  async function interruptAfter(code: string) {
    const interruption = new AbortController();
    const running = run(jobs(`${code}; hang()`), { interruption: interruption.signal });
    await soon(() => expect(store.results('two')).toHaveLength(1));
    interruption.abort();
    return running;
  }

  it('begins after the last complete result', async () => {
    expect(await interruptAfter("check('b')")).toMatchObject({ hasPassed: false, ran: 'a b' });
    appendFileSync(store.resultsFile('two'), '{"name":"c","outc');
    expect(await run(repaired)).toMatchObject({ hasPassed: true, ran: 'c d', count: '4 passed, 0 failed' });
  });

  it('keeps a failure unless it is asked to repeat it', async () => {
    await interruptAfter("check('b', 'failed')");
    expect(await run(repaired)).toMatchObject({ hasPassed: false, ran: 'c d' });
    expect(await run(repaired, onlyFailed)).toMatchObject({ hasPassed: true, ran: 'b', count: '4 passed, 0 failed' });
  });

  it('does not pass while a suite has not run', async () => {
    await interruptAfter("check('b', 'failed')");
    const repeated = await run(repaired, onlyFailed);
    expect(repeated).toMatchObject({ hasPassed: false, text: expect.stringContaining('not finished: three.') });
  });

  it('repeats the whole file of a failed vitest test, and all of a program that cannot resume', () => {
    const results: Result[] = [
      { file: 'x', name: 'a', outcome: 'passed' },
      { file: 'x', name: 'b', outcome: 'failed' },
      { file: 'y', name: 'b', outcome: 'passed' },
    ];
    const hasFailed = ({ outcome }: Result) => outcome === 'failed';
    expect(resultsToKeep({ kind: 'vitest', paths: [] }, results, hasFailed)).toEqual([results[2]]);
    expect(resultsToKeep({ kind: 'node', file: '' }, results, hasFailed)).toEqual([]);
  });
});
