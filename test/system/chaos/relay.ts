/** Starts and controls the UDP relay (`relay-main.ts`) of a chaos round. */
import type { Machine } from '../../../src/demo/lab/machine.ts';
import { type JsonChild, startJsonChild } from './json-child.ts';

/** The faults that the relay applies to packets. */
export interface RelayFaults {
  readonly delayMs: number;
  /** The largest additional random delay, which reorders packets. */
  readonly jitterMs: number;
  readonly lossPercent: number;
  readonly repeatPercent: number;
  readonly damagePercent: number;
  readonly cutShortPercent: number;
  /** The probability of replaying an old packet, possibly from an earlier incarnation of its sender. */
  readonly oldPercent: number;
}

export interface RelayCount {
  received: number;
  sent: number;
  lost: number;
  delayed: number;
  repeated: number;
  damaged: number;
  cutShort: number;
  old: number;
}

export type RelayOrder = { readonly do: 'mood'; readonly mood: RelayFaults } | { readonly do: 'count' };

export const calmRelay: RelayFaults = {
  delayMs: 0,
  jitterMs: 0,
  lossPercent: 0,
  repeatPercent: 0,
  damagePercent: 0,
  cutShortPercent: 0,
  oldPercent: 0,
};

export interface RelayPlace {
  readonly address: string;
  readonly port: number;
  readonly between: readonly [string, string];
  readonly seed: number;
}

export class Relay {
  private readonly child: JsonChild;

  private constructor(child: JsonChild) {
    this.child = child;
  }

  static async start(machine: Machine, { address, port, between, seed }: RelayPlace): Promise<Relay> {
    const enter = ['nsenter', '--target', String(machine.pid), '--net', '--'];
    const args = [address, String(port), ...between, String(seed)];
    return new Relay(await startJsonChild('relay-main', args, enter));
  }

  /** Sets the given faults and clears all others. */
  be(behaviour: Partial<RelayFaults>): Promise<RelayCount> {
    return this.child.ask<RelayCount>({ do: 'mood', mood: { ...calmRelay, ...behaviour } } satisfies RelayOrder);
  }

  count(): Promise<RelayCount> {
    return this.child.ask<RelayCount>({ do: 'count' } satisfies RelayOrder);
  }

  stop(): Promise<void> {
    return this.child.stop();
  }
}
