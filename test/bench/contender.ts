/**
 * The interface of a product that the failover benchmarks measure. The benchmark only crashes hosts or requests moves,
 * and watches the client. A contender object lives as long as its lab.
 */
import type { Host } from '../../src/demo/lab/host.ts';
import type { Lab, LabOptions } from '../../src/demo/lab/lab.ts';

/** The address that is moved, on the service network of the seed configuration. */
export const sharedAddress = '192.168.1.100';

export interface Timers {
  readonly keepaliveMs: number;
  readonly deadtimeMs: number;
}

export interface Contender {
  readonly name: string;
  /** Starts the product on a host. node1 is the preferred owner, and the address fails back to it. */
  readonly start: (host: Host) => Promise<void>;
  /** Stops the product cleanly and resolves when it has exited. */
  readonly stop: (host: Host) => Promise<void>;
  /** Makes the host hand its resources over and stay up. It is absent if the product has no such command. */
  readonly standby?: (host: Host) => Promise<void>;
  /** Moves the address back to node1 after a standby. */
  readonly takeBack?: (lab: Lab) => Promise<void>;
  /** Resolves when both nodes have seen each other and are idle. */
  readonly settled: (lab: Lab) => Promise<void>;
  /** Returns whether the host says PROTECTED. It is present if that is part of the result. */
  readonly isProtected?: (host: Host) => Promise<boolean>;
  /** Returns how long the fence agent ran in the host's last takeover. It is present if the contender fences. */
  readonly fencingMs?: (host: Host) => Promise<number>;
  /** Ends what the contender has started outside the hosts. */
  readonly close?: () => Promise<void>;
}

export interface ContenderFactory {
  readonly name: string;
  /** Returns the reason why the product cannot run here, if any. */
  readonly unavailable: (timers: Timers) => string | undefined;
  /** The hosts and networks, if those of the seed configuration are not enough. */
  readonly labOptions?: LabOptions;
  readonly create: (lab: Lab, timers: Timers) => Contender | Promise<Contender>;
}
