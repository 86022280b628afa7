/**
 * Lets a simulated agent host enforce the lease of a pair with a witness. The decisions are the product's: those of
 * `LeaseEnforcer`, of the watchdog's manager and of `lifetime-rules.ts`. This file connects them to the simulated
 * kernel, and stands in for the `AddressLimiter`, whose system calls are asynchronous.
 *
 * The agent host is the separate process that runs resource agents. `written` is a resource as the configuration spells
 * it, and serves as its ID.
 */
import { createWatchdog, type Watchdog } from '../../agent-host/guardian/watchdog.ts';
import { LeaseEnforcer } from '../../agent-host/lease/lease-enforcer.ts';
import { lifetimeSeconds, lifetimeStep, nextStepUs } from '../../agent-host/lease/lifetime-rules.ts';
import { type GroupKey, usPerSecond } from '../../core/base/types.ts';
import { canKernelEnd } from '../../core/config/resources/services.ts';
import { watchdogTimeoutSeconds } from '../../core/config/runtime/watchdog.ts';
import type { HostEnforcement, HostLease } from '../../core/lease/host-lease.ts';
import type { InventoryEntry } from '../../core/node/agents.ts';
import type { Daemon } from './daemon.ts';
import type { Machine } from './machine.ts';

/** The simulated agent host, as the enforcement sees it. */
interface LeasingHost {
  readonly alive: boolean;
  readonly daemon: Daemon | undefined;
  readonly inventory: ReadonlyMap<string, InventoryEntry>;
  changingGroups(): GroupKey[];
}

type Held = Pick<InventoryEntry, 'group' | 'resource'>;

export class HostLeasing {
  readonly enforcer: LeaseEnforcer;
  readonly watchdog: Watchdog;
  /** The order that a successor finds in the run directory. */
  recorded: HostLease | undefined;
  readonly #machine: Machine;
  readonly #host: LeasingHost;
  /** The order that the addresses follow, and the end of each lifetime that this process has set. */
  #lease: HostLease | undefined;
  readonly #endsUs = new Map<string, number>();
  #areLimited = false;
  /** Counts the reports, which keeps those of one instant in order. */
  #reports = 0;
  #cancelTimer: (() => void) | undefined;

  constructor(machine: Machine, host: LeasingHost, predecessor: HostLeasing | undefined) {
    this.#machine = machine;
    this.#host = host;
    const clock = { nowUs: () => machine.clock(), wallSeconds: () => 0 };
    const open = () => machine.kernel.openWatchdog();
    this.watchdog = createWatchdog({ clock, open, log: () => undefined, changed: () => undefined });
    const apply = (lease: HostLease | undefined, done: () => void): void => {
      this.#lease = lease;
      this.#pass();
      done();
    };
    this.enforcer = new LeaseEnforcer(
      {
        clock,
        timers: { after: (delayUs, run) => this.#after(delayUs, run) },
        watchdog: this.watchdog,
        addresses: { apply, areLimited: () => this.#areLimited },
        activeGroups: () => [...[...host.inventory.values()].map(({ group }) => group), ...host.changingGroups()],
        report: (enforcement) => this.#report(enforcement),
      },
      {
        lease: predecessor?.recorded,
        watchdog: predecessor?.recorded && predecessor.watchdog.armedSettings(),
        hasResources: host.inventory.size > 0,
        isInventoryLost: false,
      },
    );
    this.recorded = this.enforcer.lease;
  }

  daemonConnected(): void {
    const { deadtimeMs, keepaliveMs, witness } = this.#machine.files;
    const settings = { device: '/dev/watchdog', timeoutSeconds: watchdogTimeoutSeconds(deadtimeMs), keepaliveMs };
    this.enforcer.daemonConnected();
    this.watchdog.configureFromNextKeepalive(witness?.hasWatchdog ? settings : undefined);
  }

  order(lease: HostLease | undefined): void {
    if (!this.#host.alive) return;
    this.recorded = lease;
    this.enforcer.order(lease);
  }

  /** Returns false for an address that needs a lifetime for which the lease is too short. */
  mayAdd(held: Held): boolean {
    return !this.#isLimited(held) || lifetimeSeconds(this.#lease!.untilUs, this.#machine.clock()) >= 1;
  }

  /** Called when an agent has started a resource. A limited address is never permanent, not even for a moment. */
  added(held: Held): void {
    if (this.#isLimited(held)) this.#pass();
  }

  hostExits(): void {
    if (!this.enforcer.hostExits()) this.recorded = undefined;
  }

  #isLimited({ group, resource }: Held): boolean {
    const lease = this.#lease;
    return lease?.limitsAddresses === true && canKernelEnd(resource) && !lease.exemptGroups.includes(group);
  }

  /** Brings every held address in line with the order. */
  #pass(): void {
    const { world, index, kernel } = this.#machine;
    const nowUs = this.#machine.clock();
    let nextUs = Number.POSITIVE_INFINITY;
    this.#areLimited = this.#lease?.limitsAddresses === true;
    for (const [written, entry] of this.#host.inventory) {
      if (!canKernelEnd(entry.resource) || world.truth.find(index, written) === undefined) continue;
      if (this.#isLimited(entry)) nextUs = Math.min(nextUs, this.#limit(written, this.#lease!.untilUs, nowUs));
      else if (kernel.hasLifetime(written)) {
        world.count('address made permanent');
        kernel.setLifetime(written, undefined);
      }
    }
    this.#cancelTimer?.();
    if (Number.isFinite(nextUs))
      this.#cancelTimer = this.#after(Math.max(0, nextUs - nowUs) + 2000, () => this.#pass());
  }

  /** Renews or removes one address, and returns when it needs its next step. */
  #limit(written: string, untilUs: number, nowUs: number): number {
    const { kernel } = this.#machine;
    let endsUs = (kernel.hasLifetime(written) ? this.#endsUs.get(written) : undefined) ?? Number.POSITIVE_INFINITY;
    const step = lifetimeStep(endsUs, untilUs, nowUs);
    if (step === 'remove') {
      if (this.enforcer.hasServed) kernel.removeAddress(written);
      else this.#areLimited = false;
      return Number.POSITIVE_INFINITY;
    }
    if (step === 'renew') {
      const seconds = lifetimeSeconds(untilUs, nowUs);
      kernel.setLifetime(written, seconds);
      endsUs = nowUs + seconds * usPerSecond;
      this.#endsUs.set(written, endsUs);
    }
    return nextStepUs(endsUs, untilUs, nowUs);
  }

  /** The report travels through the socket, so it never arrives in the middle of the daemon's step. */
  #report(enforcement: HostEnforcement): void {
    const machine = this.#machine;
    const { daemon } = this.#host;
    const feed = () =>
      daemon?.feed({ to: 'lease', event: { type: 'hostEnforcement', nowUs: machine.clock(), enforcement } });
    machine.world.schedule(50, () => daemon?.deliver('host', feed), ++this.#reports);
  }

  #after(delayUs: number, run: () => void): () => void {
    const machine = this.#machine;
    const timer = machine.world.schedule(machine.worldUsFor(delayUs), () =>
      machine.runUnlessFrozen(() => {
        if (!timer.cancelled && this.#host.alive) run();
      }),
    );
    return () => {
      timer.cancelled = true;
    };
  }
}
