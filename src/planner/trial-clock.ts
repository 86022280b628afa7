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

export interface TrialClockParts {
  readonly store: Pick<ConfigurationStore, 'state' | 'read'>;
  readonly commit: (candidate: Candidate) => Promise<Result<Committed>>;
  readonly problem: (problem: Problem) => void;
  /** This node makes the versions while both are there. */
  readonly leads: boolean;
  readonly now: () => string;
}

/** For the coordinator to have done it. */
const secondMs = 3000;
const againMs = 5000;

export class TrialClock {
  readonly #parts: TrialClockParts;
  #trial: PendingConfirmation | undefined;
  #endMs = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(parts: TrialClockParts) {
    this.#parts = parts;
  }

  /** Whenever another version is in force. */
  look(): void {
    const trial = this.#entry?.trial;
    if (trial !== undefined && versionText(trial.version) === versionText(this.#trial?.version)) return;
    this.#trial = trial;
    if (trial === undefined) return clearTimeout(this.#timer);
    this.#endMs = performance.now() + trial.withinMs;
    this.#wake(trial.withinMs + (this.#parts.leads ? 0 : secondMs));
  }

  get leftMs(): number {
    return Math.max(0, Math.round(this.#endMs - performance.now()));
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  get #entry(): VersionEntry | undefined {
    return activeVersion(this.#parts.store.state)?.entry;
  }

  #wake(afterMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#takeBack(), afterMs).unref();
  }

  async #takeBack(): Promise<void> {
    const { store, commit, problem, now } = this.#parts;
    const trial = this.#trial;
    if (trial === undefined) return;
    // Until it has worked here or on the other node: a full disk may have room again.
    this.#wake(againMs);
    const file = await store.read(trial.before);
    if (!file.ok) return problem(file.problem);
    const candidate = candidateFromVersion(file.value, store.state, { who: trial.who, when: now(), tool: takenBackBy });
    if (candidate === undefined || this.#entry?.trial === undefined) return;
    const committed = await commit({ ...candidate, endsTrial: true });
    // Somebody was quicker: the other node, or one more change, which is taken back as well.
    if (!committed.ok && committed.problem.code !== 'configuration-stale') problem(committed.problem);
  }
}

export const takenBackBy = 'crm configure commit --confirm';
