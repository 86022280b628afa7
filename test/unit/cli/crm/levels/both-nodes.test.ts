/** `crm cluster run` and `copy`: which arguments reach which node. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { ShellFixture } from '../shell-fixture.ts';

let fixture: ShellFixture;
let asked: { program: string; words: readonly string[]; input: string }[];
beforeEach(() => {
  fixture = new ShellFixture();
  asked = [];
  fixture.programOutput = async (program, words, input = '') => {
    asked.push({ program, words, input: Buffer.from(input).toString() });
    return { code: 0, output: `${program}\n` };
  };
  const folder = join(fixture.folder, 'home', 'ha.d');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'ha.cf'), 'keepalive 1\nnode alpha\nnode beta # the other one\n');
});
afterEach(() => fixture.remove());

it('runs a command on both nodes, with each word as a separate argument', async () => {
  const result = await fixture.crm(['cluster', 'run', `ls -l "it's; rm x"`]);
  expect(result).toMatchObject({ code: 0, out: 'alpha:\nls\nbeta:\nssh\n' });
  expect(asked.map(({ program, words }) => [program, words.at(-1)])).toEqual([
    ['ls', `it's; rm x`],
    ['ssh', `'ls' '-l' 'it'\\''s; rm x'`],
  ]);
});

it('runs a command on a named node, and refuses a host that is not in the pair', async () => {
  expect((await fixture.crm(['cluster', 'run', 'uptime', 'beta'])).out).toBe('beta:\nssh\n');
  expect(await fixture.crm(['cluster', 'run', 'ls', '-l'])).toMatchObject({ code: 64, out: '' });
  expect(asked).toHaveLength(1);
});

it('recognizes the local node in any case, and does not copy a file onto itself', async () => {
  writeFileSync(join(fixture.folder, 'home', 'ha.d', 'ha.cf'), 'node Alpha Beta\n');
  const file = join(fixture.folder, 'file');
  writeFileSync(file, 'content');
  expect((await fixture.crm(['cluster', 'copy', file])).out).toContain('was copied to beta');
  expect((await fixture.crm(['cluster', 'run', 'uptime', 'Beta'])).out).toBe('beta:\nssh\n');
});

it('gives ssh an empty input, so that it does not consume the rest of a script', async () => {
  const given: unknown[] = [];
  fixture.programOutput = async (_program, _words, input) => {
    given.push(input);
    return { code: 0, output: '' };
  };
  await fixture.crm(['cluster', 'run', 'uptime']);
  expect(given).toEqual(['', '']);
});

it('copies a file completely, with its mode', async () => {
  const file = join(fixture.folder, 'a file');
  writeFileSync(file, 'content', { mode: 0o640 });
  expect((await fixture.crm(['cluster', 'copy', file])).out).toContain('was copied to beta');
  expect(asked[0]?.input).toBe('content');
  expect(asked[0]?.words.slice(-2)).toEqual(['beta', expect.stringContaining('chmod 640')]);
  expect((await fixture.crm(['cluster', 'copy', `${file}-missing`])).code).toBe(66);
  expect(readFileSync(file, 'utf8')).toBe('content');
});

it('changes no other file on the peer, even if the copy fails', async () => {
  const file = join(fixture.folder, "it's");
  writeFileSync(file, 'content', { mode: 0o640 });
  writeFileSync(`${file}.new`, 'of somebody else');
  await fixture.crm(['cluster', 'copy', file]);
  const command = asked[0]?.words.at(-1) ?? '';
  const there = (input: string) => spawnSync('sh', ['-c', command], { input }).status;
  expect(there('cut')).not.toBe(0);
  expect(there('changed')).toBe(0);
  expect(readFileSync(file, 'utf8')).toBe('changed');
  expect(statSync(file).mode & 0o777).toBe(0o640);
  rmSync(file);
  mkdirSync(file);
  expect(there('content')).not.toBe(0);
  expect(readdirSync(file)).toEqual([]);
  expect(readdirSync(fixture.folder).filter((name) => name.startsWith("it's"))).toEqual(["it's", "it's.new"]);
  expect(readFileSync(`${file}.new`, 'utf8')).toBe('of somebody else');
});
