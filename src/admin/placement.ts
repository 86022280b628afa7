/**
 * Move, ban and clear, for `crm resource` and `crm_resource`. They add and remove location constraints with the IDs
 * that Pacemaker's tools use: `cli-prefer-RESOURCE` for a move, and `cli-ban-RESOURCE-on-NODE` for a ban. A resource
 * has at most one move constraint, and at most one ban per node.
 *
 * The file also parses the lifetime of a move or ban. The functions return a changed CIB, which the caller commits.
 */

import { parseMilliseconds } from '../core/base/duration.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import { parseDateS } from '../core/cib/dates.ts';
import { removeById } from '../core/cib/edit.ts';
import type { Cib, LocationConstraint, RuleExpression } from '../core/cib/model.ts';
import { parseDurationMs } from '../core/cib/values.ts';
import { isSameNodeName } from './nodes.ts';
import { utcOffsetS } from './preview/time-zone.ts';
import type { ResourceLocation } from './resource-locations.ts';
import { descendantsOf, findDefinition, outermostParentOf } from './resources.ts';

export interface PlacementRequest {
  /** The ID of a resource or tag. The caller has checked that it exists. */
  readonly resource: string;
  /** The node's name as the CIB spells it. */
  readonly node: string;
  /** `crm resource move` chooses `Promoted` for a promotable clone. `crm_resource` does so only with `--promoted`. */
  readonly role: 'Started' | 'Promoted';
  /** The time at which the constraint expires. Without it, the constraint holds until it is cleared. */
  readonly expiresAt?: Date | undefined;
}

export const moveConstraintId = (resource: string): string => `cli-prefer-${resource}`;
export const banConstraintId = (resource: string, node: string): string => `cli-ban-${resource}-on-${node}`;

/** Ties a resource to a node. This replaces an earlier move, and lifts a ban from that node. Other bans stay. */
export function moveResource(cib: Cib, request: PlacementRequest): Cib {
  const { resource, node } = request;
  return withPreference(clearResource(cib, { resource, node }).cib, request, 'INFINITY');
}

/** Replaces the resource's move constraint, and leaves its bans. */
export function withPreference(cib: Cib, request: PlacementRequest, score: string): Cib {
  const { resource } = request;
  const id = moveConstraintId(resource);
  return withLocation(removeById(cib, id), request, score, {
    constraint: id,
    rule: `cli-prefer-rule-${resource}`,
    nodeExpression: `cli-prefer-expr-${resource}`,
    dateExpression: `cli-prefer-lifetime-end-${resource}`,
  });
}

/** Removes the constraint of a move without a lifetime, unless another client has replaced it. Bans stay. */
export function withoutMove(cib: Cib, { resource, node, role }: PlacementRequest): Cib {
  const found = cib.configuration.constraints.find(({ id }) => id === moveConstraintId(resource));
  const isOwn = found?.kind === 'location' && found.node === node && found.role === role && found.score === 'INFINITY';
  return isOwn ? removeById(cib, found.id) : cib;
}

/** Keeps a resource off a node. This replaces a move to that node or an earlier ban from it. Other bans stay. */
export function banResource(cib: Cib, request: PlacementRequest): Cib {
  const { resource, node } = request;
  const id = banConstraintId(resource, node);
  return withBan(removeById(clearResource(cib, { resource, node }).cib, id), request, id);
}

/** Adds a ban with the given ID, and leaves all other constraints as they are. */
export function withBan(cib: Cib, request: PlacementRequest, id: string): Cib {
  return withLocation(cib, request, '-INFINITY', {
    constraint: id,
    rule: `${id}-rule`,
    nodeExpression: `${id}-expr`,
    dateExpression: `${id}-lifetime`,
  });
}

/** Returns the node for a ban that names none: the only active node, or else the only promoted one. */
export function defaultBanNode(locations: readonly ResourceLocation[]): string | undefined {
  const candidates = locations.length === 1 ? locations : locations.filter(({ isPromoted }) => isPromoted);
  return candidates.length === 1 ? candidates[0]?.node : undefined;
}

export interface ClearRequest {
  readonly resource: string;
  /** Clears only the constraints for this node. */
  readonly node?: string | undefined;
  readonly onlyPromotedRole?: boolean;
}

/** Removes the constraints that moves and bans have added. The resource and the node need not exist any more. */
export function clearResource(
  cib: Cib,
  request: ClearRequest,
): { readonly cib: Cib; readonly removed: readonly string[] } {
  const removed = cib.configuration.constraints
    .filter((constraint) => constraint.kind === 'location')
    .filter((constraint) => isSelected(constraint, request))
    .map(({ id }) => id);
  return { cib: removed.reduce((before, id) => removeById(before, id), cib), removed };
}

