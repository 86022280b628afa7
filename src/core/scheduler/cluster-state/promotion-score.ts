/** The agent's word: how fit for promotion it has found an instance on a node. */
import { parseScore } from '../../cib/values.ts';
import type { Node, Primitive, Resource } from '../model.ts';
import { enclosingClone } from '../report/state-tables.ts';
import { primitivesOf } from '../resource-queries.ts';

/** Of a group the members' scores are added up, as plain numbers. */
export function agentPromotionScore(instance: Resource, node: Node): number | undefined {
  const scores = primitivesOf(instance).flatMap((primitive) => fitness(primitive, node) ?? []);
  return scores.length === 0 ? undefined : scores.reduce((sum, score) => sum + score);
}

/**
 * What its agent has said about a member of a promotable clone. Of an instance that runs elsewhere, or is known
 * to be stopped somewhere, it counts only where the resource is known and no other instance runs.
 */
function fitness(primitive: Primitive, node: Node): number | undefined {
  const clone = enclosingClone(primitive);
  if (clone?.promotable !== true) return undefined;
  const others = clone.unique ? [primitive] : primitivesOf(clone).filter(({ name }) => name === primitive.name);
  const isIdle = (each: Node): boolean => !others.some(({ active }) => active.some(({ node }) => node === each));
  const isNew = primitive.active.length === 0 && (isIdle(node) || ![...primitive.records.keys()].some(isIdle));
  const isFree = clone.unique ? primitive.records.size === 0 : isNew;
  const isKnown = isIdle(node) ? primitive.records.has(node) : primitive.active.some((each) => each.node === node);
  return isFree || isKnown ? promotionAttribute(primitive, node) : undefined;
}

/** The agent says how fit it is with `crm_master`; of an anonymous instance old ones name any number. */
function promotionAttribute(primitive: Primitive, node: Node): number | undefined {
  const { id, name, records } = primitive;
  const own = node.attributes.get(`master-${records.get(node)?.id ?? id}`);
  if (own !== undefined || enclosingClone(primitive)?.unique) return parseScore(own);
  const numbered = () => [...node.attributes].find(([attribute]) => attribute.startsWith(`master-${name}:`))?.[1];
  return parseScore(node.attributes.get(`master-${name}`) ?? numbered());
}
