/**
 * Lists and changes devices, addresses and routes over one netlink route socket that stays open. The calls are
 * synchronous: the kernel handles a request inside send(), so the answer is ready when recv() is called. Adding an
 * address takes tens of microseconds this way, against about 2 ms with the `ip` command.
 *
 * A source route is one that the IPsrcaddr agent adds to set the preferred source address. `routes` leaves those out.
 */
import type { AddressFamily, NetworkAddress, NetworkLink, NetworkRoute } from '../../../resource-agents/context.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { NetworkDevice } from '../../core/network/view.ts';
import { intBytes, type Libc, linux } from '../system/libc.ts';
import type { ListedAddress } from './address-lifetimes.ts';
import { decodeDevice } from './device-message.ts';
import * as messages from './messages.ts';

const { messageType, requestFlag } = messages;
const NETLINK_ROUTE = 0;
const SOL_SOCKET = 1;
const SO_RCVTIMEO = 20;
/** The kernel's `struct sockaddr_nl`: the family, followed by zeros. */
const kernel = new Uint8Array(12);
kernel.set(new Uint8Array(new Uint16Array([linux.AF_NETLINK]).buffer));
/** The buffer is larger than the kernel's dump buffer (32 KiB since Linux 4.14), so that no message is truncated. */
const receiveSize = 65_536;
/** The kernel answers inside send(). This timeout only keeps a kernel fault from hanging the process. */
const answerLimitSeconds = 1n;
/** The limit on datagrams per answer, far above what a real node needs. */
const maximumDatagrams = 4096;

export interface RouteSocket {
  links(): Result<readonly NetworkLink[]>;
  /**
   * Lists the same devices as `links`, with their carrier and the devices above and below them, such as a bond or the
   * parent of a VLAN.
   */
  devices(): Result<readonly NetworkDevice[]>;
  addresses(): Result<readonly NetworkAddress[]>;
  /**
   * Fails with `netlink-refused` and the reason `EFBIG` if there are more than `limit` routes. The socket is unusable
   * afterwards.
   */
  routes(family: AddressFamily, limit?: number, table?: number): Result<readonly NetworkRoute[]>;
  /** This and the following methods behave as those of `NetworkTools`. */
  sourceRoutes(family: AddressFamily): Result<readonly NetworkRoute[]>;
  setSourceRoute(route: NetworkRoute): Result<void>;
  deleteSourceRoute(route: NetworkRoute): Result<'deleted' | 'absent'>;
  addRoute(route: NetworkRoute, isInFront?: boolean): Result<'added' | 'present'>;
  deleteRoute(route: NetworkRoute): Result<'deleted' | 'absent'>;
  addAddress(address: NetworkAddress): Result<'added' | 'present'>;
  deleteAddress(address: NetworkAddress): Result<'deleted' | 'absent'>;
  setLinkUp(index: number): Result<void>;
  /** This and the next method behave as those of `AddressLifetimes`. */
  listLifetimes(): Result<readonly ListedAddress[]>;
  setLifetime(address: ListedAddress, validSeconds: number | undefined): Result<'set' | 'absent'>;
  close(): void;
}

