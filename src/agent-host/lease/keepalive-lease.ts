/**
 * Lets the addresses of a container end before the guardian's deadline, although the pair has no witness. Each keepalive
 * renews a lease that only the `AddressLimiter` sees. A witness's order that limits the addresses takes its place.
 * Unmanaged addresses end too, because maintenance may end while the container is down.
 */
import type { Microseconds } from '../../core/base/types.ts';
import { longestLifetimeMs } from '../../core/config/runtime/lease-timing.ts';
import type { HostLease } from '../../core/lease/host-lease.ts';
import type { AddressLimiter } from './address-limiter.ts';
import { lifetimeSeconds } from './lifetime-rules.ts';

export interface KeepaliveLeaseSystem {
  readonly limiter: Pick<AddressLimiter, 'apply' | 'areLimited'>;
  nowUs(): Microseconds;
  guardianDeadlineUs(): Microseconds;
  pause(milliseconds: number): Promise<unknown>;
}

const pollMs = 20;
/** The time that an addition may take after `awaitRenewal`. */
const additionUs = 50_000;

export class KeepaliveLease {
  readonly #system: KeepaliveLeaseSystem;
  #isWanted = false;
  #order: HostLease | undefined;

  constructor(system: KeepaliveLeaseSystem) {
    this.#system = system;
  }

  get isInForce(): boolean {
    return this.#isWanted && this.#order?.limitsAddresses !== true;
  }

  /** It cannot be undone, because a process never leaves its container. */
  enable(): void {
    this.#isWanted = true;
  }

  /** Takes the daemon's order for a pair with a witness, or its absence. */
  apply(order: HostLease | undefined, done: () => void): void {
    this.#order = order;
    const ordered = this.#isWanted && order !== undefined ? { ...order, exemptGroups: [] } : order;
    this.#system.limiter.apply(this.isInForce ? this.#lease() : ordered, done);
  }

  areLimited(): boolean {
    return this.#system.limiter.areLimited();
  }

  /** Called whenever the guardian's deadline may have changed. */
  renew(): void {
    if (this.isInForce) this.#system.limiter.apply(this.#lease(), () => undefined);
  }

  /**
   * Waits for a late keepalive, so that a short stall fails no start. Returns false at the present deadline, even if
   * keepalives follow, because the peer may have taken over by then.
   */
  async awaitRenewal(): Promise<boolean> {
    const { nowUs, guardianDeadlineUs, pause } = this.#system;
    const deadlineUs = guardianDeadlineUs();
    while (this.isInForce && nowUs() < deadlineUs) {
      if (lifetimeSeconds(this.#lease().untilUs, nowUs() + additionUs) >= 1) {
        this.renew();
        return true;
      }
      await pause(pollMs);
    }
    return false;
  }

  #lease(): HostLease {
    const { nowUs, guardianDeadlineUs } = this.#system;
    const now = nowUs();
    const untilUs = now + longestLifetimeMs((guardianDeadlineUs() - now) / 1000) * 1000;
    return { untilUs, limitsAddresses: true, exemptGroups: [] };
  }
}
