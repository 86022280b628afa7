import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { NetworkAddress, NetworkLink } from '../../../../resource-agents/context.ts';
import { success } from '../../../../src/core/base/result.ts';
import { cacheTables, type Tables } from '../../../../src/io/netlink/cached-tables.ts';
import { encodeRequest, messageType } from '../../../../src/io/netlink/messages.ts';
import type { Libc } from '../../../../src/io/system/libc.ts';

/** The notifications that have not been read yet. */
let notifications: (Uint8Array | 'ENOBUFS')[];
let reads: string[];
let tables: Tables;
let notification: () => void;

const announce = (type: number): void => void notifications.push(encodeRequest(type, 0, 0, new Uint8Array(8)));

beforeEach(() => {
  vi.useFakeTimers();
  notifications = [];
  reads = [];
  let error = '';
  const system = {
    socket: () => 3,
    bind: () => 0,
    lastError: () => error,
    recvfrom(_fd: number, buffer: Uint8Array) {
      const next = notifications.shift();
      error = next === undefined ? 'EAGAIN' : 'ENOBUFS';
      if (next === undefined || next === 'ENOBUFS') return -1;
      buffer.set(next);
      return next.length;
    },
  } as unknown as Libc;
  const read =
    <Item>(name: string) =>
    () => {
      reads.push(name);
      return success<readonly Item[]>([]);
    };
  const kernel = {
    links: read<NetworkLink>('links'),
    addresses: read<NetworkAddress>('addresses'),
    routes: read('routes'),
  };
  tables = cacheTables(system, kernel as Tables, (_system, _withRoutes, onChange) => {
    notification = onChange;
    return success({ close: () => undefined });
  });
});
afterEach(() => void vi.useRealTimers());

const askAll = (): void => {
  tables.links();
  tables.addresses();
  tables.routes('ipv4');
};

it('queries the kernel only once while nothing changes', () => {
  askAll();
  askAll();
  expect(reads).toEqual(['links', 'addresses', 'routes']);
});

it.each([
  ['an address', [messageType.newAddress], ['addresses', 'routes']],
  ['a deleted route', [messageType.deleteRoute], ['routes']],
  ['a device', [messageType.newLink], ['links', 'addresses', 'routes']],
])('discards the lists that %s invalidates', (_what, types, again) => {
  askAll();
  reads = [];
  for (const type of types) announce(type);
  askAll();
  expect(reads).toEqual(again);
});

it('discards all lists after notifications were lost', () => {
  askAll();
  reads = [];
  notifications.push('ENOBUFS');
  askAll();
  expect(reads).toEqual(['links', 'addresses', 'routes']);
});

it('refills the lists in the background after a change', async () => {
  askAll();
  reads = [];
  announce(messageType.newAddress);
  notification();
  await vi.advanceTimersByTimeAsync(1000);
  expect(reads).toEqual(['addresses', 'routes']);
  askAll();
  expect(reads).toEqual(['addresses', 'routes']);
  expect(vi.getTimerCount()).toBe(0);
});
