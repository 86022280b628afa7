/**
 * Replays the recorded operations of one resource on one node (`<lrm_rsc_op>` in the status section), in the order of
 * their calls. The result is the resource's role there, its unresolved failure and its running monitors.
 * `primitive-status.ts` combines the results of all nodes.
 *
 * For example, a successful start followed by a monitor that returns 7 (not running) gives the role `started` with a
 * failure: the resource counts as active until it has been stopped.
 *
 * `HistoryRules` answers questions about the resource's configuration, such as an operation's `on-fail`, or whether
 * recorded parameters are still the configured ones (`isCurrent`). A `NodeDraft` is a node that may still be changed
 * while the CIB is read.
 */

import type { Attributes, RecordedOperation, ResourceHistory } from '../../cib/model.ts';
import { parseInteger } from '../../cib/values.ts';
import { sortedBy } from '../collections.ts';
import {
  type Failure,
  type NodeHistory,
  type OnFail,
  promoted,
  type Reason,
  type Role,
  started,
  stopped,
} from '../model.ts';
import { ocfExit } from '../ocf-exit-text.ts';
import { reason } from './cib-reader.ts';
import type { HistoryRules } from './history-rules.ts';
import { markForFencing, type NodeDraft } from './nodes.ts';
import { interpretResult, type ResultMeaning } from './operation-results.ts';

/** The recorded history of one resource on one node. */
export interface HistoryRecord {
  readonly node: NodeDraft;
  readonly history: ResourceHistory;
  /** The instance number, if the record's ID has one (`web:1`). */
  readonly number?: number;
  /**
   * The record belongs to another instance of the same anonymous clone. It shows only what the node knows of the clone.
   */
  readonly ofOtherInstance?: true;
}

export interface HistorySummary {
  role: Role;
  failure?: Failure;
  /** A stop that returned "not installed". It blocks the resource even if the failure is ignored or has expired. */
  unresolvedStop?: Failure;
  /** The history contains a failure that has expired. */
  expired?: true;
  /** The pending operation, if it changes the resource's state on this node. */
  pending?: string;
  /** The latest `migrate_to` or `migrate_from` on this node. */
  migration?: {
    readonly operation: string;
    readonly source: string;
    readonly target: string;
    readonly failed: boolean;
    readonly endedS: number;
    /** A monitor has run on this node since. */
    isMonitoredSince?: true;
  };
  /** A hard error, such as "not installed", which bans the resource from this node or from all nodes. */
  refused?: NonNullable<NodeHistory['refused']>;
  /** Whether the resource runs with the configured parameters (`current`), or needs a `reload` or `restart`. */
  definition: NodeHistory['definition'];
  recurring: NodeHistory['recurring'][number][];
  /** Whether the history shows if the resource runs. If not, a probe is needed. */
  known: boolean;
  /** The pending operation of any kind, including a monitor. */
  anyPending?: string;
  /** A promotion has failed, which outlasts the recovery (`NodeHistory.promotionFailed`). */
  promotionFailed?: true;
  /** A failure was ignored because of `on-fail=ignore`. */
  ignored?: true;
  /**
   * A failure with `on-fail=stop`. The resource stays stopped until the record is cleared, whatever has happened since.
   */
  halted?: Reason;
  /** There is a failure with `on-fail=standby`, and no monitor has found the resource stopped since. */
  standby?: boolean;
  /** The exit code of a failed probe. */
  probeFailure?: number;
  /** The last failure happened with parameters that have since changed, so the fail count no longer applies. */
  outdated?: boolean;
  /** The resource was started, and no operation has shown its role since. */
  onlyStarted?: boolean;
  /** The time of the last operation other than a monitor, or of the last monitor that found the resource stopped. */
  sinceS?: number;
  /**
   * The time of a successful stop, if only monitors have run since, or 0 after any other operation.
   * partial-migrations.ts uses it to compare the two ends of a migration.
   */
  stoppedS?: number;
}

/** The role after each successful operation. */
const roleAfter: Readonly<Record<string, Role>> = {
  start: started,
  migrate_to: started,
  migrate_from: started,
  stop: stopped,
  promote: promoted,
  demote: started,
};

/** The operations whose digest shows the parameters with which a resource runs. A stop or demotion does not. */
const appliesParameters = ['start', 'promote', 'migrate_from', 'reload', 'reload-agent'];

const rolesByState = { stopped, started, promoted } as const;

