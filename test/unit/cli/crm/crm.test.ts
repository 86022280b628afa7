/** Tests how `crm configure` reads, validates and commits a CIB file. */
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { cibFile } from '../../../../src/admin/cib-file.ts';
import { runCrm } from '../../../../src/cli/crm/crm.ts';
import { success } from '../../../../src/core/base/result.ts';
import { ShellFixture } from './shell-fixture.ts';

let shell: ShellFixture;
beforeEach(() => {
  shell = new ShellFixture();
});
afterEach(() => shell.remove());

const dummy = (name: string): string => `primitive ${name} ocf:heartbeat:Dummy`;

const epoch = (): string | undefined => / epoch="(\d+)"/.exec(readFileSync(shell.cib, 'utf8'))?.[1];

it('writes each commit atomically, readable only by the owner, with the next epoch', async () => {
  expect(await shell.crm(['configure', ...dummy('a').split(' ')])).toEqual({ code: 0, out: '', error: '' });
  expect([epoch(), statSync(shell.cib).mode & 0o777]).toEqual(['1', 0o600]);
  const script = join(shell.folder, 'script');
  writeFileSync(script, `${dummy('b')}\ncommit\n${dummy('c')}\ncommit\n`);
  expect((await shell.crm(['-f', script, 'configure'])).code).toBe(0);
  expect(epoch()).toBe('3');
  expect((await shell.crm(['configure', 'show'])).out).toMatch(/primitive a .*primitive b .*primitive c /s);
  expect(readdirSync(shell.folder).sort()).toEqual(['cib.xml', 'home', 'script']);
});

it('does not overwrite a concurrent commit', async () => {
  await shell.crm(['configure', ...dummy('a').split(' ')]);
  const theirs = readFileSync(shell.cib, 'utf8').replace('epoch="1"', 'epoch="7"');
  const answer = await shell.crm(['configure'], function* () {
    yield `${dummy('b')}\n`;
    writeFileSync(shell.cib, theirs);
    yield 'commit\n';
  });
  expect(answer.code).toBe(1);
  expect(answer.error).toContain('was changed by another program');
  expect(readFileSync(shell.cib, 'utf8')).toBe(theirs);
});

it('reads a file in the encoding in which it was saved', async () => {
  await shell.crm(['configure', ...dummy('a').split(' ')]);
  writeFileSync(shell.cib, Buffer.from(`\ufeff${readFileSync(shell.cib, 'utf8')}`, 'utf16le'));
  expect((await shell.crm(['configure', 'show'])).out).toContain('primitive a ');
});

it.each([
  ['a script that is missing', ['-f', '/nonexistent/script', 'configure'], 'could not open /nonexistent/script'],
  ['a configuration that is a directory', ['-c', '/tmp', 'configure', 'show'], '/tmp cannot be read: EISDIR'],
  [
    'a place that cannot be written',
    ['-c', '/nonexistent/cib', 'configure', 'primitive', 'a', 'ocf:heartbeat:Dummy'],
    '/nonexistent/cib cannot be written: ENOENT',
  ],
])('reports %s', async (_, argv, words) => {
  const { code, error } = await shell.crm(argv);
  expect(code).toBe(1);
  expect(error).toContain(words);
});

it('warns once about a setting that has no effect', async () => {
  await shell.crm(['configure'], 'node 1: alpha\nnode 2: beta\ncommit\n');
  const stderrOf = async (line: string) => (await shell.crm(['configure', ...line.split(' ')])).error;
  expect(await stderrOf('property stonith-enbled=false')).toBe(
    'WARNING: stonith-enbled is not a known option (did you mean stonith-enabled?). The option is kept and has no effect.\n',
  );
  expect(await stderrOf('property no-quorum-policy=ignor')).toMatch(
    /^WARNING: no-quorum-policy .*did you mean ignore\?.*\n$/,
  );
  expect(await stderrOf('primitive a Dummy meta is-managd=false')).toBe("WARNING: a: unknown attribute 'is-managd'\n");
  expect(await stderrOf('group g a meta target-rloe=Stopped')).toContain('target-rloe of g is not a known option');
  expect(await stderrOf('location l a 100: bta')).toContain('did you mean beta?');
  expect(await stderrOf('primitive b Dummy')).toBe('');
  // One command prints one JSON answer, although it is a statement and a commit.
  const answer = await shell.crm(['--json', 'configure', 'property', 'maintenance-mod=true']);
  expect(JSON.parse(answer.out)).toMatchObject({ warnings: [expect.stringContaining('maintenance-mode')] });
});

