/** From the operations that a node has recorded of a resource to what it does there. */
import type { Attributes, RecordedOperation, ResourceHistory } from '../../cib/model.ts';
import { parseInteger } from '../../cib/values.ts';
import type { Failure, NodeHistory, OnFail, Reason, Role } from '../model.ts';
import { promoted, started, stopped } from '../model.ts';
import { sortedBy } from './attribute-sets.ts';
import { reason } from './cib-reader.ts';
import type { HistoryRules } from './history-rules.ts';
import { markForFencing, type NodeDraft } from './nodes.ts';
import { interpretResult, type ResultMeaning } from './operation-results.ts';

/** The record of one resource on one node. */
export interface HistoryRecord {
  readonly node: NodeDraft;
  readonly history: ResourceHistory;
  /** Of the instance, where the record has one (`web:1`). */
  readonly number?: number;
  /** Read for what is remembered there only; the resource itself is on another node or on none. */
  readonly bystander?: true;
}

export interface HistorySummary {
  role: Role;
  failure?: Failure;
  /** A stop that found nothing installed: it blocks even when its failure is ignored or has expired. */
  openStop?: Failure;
  /** A failure is recorded that no longer counts. */
  expired?: true;
  pending?: string;
  /** A live migration of which this node knows the beginning (`to`) or the end (`from`). */
  migration?: {
    readonly operation: string;
    readonly source: string;
    readonly target: string;
    readonly failed: boolean;
    readonly endedS: number;
    /** A monitor has looked at it there since. */
    isWatched?: true;
  };
  refused?: NonNullable<NodeHistory['refused']>;
  definition: NodeHistory['definition'];
  recurring: NodeHistory['recurring'][number][];
  /** Whether anything is recorded that tells whether it runs. */
  known: boolean;
  /** An operation of any kind that is under way. */
  underWay?: string;
  ignored?: true;
  /** A failure with on-fail=stop: whatever was done since, it is not to run until the record is gone. */
  halted?: Reason;
  /** A failure with on-fail=standby, and no monitor has found it stopped since. */
  standby?: boolean;
  probeFailure?: number;
  /** A failure with other parameters than today's: what is counted there tells nothing of the resource as it is. */
  outdated?: boolean;
  /** It was started, and nobody has asked for its role since. */
  plain?: boolean;
  /** When it was last started, stopped or found stopped. */
  sinceS?: number;
  /** When it was stopped, if that is the last that was done with it. */
  stoppedS?: number;
}

const changesRole: Readonly<Record<string, Role>> = {
  start: started,
  migrate_to: started,
  migrate_from: started,
  stop: stopped,
  promote: promoted,
  demote: started,
};
/** What takes a resource down or away says nothing of the parameters with which it runs. */
const takesUp = ['start', 'promote', 'migrate_from', 'reload', 'reload-agent'];
const isRung = { stopped, started, promoted } as const;

