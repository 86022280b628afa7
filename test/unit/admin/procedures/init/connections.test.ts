/** How `pairbeat init` reaches the peer: the protocol, a program in the place of ssh, and the code on loopback. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { afterEach, expect, it, vi } from 'vitest';
import { openHost, serveHost } from '../../../../../src/admin/procedures/init/channel.ts';
import { connectOverSsh, type Login } from '../../../../../src/admin/procedures/init/connect.ts';
import { awaitJoin, joinHost } from '../../../../../src/admin/procedures/init/pairing.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { FakeMachine } from './fake-hosts.ts';

const interrupted = new AbortController().signal;
afterEach(() => void vi.useRealTimers());

it('keeps an idle connection, and ends both sides of one that falls silent', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const streams = () => ({ input: new PassThrough(), output: new PassThrough() });
  const [near, far] = [streams(), streams()];
  near.output.pipe(far.input);
  far.output.pipe(near.input).write('Welcome\nto beta');
  const served = serveHost(new FakeMachine('beta', '192.0.2.2').open(), far);
  const { steps } = (await openHost(near))!;
  await vi.advanceTimersByTimeAsync(120_000);
  expect(await steps.networks()).toMatchObject({ value: { name: 'beta' } });
  for (const { output } of [near, far]) output.unpipe();
  const answer = steps.networks();
  await vi.advanceTimersByTimeAsync(40_000);
  expect(await answer).toMatchObject({ problem: { code: 'init-connection-lost' } });
  expect((await served).ok).toBe(true);
});

async function logIn(script: string, askPassword?: Login['askPassword']): Promise<string> {
  const folder = temporaryDirectory();
  writeFileSync(join(folder, 'ssh'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const host = await connectOverSsh({ host: 'beta', environment: { PATH: folder }, interrupted, askPassword });
  if (host.ok) await host.value.close();
  return host.ok ? host.value.version : host.problem.code;
}

const sudo = 'printf pairbeat-sudo-password: >&2; read word || exit 1; echo "pairbeat-init-1 $word"';

it.each([
  ['echo Host key verification failed. >&2; exit 255', 'init-host-key'],
  ['echo Permission denied >&2; exit 255', 'init-ssh-failed'],
  ['exit 99', 'init-peer-not-installed'],
  ['exit 64', 'init-peer-version'],
  [sudo, 'init-sudo-failed'],
])('names the cause if ssh does this: %s', async (script, code) => {
  expect(await logIn(script)).toBe(code);
});

it('passes the password to sudo, through an ssh that survives Ctrl-C', async () => {
  expect(await logIn(`kill -INT $$; ${sudo}`, async () => 'typed')).toBe('typed');
});

const sudoRs = (prompt: string): string =>
  `for try in 1 2 3; do ${prompt}; read word || exit 1; [ "$word" = right ] && echo "pairbeat-init-1 try $try" && exit; echo 'sudo: Authentication failed, try again.' >&2; done; exit 1`;

it.each([
  ['at once', 'printf "[sudo: pairbeat-sudo-password:] Password: " >&2'],
  [
    'in parts',
    'for part in "[sudo: pairbeat-" sudo-password: "] Password: "; do printf "$part" >&2; /bin/sleep 0.05; done',
  ],
])('asks once for each prompt of sudo-rs that arrives %s', async (_, prompt) => {
  const typed = ['wrong', 'right'];
  expect(await logIn(sudoRs(prompt), async () => typed.shift())).toBe('try 2');
  expect(await logIn(sudoRs(prompt), async () => 'wrong')).toBe('init-sudo-failed');
  expect(await logIn(sudoRs(prompt))).toBe('init-sudo-failed');
});

it('lets one host join, and only with the code', async () => {
  const host = '127.0.0.1';
  let waiting: ReturnType<typeof awaitJoin> | undefined;
  const [code, port] = await new Promise<[string, number]>((resolve) => {
    waiting = awaitJoin({ host, port: 0 }, interrupted, (...shown) => resolve(shown));
  });
  expect(await joinHost(host, port, `${code}0`)).toMatchObject({ problem: { code: 'init-wrong-code' } });
  const ends = [await joinHost(host, port, code.toUpperCase()), await waiting];
  expect(ends.map((end) => end?.ok)).toEqual([true, true]);
  expect((await joinHost(host, port, code)).ok).toBe(false);
  for (const end of ends) if (end?.ok) end.value.destroy();
});