/** A completed operation. */
interface CompletedOperation {
  readonly id: string;
  readonly attributes: Attributes;
  readonly operation: string;
  readonly intervalMs: number;
  readonly code: number;
  readonly endedS: number;
  /** What the result says: the state that it shows, whether it is an error, and where a retry is pointless. */
  readonly meaning: ResultMeaning;
  readonly isProbe: boolean;
  /** Whether the result is the one that the cluster expected. Any other result is a failure. */
  readonly isExpected: boolean;
}

/**
 * Summarizes one record. A failure can also change its node: `on-fail=fence` marks it for fencing, `standby` puts it in
 * standby.
 */
export function summarizeHistory(record: HistoryRecord, rules: HistoryRules): HistorySummary {
  const { node, history } = record;
  const summary: HistorySummary = { role: stopped, definition: 'current', recurring: [], known: false };
  for (const recorded of inCallOrder(history.operations)) {
    const completed = parseOperation(recorded);
    if (completed === 'pending') applyPending(summary, recorded.attributes, node, rules);
    else if (completed !== 'cancelled') applyCompleted(summary, completed, record, rules);
  }
  if (summary.standby && (node.online || !rules.hasFencing)) {
    node.standby = true;
    node.standbyOnFail = true;
  }
  return summary;
}

/** Sorts operations by call ID. A pending operation has a negative ID, and comes last. */
function inCallOrder(operations: readonly RecordedOperation[]): readonly RecordedOperation[] {
  return sortedBy(operations, ({ attributes }) => {
    const callId = parseInteger(attributes['call-id']) ?? 0;
    return [callId < 0 ? Number.MAX_SAFE_INTEGER : callId, parseInteger(attributes['last-rc-change']) ?? 0];
  });
}

function parseOperation({ id, attributes }: RecordedOperation): CompletedOperation | 'pending' | 'cancelled' {
  const operation = attributes['operation'] ?? '';
  const intervalMs = parseInteger(attributes['interval']) ?? 0;
  const code = parseInteger(attributes['rc-code']) ?? 0;
  const isProbe = operation === 'monitor' && intervalMs === 0;
  const meaning = interpretResult(code, parseInteger(attributes['op-status']) ?? 0, isProbe);
  if (typeof meaning === 'string') return meaning;

  const endedS = parseInteger(attributes['last-rc-change']) ?? 0;
  const expected = expectedCode(attributes['transition-key'], isProbe);
  // A probe only asks for the state, so every result that shows one is acceptable.
  const isAcceptable =
    code === expected || showsSameState(meaning, expected) || (isProbe && meaning.state !== undefined);
  return {
    id,
    attributes,
    operation,
    intervalMs,
    code,
    endedS,
    meaning,
    isProbe,
    isExpected: !meaning.isError && isAcceptable,
  };
}

/**
 * Returns the exit code that the cluster expected. It is the third field of the transition key, such as 7 in
 * `3:12:7:...`.
 */
function expectedCode(transitionKey: string | undefined, isProbe: boolean): number {
  const expected = parseInteger(transitionKey?.split(':', 3)[2]);
  if (expected !== undefined && expected >= 0) return expected;
  return isProbe ? ocfExit.notRunning : ocfExit.success;
}

/** Returns whether a result shows the same state as the expected code, as 190 (degraded) does for 0. */
function showsSameState(meaning: ResultMeaning, expected: number): boolean {
  const expectedMeaning = interpretResult(expected, 0);
  return meaning.state !== undefined && typeof expectedMeaning === 'object' && expectedMeaning.state === meaning.state;
}

function applyPending(summary: HistorySummary, attributes: Attributes, node: NodeDraft, rules: HistoryRules): void {
  const operation = attributes['operation'] ?? '';
  summary.anyPending = operation;
  // A monitor changes nothing, and a resource that is migrating to this node has not arrived yet.
  if (operation !== 'monitor' && operation !== 'migrate_from') summary.pending = operation;
  if (operation === 'start' || operation === 'promote') {
    summary.known = true;
    summary.role = roleAfter[operation]!;
  }
  if (operation === 'promote') summary.onlyStarted = false;
  if (appliesParameters.includes(operation)) summary.definition = definitionOf(attributes, node, rules);
  // An agent that is still starting cannot reload.
  if (operation === 'start' && summary.definition === 'reload') summary.definition = 'restart';
}

