/** Runs a command line on a terminal of a host, and answers its questions. */
import assert from 'node:assert/strict';
import { within } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { type } from './checks.ts';
import { timeoutMs } from './hosts.ts';

export interface Terminal {
  /** Waits for new output that matches, and returns the matching text. */
  shows(pattern: RegExp): Promise<string>;
  answer(question: RegExp, line: string): Promise<void>;
  /** Waits for exit code 0, and returns all output. */
  succeeds(): Promise<string>;
}

const [keyboard, screen] = ['/run/keyboard', '/run/screen'];

export async function openTerminal(host: Host, commandLine: string): Promise<Terminal> {
  for (const file of [keyboard, screen]) host.remove(file);
  await host.must(['mkfifo', keyboard]);
  let hasEnded = false;
  let position = 0;
  const ended = type(host, ['sh', '-c', `exec script -qefc "$0" ${screen} <>${keyboard}`, commandLine]).finally(() => {
    hasEnded = true;
  });
  async function shows(pattern: RegExp): Promise<string> {
    const find = (): RegExpExecArray | null => pattern.exec(host.read(screen).slice(position));
    await within(timeoutMs, () => hasEnded || find() !== null);
    const found = find() ?? assert.fail(`The terminal lacks ${pattern}:\n${host.read(screen)}`);
    position += found.index + found[0].length;
    return found[0];
  }
  return {
    shows,
    async answer(question: RegExp, line: string): Promise<void> {
      await shows(question);
      await host.must(['tee', keyboard], { input: `${line}\r` });
    },
    async succeeds(): Promise<string> {
      const { code, stdout } = await ended;
      assert.equal(code, 0, `${commandLine} exited with ${code}:\n${stdout}`);
      return stdout;
    },
  };
}