/** Operations in the order in which they happened, each one changing what is known. */
export function summarizeHistory({ node, history }: HistoryRecord, expectations: HistoryRules): HistorySummary {
  const found: HistorySummary = { role: stopped, definition: 'current', recurring: [], known: false };
  for (const { id, attributes } of inOrder(history.operations)) {
    const operation = attributes['operation'] ?? '';
    const intervalMs = parseInteger(attributes['interval']) ?? 0;
    const code = parseInteger(attributes['rc-code']) ?? 0;
    const endedS = parseInteger(attributes['last-rc-change']) ?? 0;
    const probe = operation === 'monitor' && intervalMs === 0;
    const meaning = interpretResult(code, parseInteger(attributes['op-status']) ?? 0, probe);
    if (meaning === 'cancelled') continue;
    if (meaning === 'pending') {
      notePending(found, operation);
      if (takesUp.includes(operation)) found.definition = definitionOf(attributes, node, expectations);
      // An agent that is still starting cannot take in anything new.
      if (operation === 'start' && found.definition === 'reload') found.definition = 'restart';
      continue;
    }
    const asked = expectedCode(attributes['transition-key'], operation, intervalMs);
    const isExpected =
      !meaning.isError && (code === asked || sameState(meaning, asked) || (probe && meaning.state !== undefined));
    const outcome: Outcome = { operation, intervalMs, code, meaning, probe, isExpected };
    const said = isExpected ? 'ignore' : expectations.onFailOf(operation, intervalMs, found.role);
    // A stop that nobody could carry out stays open, unless fencing or a container ends it.
    const isOpen =
      operation === 'stop' && code === 5 && (expectations.hasFencing ? said === 'block' : said !== 'restart-container');
    const remedy = isOpen ? 'block' : said;
    if (id.endsWith('_last_failure_0') && ['start', 'monitor'].includes(operation) && 'op-digest' in attributes)
      found.outdated ||= !expectations.isCurrent(attributes, node, intervalMs, operation);
    // Whoever looks after it may have stopped it.
    const wasStopped = !isExpected && meaning.state === 'stopped' && expectations.isUnmanaged;
    // As long as failures there are counted the last of them is not over, however old its record is.
    const isOver = expectations.overdueS(endedS) >= 0 && !expectations.failuresOn(node)?.failCount;
    if (isOpen) found.openStop = { node, operation, intervalMs, code, onFail: remedy };
    else if (operation === 'stop' || operation === 'start') delete found.openStop;
    if (!isExpected && !wasStopped && isOver && !(probe && code === 0)) {
      found.expired = true;
      // The failure is forgotten, but not the role that it has told of.
      if (meaning.state === 'promoted') Object.assign(found, { role: promoted, known: true });
      continue;
    }
    found.known = true;
    delete found.pending;
    delete found.underWay;
    if (!isExpected && remedy === 'ignore') found.ignored = true;
    if (!isExpected && outcome.probe) found.probeFailure = code;
    if (operation !== 'monitor' || meaning.state === 'stopped') found.sinceS = endedS;
    if (operation !== 'monitor') found.stoppedS = operation === 'stop' && isExpected ? endedS : 0;
    // An agent that does not know how to monitor is no reason to leave the node.
    const refusal = operation === 'monitor' && !probe && code === 3 ? undefined : meaning.hardError;
    const isAbsent = probe && (code === 2 || code === 5);
    if (refusal !== undefined && (isAbsent || (remedy !== 'ignore' && (probe || remedy !== 'restart-container'))))
      found.refused = { where: refusal, why: reason('refused', history.id, { node: node.name, operation, code }) };
    if (wasStopped) found.role = stopped;
    else if (isExpected || remedy === 'ignore') noteSuccess(found, outcome);
    else noteFailure(found, outcome, node, remedy, history.id);
    if (isOpen && said === 'ignore') found.role = stopped;
    if (probe || takesUp.includes(operation))
      found.definition = found.role === stopped ? 'current' : definitionOf(attributes, node, expectations);
    // A monitor goes on after it has failed.
    const stale = intervalMs > 0 && !expectations.isCurrent(attributes, node, intervalMs, operation);
    if (intervalMs > 0) found.recurring.push({ name: operation, intervalMs, stale });
    if (operation.startsWith('migrate_'))
      found.migration = {
        operation,
        source: attributes['migrate_source'] ?? '',
        target: attributes['migrate_target'] ?? '',
        failed: !isExpected && (remedy !== 'ignore' || operation !== 'migrate_to'),
        endedS,
      };
    else if (operation === 'start' && found.migration?.operation === 'migrate_to') delete found.migration;
    else if (operation === 'monitor' && found.migration !== undefined) found.migration.isWatched = true;
  }
  if (found.standby && (node.online || !expectations.hasFencing))
    Object.assign(node, { standby: true, standbyOnFail: true });
  return found;
}

/** By the number that each call has; what has not ended has none and is the latest. */
function inOrder(operations: readonly RecordedOperation[]): readonly RecordedOperation[] {
  return sortedBy(operations, ({ attributes }) => {
    const call = parseInteger(attributes['call-id']) ?? 0;
    return [call < 0 ? Number.MAX_SAFE_INTEGER : call, parseInteger(attributes['last-rc-change']) ?? 0];
  });
}

