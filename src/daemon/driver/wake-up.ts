/** One of the two ways in which Node calls back: after a time, or in the next turn of its loop. */
export interface WakeUp {
  readonly timeout?: NodeJS.Timeout;
  readonly immediate?: NodeJS.Immediate;
}

export function cancel(wakeUp: WakeUp | undefined): void {
  clearTimeout(wakeUp?.timeout);
  clearImmediate(wakeUp?.immediate);
}
