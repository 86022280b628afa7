/** Where a resource runs according to all nodes together, what is remembered of it, and what its failures do to the nodes. */
import type { RecordedOperation } from '../../cib/model.ts';
import type {
  Activity,
  ClusterOptions,
  Failure,
  Failures,
  NodeRecord,
  Primitive,
  Reason,
  ResourceOptions,
  Rung,
} from '../model.ts';
import { started, stopped } from '../model.ts';
import { isPassedOver, needsFencing } from '../tables.ts';
import { Expectations, type Subject } from './expectations.ts';
import { type Findings, readHistory, type Trace } from './history.ts';
import { condemn, type NodeDraft } from './nodes.ts';
import { optional, type Reading, reason } from './reading.ts';

export function activitiesOf(
  subject: Subject,
  traces: readonly Trace[],
  nodes: readonly NodeDraft[],
  reading: Reading,
) {
  const cluster = reading.options;
  const expectations = new Expectations(subject, reading);
  const records = new Map<NodeDraft, NodeRecord>();
  const found = new Map<NodeDraft, Findings>();
  const seen = new Map<NodeDraft, { readonly findings: Findings; readonly history: Trace['history'] }>();
  const failures = new Map<NodeDraft, Failures>();
  for (const node of nodes) {
    const found = expectations.failuresOn(node);
    if (found !== undefined) failures.set(node, found);
  }
  for (const trace of traces) {
    const { node, history } = trace;
    // Without fencing nobody can know better: what is gone counts as stopped, whatever it did.
    if (!node.online && !node.pending && !cluster.fencing && !cluster.shutdownLock) {
      // That it has taken in a migration stays true for the source.
      const arrival = { ...history, operations: history.operations.filter(isArrival) };
      if (arrival.operations.length > 0)
        found.set(node, { ...readHistory({ node, history: arrival }, expectations), rung: stopped });
      continue;
    }
    const findings = readHistory(trace, expectations);
    if (trace.bystander) for (const ofAnother of ['underWay', 'openStop'] as const) delete findings[ofAnother];
    const counted = failures.get(node);
    const failCount = subject.isCloned && !subject.isUnique ? (counted?.failCount ?? 0) : 0;
    if (findings.outdated && counted !== undefined) failures.set(node, { ...counted, failCount, expired: true });
    const known = found.get(node);
    // An anonymous clone can have several records on a node; one that runs says more, and its own the most.
    if (known?.known && (known.rung >= findings.rung || (trace.bystander && known.rung > stopped))) continue;
    if (trace.bystander !== true || findings.rung === stopped) found.set(node, findings);
    seen.set(node, { findings, history });
  }
  const migrations = followMigrations(found, nodes, subject.options);
  for (const [node, { findings, history }] of seen) {
    const isReplaced = isOfAnotherAgent(history, subject.agent);
    if (!findings.known && !isReplaced && !subject.removed) continue;
    records.set(node, {
      id: history.id,
      recurring: findings.recurring,
      definition: isReplaced && findings.rung > stopped ? 'restart' : findings.definition,
      forget: (subject.removed && cluster.stopRemovedResources) || isReplaced,
      ...(findings.refused === undefined ? {} : { refused: findings.refused }),
    });
  }
  const all = [...found];
  const running = runningOf(subject, found, migrations, cluster);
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
    ...optional('lockedTo', lockOf(subject, traces, running.active, reading)),
  };
}

const isArrival = ({ attributes }: RecordedOperation): boolean =>
  attributes['operation'] === 'migrate_from' && attributes['rc-code'] === '0';

function isOfAnotherAgent(history: Trace['history'], agent: Subject['agent']): boolean {
  if (history.class === undefined || history.type === undefined) return false;
  return history.class !== agent.class || history.provider !== agent.provider || history.type !== agent.type;
}

type Migrations = ReadonlyMap<NodeDraft, NonNullable<Activity['migrating']>>;

/**
 * Live migrations that have begun and not ended, by the node they leave. What has left and was not seen again since may have
 * arrived: then it is active on both nodes.
 */
