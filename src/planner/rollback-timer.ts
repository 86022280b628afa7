/**
 * Rolls back a commit that is not confirmed in time (`crm configure commit --confirm`). The planners (on each node, the
 * process that stores the CIB) do this, not the command, so it works even if the administrator's connection is lost.
 * Each node counts from when it received the version, and then reverts that change alone. The leading node, whose
 * name sorts first, acts first, so normally its peer has nothing left to do.
 *
 * If the change cannot be reverted, the wait ends with an unchanged configuration, and both nodes raise an alarm.
 */
import type { Problem, Result } from '../core/base/result.ts';
import { documentText } from '../core/cib/store/commit.ts';
import { failedRollbackOf, failedRollbackTool, rollbackTool } from '../core/cib/store/confirmation.ts';
import { activeVersion, type Candidate, type Committed } from '../core/cib/store/state.ts';
import { versionText } from '../core/cib/store/version.ts';
import type { PendingConfirmation, VersionEntry } from '../core/cib/store/version-file.ts';
import type { ConfigurationStore } from '../io/files/configuration-store.ts';
import { rollbackOf } from './rollback-document.ts';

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
/** A version that this node cannot read is tried this often, which gives the peer time to use its own copy. */
const attemptsMax = 3;
/** A peer of release 1.0.0 would also revert the later commits, so this node acts this much before the deadline. */
const aheadOfOldPeerMs = 2000;

export class RollbackTimer {
  readonly #options: RollbackTimerOptions;
  #unconfirmed: PendingConfirmation | undefined;
  #endMs = 0;
  #failedAttempts = 0;
  #isDelayed = false;
  /** Identifies the alarm that the daemon has, or is empty. */
  #alarmKey = '';
  #timer: NodeJS.Timeout | undefined;

  constructor(options: RollbackTimerOptions) {
    this.#options = options;
  }

  /** Starts or stops the timer. Call this whenever another version becomes active. */
  update(): void {
    const { unconfirmed, version } = this.#entry ?? {};
    // Later commits inherit the pending confirmation, and must not restart its countdown.
    if (versionText(unconfirmed?.version) !== versionText(this.#unconfirmed?.version)) {
      this.#endMs = performance.now() + (unconfirmed?.withinMs ?? 0);
      this.#failedAttempts = 0;
      this.#isDelayed = false;
    }
    this.#unconfirmed = unconfirmed;
    this.#reportAlarm();
    if (unconfirmed === undefined) return clearTimeout(this.#timer);
    const isAtRisk = unconfirmed.changes === undefined && versionText(version) !== versionText(unconfirmed.version);
    const secondNodeOffsetMs = isAtRisk ? -aheadOfOldPeerMs : secondNodeDelayMs;
    this.#schedule(Math.max(0, this.#endMs + (this.#options.leads ? 0 : secondNodeOffsetMs) - performance.now()));
  }

  /** Tells the daemon when an alarm begins or ends. */
  #reportAlarm(): void {
    const version = this.#isDelayed ? versionText(this.#unconfirmed?.version) : failedRollbackOf(this.#entry);
    const code = this.#isDelayed ? 'rollback-delayed' : 'rollback-failed';
    const key = version === undefined ? '' : `${code} ${version}`;
    if (key === this.#alarmKey) return;
    this.#alarmKey = key;
    this.#options.problem(
      version === undefined ? { code: 'rollback-resolved', fields: {} } : { code, fields: { version } },
    );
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
    const active = activeVersion(store.state);
    const unconfirmed = active?.entry.unconfirmed;
    if (active === undefined || unconfirmed === undefined) return;
    // The rollback is retried until it succeeds on either node, because a full disk may have room again.
    this.#schedule(retryMs);
    const rollback = await rollbackOf(store, active);
    if (!rollback.ok) {
      problem(rollback.problem);
      if (rollback.problem.code !== 'configuration-revert-conflict' && ++this.#failedAttempts < attemptsMax) return;
    }
    const committed = await commit({
      document: rollback.ok ? rollback.value.document : documentText(active),
      parent: active.entry.digest,
      who: unconfirmed.who,
      when: now(),
      tool: rollback.ok ? rollbackTool : failedRollbackTool(unconfirmed.version),
      resolvesUnconfirmed: true,
    });
    // A stale base means that another commit came first, after which `update` has set the timer again if necessary.
    if (committed.ok || committed.problem.code === 'configuration-stale') return;
    problem(committed.problem);
    this.#isDelayed = this.#entry?.digest === active.entry.digest;
    this.#reportAlarm();
  }
}