/** Removes the moves and bans whose lifetime has ended, of one resource or of all. */
export function clearExpired(
  cib: Cib,
  request: Omit<ClearRequest, 'resource'> & { readonly resource: string | undefined },
  nowMs: number,
): { readonly cib: Cib; readonly removed: readonly string[] } {
  const hasEnded = (expression: RuleExpression): boolean =>
    expression.kind === 'date' &&
    expression.operation === 'lt' &&
    (parseDateS(expression.end, utcOffsetS) ?? Number.POSITIVE_INFINITY) * 1000 <= nowMs;
  const removed = cib.configuration.constraints
    .filter((constraint) => constraint.kind === 'location')
    .filter(({ rules }) => rules.length === 1 && rules[0]!.expressions.some(hasEnded))
    .filter((constraint) =>
      isSelected(constraint, { ...request, resource: request.resource ?? constraint.resource ?? '' }),
    )
    .map(({ id }) => id);
  return { cib: removed.reduce((before, id) => removeById(before, id), cib), removed };
}

function isSelected(constraint: LocationConstraint, { resource, node, onlyPromotedRole }: ClearRequest): boolean {
  if (node !== undefined && !isSameNodeName(nodeOf(constraint), node)) return false;
  if (onlyPromotedRole && !/^(promoted|master)$/i.test(constraint.role ?? '')) return false;
  return isMoveOrBanOf(constraint, resource);
}

/**
 * Returns a warning for each other part of the resource's group or clone that still has a move or ban. Such a
 * constraint keeps affecting the resource after its own constraints were cleared.
 */
export function remainingConstraintWarnings(cib: Cib, request: ClearRequest): readonly string[] {
  const outermost = outermostParentOf(cib, request.resource) ?? findDefinition(cib, request.resource);
  if (outermost === undefined) return [];
  return [outermost, ...descendantsOf(outermost)].flatMap(({ id }) => {
    const { removed } = clearResource(cib, { ...request, resource: id });
    if (id === request.resource || removed.length === 0) return [];
    return [
      `A move or ban of ${id} (${removed.join(', ')}) still affects ${request.resource}. To remove it, run "crm resource clear ${id}".`,
    ];
  });
}

/** `cli-standby-RESOURCE` is the ID that Pacemaker 1.0 gave to a ban. */
function isMoveOrBanOf(constraint: LocationConstraint, resource: string): boolean {
  const { id } = constraint;
  if (id === moveConstraintId(resource) || id === `cli-standby-${resource}`) return true;
  return constraint.resource === resource && id.startsWith(banConstraintId(resource, ''));
}

/** A constraint with a lifetime names its node in a rule. */
function nodeOf({ node, rules }: LocationConstraint): string {
  if (node !== undefined) return node;
  for (const rule of rules)
    for (const expression of rule.expressions)
      if (expression.kind === 'attribute' && expression.attribute === '#uname') return expression.value ?? '';
  return '';
}

interface ConstraintIds {
  readonly constraint: string;
  readonly rule: string;
  readonly nodeExpression: string;
  readonly dateExpression: string;
}

function withLocation(cib: Cib, request: PlacementRequest, score: string, ids: ConstraintIds): Cib {
  const { configuration } = cib;
  const constraints = [...configuration.constraints, locationConstraint(request, score, ids)];
  return { ...cib, configuration: { ...configuration, constraints } };
}

function locationConstraint(
  { resource, node, role, expiresAt }: PlacementRequest,
  score: string,
  ids: ConstraintIds,
): LocationConstraint {
  const common = { kind: 'location', id: ids.constraint, resource, role, sets: [] } as const;
  if (expiresAt === undefined) return { ...common, node, score, rules: [] };
  const end = expiresAt.toISOString().replace(/\.\d+Z$/, 'Z');
  const expressions = [
    { kind: 'attribute', id: ids.nodeExpression, attribute: '#uname', operation: 'eq', value: node, type: 'string' },
    { kind: 'date', id: ids.dateExpression, operation: 'lt', end },
  ] as const;
  return { ...common, rules: [{ kind: 'rule', id: ids.rule, score, booleanOp: 'and', expressions }] };
}

/** A date in a rule has a four-digit year. */
const latestExpiryMs = Date.UTC(9999, 11, 31);

/**
 * Returns the time at which a lifetime ends. A lifetime is an ISO 8601 duration (`PT1H`) or a number with a unit
 * (`90min`), and lasts at least a second. Units must be spelled out exactly: the CIB's lenient rules would read
 * `1month` as a minute.
 */
export function expiryOfLifetime(lifetime: string, nowMs: number): Result<Date> {
  const lengthMs = /^\s*p/i.test(lifetime) ? parseDurationMs(lifetime) : parseMilliseconds(lifetime);
  if (lengthMs === undefined || lengthMs < 1000 || nowMs + lengthMs > latestExpiryMs)
    return failure('crm-lifetime-invalid', { lifetime });
  return success(new Date(nowMs + lengthMs));
}
