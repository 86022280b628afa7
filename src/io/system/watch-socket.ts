/**
 * Any datagram socket in the event loop. Node watches UDP sockets and no others; so a copy of this one takes the place of such
 * a socket before the loop has looked at it, and the loop never knows.
 */
import { createSocket, type Socket } from 'node:dgram';
import { failure, type Result, success } from '../../core/base/result.ts';
import { type Libc, linux } from './libc.ts';

/** `fd` stays its owner's. The watcher does not keep the process alive, and `place` is closed with it. */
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
