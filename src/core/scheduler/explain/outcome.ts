/**
 * Determines what a decision means for one primitive: where it runs now, where it will run after the transition, and
 * what keeps it from running or being promoted. Unlike its assignment (the node and role that placement chose), this
 * takes blocked actions into account. `explain.ts` turns it into a sentence, and the planner (the process that runs the
 * scheduler for the daemon) uses it to compare decisions.
 */

import { pinReason } from '../cluster-state/pins.ts';
import {
  type Decision,
  type Dependency,
  type Node,
  type Primitive,
  promoted,
  type Reason,
  type Resolution,
  type Task,
} from '../model.ts';
import { isPromotable, isPromotedNow, untouchableReason } from '../resource-queries.ts';

/** Why something does not happen: a dependency on another action, or a direct reason. */
export type Cause = Dependency | Reason;

export interface PrimitiveOutcome {
  readonly primitive: Primitive;
  /** The nodes on which the primitive runs now. */
  readonly from: readonly Node[];
  /** The node on which it will run. Absent if it will be stopped. */
  readonly to?: Node;
  /** Whether it will be promoted. */
  readonly promoted: boolean;
  /** Why it will not run, is not touched, or will not be promoted. */
  readonly cause?: Cause;
  /** The cluster does not act on it, because it is unmanaged, in maintenance, blocked or pinned. */
  readonly untouchable?: true;
}

export function outcomeOf({ placement, actions, resolutions }: Decision, primitive: Primitive): PrimitiveOutcome {
  const from = primitive.active.map(({ node }) => node);
  const untouchable = untouchableReason(primitive);
  if (untouchable !== undefined) {
    const destination = from[0] === undefined ? {} : { to: from[0] };
    return {
      primitive,
      from,
      ...destination,
      promoted: isPromotedNow(primitive),
      cause: untouchable,
      untouchable: true,
    };
  }

  const ownActions = actions.filter(({ resource, intervalMs }) => resource === primitive && intervalMs === 0);
  // A resolution says whether an action is `scheduled`, `blocked` or `unneeded`, and gives the cause.
  const resolutionOf = (task: Task, node?: Node): Resolution | undefined => {
    const found = ownActions.find((action) => action.task === task && (node === undefined || action.node === node));
    return found && resolutions.get(found);
  };
  const notRunning = (cause: Cause = { rule: 'no-node' }): PrimitiveOutcome => ({
    primitive,
    from,
    promoted: false,
    cause,
  });

  for (const node of from) {
    const pin = pinReason(primitive, node, 'instance');
    if (pin === undefined || resolutionOf('stop', node)?.outcome !== 'blocked') continue;
    const staysPromoted = isPromotedNow(primitive) && resolutionOf('demote', node)?.outcome !== 'scheduled';
    return { primitive, from, to: node, promoted: staysPromoted, cause: pin, untouchable: true };
  }

  const assignment = placement.assignments.get(primitive);
  if (assignment?.node === undefined) return notRunning(assignment?.why);
  const { node } = assignment;
  const start = resolutionOf('start');
  const keepsRunning = from.includes(node) && resolutionOf('stop', node)?.outcome !== 'scheduled';
  if (!keepsRunning && start?.outcome !== 'scheduled') return notRunning(start?.cause);

  const promote = resolutionOf('promote');
  const canBePromoted = isPromotedNow(primitive) ? promote?.outcome !== 'blocked' : promote?.outcome === 'scheduled';
  const willBePromoted = assignment.role === promoted && canBePromoted;
  const cause = willBePromoted || !isPromotable(primitive) ? undefined : (assignment.why ?? promote?.cause);
  return { primitive, from, to: node, promoted: willBePromoted, ...(cause === undefined ? {} : { cause }) };
}