function applyCompleted(
  summary: HistorySummary,
  completed: CompletedOperation,
  record: HistoryRecord,
  rules: HistoryRules,
): void {
  const { id, attributes, operation, intervalMs, code, meaning, isProbe, isExpected } = completed;
  const { node } = record;
  const configuredOnFail = isExpected ? 'ignore' : rules.onFailOf(operation, intervalMs, summary.role);
  const isUnresolvedStop = staysUnresolved(completed, configuredOnFail, rules);
  const onFail = isUnresolvedStop ? 'block' : configuredOnFail;
  if (isUnresolvedStop) summary.unresolvedStop = { node, operation, intervalMs, code, onFail };
  else if (operation === 'stop' || operation === 'start') delete summary.unresolvedStop;

  // Pacemaker keeps a resource's last failure under this ID.
  if (id.endsWith('_last_failure_0') && ['start', 'monitor'].includes(operation) && 'op-digest' in attributes)
    summary.outdated ||= !rules.isCurrent(attributes, node, intervalMs, operation);

  // An administrator may stop an unmanaged resource, so that is no failure.
  const wasStoppedManually = !isExpected && meaning.state === 'stopped' && rules.isUnmanaged;
  if (!isExpected && !wasStoppedManually && hasExpired(completed, node, rules)) {
    summary.expired = true;
    // The failure no longer counts, but the promoted role that it shows does.
    if (meaning.state === 'promoted') {
      summary.role = promoted;
      summary.known = true;
    }
    return;
  }

  noteCompletion(summary, completed, onFail);
  noteHardError(summary, completed, onFail, record);
  if (wasStoppedManually) summary.role = stopped;
  else if (isExpected || onFail === 'ignore') applySuccess(summary, completed);
  else applyFailure(summary, completed, onFail, record);
  if (isUnresolvedStop && configuredOnFail === 'ignore') summary.role = stopped;

  if (isProbe || appliesParameters.includes(operation))
    summary.definition = summary.role === stopped ? 'current' : definitionOf(attributes, node, rules);
  // A recurring monitor keeps running after it has failed.
  if (intervalMs > 0)
    summary.recurring.push({
      name: operation,
      intervalMs,
      stale: !rules.isCurrent(attributes, node, intervalMs, operation),
    });
  noteMigration(summary, completed, onFail);
}

/**
 * A stop whose agent is not installed can never succeed. It blocks the resource, unless fencing or a container ends it.
 */
function staysUnresolved({ operation, code }: CompletedOperation, onFail: OnFail, rules: HistoryRules): boolean {
  if (operation !== 'stop' || code !== ocfExit.notInstalled) return false;
  return rules.hasFencing ? onFail === 'block' : onFail !== 'restart-container';
}

/**
 * Returns whether a failure is older than `failure-timeout`. No failure expires while the node still has a fail count,
 * and a probe that found the resource running never does.
 */
function hasExpired({ endedS, isProbe, code }: CompletedOperation, node: NodeDraft, rules: HistoryRules): boolean {
  if (isProbe && code === ocfExit.success) return false;
  // `overdueS` is the time since the failure expired. It is negative if it has not expired, or never does.
  return rules.overdueS(endedS) >= 0 && !rules.failuresOn(node)?.failCount;
}

/** Updates the fields that every completed operation affects, whatever its result. */
function noteCompletion(summary: HistorySummary, completed: CompletedOperation, onFail: OnFail): void {
  const { operation, code, endedS, meaning, isProbe, isExpected } = completed;
  summary.known = true;
  delete summary.pending;
  delete summary.anyPending;
  if (!isExpected && onFail === 'ignore') summary.ignored = true;
  if (!isExpected && isProbe) summary.probeFailure = code;
  if (operation !== 'monitor' || meaning.state === 'stopped') summary.sinceS = endedS;
  if (operation !== 'monitor') summary.stoppedS = operation === 'stop' && isExpected ? endedS : 0;
}

/** Records an error that a retry cannot fix, which bans the resource from this node or from all nodes. */
function noteHardError(
  summary: HistorySummary,
  { operation, code, meaning, isProbe, attributes }: CompletedOperation,
  onFail: OnFail,
  { node, history }: HistoryRecord,
): void {
  if (meaning.hardError === undefined) return;
  // An agent that does not implement `monitor` is no reason to leave the node.
  if (operation === 'monitor' && !isProbe && code === ocfExit.unimplemented) return;
  // Such a probe shows that the agent cannot work on this node, which counts even with `on-fail=ignore`.
  const isAbsent = isProbe && (code === ocfExit.invalidParameter || code === ocfExit.notInstalled);
  const isHandledOtherwise = onFail === 'ignore' || (!isProbe && onFail === 'restart-container');
  const exitReason = attributes['exit-reason']?.replace(/\.$/, '');
  if (isAbsent || !isHandledOtherwise)
    summary.refused = {
      where: meaning.hardError,
      why: reason('refused', history.id, { node: node.name, operation, code, ...(exitReason ? { exitReason } : {}) }),
    };
}

