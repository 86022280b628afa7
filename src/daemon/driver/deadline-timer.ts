/**
 * The driver's only timer. The core has no clock: it only states its next deadline, such as the next keepalive or the
 * end of the peer's deadtime. This class wakes the driver at that time.
 *
 * Timers of Node.js are up to a millisecond late by design. Before an urgent deadline, such as the detection of a
 * silent peer, but not a keepalive or a ping, the timer therefore wakes up early and polls the clock in each iteration
 * of the event loop.
 *
 * The driver is the daemon's main loop: it feeds events to the pure core, and executes the effects that the core
 * returns. The engine is that core's state.
 */
import { type Engine, engineDeadline, isUrgent } from '../../core/engine.ts';
import type { Clock } from '../../ports/clock.ts';
import { cancel, type WakeUp } from './wake-up.ts';

export interface DeadlineHandlers {
  /** Called when the deadline has been reached. */
  readonly expired: () => void;
  /** Called shortly before an urgent deadline. The handler must call `arm` again; that repetition is the polling. */
  readonly wokeEarly: () => void;
}

/** The clock is polled when less than this time remains before an urgent deadline. */
const pollBelowMs = 2;

/** Limits a delay to the range that `setTimeout` accepts, which ends at 2^31 - 1 ms. */
const clampDelay = (milliseconds: number): number => Math.min(Math.max(0, milliseconds), 0x7fffffff);

export class DeadlineTimer {
  readonly #engine: Engine;
  readonly #clock: Pick<Clock, 'nowUs'>;
  readonly #handlers: DeadlineHandlers;
  #wakeUp: WakeUp | undefined;
  #armedForUs: number | undefined;

  constructor(engine: Engine, clock: Pick<Clock, 'nowUs'>, handlers: DeadlineHandlers) {
    this.#engine = engine;
    this.#clock = clock;
    this.#handlers = handlers;
  }

  /** Sets the timer to the engine's current deadline. Does nothing if it is already set to that deadline. */
  arm(): void {
    const deadlineUs = engineDeadline(this.#engine);
    if (deadlineUs === this.#armedForUs && this.#wakeUp !== undefined) return;
    this.disarm();
    this.#armedForUs = deadlineUs;
    if (deadlineUs !== undefined) this.#wakeUp = this.#schedule(deadlineUs);
  }

  /** Cancels the pending wake-up, which is either a timeout or an immediate. */
  disarm(): void {
    cancel(this.#wakeUp);
    this.#wakeUp = undefined;
  }

  #schedule(deadlineUs: number): WakeUp {
    const remainingMs = (deadlineUs - this.#clock.nowUs()) / 1000;
    if (!isUrgent(this.#engine, deadlineUs))
      return { timeout: setTimeout(this.#onExpired, clampDelay(Math.ceil(remainingMs))) };
    // The timeout is set at least one millisecond short, so that it comes before the deadline even if it fires late.
    if (remainingMs >= pollBelowMs)
      return { timeout: setTimeout(this.#onEarlyWakeUp, clampDelay(Math.floor(remainingMs) - 1)) };
    return { immediate: setImmediate(remainingMs <= 0 ? this.#onExpired : this.#onEarlyWakeUp) };
  }

  readonly #onExpired = (): void => {
    this.#armedForUs = undefined;
    this.#wakeUp = undefined;
    this.#handlers.expired();
  };

  readonly #onEarlyWakeUp = (): void => {
    this.#wakeUp = undefined;
    this.#handlers.wokeEarly();
  };
}
