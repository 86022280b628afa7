/** Where a resource runs according to all nodes together, what is remembered of it, and what its failures do to the nodes. */
import type { RecordedOperation } from '../../cib/model.ts';
import type {
  ClusterOptions,
  FailCount,
  Failure,
  NodeHistory,
  Presence,
  Primitive,
  Reason,
  ResourceOptions,
  Role,
} from '../model.ts';
import { started, stopped } from '../model.ts';
import { isDisregarded, needsFencing } from '../report/state-tables.ts';
import { type CibReader, optional, reason } from './cib-reader.ts';
import { type HistoryRecord, type HistorySummary, summarizeHistory } from './history.ts';
import { HistoryRules, type PrimitiveConfiguration } from './history-rules.ts';
import { markForFencing, type NodeDraft } from './nodes.ts';

export function readPrimitiveStatus(
  subject: PrimitiveConfiguration,
  traces: readonly HistoryRecord[],
  nodes: readonly NodeDraft[],
  cibReader: CibReader,
) {
  const clusterOptions = cibReader.options;
  const expectations = new HistoryRules(subject, cibReader);
  const records = new Map<NodeDraft, NodeHistory>();
  const found = new Map<NodeDraft, HistorySummary>();
  const seen = new Map<NodeDraft, { readonly findings: HistorySummary; readonly history: HistoryRecord['history'] }>();
  const failures = new Map<NodeDraft, FailCount>();
  for (const node of nodes) {
    const found = expectations.failuresOn(node);
    if (found !== undefined) failures.set(node, found);
  }
  for (const trace of traces) {
    const { node, history } = trace;
    // Without fencing nobody can know better: what is gone counts as stopped, whatever it did.
    if (!node.online && !node.pending && !clusterOptions.fencing && !clusterOptions.shutdownLock) {
      // That it has taken in a migration stays true for the source.
      const arrival = { ...history, operations: history.operations.filter(isArrival) };
      if (arrival.operations.length > 0)
        found.set(node, { ...summarizeHistory({ node, history: arrival }, expectations), role: stopped });
      continue;
    }
    const findings = summarizeHistory(trace, expectations);
    if (trace.bystander) for (const ofAnother of ['underWay', 'openStop'] as const) delete findings[ofAnother];
    const counted = failures.get(node);
    const failCount = subject.isCloned && !subject.isUnique ? (counted?.failCount ?? 0) : 0;
    if (findings.outdated && counted !== undefined) failures.set(node, { ...counted, failCount, expired: true });
    const known = found.get(node);
    // An anonymous clone can have several records on a node; one that runs says more, and its own the most.
    if (known?.known && (known.role >= findings.role || (trace.bystander && known.role > stopped))) continue;
    if (trace.bystander !== true || findings.role === stopped) found.set(node, findings);
    seen.set(node, { findings, history });
  }
  const migrations = followMigrations(found, nodes, subject.options);
  for (const [node, { findings, history }] of seen) {
    const isReplaced = isOfAnotherAgent(history, subject.agent);
    if (!findings.known && !isReplaced && !subject.removed) continue;
    records.set(node, {
      id: history.id,
      recurring: findings.recurring,
      definition: isReplaced && findings.role > stopped ? 'restart' : findings.definition,
      obsolete: (subject.removed && clusterOptions.stopRemovedResources) || isReplaced,
      ...(findings.refused === undefined ? {} : { refused: findings.refused }),
    });
  }
  const all = [...found];
  const running = runningOf(subject, found, migrations, clusterOptions);
  return {
    records,
    failures,
    digestOf: expectations.digestOf.bind(expectations),
    failureIgnored: all.some(([, { ignored }]) => ignored === true),
    probeFailures: new Map(
      all.flatMap(([node, { probeFailure }]) => (probeFailure === undefined ? [] : [[node, probeFailure]])),
    ),
    ...optional('pending', all.find(([, { underWay }]) => underWay !== undefined)?.[1].underWay),
    ...optional('halted', all.find(([, { halted }]) => halted !== undefined)?.[1].halted),
    ...running,
    ...optional('lockedTo', lockOf(subject, traces, running.active, cibReader)),
  };
}

const isArrival = ({ attributes }: RecordedOperation): boolean =>
  attributes['operation'] === 'migrate_from' && attributes['rc-code'] === '0';

function isOfAnotherAgent(history: HistoryRecord['history'], agent: PrimitiveConfiguration['agent']): boolean {
  if (history.class === undefined || history.type === undefined) return false;
  return history.class !== agent.class || history.provider !== agent.provider || history.type !== agent.type;
}

type Migrations = ReadonlyMap<NodeDraft, NonNullable<Presence['migrating']>>;

/**
 * Live migrations that have begun and not ended, by the node they leave. What has left and was not seen again since may have
 * arrived: then it is active on both nodes.
 */
