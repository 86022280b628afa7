/**
 * Maps the scheduler's primitives to the keys under which the daemon tracks resources. A plain primitive and an
 * anonymous clone instance use the primitive's ID, on either node. A unique instance adds its number (`web:1`). The
 * promoted role is a resource of its own for the daemon, with a suffix on the instance's key, because it may be limited
 * to one node while the instances run on both. The file also describes the instances of a clone for the daemon: where
 * they may run at once, and which meta attributes their agents get.
 */

import { promotedSuffix } from '../core/config/crm-configuration.ts';
import type { Clone, ClusterState, Primitive } from '../core/scheduler/model.ts';
import { enclosingClone } from '../core/scheduler/resource-queries.ts';

export const roleKey = (key: string): string => `${key}${promotedSuffix}`;

export const isRole = (key: string): boolean => key.endsWith(promotedSuffix);

/**
 * In the scheduler, `id` includes the instance number (`web:1`), and `name` is the ID from the configuration (`web`).
 */
export function resourceKeyOf(primitive: Primitive): string {
  return enclosingClone(primitive)?.unique === true ? primitive.id : primitive.name;
}

/** One instance of a clone, as the daemon sees it. */
export interface CloneInstance {
  /** Returns the key of this instance of a primitive. */
  readonly key: (primitive: string) => string;
  /** Whether the key may be active on both nodes at once. */
  readonly isShared: boolean;
  /** The promoted role, if the instance can be promoted. */
  readonly role?: {
    readonly isShared: boolean;
    /** Returns the keys of the other instances' roles, if this instance cannot be promoted while one of them is. */
    readonly exclusiveWith?: (primitive: string) => readonly string[];
  };
  /** The clone's settings, which the agent receives as `OCF_RESKEY_CRM_meta_*`. */
  readonly agentMeta: Readonly<Record<string, string>>;
}

/**
 * Returns the instances that can run on a node. An anonymous clone has one, numbered by the node's position in name
 * order, which is `nodeIndex`.
 */
export function cloneInstancesOf(clone: Clone, nodeIndex: number): readonly CloneInstance[] {
  // The default of clone-max is the number of nodes, which is 2 even while the CIB lists fewer.
  const instanceCount = clone.options.meta.has('clone-max') ? clone.max : 2;
  if (clone.nodeMax === 0 || instanceCount === 0) return [];
  const meta = cloneMetaOf(clone, instanceCount);
  const canBePromoted = clone.promotable && clone.promotedMax > 0;

  if (!clone.unique) {
    const isShared = instanceCount > 1;
    const role = canBePromoted ? { role: { isShared: isShared && clone.promotedMax > 1 } } : {};
    return [{ key: (name) => name, isShared, ...role, agentMeta: { ...meta, clone: String(nodeIndex) } }];
  }

  const numbers = Array.from({ length: instanceCount }, (_, number) => number);
  return numbers.map((number) => {
    const exclusiveWith = (name: string): string[] =>
      numbers.filter((other) => other !== number).map((other) => roleKey(`${name}:${other}`));
    // If not all instances may be promoted, the limit is taken to be one. `isUnsupportedClone` rejects other limits.
    const role = clone.promotedMax < instanceCount ? { isShared: false, exclusiveWith } : { isShared: false };
    return {
      key: (name) => `${name}:${number}`,
      isShared: false,
      agentMeta: { ...meta, clone: String(number) },
      ...(canBePromoted ? { role } : {}),
    };
  });
}

function cloneMetaOf(clone: Clone, instanceCount: number): Record<string, string> {
  const meta = {
    clone_max: String(instanceCount),
    clone_node_max: String(clone.nodeMax),
    globally_unique: String(clone.unique),
    notify: String(clone.notify),
    interleave: String(clone.interleave),
    ordered: String(clone.ordered),
    promotable: String(clone.promotable),
  };
  if (!clone.promotable) return meta;
  return {
    ...meta,
    promoted_max: String(clone.promotedMax),
    promoted_node_max: String(clone.promotedNodeMax),
    // Older agents read these former names.
    master_max: String(clone.promotedMax),
    master_node_max: String(clone.promotedNodeMax),
  };
}

/** Returns whether several, but not all, unique instances may be promoted. The daemon cannot enforce such a limit. */
export const isUnsupportedClone = ({ unique, promotable, max, promotedMax }: Clone): boolean =>
  unique && promotable && promotedMax > 1 && promotedMax < max;

/** Returns the scheduler's primitive for a key. For an anonymous clone, any instance will do. */
export function primitiveFor(cluster: ClusterState, key: string): Primitive | undefined {
  const found = cluster.resourceById.get(key) ?? cluster.resourceById.get(`${key}:0`);
  return found?.kind === 'primitive' ? found : undefined;
}
