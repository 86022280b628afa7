/**
 * Calls `done` after some iterations of the event loop, so that sockets and pipes are read first. Code that handles a
 * timeout uses it. Node runs expired timers before it reads sockets, so after a stall of this process a timeout fires
 * although the awaited message has already arrived.
 */
export function afterIterations(iterations: number, done: () => void): void {
  if (iterations === 0) done();
  else setImmediate(() => afterIterations(iterations - 1, done));
}
