/**
 * Starts `address-main.ts` inside a lab machine and sends it commands, so that a test can drive the agent host without
 * a daemon.
 */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface, type Interface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Machine } from '../../../../src/demo/lab/machine.ts';
import type { AddressAnswer, AddressOrder } from './address-main.ts';

export class Hand {
  private readonly child: ChildProcessByStdio<Writable, Readable, null>;
  private readonly lines: AsyncIterator<string>;
  private readonly reader: Interface;

  private constructor(child: ChildProcessByStdio<Writable, Readable, null>) {
    this.child = child;
    this.reader = createInterface({ input: child.stdout });
    this.lines = this.reader[Symbol.asyncIterator]();
  }

  static async open(machine: Machine): Promise<Hand> {
    const main = fileURLToPath(new URL('./address-main.js', import.meta.url));
    const namespaces = ['--target', String(machine.pid), '--net', '--mount', '--pid', '--uts', '--ipc'];
    const child = spawn('nsenter', [...namespaces, '--', process.execPath, main], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const hand = new Hand(child);
    expectEqual((await hand.lines.next()).value, 'ready', 'the agent host starts inside the machine');
    return hand;
  }

  async order(order: AddressOrder): Promise<AddressAnswer> {
    this.child.stdin.write(`${JSON.stringify(order)}\n`);
    return JSON.parse((await this.lines.next()).value as string) as AddressAnswer;
  }

  async close(): Promise<void> {
    this.child.stdin.end();
    if (this.child.exitCode === null) await once(this.child, 'exit');
    this.reader.close();
  }
}
