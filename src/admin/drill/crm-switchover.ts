/**
 * A drill's round in crm mode. The node goes into standby by the transient attribute, which changes no configuration.
 * When the standby ends, stickiness may keep resources on the peer. If the peer runs nothing else, it then goes into
 * standby in turn. Otherwise only those resources are banned from it until they are back.
 *
 * The bans have IDs of their own, so the user's moves and bans stay. The drill keeps renewing the standby and the
 * bans, so the cluster ends them if the drill is killed.
 */

import { setTimeout as delay } from 'node:timers/promises';
import type { CibSource } from '../../client/cib-source.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { removeById } from '../../core/cib/edit.ts';
import type { Cib } from '../../core/cib/model.ts';
import { parseBoolean } from '../../core/cib/values.ts';
import { temporaryLifetimeMs } from '../../protocol/cib-messages.ts';
import type { ClusterModel, ClusterResource } from '../../protocol/cluster-model.ts';
import { readAttribute, withAttributeChanges } from '../attributes.ts';
import { changeCib, readSnapshot } from '../cib-session.ts';
import { findNode } from '../nodes.ts';
import { withBan, withPreference } from '../placement.ts';
import { actionText, pendingWorkOf, previewCluster } from '../preview/preview.ts';
import { unsafeMovesBy } from '../preview/unsafe-moves.ts';
import { keepRenewing, type Renewal, temporaryChange } from '../temporary-change.ts';
import { type ClusterWatch, when } from './cluster-watch.ts';
import { isChanging, isUniqueInstance, missingOn, newFailureOn, notReady, type Round } from './plan.ts';
import { replicatedAway, waitForSafeReturn } from './redundancy.ts';
import type { RoundContext, Switchover } from './switchover.ts';

export interface CrmAccess {
  readonly source: CibSource;
  /** Sets the transient attribute `standby`. Without a lifetime, it sets or deletes only a value that still has one. */
  setStandby(node: string, value: string | undefined, lifetimeMs?: number): Promise<Result<unknown>>;
  readonly banLifetimeMs: number;
}

const tool = 'pairbeat drill';
const banPrefix = 'pairbeat-drill-';
const undoAttemptsMax = 5;

/** Returns the scheduler's actions for the standby of a round, or why the round could not be undone. */
export async function previewRound(source: CibSource, cluster: ClusterModel, round: Round): Promise<Result<string[]>> {
  const snapshot = await readSnapshot(source);
  if (!snapshot.ok) return snapshot;
  const { cib, pending } = snapshot.value;
  if (pending !== undefined) return notReady('A commit waits for "crm confirm".');
  const standby = { location: standbyLocation(cib, round.from), name: 'standby', value: 'on' };
  const preview = previewCluster(withAttributeChanges(cib, [standby]));
  if (!preview.ok) return preview;
  const { planned } = pendingWorkOf(preview.value);
  const moved = planned.filter(({ action }) => action === 'move' || action === 'migrate');
  const instance = cluster.resources
    .filter(isUniqueInstance)
    .find(({ key }) => moved.some((entry) => (entry.instance ?? entry.resource) === key));
  if (instance !== undefined)
    return notReady(`${instance.key} would move, and no constraint can bring one instance of a unique clone back.`);
  return success(planned.map(actionText));
}

export function crmSwitchover(access: CrmAccess, context: RoundContext): Switchover {
  const { round, before, watch } = context;
  const standby = standbyLever(access, round.from, watch);
  const settle = (): Promise<Result<ClusterModel>> => waitUntilSettled(access.source, watch);
  let isRefused = false;
  return {
    async leave() {
      const left = await standby.apply();
      isRefused = !left.ok && left.problem.code === 'drill-foreign-standby';
      return left;
    },
    async comeBack() {
      if (isRefused) return watch.next();
      const online = await endStandby(access, context, standby);
      const settled = online.ok ? await settle() : online;
      if (!settled.ok || missingOn(settled.value, round, round.from).length === 0) return settled;
      const safe = await waitForSafeReturn(context, settled.value);
      if (!safe.ok) return safe;
      const returned = await forceBack(context, (away) =>
        needsBans(before, round) ? banLever(access, away, round.to) : standbyLever(access, round.to, watch),
      );
      // After a failure too, the resources must have found their places before the drill reports.
      const final = await settle();
      return returned.ok ? final : returned;
    },
  };
}

