/** The life cycle of an instance in its manager. Only the agent's actions advance it. */

/**
 * - `unstarted`: no round runs.
 * - `running`: the rounds look after the server.
 * - `adopting`: a probe has found a writable server, and waits for the peer to give up its grant.
 * - `acting`: an action has the server to itself, as in all the following phases.
 * - `claiming`: a promotion waits for the peer to give up its grant.
 * - `demoting`, `stopping`: the server is about to shut down.
 * - `stopped`: the agent ends this manager next. If the agent has died before that, a probe or a start resumes.
 */
export type Phase = 'unstarted' | 'running' | 'adopting' | 'acting' | 'claiming' | 'demoting' | 'stopping' | 'stopped';

export type LifeEvent =
  'begin' | 'end' | 'adopt' | 'adopted' | 'act' | 'claim' | 'claimed' | 'demote' | 'stop' | 'finish' | 'resume';

/** Any other event leaves the phase as it is. For example, a probe that ends late does not disturb a later action. */
const transitions: Readonly<Record<Phase, Partial<Record<LifeEvent, Phase>>>> = {
  unstarted: { begin: 'running' },
  running: { adopt: 'adopting', act: 'acting', end: 'unstarted' },
  adopting: { adopted: 'running', act: 'acting', end: 'unstarted' },
  acting: { claim: 'claiming', demote: 'demoting', stop: 'stopping', finish: 'running' },
  claiming: { claimed: 'acting' },
  demoting: { finish: 'running' },
  stopping: { finish: 'stopped' },
  stopped: { resume: 'running', end: 'unstarted' },
};

export class LifeCycle {
  #phase: Phase = 'unstarted';

  advance(event: LifeEvent): void {
    this.#phase = transitions[this.#phase][event] ?? this.#phase;
  }

  get isStarted(): boolean {
    return this.#phase !== 'unstarted';
  }

  get isInAction(): boolean {
    return this.#phase === 'acting' || this.#phase === 'claiming' || this.isShuttingDown;
  }

  get wantsPromotion(): boolean {
    return this.#phase === 'adopting' || this.#phase === 'claiming';
  }

  get isShuttingDown(): boolean {
    return this.#phase === 'demoting' || this.isLeaving;
  }

  get isLeaving(): boolean {
    return this.#phase === 'stopping' || this.#phase === 'stopped';
  }
}
