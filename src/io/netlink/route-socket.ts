/**
 * One AF_NETLINK route socket, kept open, used synchronously: the kernel handles a request inside send(), so the
 * answer is already there when recv() asks. An address costs tens of microseconds this way; `ip` costs 2 ms and a fork.
 */
import type { AddressFamily, NetworkAddress, NetworkLink, NetworkRoute } from '../../../resource-agents/context.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { NetworkDevice } from '../../core/network/view.ts';
import { intBytes, type Libc, linux } from '../system/libc.ts';
import { decodeDevice } from './device-message.ts';
import * as messages from './messages.ts';

const { messageType, requestFlag } = messages;
const NETLINK_ROUTE = 0;
const SOL_SOCKET = 1;
const SO_RCVTIMEO = 20;
/** `struct sockaddr_nl` of the kernel: family, and zeros. */
const kernel = new Uint8Array(12);
kernel.set(new Uint8Array(new Uint16Array([linux.AF_NETLINK]).buffer));
/** Larger than the kernel's own dump buffer (32 KiB since Linux 4.14), so that no message is cut. */
const receiveSize = 65_536;
/** The kernel answers inside send(); this only keeps a broken kernel from hanging the host. */
const answerLimitSeconds = 1n;
/** Bounds one dump: more datagrams than any node with a sane number of addresses needs. */
const maximumDatagrams = 4096;

export interface RouteSocket {
  links(): Result<readonly NetworkLink[]>;
  /** The same devices with what is known of their cables. */
  devices(): Result<readonly NetworkDevice[]>;
  addresses(): Result<readonly NetworkAddress[]>;
  /** Problem `netlink-refused` with reason `EFBIG`: there are more than `limit`. The socket is of no use after that. */
  routes(family: AddressFamily, limit?: number, table?: number): Result<readonly NetworkRoute[]>;
  /** As `NetworkTools` has them. */
  sourceRoutes(family: AddressFamily): Result<readonly NetworkRoute[]>;
  setSourceRoute(route: NetworkRoute): Result<void>;
  deleteSourceRoute(route: NetworkRoute): Result<'deleted' | 'absent'>;
  addRoute(route: NetworkRoute): Result<'added' | 'present'>;
  deleteRoute(route: NetworkRoute): Result<'deleted' | 'absent'>;
  addAddress(address: NetworkAddress): Result<'added' | 'present'>;
  deleteAddress(address: NetworkAddress): Result<'deleted' | 'absent'>;
  setLinkUp(index: number): Result<void>;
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

  function add(type: number, body: Uint8Array, what: string): Result<'added' | 'present'> {
    const error = requestWithAck(socket, type, requestFlag.create | requestFlag.exclusive, body);
    if (error === 'EEXIST') return success('present');
    return error === undefined ? success('added') : refused(what, error);
  }

  function deleteRoute(body: Uint8Array, what: string): Result<'deleted' | 'absent'> {
    const error = requestWithAck(socket, messageType.deleteRoute, 0, body);
    if (error === 'ESRCH' || error === 'ENODEV') return success('absent');
    return error === undefined ? success('deleted') : refused(what, error);
  }

  return success({
    links: () => dump(socket, messageType.getLink, messageType.newLink, undefined, messages.decodeLink),
    devices: () => dump(socket, messageType.getLink, messageType.newLink, undefined, decodeDevice),
    addresses: () => dump(socket, messageType.getAddress, messageType.newAddress, undefined, messages.decodeAddress),
    routes: (family, limit, table) =>
      dump(
        socket,
        messageType.getRoute,
        messageType.newRoute,
        family,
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
    addRoute: (route) => add(messageType.newRoute, messages.encodeRoute(route), 'add a route'),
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

/** Undefined, or the name of the error. */
function requestWithAck(socket: SocketState, type: number, flags: number, body: Uint8Array): string | undefined {
  const unsent = request(socket, type, requestFlag.request | requestFlag.acknowledge | flags, body);
  if (unsent !== undefined) return unsent;
  for (let datagram = 0; datagram < maximumDatagrams; datagram += 1) {
    const received = receive(socket);
    if (typeof received === 'string') return received;
    const answer = received.find((message) => message.type === messageType.error && isAnswer(socket, message));
    if (answer !== undefined) return messages.errorName(answer.body);
  }
  return 'EAGAIN';
}

/** NLM_F_DUMP_INTR: something changed while the kernel was counting, and what was there all the time may be missing. */
const dumpInterrupted = 0x10;
const dumpAttempts = 5;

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

/** An answer to an earlier request that was given up must not be taken for this one's. */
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
