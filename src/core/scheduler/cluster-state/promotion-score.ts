/**
 * Reads the promotion score that a resource agent has set for an instance of a promotable clone. Agents set it with
 * `crm_master` or `crm_attribute --promotion`, which write the node attribute `master-RESOURCE`. The placement stage
 * uses it to choose the nodes of instances, and the instances to promote.
 */

import { parseScore } from '../../cib/values.ts';
import type { Node, Primitive, Resource } from '../model.ts';
import { enclosingClone, isActiveOn, primitivesOf } from '../resource-queries.ts';

/**
 * Returns the agent's score for `instance` on `node`, if it has set one. For a group, this is the plain sum over its
 * members.
 */
export function agentPromotionScore(instance: Resource, node: Node): number | undefined {
  const scores = primitivesOf(instance).flatMap((primitive) => scoreOfPrimitive(primitive, node) ?? []);
  return scores.length === 0 ? undefined : scores.reduce((sum, score) => sum + score);
}

/**
 * Returns the attribute if it can apply to this instance. For an instance that is new, it applies on any node.
 * Otherwise it applies where the instance runs, and on nodes that have a history of the resource and run no other
 * instance.
 */
function scoreOfPrimitive(primitive: Primitive, node: Node): number | undefined {
  const clone = enclosingClone(primitive);
  if (clone?.promotable !== true) return undefined;
  // The instances of an anonymous clone share one attribute, while each instance of a `unique` clone has its own.
  const interchangeable = clone.unique
    ? [primitive]
    : primitivesOf(clone).filter(({ name }) => name === primitive.name);
  const isVacant = (candidate: Node): boolean => !interchangeable.some((instance) => isActiveOn(instance, candidate));
  // `records` has the nodes with a history of the resource, and `active` those on which this instance runs.
  const isKnownStoppedSomewhere = [...primitive.records.keys()].some(isVacant);
  // A unique instance is new if no node has a history of it. An anonymous one is new if it is stopped; on a node that
  // runs another instance, only if no node has found the resource stopped.
  const isNew = clone.unique
    ? primitive.records.size === 0
    : primitive.active.length === 0 && (isVacant(node) || !isKnownStoppedSomewhere);
  const belongsToNode = isVacant(node) ? primitive.records.has(node) : isActiveOn(primitive, node);
  return isNew || belongsToNode ? promotionAttribute(primitive, node) : undefined;
}

/**
 * Reads `master-ID`. For an anonymous instance, old versions added an arbitrary instance number, so any number is
 * accepted.
 */
function promotionAttribute(primitive: Primitive, node: Node): number | undefined {
  const { id, name, records } = primitive;
  const exact = node.attributes.get(`master-${records.get(node)?.id ?? id}`);
  if (exact !== undefined || enclosingClone(primitive)?.unique) return parseScore(exact);
  const withAnyNumber = (): string | undefined =>
    [...node.attributes].find(([attribute]) => attribute.startsWith(`master-${name}:`))?.[1];
  return parseScore(node.attributes.get(`master-${name}`) ?? withAnyNumber());
}
