/**
 * Combines the histories of one primitive on all nodes into its status: where it is active, its fail counts, whether it
 * is blocked, and its shutdown lock. `resources.ts` calls this for each primitive while the scheduler reads the CIB.
 *
 * Reading a status can change a node. For example, if a managed primitive is still active on a node that has left, that
 * node is marked for fencing.
 *
 * A summary is the result of replaying one node's history (`history.ts`). A presence (an entry of `active`) is the
 * state of a primitive on one node where it runs. `halted` is a failure with `on-fail=stop`, and `blocked` forbids
 * every action until a cleanup. `optional(key, value)` yields that field only if the value is defined.
 */

import type { RecordedOperation, ResourceHistory } from '../../cib/model.ts';
import { sortedBy } from '../collections.ts';
import {
  type ClusterOptions,
  type FailCount,
  type Failure,
  type Node,
  type NodeHistory,
  type Presence,
  type Primitive,
  type Reason,
  type ResourceOptions,
  stopped,
} from '../model.ts';
import { isDisregarded, needsFencing } from '../resource-queries.ts';
import { type CibReader, optional, reason } from './cib-reader.ts';
import { type HistoryRecord, type HistorySummary, summarizeHistory } from './history.ts';
import { HistoryRules, type PrimitiveConfiguration } from './history-rules.ts';
import { markForFencing, type NodeDraft } from './nodes.ts';
import { findPartialMigrations, type PartialMigrations } from './partial-migrations.ts';
import { pinAttribute } from './pins.ts';

export type PrimitiveStatus = Pick<
  Primitive,
  | 'records'
  | 'failures'
  | 'digestOf'
  | 'parametersOn'
  | 'failureIgnored'
  | 'probeFailures'
  | 'pending'
  | 'halted'
  | 'active'
  | 'blocked'
  | 'lockedTo'
>;

export function readPrimitiveStatus(
  primitive: PrimitiveConfiguration,
  records: readonly HistoryRecord[],
  nodes: readonly NodeDraft[],
  cibReader: CibReader,
): PrimitiveStatus {
  const { options } = cibReader;
  const rules = new HistoryRules(primitive, cibReader);
  const { own, seen, failures } = summarizeNodes(primitive, records, nodes, rules, options);
  const migrations = findPartialMigrations(own, nodes, primitive.options);
  const histories = nodeHistories(primitive, seen, options);
  const running = findPresences(primitive, own, migrations, options);

  const summaries = [...own.values()];
  const probeFailures = new Map<Node, number>();
  for (const [node, { probeFailure }] of own) if (probeFailure !== undefined) probeFailures.set(node, probeFailure);
  return {
    records: histories,
    failures,
    digestOf: rules.digestOf.bind(rules),
    parametersOn: rules.parametersOn.bind(rules),
    failureIgnored: summaries.some(({ ignored }) => ignored === true),
    probeFailures,
    ...optional('pending', summaries.find(({ anyPending }) => anyPending !== undefined)?.anyPending),
    ...optional('halted', summaries.find(({ halted }) => halted !== undefined)?.halted),
    ...running,
    ...optional('lockedTo', shutdownLockNode(primitive, records, running.active, cibReader)),
  };
}

interface NodeSummaries {
  /** The summaries that show the state of this primitive. */
  readonly own: Map<NodeDraft, HistorySummary>;
  /** What each node knows. For an anonymous clone, this includes the records of other instances. */
  readonly seen: Map<NodeDraft, { readonly summary: HistorySummary; readonly history: ResourceHistory }>;
  readonly failures: Map<NodeDraft, FailCount>;
}

