/** Two simulated nodes, and a client that writes to every server that accepts it. At first only node1 has a database. */
import type { Call } from './adapters.ts';
import { Checks } from './checks.ts';
import { SimulatedNode } from './node.ts';
import { newDatabase } from './server.ts';
import { VirtualTime } from './time.ts';

export interface Disturbance {
  delayMs(of: Call | 'wal' | 'message'): number;
  fails(node: SimulatedNode, call: Call): boolean;
  /** May inject any fault, in the middle of the manager's code. */
  strike(node: SimulatedNode, call: Call): void;
}

export const calm: Disturbance = { delayMs: () => 0, fails: () => false, strike: () => undefined };

const commitMs = 250;

export class World {
  readonly time = new VirtualTime();
  readonly checks: Checks = new Checks(this);
  readonly nodes: readonly [SimulatedNode, SimulatedNode];
  readonly lines: string[] = [];
  disturbance: Disturbance = calm;
  hasClient = true;
  #ids = 0;

  constructor() {
    const [one, other] = [new SimulatedNode(this, 'node1'), new SimulatedNode(this, 'node2')];
    [one.peer, other.peer] = [other, one];
    one.server.data = newDatabase('1');
    this.nodes = [one, other];
    this.#write();
  }

  freshId(): string {
    return `id${++this.#ids}`;
  }

  trace(text: string): void {
    this.lines.push(`${(this.time.nowMs / 1000).toFixed(3).padStart(8)} ${text}`);
  }

  /** Returns whether the condition came to hold in time. Throws at the first violation. */
  async until(seconds: number, isMet: () => boolean): Promise<boolean> {
    const wasMet = await this.time.until(1000 * seconds, () => this.checks.violation !== undefined || isMet());
    if (this.checks.violation !== undefined) throw this.checks.violation;
    return wasMet;
  }

  async pass(seconds: number): Promise<void> {
    await this.until(seconds, () => false);
  }

  async finish<Value>(work: Promise<Value>): Promise<Value> {
    let hasEnded = false;
    void work.then(() => (hasEnded = true));
    await this.checks.within(150, 'the request ends', () => hasEnded);
    return work;
  }

  #write(): void {
    for (const { server } of this.nodes) {
      if (this.hasClient) server.commit();
      server.send();
    }
    this.time.after(commitMs, () => this.#write());
  }
}
