/**
 * Keeps the daemon's lease order (core/lease/host-lease.ts) in the agent host, and decides what follows from it: when
 * the watchdog is fed or disarmed, which starts are refused, and which enforcement is reported. Without an order, the
 * watchdog follows the daemon's keepalives as in a pair without a witness.
 *
 * Under an order, the watchdog is fed while the lease is valid, or while nothing is at stake. At stake is a resource
 * that is held or being changed, and is not exempt. So a node that has stopped everything in time is not reset.
 *
 * The simulator can run this code too, so it uses no promises, and no timers other than those of its system.
 */
import type { GroupKey } from '../../core/base/types.ts';
import { canKernelEnd } from '../../core/config/resources/services.ts';
import type { WatchdogSettings } from '../../core/config/runtime/watchdog.ts';
import { type HostEnforcement, type HostLease, leaseEndedReason } from '../../core/lease/host-lease.ts';
import type { Operation } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { GuardianTimers } from '../guardian/guardian-timers.ts';
import type { Watchdog } from '../guardian/watchdog.ts';
import { lifetimeSeconds } from './lifetime-rules.ts';

export interface LeaseEnforcerSystem {
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly timers: Pick<GuardianTimers, 'after'>;
  readonly watchdog: Omit<Watchdog, 'configure' | 'configureFromNextKeepalive' | 'stopFeeding'>;
  readonly addresses: {
    /** Brings the lifetimes in line with the order, and then calls `done`. */
    apply(lease: HostLease | undefined, done: () => void): void;
    areLimited(): boolean;
  };
  /** Returns the groups that are held, or have an operation in flight that changes their state. */
  activeGroups(): Iterable<GroupKey>;
  report(enforcement: HostEnforcement): void;
}

/** What a killed host has left to this one. */
export interface Inheritance {
  /** Its order. The lease counts as ended, because nobody knows how a later order may have shortened it. */
  readonly lease?: HostLease | undefined;
  /** The settings under which it has left the watchdog running. */
  readonly watchdog?: WatchdogSettings | undefined;
  readonly hasResources: boolean;
  /** Resources may run that the inventory does not list. */
  readonly isInventoryLost: boolean;
}

/** The shortest timeout of a watchdog device is one second. */
const feedIntervalUs = 250_000;

/** `ordered`: the daemon has given an order, and the addresses have been brought in line with it. Reports begin then. */
type DaemonState =
  | { readonly kind: 'connected' }
  | { readonly kind: 'ordered' }
  | { readonly kind: 'informed'; readonly enforcement: HostEnforcement };

export class LeaseEnforcer {
  readonly #system: LeaseEnforcerSystem;
  #lease: HostLease | undefined;
  #hasServed: boolean;
  #isInventoryLost: boolean;
  #daemon: DaemonState = { kind: 'connected' };
  #cancelTimer: (() => void) | undefined;

