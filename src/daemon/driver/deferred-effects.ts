/**
 * Holds back the effects that nothing waits for: log lines, hooks, and the ICMP pings to ping nodes. The next event may
 * be one that the peer is waiting for, so the driver executes these effects only when it is idle, in order and one per
 * iteration of the event loop.
 *
 * The driver is the daemon's main loop: it feeds events to the pure core, and executes the effects that the core
 * returns. A `clusterEvent` effect runs the hooks. The agent host is the separate process that runs the resource
 * agents.
 */
import type { Microseconds } from '../../core/base/types.ts';
import type { EngineEffect } from '../../core/engine.ts';
import type { Clock } from '../../ports/clock.ts';
import { cancel, type WakeUp } from './wake-up.ts';

export const deferrableEffectTypes: ReadonlySet<EngineEffect['type']> = new Set(['log', 'clusterEvent', 'ping']);

/**
 * If more effects than this are waiting, the oldest are overdue, and the driver executes them at once. This bounds the
 * queue of a driver that is never idle.
 */
const defaultWaitingMax = 256;
/**
 * How long effects are held back after a failover has made progress, for example when the peer is declared dead. It is
 * about the time that an address takes to move.
 */
const moveUs = 15_000;

export class DeferredEffects {
  readonly #clock: Pick<Clock, 'nowUs'>;
  readonly #execute: (effect: EngineEffect) => void;
  readonly #waiting: EngineEffect[] = [];
  #waitingMax = defaultWaitingMax;
  #movingUntilUs = 0;
  #next: WakeUp | undefined;

  /** `execute` must execute the effect, and then call `scheduleNext`. */
  constructor(clock: Pick<Clock, 'nowUs'>, execute: (effect: EngineEffect) => void) {
    this.#clock = clock;
    this.#execute = execute;
  }

  add(effect: EngineEffect): void {
    this.#waiting.push(effect);
  }

  /**
   * Holds the effects back from the time `us`, so that the agent host has the CPUs while it moves an address. The
   * driver calls it at each milestone of a failover.
   */
  holdBackFrom(us: Microseconds): void {
    this.#movingUntilUs = us + moveUs;
  }

  /** Makes all waiting and future effects overdue, because the process is about to exit. */
  makeAllOverdue(): void {
    this.#waitingMax = 0;
  }

  /** Removes and returns the oldest effect if too many are waiting. */
  takeOverdue(): EngineEffect | undefined {
    return this.#waiting.length > this.#waitingMax ? this.#waiting.shift() : undefined;
  }

  /** Schedules the execution of the next effect. The driver calls it when it is idle. */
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

  /** Cancels the schedule, and returns the effects that are still waiting. */
  close(): EngineEffect[] {
    cancel(this.#next);
    return this.#waiting.splice(0);
  }
}