export function openRouteSocket(system: Libc): Result<RouteSocket> {
  const descriptor = system.socket(linux.AF_NETLINK, linux.SOCK_RAW | linux.SOCK_CLOEXEC, NETLINK_ROUTE);
  if (descriptor < 0) return failure('netlink-unavailable', { reason: system.lastError() });
  const limit = new Uint8Array(new BigInt64Array([answerLimitSeconds, 0n]).buffer);
  system.setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, limit, limit.length);
  const socket: SocketState = {
    system,
    descriptor,
    sequence: 0,
    buffer: new Uint8Array(receiveSize),
    from: new Uint8Array(kernel.length),
    fromSize: new Uint8Array(4),
  };

  function add(type: number, body: Uint8Array, what: string, isInFront = false): Result<'added' | 'present'> {
    const error = requestWithAck(socket, type, requestFlag.create | (isInFront ? 0 : requestFlag.exclusive), body);
    if (error === 'EEXIST') return success('present');
    return error === undefined ? success('added') : refused(what, error);
  }

  function deleteRoute(body: Uint8Array, what: string): Result<'deleted' | 'absent'> {
    const error = requestWithAck(socket, messageType.deleteRoute, 0, body);
    // The route does not exist, or its device is gone and the route with it.
    if (error === 'ESRCH' || error === 'ENODEV') return success('absent');
    return error === undefined ? success('deleted') : refused(what, error);
  }

  const listLifetimes = (): Result<readonly ListedAddress[]> =>
    dump(socket, messageType.getAddress, messageType.newAddress, undefined, messages.decodeListedAddress);

  function setLifetime(address: ListedAddress, validSeconds: number | undefined): Result<'set' | 'absent'> {
    const replace = (mustExist: boolean): string | undefined => {
      const body = messages.encodeLifetimeChange(address, validSeconds, mustExist);
      return requestWithAck(socket, messageType.newAddress, requestFlag.replace, body);
    };
    if (replace(true) === undefined) return success('set');
    const listed = listLifetimes();
    if (!listed.ok) return listed;
    const exists = listed.value.some(
      (other) =>
        other.index === address.index &&
        other.prefixLength === address.prefixLength &&
        Buffer.compare(other.address, address.address) === 0,
    );
    if (!exists) return success('absent');
    // This kernel may check the deliberate fault of the first request for an existing address too.
    const error = replace(false);
    return error === undefined ? success('set') : refused('set the lifetime of an address', error);
  }

  return success({
    listLifetimes,
    setLifetime,
    links: () => dump(socket, messageType.getLink, messageType.newLink, undefined, messages.decodeLink),
    devices: () => dump(socket, messageType.getLink, messageType.newLink, undefined, decodeDevice),
    addresses: () => dump(socket, messageType.getAddress, messageType.newAddress, undefined, messages.decodeAddress),
    routes: (family, limit, table) =>
      dump(
        socket,
        messageType.getRoute,
        messageType.newRoute,
        family,
        // The main table is undefined, both in a decoded route and in the argument.
        decodeRouteIf((route) => route.table === table && !messages.isSourceRoute(route)),
        limit,
      ),
    sourceRoutes: (family) =>
      dump(socket, messageType.getRoute, messageType.newRoute, family, decodeRouteIf(messages.isSourceRoute)),
    setSourceRoute(route) {
      const flags = requestFlag.create | requestFlag.replace;
      const error = requestWithAck(socket, messageType.newRoute, flags, messages.encodeSourceRoute(route));
      return error === undefined ? success(undefined) : refused('set a source route', error);
    },
    deleteSourceRoute: (route) => deleteRoute(messages.encodeSourceRoute(route), 'delete a source route'),
    addRoute: (route, isInFront) => add(messageType.newRoute, messages.encodeRoute(route), 'add a route', isInFront),
    deleteRoute: (route) => deleteRoute(messages.encodeRoute(route), 'delete a route'),
    addAddress: (address) => add(messageType.newAddress, messages.encodeAddress(address), 'add an address'),
    deleteAddress(address) {
      const error = requestWithAck(socket, messageType.deleteAddress, 0, messages.encodeAddress(address));
      if (error === 'EADDRNOTAVAIL' || error === 'ENODEV') return success('absent');
      return error === undefined ? success('deleted') : refused('delete an address', error);
    },
    setLinkUp(index) {
      const error = requestWithAck(socket, messageType.newLink, 0, messages.encodeLinkUp(index));
      return error === undefined ? success(undefined) : refused('bring a device up', error);
    },
    close: () => void system.close(descriptor),
  });
}

const decodeRouteIf =
  (isWanted: (route: NetworkRoute) => boolean) =>
  (body: Uint8Array): NetworkRoute | undefined => {
    const route = messages.decodeRoute(body);
    return route !== undefined && isWanted(route) ? route : undefined;
  };

