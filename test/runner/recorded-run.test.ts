/** Runs the gate and the rotation in a small repository, whose suites are small real programs. */
import { hash } from 'node:crypto';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { edit, write } from '../../packaging/tools.ts';
import { soon } from '../support/soon.ts';
import { temporaryDirectory } from '../support/temporary-directory.ts';
import { packageVariable } from '../system/hosts/packages.ts';
import { commitAndTag, git } from '../system/repository/checkout.ts';
import { type RecordedTier, readRecord, recordPath } from './record.ts';
import { type RecordedContext, runRecorded } from './recorded-run.ts';
import { RunStore } from './run-store.ts';
import type { Suite } from './suite.ts';

const prelude = `
  const fs = require('node:fs');
  const report = (outcome) =>
    fs.appendFileSync(process.env.PAIRBEAT_TEST_RESULTS, JSON.stringify({ name: 'test', outcome }) + '\\n');`;
const passes = "report('passed')";
const fails = "report('failed')";
const skips = "report('skipped')";

let checkout: string;
let builds: number;
let buildId: string;
beforeEach(() => {
  checkout = temporaryDirectory();
  builds = 0;
  buildId = 'first';
  git(checkout, 'init');
  commit('.gitignore', 'dist\n*.deb\n');
});

function commit(file: string, text = ''): void {
  write(join(checkout, file), text);
  commitAndTag(checkout);
}

async function run(tier: RecordedTier, programs: Record<string, string>, context: Partial<RecordedContext> = {}) {
  const suites = Object.keys(programs).map(
    (name): Suite => ({ name, tier, purpose: '', load: 'computes', program: { kind: 'node', file: '' } }),
  );
  const env: NodeJS.ProcessEnv = {};
  const ran: string[] = [];
  const lines: string[] = [];
  const code = await runRecorded(tier, suites, {
    checkout,
    env,
    store: new RunStore(temporaryDirectory(), 'part'),
    prepare: async () => {
      write(join(checkout, 'dist/bin/build-id'), buildId);
      if (env[packageVariable]) return true;
      env[packageVariable] = join(checkout, 'pairbeat_1.deb');
      write(env[packageVariable], `package ${++builds}`);
      return true;
    },
    launchOf: ({ suite }) => {
      ran.push(suite.name);
      return { argv: [process.execPath, '-e', prelude + programs[suite.name]], env: {} };
    },
    print: (line) => lines.push(line),
    mode: { kind: 'tier', limitMs: 240_000 },
    interruption: new AbortController().signal,
    minutes: Number.POSITIVE_INFINITY,
    ...context,
  });
  return { code, ran: ran.join(' '), text: lines.join('\n') };
}

const ended = (code: number, ran: string, text = '') => ({ code, ran, text: expect.stringContaining(text) });