  constructor(system: LeaseEnforcerSystem, { lease, watchdog, hasResources, isInventoryLost }: Inheritance) {
    this.#system = system;
    this.#hasServed = hasResources || isInventoryLost;
    this.#isInventoryLost = isInventoryLost;
    if (watchdog !== undefined) system.watchdog.inherit(watchdog);
    if (lease === undefined || !this.#hasServed) return;
    this.#lease = { ...lease, untilUs: 0 };
    this.#tick();
  }

  get lease(): HostLease | undefined {
    return this.#lease;
  }

  /**
   * False while this node has neither had a lease nor started anything. Whatever it holds then was found running, as
   * after each boot, so a reset would only find it again.
   */
  get hasServed(): boolean {
    return this.#hasServed;
  }

  /** The order stays in force. The new daemon gets a report after its own first order. */
  daemonConnected(): void {
    this.#daemon = { kind: 'connected' };
  }

  order(lease: HostLease | undefined): void {
    this.#lease = lease;
    if (this.#isValid()) this.#hasServed = true;
    if (lease !== undefined) this.#feedForDaemon();
    this.#setTimer();
    const daemon = this.#daemon;
    this.#system.addresses.apply(lease, () => {
      if (daemon === this.#daemon && daemon.kind === 'connected') this.#daemon = { kind: 'ordered' };
      this.reportChanges();
    });
  }

  keepaliveSent(): void {
    if (this.#lease === undefined) this.#system.watchdog.keepaliveSent();
    else this.#feedForDaemon();
  }

  /** Called immediately before an operation runs. Returns the reason why it must not. A promotion is a `start`. */
  admit({ action, group, resource }: Operation): string | undefined {
    if (action !== 'start' && action !== 'migrate_from') return undefined;
    const lease = this.#lease;
    if (lease !== undefined) {
      const needsLifetime = lease.limitsAddresses && canKernelEnd(resource) && !lease.exemptGroups.includes(group);
      const isTooShort = needsLifetime && lifetimeSeconds(lease.untilUs, this.#system.clock.nowUs()) < 1;
      if (!this.#isValid() || isTooShort) return leaseEndedReason;
    }
    this.#hasServed = true;
    return undefined;
  }

  /** Under an order, the peer counts on the timeout that it knows, and the timer feeds the device during the restart. */
  restartBegins(seconds: number): void {
    if (this.#lease === undefined) this.#system.watchdog.extendForRestart(seconds);
  }

  /** The daemon has shut down in order, so it has probed and stopped whatever a lost inventory did not list. */
  daemonLeft(): void {
    this.#isInventoryLost = false;
    if (!this.#needsWatchdog()) this.#system.watchdog.release();
  }

  /** The guardian has stopped everything but unmanaged resources. Under an order, the timer decides as always. */
  onlyUnmanagedLeft(): void {
    if (this.#lease === undefined) this.#system.watchdog.release();
  }

  /** Called before the host exits. Returns whether a successor must still enforce the order. */
  hostExits(): boolean {
    if (this.#needsWatchdog()) return true;
    if (this.#lease !== undefined) this.#system.watchdog.release();
    return false;
  }

  reportChanges(): void {
    const daemon = this.#daemon;
    if (daemon.kind === 'connected') return;
    const enforcement = this.#enforcement();
    if (daemon.kind === 'informed' && JSON.stringify(daemon.enforcement) === JSON.stringify(enforcement)) return;
    this.#daemon = { kind: 'informed', enforcement };
    this.#system.report(enforcement);
  }

  #enforcement(): HostEnforcement {
    if (this.#lease === undefined) return { limitsAddresses: false };
    // No reset would end a resource that was merely found.
    const watchdogMs = !this.#hasServed && this.#isAtStake() ? undefined : this.#system.watchdog.promisedMs();
    const armedMs = this.#system.watchdog.armedMs();
    return {
      ...(watchdogMs === undefined ? {} : { watchdogMs }),
      ...(armedMs === undefined || armedMs === watchdogMs ? {} : { armedMs }),
      limitsAddresses: this.#lease.limitsAddresses && this.#system.addresses.areLimited(),
    };
  }

  #isValid(): boolean {
    return this.#lease !== undefined && this.#system.clock.nowUs() < this.#lease.untilUs;
  }

  #isAtStake(): boolean {
    const exempt = new Set(this.#lease?.exemptGroups);
    return this.#isInventoryLost || [...this.#system.activeGroups()].some((group) => !exempt.has(group));
  }

  #needsWatchdog(): boolean {
    return this.#lease !== undefined && this.#hasServed && this.#isAtStake();
  }

  /** Opening the device and setting its timeout feed it too, so they need the same permission. */
  #feedForDaemon(): void {
    if (!this.#needsWatchdog() || this.#isValid()) {
      const { watchdog } = this.#system;
      watchdog.feedUnderLease(this.#mayWeaken());
      const limitMs = this.#lease?.reliedOn?.watchdogMs;
      if (limitMs !== undefined) watchdog.limitTo(limitMs);
    }
    this.reportChanges();
  }

  /** An idle node keeps to what its peer relies on too, because it may take over before the nodes meet again. */
  #mayWeaken(): boolean {
    if (this.#daemon.kind !== 'informed') return false;
    const reliedOn = this.#lease?.reliedOn;
    if (reliedOn === undefined) return !this.#needsWatchdog();
    const promisedMs = this.#system.watchdog.promisedMs();
    return reliedOn.watchdogMs === undefined || (promisedMs !== undefined && promisedMs <= reliedOn.watchdogMs);
  }

  #tick(): void {
    this.#cancelTimer = undefined;
    if (!this.#needsWatchdog() || this.#isValid()) this.#system.watchdog.feedIfArmed();
    this.reportChanges();
    this.#setTimer();
  }

  #setTimer(): void {
    if (this.#lease !== undefined) {
      this.#cancelTimer ??= this.#system.timers.after(feedIntervalUs, () => this.#tick());
      return;
    }
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }
}