function followMigrations(
  found: ReadonlyMap<NodeDraft, HistorySummary>,
  nodes: readonly NodeDraft[],
  { allowMigrate, unmanaged }: ResourceOptions,
): Migrations {
  const migrations = new Map<NodeDraft, NonNullable<Presence['migrating']>>();
  for (const [from, source] of found) {
    const { migration, role } = source;
    if (migration?.operation !== 'migrate_to' || migration.source !== from.name) continue;
    const to = nodes.find(({ name }) => name === migration.target);
    if (to === undefined) continue;
    const there = found.get(to);
    const end = there?.migration?.operation === 'migrate_from' ? there.migration : undefined;
    // One without a date has ended before the stop on its source, and so before any on the target since.
    const isStoppedSince = (there?.stoppedS ?? 0) >= (source.stoppedS || Number.POSITIVE_INFINITY);
    const isLater = migration.endedS > 0 ? (there?.sinceS ?? 0) > migration.endedS : isStoppedSince;
    const wasFoundStopped = migration.failed && role === stopped && unmanaged !== undefined;
    // Nobody has to look for it on a target that knows nothing of it, or starts it anew.
    const isUnexpected =
      to.online && (!(there?.known || there?.expired) || there.pending === 'start' || wasFoundStopped);
    // Its target is gone, has given it up, or it was something else there later on: it cannot have arrived.
    const isLost = end === undefined ? !isUnexpected && (!to.online || isLater) : end.failed && there?.role === stopped;
    if (isLost || (end?.failed && unmanaged === undefined))
      source.failure ??= { node: from, operation: 'migrate_to', intervalMs: 0, code: 1, onFail: 'restart' };
    if (there === undefined || isLost || (end === undefined ? isUnexpected : !end.failed && migration.isWatched)) {
      delete source.migration;
      continue;
    }
    if (end === undefined) {
      there.role = Math.max(role, there.role, started) as Role;
      // Nobody has seen it there: it cannot go on from what it may be doing.
      if (migration.failed || role === stopped) there.definition = 'unseen';
    }
    // Only what may migrate can go on with it; anything else runs on both nodes.
    if (role > stopped && !migration.failed && end?.failed !== true && (allowMigrate || end !== undefined))
      migrations.set(from, { from, to, arrived: end !== undefined });
  }
  return migrations;
}

function runningOf(
  subject: PrimitiveConfiguration,
  found: ReadonlyMap<NodeDraft, HistorySummary>,
  migrations: Migrations,
  clusterOptions: ClusterOptions,
): Pick<Primitive, 'active' | 'blocked'> {
  const { options } = subject;
  const active: Presence[] = [];
  let blocked: Reason | undefined;
  const blockedBy = ({ operation, code }: Failure): Reason => reason('failure', subject.name, { operation, code });
  for (const [node, findings] of found) {
    const { role, failure, openStop, pending, plain } = findings;
    if (openStop !== undefined && (role === stopped || failure === undefined)) blocked = blockedBy(openStop);
    if (role === stopped) continue;
    const isOursAndGone = !node.online && !node.pending && options.unmanaged === undefined;
    if (isOursAndGone && clusterOptions.fencing && !node.unclean && (!node.maintenance || failure !== undefined))
      markForFencing(node, reason('active-there', subject.name));
    // Of a node that was lost before nobody knows what else has failed there.
    const isTold = !node.unclean || (node.fence?.rule === 'failed-there' && node.fence.by === subject.name);
    // A node that may come back to what it has (shutdown-lock) did not leave well if something is to restart there.
    if (isOursAndGone && !clusterOptions.fencing && failure?.onFail.startsWith('restart')) node.unclean = true;
    if (isTold && failure?.onFail === 'block') blocked = blockedBy(failure);
    active.push({
      node,
      role,
      ...optional('pending', pending),
      ...optional('plain', plain === true ? plain : undefined),
      ...optional('failure', isTold ? failure : undefined),
      ...optional('migrating', migrations.get(node)),
    });
  }
  // Where something is going, or works without fencing, says more than where it comes from; least says where it failed to arrive.
  const leaves = ({ node }: Presence): number => {
    const { failure, migration } = found.get(node as NodeDraft)!;
    if (failure?.operation === 'migrate_from') return 2;
    return Number(migration?.source === node.name || (!needsFencing(options) && node.unclean));
  };
  active.sort((one, other) => leaves(one) - leaves(other));
  const homes = active.filter(({ node, migrating }) => !isDisregarded(node, options) && migrating?.arrived !== true);
  if (homes.length > 1 && options.multipleActive === 'block') blocked ??= reason('multiple-active', subject.name);
  return { active, ...(blocked === undefined ? {} : { blocked }) };
}

/**
 * What ran on a node that was shut down cleanly waits for it, as long as shutdown-lock-limit allows. Clones and fence devices
 * never do.
 */
function lockOf(
  { agent, isCloned }: PrimitiveConfiguration,
  traces: readonly HistoryRecord[],
  active: readonly Presence[],
  cibReader: CibReader,
): NodeDraft | undefined {
  const { shutdownLock, shutdownLockLimitS } = cibReader.options;
  if (!shutdownLock || isCloned || agent.class === 'stonith') return undefined;
  for (const { node, history } of traces) {
    const sinceS = Number(history.attributes['shutdown-lock'] ?? 0);
    const untilS = shutdownLockLimitS === 0 ? Number.POSITIVE_INFINITY : sinceS + shutdownLockLimitS;
    if (!(sinceS > 0) || untilS <= cibReader.environment.nowS || active.length > 0) continue;
    if (Number.isFinite(untilS)) cibReader.recheck(untilS);
    return node;
  }
  const [home, another] = active.flatMap(({ node, migrating }) => (migrating?.arrived ? [] : (node as NodeDraft)));
  if (home === undefined || another !== undefined) return undefined;
  return home.leaving && home.online ? home : undefined;
}