/** The third part of `3:12:7:...` is the code that was expected. */
function expectedCode(key: string | undefined, operation: string, intervalMs: number): number {
  const expected = parseInteger(key?.split(':', 3)[2]);
  if (expected !== undefined && expected >= 0) return expected;
  return operation === 'monitor' && intervalMs === 0 ? 7 : 0;
}

function sameState(meaning: ResultMeaning, asked: number): boolean {
  const wanted = interpretResult(asked, 0);
  return meaning.state !== undefined && typeof wanted === 'object' && wanted.state === meaning.state;
}

interface Outcome {
  readonly operation: string;
  readonly intervalMs: number;
  readonly code: number;
  readonly meaning: ResultMeaning;
  readonly probe: boolean;
  readonly isExpected: boolean;
}

function noteSuccess(found: HistorySummary, { operation, intervalMs, meaning, probe, isExpected }: Outcome): void {
  if (probe || operation in changesRole) {
    if (!probe || found.role === stopped) found.plain = operation === 'start';
    found.role = probe ? isRung[meaning.state ?? 'stopped'] : changesRole[operation]!;
    // A demotion mends only what has asked for no more than that.
    if (operation !== 'demote' || found.failure?.onFail === 'demote') delete found.failure;
    if (operation !== 'promote' && operation !== 'demote' && !probe) found.recurring = [];
  } else if (operation === 'monitor' || operation.startsWith('reload')) {
    // A recurring monitor keeps an eye on what is so: also on what has been started by somebody else.
    if (meaning.state === 'stopped' && isExpected) Object.assign(found, { role: stopped, standby: false });
    else found.role = Math.max(found.role, isRung[meaning.state ?? 'started']) as Role;
    if (isExpected && found.failure?.intervalMs === intervalMs && found.failure.onFail === 'restart')
      delete found.failure;
  }
}

function noteFailure(
  found: HistorySummary,
  { operation, intervalMs, code, meaning, probe }: Outcome,
  node: NodeDraft,
  remedy: OnFail,
  resource: string,
): void {
  // Not installed: it cannot run there, and so it does not.
  if (probe && meaning.hardError === 'here' && code !== 3 && code !== 4) return;
  if (operation === 'demote') found.role = remedy === 'block' ? promoted : started;
  else if (meaning.state === 'promoted' || operation === 'promote') found.role = promoted;
  else if (found.role === stopped) found.role = started;
  if (found.role === promoted || (operation !== 'monitor' && operation !== 'stop')) found.plain = false;
  found.failure = { node, operation, intervalMs, code, onFail: remedy };
  if (remedy === 'stop') found.halted = reason('failure', resource, { operation, code });
  // What a failure does to its node lasts as long as its record.
  if (remedy === 'fence') markForFencing(node, reason('failed-there', resource.replace(/:\d+$/, '')));
  if (remedy === 'standby') found.standby = !node.unclean;
}

function notePending(found: HistorySummary, operation: string): void {
  found.underWay = operation;
  // What is on its way to a node is not there yet.
  if (operation === 'monitor' || operation === 'migrate_from') return;
  found.known ||= operation === 'start' || operation === 'promote';
  found.pending = operation;
  if (operation === 'start') found.role = started;
  if (operation === 'promote') Object.assign(found, { role: promoted, plain: false });
}

/** Parameters that the agent can take over while it runs make a reload enough. */
function definitionOf(attributes: Attributes, node: NodeDraft, expectations: HistoryRules): NodeHistory['definition'] {
  if (expectations.isCurrent(attributes, node, 0, 'start')) return 'current';
  const fixed = attributes['op-force-restart'];
  if (fixed === undefined) return 'restart';
  return attributes['op-restart-digest'] === expectations.digestOf(node, 0, 'start', fixed) ? 'reload' : 'restart';
}