describe('the gate', () => {
  const both = { a: passes, b: passes };
  const firstPart = () => run('gate', { a: passes, b: skips });

  it('runs in parts, with one commit and one package in its record', async () => {
    const head = git(checkout, 'rev-parse', 'HEAD').trim();
    expect(await firstPart()).toEqual(ended(1, 'a b', 'still lacks b.'));
    expect(await run('gate', both)).toEqual(ended(0, 'b', `The gate has passed on ${head}`));
    const common = { commit: head, package: hash('sha256', 'package 1') };
    expect(readRecord(checkout, 'gate')).toMatchObject([
      { ...common, suite: 'a', outcome: 'passed' },
      { ...common, suite: 'b', outcome: 'incomplete' },
      { ...common, suite: 'b', outcome: 'passed' },
    ]);
  });

  it.each([
    ['first', ended(0, 'b', hash('sha256', 'package 2'))],
    ['other', ended(2, '', 'began on build first')],
  ])('continues with a new package only if the build is the same (%s)', async (id, expected) => {
    await firstPart();
    rmSync(join(checkout, 'pairbeat_1.deb'));
    buildId = id;
    expect(await run('gate', both)).toEqual(expected);
  });

  it('fails if a joined record has two builds', async () => {
    await run('gate', both);
    edit(join(checkout, recordPath('gate')), (text) => text.replace('build first', 'build other'));
    expect(await run('gate', both)).toEqual(ended(1, '', 'different builds'));
  });

  it.each([
    [80, 0],
    [91, 1],
  ])('adds up its parts: two of %i minutes end with code %i', async (minutes, code) => {
    await firstPart();
    edit(join(checkout, recordPath('gate')), (text) => text.replace(/(?<="addedMs":)\d+/g, `${minutes * 60_000}`));
    expect(await run('gate', both)).toMatchObject({ code, ran: 'b' });
  });

  it('counts the time of a suite once', async () => {
    const startedMs = performance.now();
    await run('gate', { a: `setTimeout(() => ${passes}, 300)`, b: passes });
    const ms = readRecord(checkout, 'gate').reduce((sum, { addedMs }) => sum + addedMs, 0);
    expect(ms).toBeGreaterThanOrEqual(300);
    expect(ms).toBeLessThanOrEqual(performance.now() - startedMs + 1);
  });

  it.each([
    ['src/a.ts', 'a b'],
    ['docs/README.md', 'a b'],
    ['test/a.ts', 'b'],
  ])('after a commit of %s runs %s', async (file, ran) => {
    await firstPart();
    commit(file);
    expect(await run('gate', both)).toEqual(ended(0, ran));
  });

  it('repeats a failed suite only after a change, and still names the failure', async () => {
    expect(await run('gate', { a: fails, b: passes })).toEqual(ended(1, 'a b', 'blocks the release'));
    expect(readRecord(checkout, 'gate').map(({ firstFailure }) => firstFailure)).toEqual(['test', undefined]);
    commitAndTag(checkout);
    expect(await run('gate', both)).toEqual(ended(1, '', 'blocks the release'));
    commit('test/fix.ts');
    expect(await run('gate', both)).toEqual(ended(0, 'a', 'The suite a failed on'));
    expect(await run('gate', both)).toEqual(ended(0, '', 'first in "test"'));
  });

  it.each([
    ['failed', 1, 'b'],
    ['passed', 0, 'a b'],
  ])('is interrupted after a test has %s, and continues with code %i', async (outcome, code, ran) => {
    const interruption = new AbortController();
    const store = new RunStore(temporaryDirectory(), 'part');
    const hangs = `report('${outcome}'); setInterval(() => {}, 1000)`;
    const running = run('gate', { a: hangs }, { store, interruption: interruption.signal });
    await soon(() => expect(store.results('a')).toHaveLength(1));
    interruption.abort();
    expect(await running).toEqual(ended(130, 'a'));
    expect(await run('gate', both)).toEqual(ended(code, ran));
  });

  it('refuses a changed checkout, and another package', async () => {
    expect(await run('gate', both, { env: { [packageVariable]: 'x.deb' } })).toEqual(ended(2, '', 'Unset it'));
    write(join(checkout, 'src/a.ts'), '');
    expect(await run('gate', both)).toEqual(ended(2, '', '?? src/a.ts'));
    expect(existsSync(join(checkout, recordPath('gate')))).toBe(false);
  });

  it('counts no pass after the checkout has changed', async () => {
    const changes = `fs.writeFileSync(${JSON.stringify(join(checkout, 'new'))}, ''); ${passes}`;
    expect(await run('gate', { a: changes, b: passes })).toEqual(ended(1, 'a', 'still lacks a, b.'));
    expect(readFileSync(join(checkout, recordPath('gate')), 'utf8')).not.toContain('passed');
  });
});

describe('the rotation', () => {
  it('runs an open failure first, and then the suites that have not passed for the longest time', async () => {
    await run('rotation', { c: passes, b: passes, d: passes });
    expect(await run('rotation', { d: fails })).toEqual(ended(1, 'd', 'blocks the release'));
    const all = { a: passes, b: passes, c: passes, d: passes };
    expect(await run('rotation', all)).toEqual(ended(1, 'a c b', 'blocks the release'));
    commit('src/fix.ts');
    expect(await run('rotation', all)).toEqual(ended(0, 'd a c b'));
  });

  it('begins no suite after its minutes', async () => {
    const slow = `setTimeout(() => ${passes}, 700)`;
    expect((await run('rotation', { a: slow, b: slow }, { minutes: 0.01 })).ran).not.toContain('b');
  });
});