it('commits the draft at the end of a script, and reports a refusal once', async () => {
  expect((await shell.crm(['configure'], `${dummy('a')}\n`)).code).toBe(0);
  expect((await shell.crm([], `configure\n${dummy('b')}\nquit\n${dummy('never')}\n`)).code).toBe(0);
  expect((await shell.crm(['configure', 'show'])).out.match(/primitive \w+/g)).toEqual(['primitive a', 'primitive b']);
  const old = await shell.crm(['configure', 'primitive', 'd', 'ocf:pacemaker:pingd', 'params', 'host_list=10.0.0.1']);
  expect(old.error).toContain('no such resource agent; did you mean ocf:pacemaker:ping?\n');
  expect(old.error).toContain('Nothing was committed. To commit despite these errors, use "crm -F"');
  const capital = await shell.crm(['configure', 'primitive', 'd', 'IPAddr2', 'params', 'ip=10.0.0.1']);
  expect(capital.error).toContain('did you mean ocf:heartbeat:IPaddr2?\n');
  const refused = await shell.crm(['configure'], 'primitive c Nosuch\ncommit\n');
  expect([refused.code, refused.error.match(/no such resource agent/g)]).toEqual([1, ['no such resource agent']]);
});

it('keeps the draft after an internal error, and runs the remaining lines', async () => {
  const output: string[] = [];
  const system = shell.systemAccess(
    (text) => output.push(text),
    (text) => output.push(text),
    [`${dummy('a')}\nverify\nshow a\n`],
  );
  const askAgent = () => {
    throw new Error('out of order');
  };
  expect(await runCrm(['-c', shell.cib, 'configure'], { ...system, askAgent })).toBe(1);
  expect(output.join('')).toMatch(/internal error on this line: out of order.*verify.*primitive a Dummy/s);
});

it('advises a fence device along with enabling fencing, because nothing would start without one', async () => {
  await shell.crm(['configure'], `property stonith-enabled=false no-quorum-policy=ignore\n${dummy('a')}\n`);
  expect((await shell.crm(['doctor'])).out).toMatch(
    /-> crm configure primitive fence-NODE .*; then .*stonith-enabled=true/,
  );
  await shell.crm(['configure', 'primitive', 'st', 'stonith:fence_ipmilan']);
  expect((await shell.crm(['doctor'])).out).toMatch(/-> crm configure property stonith-enabled=true/);
});

it('reports first that no cluster is running', async () => {
  let output = '';
  const system = shell.systemAccess(
    (text) => {
      output += text;
    },
    () => {},
  );
  const openCib = async () => success({ ...cibFile(shell.cib), isStored: true as const });
  await runCrm(['doctor'], { ...system, openCib });
  expect(output).toMatch(/^warning: cluster \[not-running\]/);
  expect(output).not.toContain('one-node');
});

it('accepts lines from manuals, with a prompt or a leading "crm"', async () => {
  const lines = [
    'crm configure',
    'crm(live)configure# primitive a Dummy',
    'crm(live/alpha)configure# crm configure primitive b Dummy',
    'crm resource stop a',
  ];
  // The last line changes a resource that the commit has just created.
  expect(await shell.crm([], `${lines.slice(0, 3).join('\n')}\ncommit\n${lines[3]}\n`)).toMatchObject({ code: 0 });
  expect((await shell.crm(['configure', 'show'])).out).toMatch(
    /primitive a Dummy \\\n\tmeta target-role=Stopped\nprimitive b /,
  );
});

it('shows a fail count of 0 for a node that has never been up', async () => {
  await shell.crm(['configure'], `node alpha\n${dummy('a')}\n`);
  expect((await shell.crm(['resource', 'failcount', 'a', 'show', 'alpha'])).out).toContain('value=0');
  expect((await shell.crm(['resource', 'failcount', 'a', 'show', 'gamma'])).code).not.toBe(0);
});

it('warns about values that the agent would reject, once all required parameters are given', async () => {
  const stderrOf = async (...words: string[]) => {
    const system = shell.systemAccess(
      () => {},
      (text) => output.push(text),
    );
    const askAgent: typeof system.askAgent = (...agent) => ({
      ...system.askAgent(...agent),
      faultIn: ({ ip }) => (ip === 'x' ? 'x is no address' : undefined),
    });
    const output: string[] = [];
    await runCrm(['-c', shell.cib, 'configure', 'primitive', ...words], { ...system, askAgent });
    return output.join('');
  };
  expect(await stderrOf('a', 'IPaddr2', 'params', 'ip=x')).toBe('WARNING: a: it could not start: x is no address\n');
  expect(await stderrOf('b', 'IPaddr2', 'params', 'ip=10.0.0.1')).toBe('');
  expect(await stderrOf('c', 'IPaddr2')).not.toContain('could not start');
});

it('accepts a required parameter that the group or clone of a resource gives', async () => {
  const script = 'primitive fs Filesystem\ngroup g fs params device=/dev/a\nclone c g params directory=/a\ncommit\n';
  const { code, error } = await shell.crm(['configure'], script);
  expect(error).not.toContain('required parameter');
  expect(code).toBe(0);
});
