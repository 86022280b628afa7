/**
 * A configuration that is there for now (`crm configure commit --confirm`) is taken back by the cluster itself, not by whoever typed the
 * command: each node counts from when it got the version, and whichever is left when the time is over commits what was there
 * before. The coordinator comes first; for the other one there is nothing left to do then.
 */
import type { Problem, Result } from '../core/base/result.ts';
import { candidateFromVersion } from '../core/cib/store/history.ts';
import { activeVersion, type Candidate, type Committed } from '../core/cib/store/state.ts';
import { versionText } from '../core/cib/store/version.ts';
import type { PendingConfirmation, VersionEntry } from '../core/cib/store/version-file.ts';
import type { ConfigurationStore } from '../io/files/configuration-store.ts';

export interface RollbackTimerOptions {
  readonly store: Pick<ConfigurationStore, 'state' | 'read'>;
  readonly commit: (candidate: Candidate) => Promise<Result<Committed>>;
  readonly problem: (problem: Problem) => void;
  /** This node makes the versions while both are there. */
  readonly leads: boolean;
  readonly now: () => string;
}

/** For the coordinator to have done it. */
const followerDelayMs = 3000;
const retryMs = 5000;

export class RollbackTimer {
  readonly #options: RollbackTimerOptions;
  #trial: PendingConfirmation | undefined;
  #endMs = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: RollbackTimerOptions) {
    this.#options = options;
  }

  /** Whenever another version is in force. */
  update(): void {
    const trial = this.#entry?.trial;
    if (trial !== undefined && versionText(trial.version) === versionText(this.#trial?.version)) return;
    this.#trial = trial;
    if (trial === undefined) return clearTimeout(this.#timer);
    this.#endMs = performance.now() + trial.withinMs;
    this.#schedule(trial.withinMs + (this.#options.leads ? 0 : followerDelayMs));
  }

  get leftMs(): number {
    return Math.max(0, Math.round(this.#endMs - performance.now()));
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  get #entry(): VersionEntry | undefined {
    return activeVersion(this.#options.store.state)?.entry;
  }

  #schedule(afterMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#rollBack(), afterMs).unref();
  }

  async #rollBack(): Promise<void> {
    const { store, commit, problem, now } = this.#options;
    const trial = this.#trial;
    if (trial === undefined) return;
    // Until it has worked here or on the other node: a full disk may have room again.
    this.#schedule(retryMs);
    const file = await store.read(trial.before);
    if (!file.ok) return problem(file.problem);
    const candidate = candidateFromVersion(file.value, store.state, {
      who: trial.who,
      when: now(),
      tool: rollbackTool,
    });
    if (candidate === undefined || this.#entry?.trial === undefined) return;
    const committed = await commit({ ...candidate, endsTrial: true });
    // Somebody was quicker: the other node, or one more change, which is taken back as well.
    if (!committed.ok && committed.problem.code !== 'configuration-stale') problem(committed.problem);
  }
}

export const rollbackTool = 'crm configure commit --confirm';
