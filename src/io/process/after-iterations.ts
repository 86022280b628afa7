/**
 * Lets the event loop read its sockets before silence is believed: timers fire before sockets are read, so after a
 * pause a deadline passes although the word that moves it has already arrived.
 */
export function afterIterations(iterations: number, done: () => void): void {
  if (iterations === 0) done();
  else setImmediate(() => afterIterations(iterations - 1, done));
}
