/**
 * Rolls back a commit that is not confirmed in time (`crm configure commit --confirm`). The planners (on each node, the
 * process that stores the CIB) do this, not the command, so it works even if the administrator's connection is lost.
 * Each node counts from when it received the version, and then commits the previous document. The leading node, whose
 * name sorts first, acts first, so normally its peer has nothing left to do.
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
  /** Whether this node numbers the versions while both are connected. */
  readonly leads: boolean;
  readonly now: () => string;
}

/** The extra delay on the other node, which gives the leading node time to roll back. */
const secondNodeDelayMs = 3000;
const retryMs = 5000;

export class RollbackTimer {
  readonly #options: RollbackTimerOptions;
  #unconfirmed: PendingConfirmation | undefined;
  #endMs = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: RollbackTimerOptions) {
    this.#options = options;
  }

  /** Starts or stops the timer. Call this whenever another version becomes active. */
  update(): void {
    const unconfirmed = this.#entry?.unconfirmed;
    // Later commits inherit the pending confirmation, and must not restart its countdown.
    if (unconfirmed !== undefined && versionText(unconfirmed.version) === versionText(this.#unconfirmed?.version))
      return;
    this.#unconfirmed = unconfirmed;
    if (unconfirmed === undefined) return clearTimeout(this.#timer);
    this.#endMs = performance.now() + unconfirmed.withinMs;
    this.#schedule(unconfirmed.withinMs + (this.#options.leads ? 0 : secondNodeDelayMs));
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
    const unconfirmed = this.#unconfirmed;
    if (unconfirmed === undefined) return;
    // The rollback is retried until it succeeds on either node, because a full disk may have room again.
    this.#schedule(retryMs);
    // `before` is the digest of the last version before the unconfirmed commit.
    const file = await store.read(unconfirmed.before);
    if (!file.ok) return problem(file.problem);
    // The candidate is a new commit with the old content, or undefined if that content cannot be decoded.
    const candidate = candidateFromVersion(file.value, store.state, {
      who: unconfirmed.who,
      when: now(),
      tool: rollbackTool,
    });
    // The commit may have been confirmed or rolled back while the file was being read.
    if (candidate === undefined || this.#entry?.unconfirmed === undefined) return;
    // `resolvesUnconfirmed` marks the new version as the end of the wait, so that it does not inherit the deadline.
    const committed = await commit({ ...candidate, resolvesUnconfirmed: true });
    // A stale base means that another commit came first: the peer's rollback, or a further change that the retry rolls
    // back too.
    if (!committed.ok && committed.problem.code !== 'configuration-stale') problem(committed.problem);
  }
}

export const rollbackTool = 'crm configure commit --confirm';
