/** Tells a command whether it has been interrupted, before it takes a step that it cannot undo. */
import { setImmediate as endOfTurn } from 'node:timers/promises';

/** Node.js delivers signals when its event loop polls, and only the second of two turns is certain to include a poll. */
export async function deliverPendingSignals(): Promise<void> {
  await endOfTurn();
  await endOfTurn();
}

/** Unlike `signal.aborted`, this also sees a Ctrl-C that arrived during synchronous work. */
export async function wasInterrupted(signal: AbortSignal): Promise<boolean> {
  await deliverPendingSignals();
  return signal.aborted;
}
