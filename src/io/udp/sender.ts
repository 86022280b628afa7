/**
 * Sends datagrams over the socket of one UDP link. A keepalive must leave at once, so sending is a direct system call
 * on a non-blocking socket (about 5 microseconds), and does not go through the event loop.
 */
import { type Libc, linux } from '../system/libc.ts';
import type { SendSocket } from './open-socket.ts';

export interface Sender {
  readonly fd: number;
  /** Returns undefined if the datagram was sent. Otherwise it is lost, and the name of the error is returned. */
  send(bytes: Uint8Array): string | undefined;
  close(): void;
}

export function createSender(native: Libc, socket: SendSocket): Sender {
  const { destination } = socket;
  const flags = linux.MSG_DONTWAIT | linux.MSG_NOSIGNAL;
  return {
    fd: socket.fd,
    send(bytes) {
      const sent = native.sendto(socket.fd, bytes, bytes.length, flags, destination, destination.length);
      return sent === bytes.length ? undefined : native.lastError();
    },
    close() {
      native.close(socket.fd);
    },
  };
}
