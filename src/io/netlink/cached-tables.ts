/**
 * Devices, addresses and routes as they were last read, as long as the kernel has announced no change. It does so before
 * the call that made the change returns; one look at the socket of such notices takes a microsecond, a list up to a hundred,
 * and reading it as much again: time that a client is without its address.
 */
import type { NetworkAddress } from '../../../resource-agents/context.ts';
import { type Result, success } from '../../core/base/result.ts';
import { intBytes, type Libc, linux } from '../system/libc.ts';
import { applyAddressNotification } from './address-notification.ts';
import { decodeMessages, messageType } from './messages.ts';
import { openNotificationSocket, subscribeToNetwork } from './notifications.ts';
import type { RouteSocket } from './route-socket.ts';

export type Tables = Pick<RouteSocket, 'links' | 'addresses' | 'routes'>;

/** Which lists a notice outdates, by its type; any other: all. Routes that go with an address are not always announced. */
const invalidatedBy: ReadonlyMap<number, readonly string[]> = new Map([
  [messageType.newAddress, ['addresses', 'routes']],
  [messageType.deleteAddress, ['addresses', 'routes']],
  [messageType.newRoute, ['routes']],
  [messageType.deleteRoute, ['routes']],
]);
const everything = [''];
const receiveSize = 65_536;
/** After a change, while nobody waits. */
const refreshMs = 200;
/** A router's table takes long to read, and is not read for nothing. */
const refreshedItemsMax = 1000;
/** A machine on which so much happens at once is read anew. */
const datagramsMax = 64;

/** The tables themselves where there are no notices. */
export function cacheTables(
  system: Libc,
  tables: Tables,
  listen: typeof subscribeToNetwork = subscribeToNetwork,
): Tables {
  const opened = openNotificationSocket(system, true);
  if (!opened.ok) return tables;
  const notificationSocket = opened.value;
  const buffer = new Uint8Array(receiveSize);
  const from = new Uint8Array(12);
  const fromSize = new Uint8Array(4);
  const fullSize = intBytes(from.length);
  const cache = new Map<string, Result<readonly unknown[]>>();
  /** The lists that were asked for: they are read again while nobody waits for them. */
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
        // ENOBUFS: there were more than the socket holds.
        if (system.lastError() !== 'EAGAIN') cache.clear();
        return;
      }
      for (const { type, body } of decodeMessages(buffer.subarray(0, length))) {
        const addresses = cache.get('addresses') as Result<readonly NetworkAddress[]> | undefined;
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
    refreshers.delete(name);
    if (!listed.ok) return listed;
    cache.set(name, listed);
    if (listed.value.length <= refreshedItemsMax) refreshers.set(name, () => cached(name, read));
    return listed;
  }

  // Without them each list is read anew when it is asked for after a change.
  listen(system, true, refreshLater);
  return {
    links: () => cached('links', tables.links),
    addresses: () => cached('addresses', tables.addresses),
    routes: (family, limit, table) =>
      cached(`routes ${family} ${limit} ${table}`, () => tables.routes(family, limit, table)),
  };
}
