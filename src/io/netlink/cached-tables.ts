/**
 * Caches the kernel's lists of devices, addresses and routes for the agent host, to shorten an address takeover.
 * Checking the socket for change notifications takes about a microsecond, while fetching and decoding a list takes up
 * to a few hundred.
 *
 * The kernel queues its notification before the call that made the change returns, and every lookup reads the pending
 * notifications first. The exception is a new IPv6 address, which a kernel thread announces later: see `forgetAddresses`.
 *
 * The agent host is the separate process that runs resource agents, including the built-in ones that move addresses.
 */
import type { NetworkAddress } from '../../../resource-agents/context.ts';
import { type Result, success } from '../../core/base/result.ts';
import { intBytes, type Libc, linux } from '../system/libc.ts';
import { applyAddressNotification } from './address-notification.ts';
import { decodeMessages, messageType } from './messages.ts';
import { openNotificationSocket, subscribeToNetwork } from './notifications.ts';
import type { RouteSocket } from './route-socket.ts';

export interface Tables extends Pick<RouteSocket, 'links' | 'addresses' | 'routes'> {
  /** Must follow the addition of an IPv6 address. Otherwise a stop could miss the address, and leave it in place. */
  readonly forgetAddresses?: () => void;
}

/**
 * The lists that each type of notification invalidates. Any other type invalidates all. An address change includes the
 * routes, because the routes that go with an address are not always announced.
 */
const invalidatedBy: ReadonlyMap<number, readonly string[]> = new Map([
  [messageType.newAddress, ['addresses', 'routes']],
  [messageType.deleteAddress, ['addresses', 'routes']],
  [messageType.newRoute, ['routes']],
  [messageType.deleteRoute, ['routes']],
]);
// The empty prefix matches the name of every list.
const everything = [''];
const receiveSize = 65_536;
/** The delay after a change before the lists are refilled in the background. */
const refreshMs = 200;
/** A longer list, such as a router's table, is not refilled in the background. */
const refreshedItemsMax = 1000;
/** If more notifications than this are pending, the whole cache is cleared. */
const datagramsMax = 64;

/** Returns `tables` itself, without a cache, if notifications are unavailable. */
export function cacheTables(
  system: Libc,
  tables: Tables,
  listen: typeof subscribeToNetwork = subscribeToNetwork,
): Tables {
  // `true` includes notifications about routes, here and in `listen` below.
  const opened = openNotificationSocket(system, true);
  if (!opened.ok) return tables;
  const notificationSocket = opened.value;
  const buffer = new Uint8Array(receiveSize);
  const from = new Uint8Array(12);
  const fromSize = new Uint8Array(4);
  const fullSize = intBytes(from.length);
  const cache = new Map<string, Result<readonly unknown[]>>();
  /** For each list that has been requested, the function that refills it in the background. */
  const refreshers = new Map<string, () => unknown>();
  let refreshing = false;

  function invalidate(kinds: readonly string[]): void {
    for (const name of cache.keys()) if (kinds.some((kind) => name.startsWith(kind))) cache.delete(name);
  }

  function readNotifications(): void {
    for (let count = 0; count < datagramsMax; count += 1) {
      fromSize.set(fullSize);
      const length = system.recvfrom(notificationSocket, buffer, buffer.length, linux.MSG_DONTWAIT, from, fromSize);
      if (length < 0) {
        // ENOBUFS means that notifications were lost.
        if (system.lastError() !== 'EAGAIN') cache.clear();
        return;
      }
      for (const { type, body } of decodeMessages(buffer.subarray(0, length))) {
        const addresses = cache.get('addresses') as Result<readonly NetworkAddress[]> | undefined;
        // An added or removed address is applied to the cached list. Reading the whole list after each change would
        // make a takeover of many addresses take quadratic time.
        const updated = addresses?.ok === true ? applyAddressNotification(addresses.value, type, body) : undefined;
        invalidate(invalidatedBy.get(type) ?? everything);
        if (updated !== undefined) cache.set('addresses', success(updated));
      }
    }
    cache.clear();
  }

  function refreshLater(): void {
    if (refreshing) return;
    refreshing = true;
    setTimeout(() => {
      refreshing = false;
      for (const read of [...refreshers.values()]) read();
    }, refreshMs).unref();
  }

  function cached<Item>(name: string, read: () => Result<readonly Item[]>): Result<readonly Item[]> {
    readNotifications();
    const before = cache.get(name);
    if (before !== undefined) return before as Result<readonly Item[]>;
    const listed = read();
    // A list that has become unreadable or too long is no longer refilled in the background.
    refreshers.delete(name);
    if (!listed.ok) return listed;
    cache.set(name, listed);
    if (listed.value.length <= refreshedItemsMax) refreshers.set(name, () => cached(name, read));
    return listed;
  }

  // This second socket wakes the event loop for the refill. The first one is read only during lookups.
  // If this subscription fails, a list is simply read on its next use after a change.
  listen(system, true, refreshLater);
  return {
    forgetAddresses: () => invalidate(['addresses', 'routes']),
    links: () => cached('links', tables.links),
    addresses: () => cached('addresses', tables.addresses),
    routes: (family, limit, table) =>
      cached(`routes ${family} ${limit} ${table}`, () => tables.routes(family, limit, table)),
  };
}