/** Remembers the latest migration step on this node. A later start there makes a `migrate_to` irrelevant. */
function noteMigration(
  summary: HistorySummary,
  { operation, attributes, endedS, isExpected }: CompletedOperation,
  onFail: OnFail,
): void {
  if (operation.startsWith('migrate_'))
    summary.migration = {
      operation,
      source: attributes['migrate_source'] ?? '',
      target: attributes['migrate_target'] ?? '',
      failed: !isExpected && (onFail !== 'ignore' || operation !== 'migrate_to'),
      endedS,
    };
  else if (operation === 'start' && summary.migration?.operation === 'migrate_to') delete summary.migration;
  else if (operation === 'monitor' && summary.migration !== undefined) summary.migration.isMonitoredSince = true;
}

/** Applies an operation that succeeded, or whose failure is ignored. */
function applySuccess(
  summary: HistorySummary,
  { operation, intervalMs, meaning, isProbe, isExpected }: CompletedOperation,
): void {
  if (isProbe || operation in roleAfter) {
    if (!isProbe || summary.role === stopped) summary.onlyStarted = operation === 'start';
    summary.role = isProbe ? rolesByState[meaning.state ?? 'stopped'] : roleAfter[operation]!;
    // A demotion resolves only a failure with on-fail=demote.
    if (operation !== 'demote' || summary.failure?.onFail === 'demote') delete summary.failure;
    if (operation !== 'promote' && operation !== 'demote' && !isProbe) summary.recurring = [];
  } else if (operation === 'monitor' || operation.startsWith('reload')) {
    // A recurring monitor shows the actual state, even if the resource was started outside the cluster.
    if (meaning.state === 'stopped' && isExpected) {
      summary.role = stopped;
      summary.standby = false;
    } else summary.role = Math.max(summary.role, rolesByState[meaning.state ?? 'started']) as Role;
    // A monitor that succeeds again cancels the restart that its failure called for.
    if (isExpected && summary.failure?.intervalMs === intervalMs && summary.failure.onFail === 'restart')
      delete summary.failure;
  }
}

function applyFailure(
  summary: HistorySummary,
  { operation, intervalMs, code, meaning, isProbe }: CompletedOperation,
  onFail: OnFail,
  { node, history }: HistoryRecord,
): void {
  // A probe that shows that the resource cannot run on this node also shows that it is not running.
  const isInconclusive = code === ocfExit.unimplemented || code === ocfExit.insufficientPrivileges;
  if (isProbe && meaning.hardError === 'here' && !isInconclusive) return;

  // After a failure, the resource counts as active, so that recovery stops it. A failed promotion may have taken
  // effect, so it counts as promoted.
  if (operation === 'demote') summary.role = onFail === 'block' ? promoted : started;
  else if (meaning.state === 'promoted' || operation === 'promote') summary.role = promoted;
  else if (summary.role === stopped) summary.role = started;
  if (summary.role === promoted || (operation !== 'monitor' && operation !== 'stop')) summary.onlyStarted = false;

  summary.failure = { node, operation, intervalMs, code, onFail };
  if (operation === 'promote' && onFail !== 'demote') summary.promotionFailed = true;
  if (onFail === 'stop') summary.halted = reason('failure', history.id, { operation, code });
  // The effect of a failure on its node lasts as long as the failure is recorded.
  if (onFail === 'fence') markForFencing(node, reason('failed-there', history.id.replace(/:\d+$/, '')));
  if (onFail === 'standby') summary.standby = !node.unclean;
}

/**
 * Compares an operation's parameters with the configured ones. A reload is enough if only reloadable parameters differ.
 */
function definitionOf(attributes: Attributes, node: NodeDraft, rules: HistoryRules): NodeHistory['definition'] {
  if (rules.isCurrent(attributes, node, 0, 'start')) return 'current';
  // `op-force-restart` lists the parameters that cannot be reloaded, and `op-restart-digest` is their digest.
  const nonReloadable = attributes['op-force-restart'];
  if (nonReloadable === undefined) return 'restart';
  return attributes['op-restart-digest'] === rules.digestOf(node, 0, 'start', nonReloadable) ? 'reload' : 'restart';
}