interface SocketState {
  readonly system: Libc;
  readonly descriptor: number;
  readonly buffer: Uint8Array;
  readonly from: Uint8Array;
  readonly fromSize: Uint8Array;
  sequence: number;
}

/** Sends a request and waits for its acknowledgement. Returns the name of the error, or undefined on success. */
function requestWithAck(socket: SocketState, type: number, flags: number, body: Uint8Array): string | undefined {
  const unsent = request(socket, type, requestFlag.request | requestFlag.acknowledge | flags, body);
  if (unsent !== undefined) return unsent;
  for (let datagram = 0; datagram < maximumDatagrams; datagram += 1) {
    const received = receive(socket);
    if (typeof received === 'string') return received;
    const answer = received.find((message) => message.type === messageType.error && isAnswer(socket, message));
    if (answer !== undefined) return messages.errorName(answer.body);
  }
  // No acknowledgement came within the limit on datagrams, which is reported like a timeout.
  return 'EAGAIN';
}

/**
 * NLM_F_DUMP_INTR: the table changed during the dump, so even unchanged entries may be missing. The dump is then
 * repeated.
 */
const dumpInterrupted = 0x10;
const dumpAttempts = 5;

/** Lists a kernel table. If the last attempt is interrupted too, its possibly incomplete list is returned. */
function dump<Item>(...request: Parameters<typeof dumpOnce<Item>>): Result<readonly Item[]> {
  for (let attempt = 1; ; attempt += 1) {
    const listed = dumpOnce(...request);
    if (listed.ok && listed.value.interrupted && attempt < dumpAttempts) continue;
    return listed.ok ? success(listed.value.items) : listed;
  }
}

function dumpOnce<Item>(
  socket: SocketState,
  type: number,
  answerType: number,
  family: AddressFamily | undefined,
  decode: (body: Uint8Array) => Item | undefined,
  limit = Number.POSITIVE_INFINITY,
): Result<{ readonly items: readonly Item[]; readonly interrupted: boolean }> {
  const flags = requestFlag.request | requestFlag.dump;
  const unsent = request(socket, type, flags, messages.encodeDumpBody(type, family));
  if (unsent !== undefined) return refused('list', unsent);
  const items: Item[] = [];
  let interrupted = false;
  for (let datagram = 0; datagram < maximumDatagrams; datagram += 1) {
    const received = receive(socket);
    if (typeof received === 'string') return refused('list', received);
    for (const message of received) {
      if (!isAnswer(socket, message)) continue;
      if ((message.flags & dumpInterrupted) !== 0) interrupted = true;
      if (message.type === messageType.done) return success({ items, interrupted });
      if (message.type === messageType.error) return refused('list', messages.errorName(message.body) ?? 'no answer');
      const item = message.type === answerType ? decode(message.body) : undefined;
      if (item !== undefined) items.push(item);
    }
    if (items.length > limit) return refused('list', 'EFBIG');
  }
  return refused('list', 'EAGAIN');
}

/** Tells the answer to the current request from a late answer to an abandoned one. */
function isAnswer(socket: SocketState, message: messages.NetlinkMessage): boolean {
  return message.sequence === socket.sequence;
}

function request(socket: SocketState, type: number, flags: number, body: Uint8Array): string | undefined {
  socket.sequence = (socket.sequence + 1) >>> 0;
  const { system, descriptor } = socket;
  const bytes = messages.encodeRequest(type, flags, socket.sequence, body);
  const sent = system.sendto(descriptor, bytes, bytes.length, 0, kernel, kernel.length);
  return sent === bytes.length ? undefined : system.lastError();
}

function receive(socket: SocketState): messages.NetlinkMessage[] | string {
  const { system, descriptor, buffer, from, fromSize } = socket;
  fromSize.set(intBytes(from.length));
  const length = system.recvfrom(descriptor, buffer, buffer.length, 0, from, fromSize);
  return length < 0 ? system.lastError() : messages.decodeMessages(buffer.subarray(0, length));
}

function refused(what: string, reason: string): ReturnType<typeof failure> {
  return failure('netlink-refused', { what, reason });
}
