/**
 * Runs the real `pairbeat serve` of a lab host. It shares the host's files and processes, and dies with the host. But it
 * listens on the loopback interface of the lab itself, where the browser and the other host's server reach it without
 * TLS, whichever cables are cut.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { eventually, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sendSignal } from '../../../src/demo/lab/machine.ts';
import { program } from '../../../src/demo/lab/pair.ts';
import { cleanEnvironment, onlyChildOf } from '../../../src/demo/lab/processes.ts';
import { accountsFileName, accountsText, createAccount } from '../../../src/protocol/web-accounts.ts';
import { planted } from '../lab/secret-scan.ts';
import type { Account } from './visit.ts';

/** The password has the form of a planted secret, so that no response may contain it. */
export const account: Account = { user: 'ada', password: planted('account') };

export interface WebServer {
  readonly url: string;
  /** Returns what the server has printed. */
  output(): string;
  kill(): Promise<void>;
  freeze(): void;
  resume(): void;
}

const portOf = (host: Host): number => (host.name === 'node1' ? 9661 : 9662);

export const urlOf = (host: Host): string => `http://127.0.0.1:${portOf(host)}/`;

export async function addAccount(host: Host): Promise<void> {
  const operator = await createAccount(account.user, 'operator', account.password);
  host.writeFile(accountsFileName, accountsText([operator]), 0o640);
}

export async function startWebServer(host: Host, ...options: readonly string[]): Promise<WebServer> {
  const serve = program('pairbeat', 'serve', '--listen', `127.0.0.1:${portOf(host)}`, ...options);
  const child = spawn('nsenter', ['--target', String(host.pid), '--mount', '--pid', '--uts', '--ipc', '--', ...serve], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...cleanEnvironment, STATE_DIRECTORY: '/run/pairbeat-web' },
  });
  const exited = once(child, 'exit');
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => {
      output += chunk.toString();
    });
  const isListening = (): boolean => output.includes(`:${portOf(host)}/`);
  await eventually('the server starts', () => isListening() || child.exitCode !== null, Boolean);
  expectTrue(child.exitCode === null, 'the server listens', output);
  const pid = onlyChildOf(child.pid!);
  return {
    url: urlOf(host),
    output: () => output,
    async kill() {
      sendSignal(pid, 'SIGKILL');
      await exited;
    },
    freeze: () => host.pause(pid),
    resume: () => host.resume(pid),
  };
}
