/** Tests how `crm configure` reads, validates and commits a CIB file. */
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { cibFile } from '../../../src/admin/cib-file.ts';
import { runCrm } from '../../../src/cli/crm/crm.ts';
import { success } from '../../../src/core/base/result.ts';
import { Room } from './surroundings.ts';

let room: Room;
beforeEach(() => {
  room = new Room();
});
afterEach(() => room.leave());

const dummy = (name: string): string => `primitive ${name} ocf:heartbeat:Dummy`;

const epoch = (): string | undefined => / epoch="(\d+)"/.exec(readFileSync(room.cib, 'utf8'))?.[1];

it('writes each commit atomically, readable only by the owner, with the next epoch', async () => {
  expect(await room.crm(['configure', ...dummy('a').split(' ')])).toEqual({ code: 0, out: '', error: '' });
  expect([epoch(), statSync(room.cib).mode & 0o777]).toEqual(['1', 0o600]);
  const script = join(room.folder, 'script');
  writeFileSync(script, `${dummy('b')}\ncommit\n${dummy('c')}\ncommit\n`);
  expect((await room.crm(['-f', script, 'configure'])).code).toBe(0);
  expect(epoch()).toBe('3');
  expect((await room.crm(['configure', 'show'])).out).toMatch(/primitive a .*primitive b .*primitive c /s);
  expect(readdirSync(room.folder).sort()).toEqual(['cib.xml', 'home', 'script']);
});

it('does not overwrite a concurrent commit', async () => {
  await room.crm(['configure', ...dummy('a').split(' ')]);
  const theirs = readFileSync(room.cib, 'utf8').replace('epoch="1"', 'epoch="7"');
  const answer = await room.crm(['configure'], function* () {
    yield `${dummy('b')}\n`;
    writeFileSync(room.cib, theirs);
    yield 'commit\n';
  });
  expect(answer.code).toBe(1);
  expect(answer.error).toContain('was changed by another program');
  expect(readFileSync(room.cib, 'utf8')).toBe(theirs);
});

it('reads a file in the encoding in which it was saved', async () => {
  await room.crm(['configure', ...dummy('a').split(' ')]);
  writeFileSync(room.cib, Buffer.from(`\ufeff${readFileSync(room.cib, 'utf8')}`, 'utf16le'));
  expect((await room.crm(['configure', 'show'])).out).toContain('primitive a ');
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
  const { code, error } = await room.crm(argv);
  expect(code).toBe(1);
  expect(error).toContain(words);
});

it('warns once about a setting that has no effect', async () => {
  await room.crm(['configure'], 'node 1: alpha\nnode 2: beta\ncommit\n');
  const told = async (line: string) => (await room.crm(['configure', ...line.split(' ')])).error;
  expect(await told('property stonith-enbled=false')).toBe(
    'WARNING: stonith-enbled is not a known option (did you mean stonith-enabled?). The option is kept and has no effect.\n',
  );
  expect(await told('property no-quorum-policy=ignor')).toMatch(
    /^WARNING: no-quorum-policy .*did you mean ignore\?.*\n$/,
  );
  expect(await told('primitive a Dummy meta is-managd=false')).toBe("WARNING: a: unknown attribute 'is-managd'\n");
  expect(await told('group g a meta target-rloe=Stopped')).toContain('target-rloe of g is not a known option');
  expect(await told('location l a 100: bta')).toContain('did you mean beta?');
  expect(await told('primitive b Dummy')).toBe('');
  // One command prints one JSON answer, although it is a statement and a commit.
  const answer = await room.crm(['--json', 'configure', 'property', 'maintenance-mod=true']);
  expect(JSON.parse(answer.out)).toMatchObject({ warnings: [expect.stringContaining('maintenance-mode')] });
});