function summarizeNodes(
  primitive: PrimitiveConfiguration,
  records: readonly HistoryRecord[],
  nodes: readonly NodeDraft[],
  rules: HistoryRules,
  options: ClusterOptions,
): NodeSummaries {
  const { own, seen, failures }: NodeSummaries = { own: new Map(), seen: new Map(), failures: new Map() };
  for (const node of nodes) {
    const failCount = rules.failuresOn(node);
    if (failCount !== undefined) failures.set(node, failCount);
  }
  for (const record of records) {
    const { node, history, ofOtherInstance } = record;
    // Without fencing, resources on an offline node count as stopped, whatever their history says.
    if (!node.online && !node.pending && !options.fencing && !options.shutdownLock) {
      // A completed migration to that node still matters to its source.
      const arrivals = { ...history, operations: history.operations.filter(isSuccessfulMigrateFrom) };
      if (arrivals.operations.length > 0)
        own.set(node, { ...summarizeHistory({ node, history: arrivals }, rules), role: stopped });
      continue;
    }

    const summary = summarizeHistory(record, rules);
    // Another instance's pending operation or failed stop must not be attributed to this one.
    if (ofOtherInstance) {
      delete summary.anyPending;
      delete summary.unresolvedStop;
    }
    // `outdated`: the parameters have changed since the last failure, which clears the failures. An anonymous clone
    // keeps its fail count until they have been cleared.
    const counted = failures.get(node);
    if (summary.outdated && counted !== undefined) {
      const isAnonymous = primitive.isCloned && !primitive.isUnique;
      failures.set(node, { ...counted, failCount: isAnonymous ? counted.failCount : 0, expired: true });
    }

    // An anonymous clone can have several records on a node. An earlier record is kept if its role is at least as high,
    // or if it shows this instance as active and the new record belongs to another instance (`ofOtherInstance`).
    const previous = own.get(node);
    if (previous?.known && (previous.role >= summary.role || (ofOtherInstance && previous.role > stopped))) continue;
    if (!ofOtherInstance || summary.role === stopped) own.set(node, summary);
    seen.set(node, { summary, history });
  }
  return { own, seen, failures };
}

const isSuccessfulMigrateFrom = ({ attributes }: RecordedOperation): boolean =>
  attributes['operation'] === 'migrate_from' && attributes['rc-code'] === '0';

function nodeHistories(
  primitive: PrimitiveConfiguration,
  seen: NodeSummaries['seen'],
  options: ClusterOptions,
): Map<NodeDraft, NodeHistory> {
  const histories = new Map<NodeDraft, NodeHistory>();
  for (const [node, { summary, history }] of seen) {
    const hasAgentChanged = isOfAnotherAgent(history, primitive.agent);
    // A history that does not show whether the resource runs (`known`) is left out, so that the node is probed.
    if (!summary.known && !hasAgentChanged && !primitive.removed) continue;
    histories.set(node, {
      id: history.id,
      recurring: summary.recurring,
      definition: hasAgentChanged && summary.role > stopped ? 'restart' : summary.definition,
      obsolete: (primitive.removed && options.stopRemovedResources) || hasAgentChanged,
      ...(summary.refused === undefined ? {} : { refused: summary.refused }),
      ...optional('promotionFailed', summary.promotionFailed),
    });
  }
  return histories;
}

function isOfAnotherAgent(history: ResourceHistory, agent: PrimitiveConfiguration['agent']): boolean {
  if (history.class === undefined || history.type === undefined) return false;
  return history.class !== agent.class || history.provider !== agent.provider || history.type !== agent.type;
}