function followMigrations(
  found: ReadonlyMap<NodeDraft, Findings>,
  nodes: readonly NodeDraft[],
  { allowMigrate, unmanaged }: ResourceOptions,
): Migrations {
  const migrations = new Map<NodeDraft, NonNullable<Activity['migrating']>>();
  for (const [from, source] of found) {
    const { migration, rung } = source;
    if (migration?.operation !== 'migrate_to' || migration.source !== from.name) continue;
    const to = nodes.find(({ name }) => name === migration.target);
    if (to === undefined) continue;
    const there = found.get(to);
    const end = there?.migration?.operation === 'migrate_from' ? there.migration : undefined;
    // One without a date has ended before the stop on its source, and so before any on the target since.
    const isStoppedSince = (there?.stoppedS ?? 0) >= (source.stoppedS || Number.POSITIVE_INFINITY);
    const isLater = migration.endedS > 0 ? (there?.sinceS ?? 0) > migration.endedS : isStoppedSince;
    const wasFoundStopped = migration.failed && rung === stopped && unmanaged !== undefined;
    // Nobody has to look for it on a target that knows nothing of it, or starts it anew.
    const isUnexpected =
      to.online && (!(there?.known || there?.expired) || there.pending === 'start' || wasFoundStopped);
    // Its target is gone, has given it up, or it was something else there later on: it cannot have arrived.
    const isLost = end === undefined ? !isUnexpected && (!to.online || isLater) : end.failed && there?.rung === stopped;
    if (isLost || (end?.failed && unmanaged === undefined))
      source.failure ??= { node: from, operation: 'migrate_to', intervalMs: 0, code: 1, remedy: 'restart' };
    if (there === undefined || isLost || (end === undefined ? isUnexpected : !end.failed && migration.isWatched)) {
      delete source.migration;
      continue;
    }
    if (end === undefined) {
      there.rung = Math.max(rung, there.rung, started) as Rung;
      // Nobody has seen it there: it cannot go on from what it may be doing.
      if (migration.failed || rung === stopped) there.definition = 'unseen';
    }
    // Only what may migrate can go on with it; anything else runs on both nodes.
    if (rung > stopped && !migration.failed && end?.failed !== true && (allowMigrate || end !== undefined))
      migrations.set(from, { from, to, arrived: end !== undefined });
  }
  return migrations;
}

function runningOf(
  subject: Subject,
  found: ReadonlyMap<NodeDraft, Findings>,
  migrations: Migrations,
  cluster: ClusterOptions,
): Pick<Primitive, 'active' | 'blocked'> {
  const { options } = subject;
  const active: Activity[] = [];
  let blocked: Reason | undefined;
  const blockedBy = ({ operation, code }: Failure): Reason => reason('failure', subject.name, { operation, code });
  for (const [node, findings] of found) {
    const { rung, failure, openStop, pending, plain } = findings;
    if (openStop !== undefined && (rung === stopped || failure === undefined)) blocked = blockedBy(openStop);
    if (rung === stopped) continue;
    const isOursAndGone = !node.online && !node.pending && options.unmanaged === undefined;
    if (isOursAndGone && cluster.fencing && !node.unclean && (!node.maintenance || failure !== undefined))
      condemn(node, reason('active-there', subject.name));
    // Of a node that was lost before nobody knows what else has failed there.
    const isTold = !node.unclean || (node.fence?.rule === 'failed-there' && node.fence.by === subject.name);
    // A node that may come back to what it has (shutdown-lock) did not leave well if something is to restart there.
    if (isOursAndGone && !cluster.fencing && failure?.remedy.startsWith('restart')) node.unclean = true;
    if (isTold && failure?.remedy === 'block') blocked = blockedBy(failure);
    active.push({
      node,
      rung,
      ...optional('pending', pending),
      ...optional('plain', plain === true ? plain : undefined),
      ...optional('failure', isTold ? failure : undefined),
      ...optional('migrating', migrations.get(node)),
    });
  }
  // Where something is going, or works without fencing, says more than where it comes from; least says where it failed to arrive.
  const leaves = ({ node }: Activity): number => {
    const { failure, migration } = found.get(node as NodeDraft)!;
    if (failure?.operation === 'migrate_from') return 2;
    return Number(migration?.source === node.name || (!needsFencing(options) && node.unclean));
  };
  active.sort((one, other) => leaves(one) - leaves(other));
  const homes = active.filter(({ node, migrating }) => !isPassedOver(node, options) && migrating?.arrived !== true);
  if (homes.length > 1 && options.multipleActive === 'block') blocked ??= reason('multiple-active', subject.name);
  return { active, ...(blocked === undefined ? {} : { blocked }) };
}

/**
 * What ran on a node that was shut down cleanly waits for it, as long as shutdown-lock-limit allows. Clones and fence devices
 * never do.
 */
function lockOf(
  { agent, isCloned }: Subject,
  traces: readonly Trace[],
  active: readonly Activity[],
  reading: Reading,
): NodeDraft | undefined {
  const { shutdownLock, shutdownLockLimitS } = reading.options;
  if (!shutdownLock || isCloned || agent.class === 'stonith') return undefined;
  for (const { node, history } of traces) {
    const sinceS = Number(history.attributes['shutdown-lock'] ?? 0);
    const untilS = shutdownLockLimitS === 0 ? Number.POSITIVE_INFINITY : sinceS + shutdownLockLimitS;
    if (!(sinceS > 0) || untilS <= reading.environment.nowS || active.length > 0) continue;
    if (Number.isFinite(untilS)) reading.recheck(untilS);
    return node;
  }
  const [home, another] = active.flatMap(({ node, migrating }) => (migrating?.arrived ? [] : (node as NodeDraft)));
  if (home === undefined || another !== undefined) return undefined;
  return home.leaving && home.online ? home : undefined;
}
