/**
 * Lets Node's event loop watch a datagram socket of any family, such as netlink or ICMP. Node can watch only UDP
 * sockets. So this file gives Node a new UDP socket, and replaces its descriptor with a duplicate of the real socket
 * (dup3) before the loop first polls it.
 */
import { createSocket, type Socket } from 'node:dgram';
import { failure, type Result, success } from '../../core/base/result.ts';
import { type Libc, linux } from './libc.ts';

/** The caller still owns `fd`. The watcher does not keep the process alive, and closing it closes `watchedFd`. */
export function watchSocket(
  system: Libc,
  fd: number,
): Result<{ readonly watcher: Socket; readonly watchedFd: number }> {
  const watchedFd = system.socket(linux.AF_INET, linux.SOCK_DGRAM | linux.SOCK_NONBLOCK | linux.SOCK_CLOEXEC, 0);
  if (watchedFd < 0) return failure('socket-failed', { call: 'socket', error: system.lastError() });
  const watcher = createSocket('udp4');
  watcher.bind({ fd: watchedFd, exclusive: true });
  watcher.unref();
  if (system.dup3(fd, watchedFd, linux.SOCK_CLOEXEC) >= 0) return success({ watcher, watchedFd });
  const error = system.lastError();
  watcher.close();
  return failure('socket-failed', { call: 'dup3', error });
}