it('commits the draft at the end of a script, and reports a refusal once', async () => {
  expect((await room.crm(['configure'], `${dummy('a')}\n`)).code).toBe(0);
  expect((await room.crm([], `configure\n${dummy('b')}\nquit\n${dummy('never')}\n`)).code).toBe(0);
  expect((await room.crm(['configure', 'show'])).out.match(/primitive \w+/g)).toEqual(['primitive a', 'primitive b']);
  const old = await room.crm(['configure', 'primitive', 'd', 'ocf:pacemaker:pingd', 'params', 'host_list=10.0.0.1']);
  expect(old.error).toContain('no such resource agent; did you mean ocf:pacemaker:ping?\n');
  expect(old.error).toContain('Nothing was committed. To commit despite these errors, use "crm -F"');
  const capital = await room.crm(['configure', 'primitive', 'd', 'IPAddr2', 'params', 'ip=10.0.0.1']);
  expect(capital.error).toContain('did you mean ocf:heartbeat:IPaddr2?\n');
  const refused = await room.crm(['configure'], 'primitive c Nosuch\ncommit\n');
  expect([refused.code, refused.error.match(/no such resource agent/g)]).toEqual([1, ['no such resource agent']]);
});

it('keeps the draft after an internal error, and runs the remaining lines', async () => {
  const said: string[] = [];
  const system = room.around(
    (text) => said.push(text),
    (text) => said.push(text),
    [`${dummy('a')}\nverify\nshow a\n`],
  );
  const askAgent = () => {
    throw new Error('out of order');
  };
  expect(await runCrm(['-c', room.cib, 'configure'], { ...system, askAgent })).toBe(1);
  expect(said.join('')).toMatch(/internal error on this line: out of order.*verify.*primitive a Dummy/s);
});

it('advises a fence device along with enabling fencing, because nothing would start without one', async () => {
  await room.crm(['configure'], `property stonith-enabled=false no-quorum-policy=ignore\n${dummy('a')}\n`);
  expect((await room.crm(['doctor'])).out).toMatch(
    /-> crm configure primitive fence-NODE .*; then .*stonith-enabled=true/,
  );
  await room.crm(['configure', 'primitive', 'st', 'stonith:fence_ipmilan']);
  expect((await room.crm(['doctor'])).out).toMatch(/-> crm configure property stonith-enabled=true/);
});

it('reports first that no cluster is running', async () => {
  let said = '';
  const system = room.around(
    (text) => {
      said += text;
    },
    () => {},
  );
  const openCib = async () => success({ ...cibFile(room.cib), isStored: true as const });
  await runCrm(['doctor'], { ...system, openCib });
  expect(said).toMatch(/^warning: cluster \[not-running\]/);
  expect(said).not.toContain('one-node');
});

it('accepts lines from manuals, with a prompt or a leading "crm"', async () => {
  const lines = [
    'crm configure',
    'crm(live)configure# primitive a Dummy',
    'crm(live/alpha)configure# crm configure primitive b Dummy',
    'crm resource stop a',
  ];
  // The last line changes a resource that the commit has just created.
  expect(await room.crm([], `${lines.slice(0, 3).join('\n')}\ncommit\n${lines[3]}\n`)).toMatchObject({ code: 0 });
  expect((await room.crm(['configure', 'show'])).out).toMatch(
    /primitive a Dummy \\\n\tmeta target-role=Stopped\nprimitive b /,
  );
});

it('shows a fail count of 0 for a node that has never been up', async () => {
  await room.crm(['configure'], `node alpha\n${dummy('a')}\n`);
  expect((await room.crm(['resource', 'failcount', 'a', 'show', 'alpha'])).out).toContain('value=0');
  expect((await room.crm(['resource', 'failcount', 'a', 'show', 'gamma'])).code).not.toBe(0);
});

it('warns about values that the agent would reject, once all required parameters are given', async () => {
  const told = async (...words: string[]) => {
    const system = room.around(
      () => {},
      (text) => said.push(text),
    );
    const askAgent: typeof system.askAgent = (...agent) => ({
      ...system.askAgent(...agent),
      faultIn: ({ ip }) => (ip === 'x' ? 'x is no address' : undefined),
    });
    const said: string[] = [];
    await runCrm(['-c', room.cib, 'configure', 'primitive', ...words], { ...system, askAgent });
    return said.join('');
  };
  expect(await told('a', 'IPaddr2', 'params', 'ip=x')).toBe('WARNING: a: it could not start: x is no address\n');
  expect(await told('b', 'IPaddr2', 'params', 'ip=10.0.0.1')).toBe('');
  expect(await told('c', 'IPaddr2')).not.toContain('could not start');
});
