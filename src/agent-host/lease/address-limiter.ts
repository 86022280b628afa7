/**
 * Gives the addresses of the built-in IPaddr agent a lifetime that ends with the lease, so that the kernel removes them
 * even if all of our processes are frozen or killed. `lifetime-rules.ts` has the arithmetic.
 *
 * A pass compares the kernel's addresses with the agent host's inventory and the daemon's order. It runs after each
 * order, after a change of the inventory, and on a timer. It holds the lock under which the agents change addresses.
 * The agents add addresses through `addAddress`, so that a limited one is never permanent, not even for a moment.
 */
import type { NetworkAddress, NetworkLink, NetworkTools } from '../../../resource-agents/context.ts';
import { heldAddresses } from '../../../resource-agents/IPaddr.ts';
import { textOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { deleteKeepingOthers } from '../../../resource-agents/ipaddr/delete-address.ts';
import type { AddressRequest } from '../../../resource-agents/ipaddr/parameters.ts';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import type { Microseconds } from '../../core/base/types.ts';
import type { HostLease } from '../../core/lease/host-lease.ts';
import type { AddressLifetimes, ListedAddress } from '../../io/netlink/address-lifetimes.ts';
import type { LogLevel } from '../../ports/log.ts';
import type { GuardianTimers } from '../guardian/guardian-timers.ts';
import type { HeldAddresses } from './held-addresses.ts';
import { lifetimeSeconds, lifetimeStep, nextStepUs, outlastsLease } from './lifetime-rules.ts';
import { hasLastingNeighbour, ownsPrefixRoute, sharesPrefixRoute } from './prefix-route.ts';

export interface AddressLimiterSystem {
  readonly net: NetworkTools & AddressLifetimes;
  readonly timers: Pick<GuardianTimers, 'after' | 'soon'>;
  nowUs(): Microseconds;
  held(): HeldAddresses;
  /** See `LeaseEnforcer.hasServed`. */
  hasServed(): boolean;
  /** Called when the lease is too short to add an address. Resolves with whether it has been renewed. */
  awaitRenewal?(): Promise<boolean>;
  exclusive<Value>(work: () => Promise<Value>): Promise<Value>;
  /** Makes the device keep the other addresses of an IPv4 subnet when the first one expires. */
  promoteSecondaries(device: string): Result<void>;
  log(level: LogLevel, message: Problem): void;
  /** Called after each pass, because `areLimited` may have changed. */
  passed(): void;
}

/** The addresses and the order as one pass or one addition sees them. */
interface Survey {
  readonly links: readonly NetworkLink[];
  readonly addresses: readonly ListedAddress[];
  isLimited(address: NetworkAddress): boolean;
}

/** A call that took so long that the lifetime outlasts the lease is repeated, up to this many calls in all. */
const callsMax = 3;
const retryUs = 250_000;
const longestTimerUs = 60_000_000;

export class AddressLimiter {
  readonly #system: AddressLimiterSystem;
  #lease: HostLease | undefined;
  /** The latest time at which each lifetime that this process has set can end. */
  #endsUs = new Map<string, Microseconds>();
  #areLimited = false;
  #hasFailed = false;
  /** The pass that waits for the lock. `extends` is false if it only has to catch up with the inventory. */
  #waiting: { extends: boolean; readonly done: (() => void)[] } | undefined;
  #isCatchUpDue = false;
  #cancelTimer = (): void => undefined;
  readonly #promotingDevices = new Set<number>();

  constructor(system: AddressLimiterSystem) {
    this.#system = system;
  }

  /** Returns whether the last pass has left every address that is not exempt with a lifetime that ends in time. */
  areLimited(): boolean {
    return this.#areLimited;
  }

  apply(lease: HostLease | undefined, done: () => void): void {
    this.#lease = lease;
    this.#request(true, done);
  }

  /** The pass waits until the results have been sent, so that it does not delay a takeover. */
  inventoryChanged(): void {
    if (this.#lease === undefined || this.#isCatchUpDue) return;
    this.#isCatchUpDue = true;
    this.#system.timers.soon(() => {
      this.#isCatchUpDue = false;
      this.#request(false);
    });
  }

  /** Replaces `NetworkTools.addAddress`. The caller holds the lock. */
  addAddress(address: NetworkAddress): ReturnType<NetworkTools['addAddress']> {
    return this.#lease?.limitsAddresses === true ? this.#addUnderLease(address) : this.#system.net.addAddress(address);
  }

  async #addUnderLease(address: NetworkAddress): Promise<Result<'added' | 'present'>> {
    const { net, nowUs } = this.#system;
    const links = await net.links();
    if (!links.ok) return links;
    const isLimited = this.#limitedAmong(links.value);
    if (!isLimited(address)) return net.addAddress(address);
    const others = ownsPrefixRoute(address) ? await net.addresses() : success([]);
    if (!others.ok) return others;
    const flagged = await this.#sparingRoute(address, hasLastingNeighbour(address, others.value, isLimited), true);
    if (!flagged.ok) return flagged;
    const ended = failure('lease-ended-for-address', { ip: textOfAddress(address.address) });
    const isTooShort = this.#lease !== undefined && lifetimeSeconds(this.#lease.untilUs, nowUs()) < 1;
    if (isTooShort && (await this.#system.awaitRenewal?.()) !== true) return ended;
    if (this.#lease === undefined) return net.addAddress(address);
    const validSeconds = lifetimeSeconds(this.#lease.untilUs, nowUs());
    if (validSeconds < 1) return ended;
    const added = await net.addAddress({ ...flagged.value, validSeconds });
    if (added.ok && added.value === 'added') this.#endsUs.set(keyOf(address), nowUs() + validSeconds * 1e6);
    // The address may end before the lease does, so the timer must be set for it.
    this.inventoryChanged();
    return added;
  }

  #request(isExtending: boolean, done?: () => void): void {
    const isQueued = this.#waiting !== undefined;
    const waiting = this.#waiting ?? { extends: false, done: [] };
    this.#waiting = waiting;
    waiting.extends ||= isExtending;
    if (done !== undefined) waiting.done.push(done);
    if (isQueued) return;
    void this.#system.exclusive(async () => {
      this.#waiting = undefined;
      const outcome = await this.#pass(waiting.extends).catch((error) =>
        failure('agent-background-failed', { reason: String(error) }),
      );
      this.#conclude(outcome);
      for (const callback of waiting.done) callback();
      this.#system.passed();
    });
  }

  #conclude(outcome: Result<boolean>): void {
    const { nowUs, timers, log } = this.#system;
    this.#areLimited = outcome.ok && outcome.value;
    if (!outcome.ok && !this.#hasFailed) {
      const reason = String(outcome.problem.fields['reason'] ?? outcome.problem.code);
      log('error', { code: 'address-lifetime-failed', fields: { reason } });
    }
    this.#hasFailed = !outcome.ok;
    this.#cancelTimer();
    const now = nowUs();
    let nextUs = outcome.ok ? Infinity : now + retryUs;
    if (this.#lease !== undefined)
      for (const endsUs of this.#endsUs.values()) {
        const stepUs = nextStepUs(endsUs, this.#lease.untilUs, now);
        // After a failure the step may be overdue, and must not be repeated without a pause.
        if (outcome.ok || stepUs > now) nextUs = Math.min(nextUs, stepUs);
      }
    if (nextUs === Infinity) return;
    // A timer may fire up to two milliseconds early.
    const delayUs = Math.min(longestTimerUs, Math.max(0, nextUs - now) + 2000);
    this.#cancelTimer = timers.after(delayUs, () => this.#request(true));
  }

  /** Returns whether every address that must be limited is. One failure does not keep the others from their turn. */
  async #pass(isExtending: boolean): Promise<Result<boolean>> {
    const lease = this.#lease;
    const held = this.#system.held();
    let areLimited = lease?.limitsAddresses === true && held.others.every((group) => isExempt(lease, group));
    const former = this.#endsUs;
    if (held.own.length === 0) {
      former.clear();
      return success(areLimited);
    }
    const links = await this.#system.net.links();
    if (!links.ok) return links;
    const addresses = await this.#system.net.listLifetimes();
    if (!addresses.ok) return addresses;
    const survey = { links: links.value, addresses: addresses.value, isLimited: this.#limitedAmong(links.value) };
    this.#endsUs = new Map();
    let failed: Result<boolean> | undefined;
    for (const { request, isFound } of held.own)
      for (const address of heldAddresses(request, survey.links, survey.addresses)) {
        let outcome: Result<boolean> = success(true);
        const endsUs = (address.expires ? former.get(keyOf(address)) : undefined) ?? Infinity;
        if (survey.isLimited(address)) outcome = await this.#limit(address, endsUs, survey, isExtending);
        // Without an order, an address that was merely found may have its lifetime from a DHCP client.
        else if (address.expires && (lease !== undefined || !isFound || endsUs !== Infinity))
          outcome = await this.#makePermanent(address, request);
        if (outcome.ok) areLimited &&= outcome.value;
        else failed ??= outcome;
      }
    return failed ?? success(areLimited);
  }

  #limitedAmong(links: readonly NetworkLink[]): Survey['isLimited'] {
    const lease = this.#lease;
    const requests = new Map<string, AddressRequest[]>();
    for (const { group, request } of lease?.limitsAddresses === true ? this.#system.held().own : []) {
      const key = request.address.join();
      if (!isExempt(lease, group)) requests.set(key, [...(requests.get(key) ?? []), request]);
    }
    return (address) =>
      (requests.get(address.address.join()) ?? []).some((one) => heldAddresses(one, links, [address]).length > 0);
  }

  async #limit(
    listed: ListedAddress,
    formerEndUs: Microseconds,
    survey: Survey,
    isExtending: boolean,
  ): Promise<Result<boolean>> {
    const { net, nowUs } = this.#system;
    const key = keyOf(listed);
    let endsUs = formerEndUs;
    if (endsUs !== Infinity) this.#endsUs.set(key, endsUs);
    const hasNeighbour = ownsPrefixRoute(listed) && hasLastingNeighbour(listed, survey.addresses, survey.isLimited);
    const address = await this.#sparingRoute(listed, hasNeighbour, endsUs === Infinity);
    if (!address.ok) return address;
    this.#protectSecondaries(listed, survey);
    for (let calls = 0; ; calls += 1) {
      // The order may have changed during a command. The pass for the new one is waiting for the lock.
      if (this.#lease === undefined) return success(false);
      const { untilUs } = this.#lease;
      const now = nowUs();
      const step = lifetimeStep(endsUs, untilUs, now);
      if (step === 'remove') return this.#system.hasServed() ? this.#remove(listed) : success(false);
      const seconds = lifetimeSeconds(untilUs, now);
      // Any pass makes the renewal that reaches the end of the lease, because it replaces the timer for that moment.
      const isDue = calls === 0 && (isExtending || (endsUs < untilUs && now + seconds * 1e6 >= untilUs));
      const isEnough = !isDue && !outlastsLease(endsUs, untilUs);
      if (step === 'leave' || isEnough) return success(true);
      if (calls === callsMax) return failure('netlink-refused', { what: 'renew an address', reason: 'ETIMEDOUT' });
      const set = await net.setLifetime(address.value, seconds);
      if (!set.ok) return set;
      if (set.value === 'absent') {
        this.#endsUs.delete(key);
        return success(true);
      }
      endsUs = nowUs() + seconds * 1e6;
      this.#endsUs.set(key, endsUs);
    }
  }

  /** The routes are read only for a new address or a new neighbour, because a router has very many. */
  async #sparingRoute<Address extends NetworkAddress>(
    address: Address,
    hasNeighbour: boolean,
    isNew: boolean,
  ): Promise<Result<Address>> {
    if (!ownsPrefixRoute(address) || !(hasNeighbour || isNew)) return success(address);
    const routes = await this.#system.net.routes('ipv6');
    if (!routes.ok) return routes;
    const isShared = sharesPrefixRoute(address, routes.value, hasNeighbour);
    return success(isShared ? { ...address, noPrefixRoute: true } : address);
  }

  #protectSecondaries({ family, secondary, prefixLength, index }: NetworkAddress, { links }: Survey): void {
    if (family !== 'ipv4' || secondary || prefixLength === 32 || this.#promotingDevices.has(index)) return;
    this.#promotingDevices.add(index);
    const set = this.#system.promoteSecondaries(links.find((link) => link.index === index)?.name ?? '');
    if (!set.ok) this.#system.log('warning', set.problem);
  }

  async #makePermanent(address: ListedAddress, { preferredSeconds }: AddressRequest): Promise<Result<boolean>> {
    const preferred = preferredSeconds === undefined ? {} : { preferredSeconds };
    const set = await this.#system.net.setLifetime({ ...preferred, ...address }, undefined);
    return set.ok ? success(true) : set;
  }

  async #remove(address: ListedAddress): Promise<Result<boolean>> {
    const { net, log } = this.#system;
    const before = await net.addresses();
    if (!before.ok) return before;
    const tools = { ...net, addAddress: (other: NetworkAddress) => this.addAddress(other) };
    const deleted = await deleteKeepingOthers({ net: tools, log }, address, before.value);
    if (!deleted.ok) return deleted;
    this.#endsUs.delete(keyOf(address));
    if (deleted.value === 'deleted')
      log('warning', { code: 'address-ended-with-lease', fields: { ip: textOfAddress(address.address) } });
    return success(true);
  }
}

const isExempt = (lease: HostLease | undefined, group: string): boolean => lease?.exemptGroups.includes(group) === true;

const keyOf = ({ index, address, prefixLength }: NetworkAddress): string =>
  `${index} ${address.join()}/${prefixLength}`;
