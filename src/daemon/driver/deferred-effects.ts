/**
 * What nobody waits for: log lines, hooks, questions to ping nodes. The next event may be what the other node waits for, so
 * they are done once nothing else is, one in each turn of the event loop, and in their order.
 */
import type { Microseconds } from '../../core/base/types.ts';
import type { EngineEffect } from '../../core/engine.ts';
import type { Clock } from '../../ports/clock.ts';
import { cancel, type WakeUp } from './wake-up.ts';

export const deferrableEffectTypes: ReadonlySet<EngineEffect['type']> = new Set(['log', 'clusterEvent', 'ping']);

/** Beyond this many the oldest are done at once. */
const defaultWaitingMax = 256;
/** From a milestone of a failover on: about as long as an address takes to move. */
const moveUs = 15_000;

export class DeferredEffects {
  readonly #clock: Pick<Clock, 'nowUs'>;
  readonly #execute: (effect: EngineEffect) => void;
  readonly #waiting: EngineEffect[] = [];
  #waitingMax = defaultWaitingMax;
  #movingUntilUs = 0;
  #next: WakeUp | undefined;

  /** `inTurn` carries one out, and calls `goOn` afterwards. */
  constructor(clock: Pick<Clock, 'nowUs'>, execute: (effect: EngineEffect) => void) {
    this.#clock = clock;
    this.#execute = execute;
  }

  add(effect: EngineEffect): void {
    this.#waiting.push(effect);
  }

  /** While an address is on its way the processors are for the agent host and whoever else brings it there. */
  holdBackFrom(us: Microseconds): void {
    this.#movingUntilUs = us + moveUs;
  }

  /** The process is about to end. */
  makeAllOverdue(): void {
    this.#waitingMax = 0;
  }

  /** The oldest, if there are too many. */
  takeOverdue(): EngineEffect | undefined {
    return this.#waiting.length > this.#waitingMax ? this.#waiting.shift() : undefined;
  }

  /** Nothing else is to be done now. */
  scheduleNext(): void {
    if (this.#next !== undefined || this.#waiting.length === 0) return;
    const remainingMs = (this.#movingUntilUs - this.#clock.nowUs()) / 1000;
    const next = (): void => {
      this.#next = undefined;
      const effect = this.#waiting.shift();
      if (effect !== undefined) this.#execute(effect);
    };
    this.#next = remainingMs > 0 ? { timeout: setTimeout(next, remainingMs) } : { immediate: setImmediate(next) };
  }

  /** Returns what was left. */
  close(): EngineEffect[] {
    cancel(this.#next);
    return this.#waiting.splice(0);
  }
}