/** Ends the standby. A ban keeps a location preference from taking a primary back before its replica is current. */
async function endStandby(access: CrmAccess, context: RoundContext, standby: Lever): Promise<Result<unknown>> {
  const now = context.round.replicated && (await context.watch.next());
  const replicated = now?.ok ? replicatedAway(context, now.value) : [];
  if (!now?.ok || replicated.length === 0) return standby.undo();
  let latest = now.value;
  const ban = banLever(access, replicated, context.round.from, (cib) => withPrimariesHeld(cib, latest, context.round));
  const banned = await ban.apply();
  const online = await standby.undo();
  const safe = online.ok ? await waitForSafeReturn(context, now.value) : online;
  const after = await context.watch.next();
  if (after.ok) latest = after.value;
  const lifted = await ban.undo();
  return [safe, banned].find(({ ok }) => !ok) ?? lifted;
}

/** Lifts the bans. A primary that would then move without a current replica gets a preference, which allows a failover. */
function withPrimariesHeld(cib: Cib, { resources }: ClusterModel, { to }: Round): Cib {
  const free = withoutBans(cib);
  const node = findNode(cib, to)?.uname ?? to;
  const returning = resources.filter(
    (resource) => resource.replication?.redundant === false && unsafeMovesBy([resource], cib, free, true).length > 0,
  );
  return [...rolesOf(returning)].reduce(
    (held, [resource, role]) => withPreference(held, { resource, node, role }, 'INFINITY'),
    free,
  );
}

/** Returns whether a standby of the peer would also disturb resources that are not part of the round. */
export const needsBans = ({ resources }: ClusterModel, { to }: Round): boolean =>
  resources.some(({ on }) => on[to]?.state === 'running');

/** A temporary setting that makes resources leave a node. */
interface Lever {
  apply(): Promise<Result<unknown>>;
  /** Also follows a failed `apply`, because a request whose answer was lost may have had its effect. */
  undo(): Promise<Result<unknown>>;
}

function standbyLever({ source, setStandby }: CrmAccess, node: string, watch: ClusterWatch): Lever {
  /** Set once the standby has been requested. The attribute may have existed before, with a value such as `off`. */
  let former: { readonly value: string | undefined } | undefined;
  let renewal: Renewal | undefined;
  const renew = async (): Promise<void> => {
    const cluster = await watch.next();
    // A standby that another client has ended must not begin again.
    if (cluster.ok && cluster.value.nodes.some(({ name, standby }) => name === node && standby))
      await setStandby(node, 'on', temporaryLifetimeMs);
  };
  return {
    async apply() {
      const snapshot = await readSnapshot(source);
      if (!snapshot.ok) return snapshot;
      const { cib } = snapshot.value;
      // Undoing would restore a second drill's standby after its end, and with both nodes in standby nothing would serve.
      const foreign = cib.configuration.nodes.find(({ id }) => isInStandby(cib, id));
      if (foreign !== undefined) return failure('drill-foreign-standby', { node: foreign.uname });
      former = { value: readAttribute(cib, standbyLocation(cib, node), 'standby') };
      renewal = keepRenewing(renew);
      return setStandby(node, 'on', temporaryLifetimeMs);
    },
    async undo() {
      if (former === undefined) return success(undefined);
      await renewal?.stopRenewing();
      const { value } = former;
      const snapshot = await readSnapshot(source);
      const now = snapshot.ok
        ? readAttribute(snapshot.value.cib, standbyLocation(snapshot.value.cib, node), 'standby')
        : value;
      // A value that another client has set meanwhile stays.
      if (![undefined, 'on', value].includes(now)) return success(undefined);
      const online = await withRetries(() => setStandby(node, value));
      return online.ok ? online : failure('drill-standby-left', { node });
    },
  };
}

function banLever(
  { source, banLifetimeMs }: CrmAccess,
  resources: readonly ClusterResource[],
  node: string,
  lift: (cib: Cib) => Cib = withoutBans,
): Lever {
  const expiresAt = new Date(Date.now() + banLifetimeMs);
  const { begin, end, stopRenewing } = temporaryChange(source);
  return {
    apply: () => changeCib(source, tool, (cib) => success(withBans(cib, resources, node, expiresAt)), begin),
    async undo() {
      const lifted = await withRetries(() => changeCib(source, tool, (cib) => success(lift(cib)), end));
      await stopRenewing();
      return lifted.ok ? lifted : failure('drill-bans-left', { prefix: banPrefix });
    },
  };
}

