/**
 * Opens the socket over which `ping.ts` sends all echo requests of one address family and receives the replies. If
 * net.ipv4.ping_group_range allows it, this is a kernel ping socket, which needs no privilege and delivers only its own
 * replies. Otherwise it is a raw socket with a BPF filter, so that the kernel drops everything except echo replies with
 * this process's identifier.
 */

import { failure, type Result, success } from '../../core/base/result.ts';
import { intBytes, type Libc, linux } from '../system/libc.ts';
import { watchSocket } from '../system/watch-socket.ts';
import { attachProgram, type Instruction } from '../udp/bpf.ts';
import { options, setOption } from '../udp/socket-options.ts';
import { decodeReply, type Echo, encodeRequest, type Family, replyType } from './echo.ts';
import { decodeSource, encodeTarget, type TargetAddress, targetAddress } from './target-address.ts';

export interface EchoSocket {
  /** Returns false if the kernel refused to send, for example without a route. */
  send(address: TargetAddress, sequence: number, payload: Uint8Array): boolean;
  /** Reads up to `limit` waiting replies now, without waiting for the event loop. */
  read(limit: number): void;
  close(): void;
}

/** `source` holds the bytes of the sender's address. */
export type ReplyHandler = (source: Uint8Array, echo: Echo) => void;

const IPPROTO_ICMP = 1;
const IPPROTO_ICMPV6 = 58;
const receiveBufferBytes = 65_536;
const largestReply = 2048;

export function openEchoSocket(
  native: Libc,
  family: Family,
  identifier: number,
  onReply: ReplyHandler,
): Result<EchoSocket> {
  const domain = family === 4 ? linux.AF_INET : linux.AF_INET6;
  const protocol = family === 4 ? IPPROTO_ICMP : IPPROTO_ICMPV6;
  const flags = linux.SOCK_NONBLOCK | linux.SOCK_CLOEXEC;
  const ping = native.socket(domain, linux.SOCK_DGRAM | flags, protocol);
  if (ping >= 0) return success(echoSocket(native, ping, family, identifier, 'ping', onReply));
  const raw = native.socket(domain, linux.SOCK_RAW | flags, protocol);
  if (raw < 0) return failure('ping-socket-failed', { error: native.lastError() });
  if (!attachProgram(native, raw, replyFilter(family, identifier))) {
    const error = native.lastError();
    native.close(raw);
    return failure('ping-socket-failed', { error });
  }
  return success(echoSocket(native, raw, family, identifier, 'raw', onReply));
}

function echoSocket(
  native: Libc,
  fd: number,
  family: Family,
  identifier: number,
  kind: 'ping' | 'raw',
  onReply: ReplyHandler,
): EchoSocket {
  setOption(native, fd, options.receiveBuffer(receiveBufferBytes));
  const buffer = new Uint8Array(largestReply);
  // This is the size of `struct sockaddr_in6`, the larger of the two address structures.
  const from = new Uint8Array(28);
  const handlePacket = (bytes: Uint8Array, source: Uint8Array | undefined): void => {
    // The last argument says that the packet begins with an IP header, which only a raw IPv4 socket delivers.
    const echo = decodeReply(family, bytes, kind === 'raw' && family === 4);
    // A ping socket's identifier is chosen and checked by the kernel.
    if (echo === undefined || source === undefined || (kind === 'raw' && echo.identifier !== identifier)) return;
    onReply(source, echo);
  };
  // If the event loop cannot watch the socket, the caller collects the replies with `read`.
  const watched = watchSocket(native, fd);
  const watcher = watched.ok ? watched.value.watcher : undefined;
  // Node gives the sender as text. The zone of a link-local address (`%eth0`) is dropped before it is parsed.
  watcher?.on('message', (bytes, { address }) => handlePacket(bytes, targetAddress(address.replace(/%.*/, ''))?.bytes));
  // A socket error simply means that there is no reply.
  watcher?.on('error', () => undefined);
  return {
    send(address, sequence, payload) {
      const bytes = encodeRequest(family, { identifier, sequence, payload });
      const to = encodeTarget(address);
      return native.sendto(fd, bytes, bytes.length, linux.MSG_DONTWAIT, to, to.length) === bytes.length;
    },
    read(limit) {
      for (let count = 0; count < limit; count++) {
        const length = native.recvfrom(fd, buffer, buffer.length, linux.MSG_DONTWAIT, from, intBytes(from.length));
        if (length < 0) return;
        handlePacket(buffer.subarray(0, length), decodeSource(family, from));
      }
    },
    close() {
      watcher?.close();
      native.close(fd);
    },
  };
}

const loadByte = 0x30;
const loadHalf = 0x28;
const loadByteAtIndex = 0x50;
const loadHalfAtIndex = 0x48;
/** Sets register X to four times the low nibble of the byte, which is the length of the IPv4 header. */
const indexFromHeaderLength = 0xb1;
const jumpIfEqual = 0x15;
const returnValue = 0x06;

/**
 * Returns the BPF program that accepts only echo replies with `identifier`. A raw IPv4 socket sees the IPv4 header
 * first; a raw ICMPv6 socket sees only the message.
 */
function replyFilter(family: Family, identifier: number): Instruction[] {
  const instruction = (code: number, value: number): Instruction => ({ code, ifTrue: 0, ifFalse: 0, value });
  const [first, byte, half] =
    family === 4
      ? [[instruction(indexFromHeaderLength, 0)], loadByteAtIndex, loadHalfAtIndex]
      : [[], loadByte, loadHalf];
  return [
    // The ICMP type is at offset 0 and the identifier at 4. A mismatch jumps to the last instruction, which drops the
    // packet; the one before it accepts the whole packet.
    ...first,
    instruction(byte, 0),
    { code: jumpIfEqual, ifTrue: 0, ifFalse: 3, value: replyType[family] },
    instruction(half, 4),
    { code: jumpIfEqual, ifTrue: 0, ifFalse: 1, value: identifier },
    instruction(returnValue, 0xffffffff),
    instruction(returnValue, 0),
  ];
}