/** Returns the nodes on which the primitive is active, and why it is blocked, if it is. */
function findPresences(
  primitive: PrimitiveConfiguration,
  summaries: ReadonlyMap<NodeDraft, HistorySummary>,
  migrations: PartialMigrations,
  clusterOptions: ClusterOptions,
): Pick<Primitive, 'active' | 'blocked'> {
  const { options, name } = primitive;
  const presences: Presence[] = [];
  let blocked: Reason | undefined;
  const blockedBy = ({ operation, code }: Failure): Reason => reason('failure', name, { operation, code });
  for (const [node, { role, failure, unresolvedStop, pending, onlyStarted }] of summaries) {
    // `unresolvedStop` is a stop that returned "not installed". It blocks even if the failure was ignored or has
    // expired.
    if (unresolvedStop !== undefined && (role === stopped || failure === undefined))
      blocked = blockedBy(unresolvedStop);
    if (role === stopped) continue;

    // A node leaves the dependencies of an unmanaged resource running too.
    const isPinned =
      failure === undefined && [name, primitive.id].some((key) => node.attributes.has(pinAttribute(key)));
    const isManagedOnOfflineNode = !node.online && !node.pending && options.unmanaged === undefined && !isPinned;
    // A node in maintenance may leave with its resources running, and is fenced only if one of them has failed.
    if (
      isManagedOnOfflineNode &&
      clusterOptions.fencing &&
      !node.unclean &&
      (!node.maintenance || failure !== undefined)
    )
      markForFencing(node, reason('active-there', name));
    // A failure on an unclean node is disregarded, unless it is the reason why the node is fenced.
    const failureCounts = !node.unclean || (node.fence?.rule === 'failed-there' && node.fence.by === name);
    // With shutdown-lock and without fencing, a node has not left cleanly if a resource has to restart there.
    if (isManagedOnOfflineNode && !clusterOptions.fencing && failure?.onFail.startsWith('restart')) node.unclean = true;
    if (failureCounts && failure?.onFail === 'block') blocked = blockedBy(failure);

    presences.push({
      node,
      role,
      ...optional('pending', pending),
      // The resource was started, and no operation has shown its role since.
      ...optional('onlyStarted', onlyStarted === true ? onlyStarted : undefined),
      ...optional('failure', failureCounts ? failure : undefined),
      ...optional('migrating', migrations.get(node)),
    });
  }

  const active = sortedBy(presences, ({ node }) => [presenceRank(node, summaries.get(node as NodeDraft)!, options)]);
  // Not counted: a node that has left, an unclean one if the resource needs no fencing, and the source of a completed
  // migration.
  const counted = active.filter(({ node, migrating }) => !isDisregarded(node, options) && migrating?.arrived !== true);
  if (counted.length > 1 && options.multipleActive === 'block') blocked ??= reason('multiple-active', name);
  return { active, ...(blocked === undefined ? {} : { blocked }) };
}

/**
 * Returns a sort key that puts the most relevant node first. The source of a migration comes later, and so does an
 * unclean node if the resource requires no fencing. A target on which `migrate_from` failed comes last.
 */
function presenceRank(node: Node, { failure, migration }: HistorySummary, options: ResourceOptions): number {
  if (failure?.operation === 'migrate_from') return 2;
  return migration?.source === node.name || (!needsFencing(options) && node.unclean) ? 1 : 0;
}

/**
 * Returns the node to which `shutdown-lock` ties the primitive: one that is shutting down, or that shut down cleanly
 * less than `shutdown-lock-limit` ago. Clones and fence devices are never locked.
 */
function shutdownLockNode(
  { agent, isCloned }: PrimitiveConfiguration,
  records: readonly HistoryRecord[],
  active: readonly Presence[],
  cibReader: CibReader,
): Node | undefined {
  const { shutdownLock, shutdownLockLimitS } = cibReader.options;
  if (!shutdownLock || isCloned || agent.class === 'stonith') return undefined;
  for (const { node, history } of records) {
    const sinceS = Number(history.attributes['shutdown-lock'] ?? 0);
    const untilS = shutdownLockLimitS === 0 ? Number.POSITIVE_INFINITY : sinceS + shutdownLockLimitS;
    if (!(sinceS > 0) || untilS <= cibReader.environment.nowS || active.length > 0) continue;
    // The scheduler must run again when the lock expires.
    if (Number.isFinite(untilS)) cibReader.recheck(untilS);
    return node;
  }
  const [node, secondNode] = active.flatMap((presence) => (presence.migrating?.arrived ? [] : presence.node));
  if (node === undefined || secondNode !== undefined) return undefined;
  return node.leaving && node.online ? node : undefined;
}