/** Waits until no node is in standby and the scheduler has nothing left to do. */
async function waitUntilSettled(source: CibSource, watch: ClusterWatch): Promise<Result<ClusterModel>> {
  // The drill's own standby cannot last longer than this.
  const expiryMs = performance.now() + temporaryLifetimeMs;
  const settled = await watch.until('the cluster to settle', async ({ nodes, resources }) => {
    const node = nodes.find(({ standby }) => standby)?.name;
    if (node !== undefined && performance.now() > expiryMs) return failure('drill-foreign-standby', { node });
    if (node !== undefined || resources.some(isChanging)) return undefined;
    const snapshot = await readSnapshot(source);
    if (snapshot.ok && isSettled(snapshot.value.cib)) return success(undefined);
    await delay(100);
    return undefined;
  });
  // The model of that moment may be older than the CIB.
  return settled.ok ? watch.next() : settled;
}

function isSettled(cib: Cib): boolean {
  const preview = previewCluster(cib);
  if (!preview.ok) return false;
  const { inProgress, planned } = pendingWorkOf(preview.value);
  const states = Object.values(preview.value.simulation.report.nodesBefore);
  return inProgress.length + planned.length === 0 && !states.some((state) => state.includes('standby'));
}

/** Makes the resources leave the peer on which they have stayed. */
async function forceBack(
  { round, before, watch }: RoundContext,
  leverFor: (away: readonly ClusterResource[]) => Lever,
): Promise<Result<unknown>> {
  const { from, to } = round;
  const failureAtHome = (cluster: ClusterModel): Result<never> | undefined => {
    const failed = newFailureOn(before, cluster, from);
    return failed && failure('drill-resource-failed', { resource: failed.key, node: from });
  };
  // Either lever stops a resource even if it can run nowhere else, such as a replica that has not caught up yet.
  const ready = await watch.until(`${from} to be able to take the resources back`, (cluster) => {
    const away = missingOn(cluster, round, from);
    return failureAtHome(cluster) ?? when(away.every(({ survivesLossOf }) => survivesLossOf[to]?.answer === 'yes'));
  });
  if (!ready.ok) return ready;
  const lever = leverFor(missingOn(ready.value, round, from));
  const applied = await lever.apply();
  const returned = applied.ok
    ? await watch.until(
        `the return to ${from}`,
        (cluster) => failureAtHome(cluster) ?? when(missingOn(cluster, round, from).length === 0),
      )
    : applied;
  const undone = await lever.undo();
  return undone.ok ? returned : undone;
}

const rolesOf = (resources: readonly ClusterResource[]): Map<string, 'Promoted' | 'Started'> =>
  new Map(
    resources.map(({ clone, group, id, promotable }) => [clone ?? group ?? id, promotable ? 'Promoted' : 'Started']),
  );

function withBans(cib: Cib, resources: readonly ClusterResource[], node: string, expiresAt: Date): Cib {
  let changed = withoutBans(cib);
  for (const [resource, role] of rolesOf(resources)) {
    const request = { resource, node: findNode(cib, node)?.uname ?? node, role, expiresAt };
    changed = withBan(changed, request, `${banPrefix}${resource}`);
  }
  return changed;
}

const withoutBans = (cib: Cib): Cib =>
  cib.configuration.constraints
    .filter(({ id }) => id.startsWith(banPrefix))
    .reduce((rest, { id }) => removeById(rest, id), cib);

const isInStandby = (cib: Cib, nodeId: string): boolean =>
  (['status', 'nodes'] as const).some((scope) => parseBoolean(readAttribute(cib, { scope, nodeId }, 'standby')));

const standbyLocation = (cib: Cib, node: string) =>
  ({ scope: 'status', nodeId: findNode(cib, node)?.id ?? node }) as const;

/** Repeats a step that removes a setting of the drill, because the daemon or the planner may just be restarting. */
async function withRetries(step: () => Promise<Result<unknown>>): Promise<Result<unknown>> {
  for (let attempt = 1; ; attempt++) {
    const done = await step();
    if (done.ok || attempt === undoAttemptsMax) return done;
    await delay(1000);
  }
}
