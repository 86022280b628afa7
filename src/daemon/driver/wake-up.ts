/**
 * A cancellable callback that was scheduled with either `setTimeout` or `setImmediate`. The driver's deadline timer and
 * its deferred effects use whichever suits the remaining time.
 */
export interface WakeUp {
  readonly timeout?: NodeJS.Timeout;
  readonly immediate?: NodeJS.Immediate;
}

export function cancel(wakeUp: WakeUp | undefined): void {
  clearTimeout(wakeUp?.timeout);
  clearImmediate(wakeUp?.immediate);
}
