/**
 * One socket a family for all echoes. Where net.ipv4.ping_group_range allows it, a ping socket of the kernel (it needs no
 * privilege and shows us nothing but our own answers); else a raw one, with a filter so that the kernel drops everything
 * but echo replies that carry our identifier.
 */

import { failure, type Result, success } from '../../core/base/result.ts';
import { intBytes, type Libc, linux } from '../system/libc.ts';
import { watchSocket } from '../system/watch-socket.ts';
import { attachProgram, type Instruction } from '../udp/bpf.ts';
import { options, setOption } from '../udp/socket-options.ts';
import { decodeReply, type Echo, encodeRequest, type Family, replyType } from './echo.ts';
import { decodeSource, encodeTarget, type TargetAddress, targetAddress } from './target-address.ts';

export interface EchoSocket {
  /** False: the kernel would not send it (no route, no address on the device). */
  send(address: TargetAddress, sequence: number, payload: Uint8Array): boolean;
  /** Tells at once of what has arrived and the event loop has not come to yet, at most of `limit`. */
  read(limit: number): void;
  close(): void;
}

/** `source`: address bytes. */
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
  const from = new Uint8Array(28);
  const handlePacket = (bytes: Uint8Array, source: Uint8Array | undefined): void => {
    const echo = decodeReply(family, bytes, kind === 'raw' && family === 4);
    // A ping socket has an identifier that the kernel chose, and sees no other.
    if (echo === undefined || source === undefined || (kind === 'raw' && echo.identifier !== identifier)) return;
    onReply(source, echo);
  };
  // Where it cannot be watched, answers are read with the next question.
  const watched = watchSocket(native, fd);
  const watcher = watched.ok ? watched.value.watcher : undefined;
  watcher?.on('message', (bytes, { address }) => handlePacket(bytes, targetAddress(address.replace(/%.*/, ''))?.bytes));
  // An error is no answer.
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
/** X = four times the low half of the byte: the length of an IPv4 header. */
const indexFromHeaderLength = 0xb1;
const jumpIfEqual = 0x15;
const returnValue = 0x06;

/** Packets of a raw IPv4 socket begin with the IPv4 header, those of a raw ICMPv6 socket with the message itself. */
function replyFilter(family: Family, identifier: number): Instruction[] {
  const instruction = (code: number, value: number): Instruction => ({ code, ifTrue: 0, ifFalse: 0, value });
  const [first, byte, half] =
    family === 4
      ? [[instruction(indexFromHeaderLength, 0)], loadByteAtIndex, loadHalfAtIndex]
      : [[], loadByte, loadHalf];
  return [
    ...first,
    instruction(byte, 0),
    { code: jumpIfEqual, ifTrue: 0, ifFalse: 3, value: replyType[family] },
    instruction(half, 4),
    { code: jumpIfEqual, ifTrue: 0, ifFalse: 1, value: identifier },
    instruction(returnValue, 0xffffffff),
    instruction(returnValue, 0),
  ];
}
