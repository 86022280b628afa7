/**
 * A switched power strip on the client's address, for the fence agent `fence_strip`. It reads one line (`list`, or
 * `status`, `off` or `on` with a host name) and answers with one line.
 */
import { EventEmitter, once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Host } from './host.ts';
import { clientAddress } from './network.ts';

export interface StripOrder {
  readonly order: 'off' | 'on';
  readonly target: string;
  /** The name of the host that gave the order. */
  readonly from: string;
}

/** What the strip needs of a host or a virtual machine. It emits `down` when it loses its power. */
export type Switched = EventEmitter & Pick<Host, 'name' | 'address' | 'hasPower' | 'powerOn' | 'powerOff'>;

/** Emits `order` with a StripOrder when it accepts one, before the outlet is switched. */
export class PowerStrip extends EventEmitter {
  /** How long the strip takes to switch an outlet off. It drops the order if the caller hangs up meanwhile. */
  delayMs = 0;
  /** An unreachable strip closes every connection without an answer. */
  isReachable = true;
  readonly orders: StripOrder[] = [];
  readonly #hosts: readonly Switched[];
  /** Orders to switch off are carried out one by one, so two hosts cannot switch each other off. */
  #switching: Promise<unknown> = Promise.resolve();

  private constructor(hosts: readonly Switched[]) {
    super();
    this.#hosts = hosts;
  }

  static async up(hosts: readonly Switched[]): Promise<PowerStrip> {
    const strip = new PowerStrip(hosts);
    const server = createServer((socket) => {
      socket.on('error', () => {});
      if (!strip.isReachable) return void socket.destroy();
      createInterface({ input: socket })
        .on('error', () => {})
        .once('line', async (line) => socket.end(`${await strip.#answer(line, socket)}\n`));
    });
    await once(server.listen(6230, clientAddress), 'listening');
    return strip;
  }

  async #answer(line: string, socket: Socket): Promise<string> {
    const [order, name] = line.split(' ');
    if (order === 'list') return this.#hosts.map((host) => host.name).join(' ');
    const target = this.#hosts.find((host) => host.name === name);
    const caller = this.#hosts.find((host) => host.address === socket.remoteAddress);
    if (target === undefined || (order !== 'status' && order !== 'off' && order !== 'on')) return 'unknown';
    if (order !== 'status') {
      const accepted: StripOrder = { order, target: target.name, from: caller?.name ?? 'client' };
      this.orders.push(accepted);
      this.emit('order', accepted);
    }
    if (order === 'on') await target.powerOn();
    if (order === 'off') {
      const hangUp = (): void => void socket.destroy();
      caller?.once('down', hangUp);
      await sleep(this.delayMs);
      this.#switching = this.#switching.then(() => (socket.readable ? target.powerOff() : undefined));
      await this.#switching;
      caller?.off('down', hangUp);
    }
    return target.hasPower ? 'on' : 'off';
  }
}
