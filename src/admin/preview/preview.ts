/**
 * Runs the scheduler on a CIB without affecting the cluster, and describes the actions that it plans. The crm shell
 * uses this to preview a commit, for `what-if` and `explain`, and to find out whether the cluster has settled.
 */

import { failure, type Result, success } from '../../core/base/result.ts';
import { checkLimits, fileLimits } from '../../core/cib/limits/limits.ts';
import type { Cib, NvPair } from '../../core/cib/model.ts';
import { cibToTree } from '../../core/cib/xml.ts';
import { holdAttribute } from '../../core/scheduler/cluster-state/checks.ts';
import type { ActionEntry } from '../../core/scheduler/report/report.ts';
import { type Simulation, simulate } from '../../core/scheduler/simulate.ts';
import { type Injection, inject } from '../../core/scheduler/simulation/inject.ts';
import type { OperationSpec } from '../../core/scheduler/simulation/operation-spec.ts';
import { md5, withCibNodeNames } from './prepare-simulation.ts';
import { utcOffsetS } from './time-zone.ts';

export interface Preview {
  readonly simulation: Simulation;
  /** The CIB had no status section, so all nodes were assumed to be online with nothing running. */
  readonly assumesNodesUp: boolean;
}

/** `injections` happen before the scheduler runs, such as a failed node. `failures` happen during the transition. */
export interface PreviewEvents {
  readonly injections?: readonly Injection[];
  readonly failures?: readonly OperationSpec[];
}

const nowS = (): number => Math.floor(Date.now() / 1000);

/** Fails if an event cannot be injected, or with `simulate-too-entangled` if the scheduler overflows the stack. */
export function previewCluster(cib: Cib, events: PreviewEvents = {}): Result<Preview> {
  const held = previewAsGiven(cib, events);
  const free = withoutHolds(cib);
  if (free === cib || !held.ok) return held;
  // The planner drops a hold of the arbiter that would stop a resource.
  const other = previewAsGiven(free, events);
  return other.ok && runningIn(other.value) > runningIn(held.value) ? other : held;
}

/** Previews an administrator's move, which does not wait for a hold. */
export const previewMove = (cib: Cib): Result<Preview> => previewAsGiven(withoutHolds(cib), {});

const runningIn = ({ simulation }: Preview): number =>
  [...simulation.decision.placement.assignments.values()].filter(({ node }) => node !== undefined).length;

function withoutHolds(cib: Cib): Cib {
  const isHold = ({ name }: NvPair): boolean => name?.startsWith(holdAttribute('')) === true;
  if (!cib.status.nodes.some((node) => node.transientAttributes.some(({ pairs }) => pairs.some(isHold)))) return cib;
  const nodes = cib.status.nodes.map((node) => ({
    ...node,
    transientAttributes: node.transientAttributes.map((set) => ({
      ...set,
      pairs: set.pairs.filter((one) => !isHold(one)),
    })),
  }));
  return { ...cib, status: { ...cib.status, nodes } };
}

function previewAsGiven(cib: Cib, { injections = [], failures = [] }: PreviewEvents): Result<Preview> {
  const limited = checkLimits(cibToTree(cib), fileLimits);
  if (!limited.ok) return limited;
  const assumesNodesUp = cib.status.nodes.length === 0;
  const nodesUp = assumesNodesUp
    ? cib.configuration.nodes.map(({ uname }) => ({ kind: 'node', node: uname, state: 'up' }) as const)
    : [];
  const quorum = assumesNodesUp ? [{ kind: 'quorum', have: true } as const] : [];
  // A saved scheduler input has the time of its run in `execution-date`. Date rules are evaluated for that time.
  const recordedS = Number(cib.attributes['execution-date'] ?? '');
  const atS = recordedS > 0 ? recordedS : nowS();
  // `inject` writes the events into a copy of the CIB. `withCibNodeNames` corrects the case of their node names.
  const injected = inject(cib, [...nodesUp, ...quorum, ...withCibNodeNames(cib, injections)], atS);
  if (!injected.ok) return injected;
  try {
    return success({
      // The scheduler compares digests of resource parameters, and gets the hash function for them from its caller.
      simulation: simulate(injected.value, { nowS: atS, utcOffsetS, md5 }, failures),
      assumesNodesUp,
    });
  } catch (error) {
    if (error instanceof RangeError) return failure('simulate-too-entangled', {});
    throw error;
  }
}

/** The work that is left before a cluster has settled. */
export interface PendingWork {
  /** The operations that agents are running now. */
  readonly inProgress: readonly { readonly resource: string; readonly operation: string }[];
  /** The actions that the scheduler plans. Blocked actions are left out, because waiting would not help them. */
  readonly planned: readonly ActionEntry[];
}

export function pendingWorkOf({ simulation: { decision, report } }: Preview): PendingWork {
  return {
    inProgress: decision.cluster.primitives.flatMap(({ name, pending }) =>
      pending === undefined ? [] : [{ resource: name, operation: pending }],
    ),
    planned: report.actions.filter(({ blocked }) => blocked !== true),
  };
}

const nameOf = ({ instance, resource, node }: ActionEntry): string => instance ?? resource ?? node ?? '';

/** Describes an action in a short sentence, such as `web moves from alpha to beta` or `beta is fenced (off)`. */
export function actionText(entry: ActionEntry): string {
  const { action, op, node, from, to, reason, blocked, fromRole, toRole } = entry;
  const name = nameOf(entry);
  // The scheduler gives "node availability" as the reason for every resource that has no node left, so it explains
  // nothing.
  const reasonText = reason === undefined || reason === 'node availability' ? '' : ` (${reason})`;
  const sentences: Readonly<Record<string, string>> = {
    start: `${name} starts on ${to}`,
    stop: `${name} stops on ${from}`,
    move: `${name} moves from ${from} to ${to}`,
    migrate: `${name} migrates from ${from} to ${to} without a stop`,
    restart: `${name} restarts on ${from ?? to}`,
    recover: `${name} is stopped and started again on ${to ?? from}`,
    reload: `${name} reloads its parameters on ${from ?? to} without a stop`,
    promote: `${name} is promoted on ${to ?? from}`,
    demote: `${name} is demoted on ${from ?? to}`,
    're-promote': `${name} is demoted and promoted again on ${from ?? to}`,
    fence: `${node} is fenced (${op ?? 'off'})`,
  };
  const roles = action === 'move' && toRole !== undefined && fromRole !== toRole ? `, then ${toRole}` : '';
  return `${sentences[action] ?? `${name}: ${action}`}${roles}${blocked ? ': BLOCKED' : ''}${reasonText}`;
}

/** Identifies an action without its reason, so that an action whose reason has changed does not count as new. */
const keyOf = (entry: ActionEntry): string => JSON.stringify({ ...entry, reason: '' });

/** Returns the actions that a change causes: those planned after it that were not already planned before it. */
export function actionsCausedBy(before: Preview, after: Preview): readonly ActionEntry[] {
  const known = new Set(before.simulation.report.actions.map(keyOf));
  return after.simulation.report.actions.filter((entry) => !known.has(keyOf(entry)));
}
