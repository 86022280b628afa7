/** `pairbeat import keepalived` on real files: includes, encodings, and what it writes. */
import { chmodSync, existsSync, mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../src/cli/pairbeat/session.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { type Run, run } from '../run-command.ts';

let directory = '';
beforeEach(() => {
  directory = temporaryDirectory();
});

function write(name: string, content: string | Buffer): void {
  mkdirSync(dirname(join(directory, name)), { recursive: true });
  writeFileSync(join(directory, name), content);
}
const written = (name: string): string => readFileSync(join(directory, 'out', name), 'utf8');
const instance = (number: number): string =>
  `vrrp_instance I${number} {\ninterface eth0\nstate MASTER\nauthentication {\nauth_pass hunter22\n}\nvirtual_ipaddress {\n10.0.0.${number}\n}\n}\n`;

function importing(...more: string[]): Promise<Run> {
  const argv = ['import', 'keepalived', directory, '--nodes', 'a,b', '--output', join(directory, 'out'), ...more];
  return run((terminal) => runPairbeat(argv, terminal, { version: '0' } as PairbeatServices), { columns: 400 });
}

it('follows includes with wildcards, relative to the including file and to a copy of /etc/keepalived', async () => {
  write('keepalived.conf', 'include /etc/keepalived/d/*.{conf,cfg}\ninclude none/*\n');
  write('d/1.conf', `${instance(1)}include ../more/[a-c]?\n`);
  write('more/b2', Buffer.from(`\ufeff${instance(2)}`, 'utf16le'));
  write('d/3.cfg', instance(3));
  write('d/4.conf.old', instance(4));
  const { code, out } = await importing();
  expect(code).toBe(0);
  expect(written('haresources').match(/^a .*/gm)).toEqual([1, 2, 3].map((number) => `a 10.0.0.${number}/32/eth0`));
  expect(out).toContain('keepalived.conf:2: No file matches none/*.');
  expect(out).toContain('a# systemctl enable --now heartbeat');
  expect(out + (await importing('--json', '--replace')).out).not.toContain('hunter22');
  expect(statSync(join(directory, 'out/authkeys')).mode & 0o777).toBe(0o600);
});

it.each([
  ['d/1.conf', 0o640],
  ['d', 0o750],
])('writes a private pairbeat.conf if the included %s is private', async (name, mode) => {
  write('keepalived.conf', 'include d/*\n');
  write('d/1.conf', instance(1));
  chmodSync(directory, 0o755);
  chmodSync(join(directory, name), mode);
  expect((await importing()).code).toBe(0);
  expect(statSync(join(directory, 'out/pairbeat.conf')).mode & 0o777).toBe(0o600);
});

it.each([
  ['include link', 'it includes itself'],
  ['include absent', 'it does not exist'],
  ['include /dev/null', 'it is not a regular file'],
  ['include huge', 'it is larger than'],
])('refuses "%s" with its line, and writes nothing', async (line, reason) => {
  write('keepalived.conf', `\n${line}\n${instance(1)}`);
  write('huge', '#'.repeat(2 << 20));
  symlinkSync('keepalived.conf', join(directory, 'link'));
  const { code, error } = await importing();
  expect(code).toBe(1);
  expect(error).toMatch(new RegExp(`keepalived.conf:2: .* cannot be included: ${reason}`));
  expect(existsSync(join(directory, 'out'))).toBe(false);
});

it('writes no file if one exists, unless --replace is given', async () => {
  write('keepalived.conf', instance(1));
  write('out/haresources', 'mine');
  expect((await importing()).code).toBe(108);
  expect([written('haresources'), existsSync(join(directory, 'out/authkeys'))]).toEqual(['mine', false]);
  expect((await importing('--replace')).code).toBe(0);
  expect(written('haresources')).toContain('10.0.0.1');
});

it('refuses a missing file and a third node', async () => {
  expect((await importing()).error).toContain('keepalived.conf cannot be read: it does not exist.');
  expect((await importing('second', 'third')).error).toContain('has two nodes');
});
