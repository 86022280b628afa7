/**
 * Receives the datagrams of one UDP socket of the daemon. Normally Node's event loop delivers them. `drain` reads the
 * socket directly until it is empty, and is used before the peer is declared silent. Node runs expired timers before it
 * reads sockets, so after a stall the deadtime can expire while the peer's keepalive waits in the socket.
 */
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import type { Problem } from '../../core/base/result.ts';
import { intBytes, type Libc, linux } from '../system/libc.ts';
import { decodeSockaddr } from './ipv4.ts';
import { decodeSockaddr6, plainAddress6, sockaddr6Bytes } from './ipv6.ts';
import type { ReceiveSocket } from './open-socket.ts';

export interface ReceiverHandlers {
  datagram(bytes: Uint8Array, sourceAddress: string, sourcePort: number): void;
  /** Called when the socket has become unusable. */
  broken(problem: Problem): void;
}

export interface Receiver {
  readonly fd: number;
  /** Delivers every datagram that is waiting now. */
  drain(): void;
  close(): void;
}

/** The buffer is larger than any UDP datagram, so that none is truncated. */
const datagramLimitBytes = 65_536;
/** All receivers share these buffers. A datagram is copied out before the next one is read. */
const buffer = new Uint8Array(datagramLimitBytes);
const sourceBuffer = new Uint8Array(sockaddr6Bytes);
const fullLength = intBytes(sockaddr6Bytes);
const sourceLength = intBytes(sockaddr6Bytes);

export function createReceiver(native: Libc, socket: ReceiveSocket, handlers: ReceiverHandlers): Receiver {
  const watcher = watch(socket, handlers);
  const decodeSource = socket.family === 4 ? decodeSockaddr : decodeSockaddr6;
  let closed = false;
  const readOne = (): boolean => {
    // The previous call has overwritten this with the length of its source address.
    sourceLength.set(fullLength);
    const length = native.recvfrom(socket.fd, buffer, buffer.length, linux.MSG_DONTWAIT, sourceBuffer, sourceLength);
    // The usual error is EAGAIN, which means that the socket is empty.
    if (length < 0) return false;
    const { address, port } = decodeSource(sourceBuffer);
    handlers.datagram(buffer.slice(0, length), address, port);
    return true;
  };
  return {
    fd: socket.fd,
    drain() {
      // The limit keeps a flood from blocking the event loop. `queueLimit` is the most datagrams that the socket's
      // buffer can hold, so any further ones have arrived after the call began.
      for (let count = 0; count < socket.queueLimit && !closed; count += 1) {
        if (!readOne()) return;
      }
    },
    close() {
      closed = true;
      watcher.close();
    },
  };
}

/** Hands the descriptor to Node's event loop, which owns and closes it from then on. */
function watch({ fd, family }: ReceiveSocket, handlers: ReceiverHandlers): Socket {
  const watcher = createSocket(family === 4 ? 'udp4' : 'udp6');
  const plain = family === 4 ? (address: string) => address : plainAddress6;
  watcher.on('message', (bytes: Buffer, { address, port }: RemoteInfo) =>
    handlers.datagram(bytes, plain(address), port),
  );
  watcher.on('error', (error: NodeJS.ErrnoException) => {
    handlers.broken({ code: 'socket-failed', fields: { call: 'receive', error: error.code ?? error.message } });
  });
  // This adopts the socket, which is already bound. `exclusive` keeps Node's cluster module from sharing it.
  watcher.bind({ fd, exclusive: true });
  return watcher;
}
