/**
 * Finds the reasons why a resource may not run, or may not be promoted, on any node: `target-role`,
 * `stop-all-resources`, removal from the configuration, a failure with `on-fail=stop`, or a ticket that is not granted.
 * The placement stage applies them whatever the scores are.
 */

import { type ClusterState, type Primitive, promoted, type Reason, type Resource, stopped } from '../model.ts';
import { withParents } from '../resource-queries.ts';

/**
 * The resources that lack their ticket, with the reason. An entry for a group or clone applies to everything inside it.
 */
export interface TicketRestrictions {
  readonly stopped: ReadonlyMap<Resource, Reason>;
  readonly unpromoted: ReadonlyMap<Resource, Reason>;
}

/**
 * Returns the effect of tickets that are revoked or in standby. A resource without its ticket stops. If the ticket
 * covers only the promoted role, and `loss-policy` is not `stop`, the resource is only kept unpromoted.
 */
export function ticketRestrictions({ tickets }: ClusterState): TicketRestrictions {
  const restrictions = { stopped: new Map<Resource, Reason>(), unpromoted: new Map<Resource, Reason>() };
  for (const { ticket, resource, role, granted, standby, onLoss } of tickets) {
    if (granted && !standby) continue;
    const why: Reason = { rule: standby ? 'ticket-standby' : 'ticket', by: ticket };
    // With loss-policy=freeze, a running resource is already unmanaged. The entry prevents a new start or promotion.
    if (role !== promoted || onLoss === 'stop') restrictions.stopped.set(resource, why);
    else restrictions.unpromoted.set(resource, why);
  }
  return restrictions;
}

/** Returns the restriction on `resource`, or else on the nearest group or clone that contains it. */
export function restrictionOn(restrictions: ReadonlyMap<Resource, Reason>, resource: Resource): Reason | undefined {
  if (restrictions.size === 0) return undefined;
  const restricted = withParents(resource).find((candidate) => restrictions.has(candidate));
  return restricted === undefined ? undefined : restrictions.get(restricted);
}

/** Returns why a primitive must stay stopped on all nodes, apart from tickets. */
export function reasonToStayStopped(primitive: Primitive, cluster: ClusterState): Reason | undefined {
  const { removed, options } = primitive;
  if (removed) return cluster.options.stopRemovedResources ? { rule: 'removed' } : undefined;
  if (options.targetRole === stopped) return { rule: 'target-role', by: primitive.name, fields: { role: 'Stopped' } };
  return cluster.options.stopAll ? { rule: 'stop-all' } : haltReason(primitive);
}

/**
 * Returns the incident that stops a primitive everywhere: `multiple-active=stop_only`, or a failure with
 * `on-fail=stop`. `halted` holds such a failure, until a cleanup.
 */
export function haltReason({ active, options, halted }: Primitive): Reason | undefined {
  // The nodes on which it runs. The source of a completed live migration does not count.
  const presences = active.filter(({ migrating }) => migrating?.arrived !== true);
  return presences.length > 1 && options.multipleActive === 'stop_only' ? { rule: 'multiple-active' } : halted;
}
