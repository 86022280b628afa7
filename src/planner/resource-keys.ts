/**
 * What the daemon runs of a CIB, each thing under a key of its own, and how the policy calls it. An anonymous instance goes by
 * the name of its primitive on either node; a unique one by its number (`web:1`). The Promoted role is a thing beside the
 * instance that has it: it may exist once where the instances run everywhere.
 */

import { promotedSuffix } from '../core/config/crm-configuration.ts';
import type { Clone, ClusterState, Primitive } from '../core/scheduler/model.ts';
import { enclosingClone } from '../core/scheduler/resource-queries.ts';

export const roleKey = (key: string): string => `${key}${promotedSuffix}`;

export const isRole = (key: string): boolean => key.endsWith(promotedSuffix);

export function resourceKeyOf(primitive: Primitive): string {
  return enclosingClone(primitive)?.unique === true ? primitive.id : primitive.name;
}

export interface CloneInstance {
  readonly key: (primitive: string) => string;
  /** It may run on both nodes at once. */
  readonly isShared: boolean;
  /** Absent where there is no such role. */
  readonly role?: {
    readonly isShared: boolean;
    /** Of the same primitive: while one of these has the role, this one cannot. */
    readonly rivals?: (primitive: string) => readonly string[];
  };
  /** What agents are told of the clone, as `OCF_RESKEY_CRM_meta_*`. */
  readonly told: Readonly<Record<string, string>>;
}

/** Those that can run at all. `place`: that of the node in the order of names, which numbers anonymous instances. */
export function cloneInstancesOf(clone: Clone, place: number): readonly CloneInstance[] {
  const { max, nodeMax, unique, promotable, promotedMax, promotedNodeMax } = clone;
  // How many nodes there are says nothing before both are known.
  const isBounded = clone.options.meta.has('clone-max');
  const several = !isBounded || max > 1;
  if (nodeMax === 0 || (isBounded && max === 0)) return [];
  const limits = {
    clone_max: String(isBounded ? max : 2),
    clone_node_max: String(nodeMax),
    globally_unique: String(unique),
    notify: String(clone.notify),
    interleave: String(clone.interleave),
    ordered: String(clone.ordered),
    promotable: String(promotable),
  };
  const roles = {
    promoted_max: String(promotedMax),
    promoted_node_max: String(promotedNodeMax),
    master_max: String(promotedMax),
    master_node_max: String(promotedNodeMax),
  };
  const told = promotable ? { ...limits, ...roles } : limits;
  if (!unique) {
    const role = promotable && promotedMax > 0 ? { role: { isShared: several && promotedMax > 1 } } : {};
    return [{ key: (name) => name, isShared: several, ...role, told: { ...told, clone: String(place) } }];
  }
  const numbers = Array.from({ length: isBounded ? max : 2 }, (_, number) => number);
  const keyOfNumber = (name: string, number: number): string => `${name}:${number}`;
  const isOnly = promotedMax < numbers.length;
  return numbers.map((number) => ({
    key: (name) => keyOfNumber(name, number),
    isShared: false,
    told: { ...told, clone: String(number) },
    ...(promotable && promotedMax > 0
      ? {
          role: {
            isShared: false,
            ...(isOnly
              ? {
                  rivals: (name: string) =>
                    numbers.filter((other) => other !== number).map((other) => roleKey(keyOfNumber(name, other))),
                }
              : {}),
          },
        }
      : {}),
  }));
}

/** Some of several instances that differ may have the role: nobody could say which of them still can. */
export const isUnsupportedClone = ({ unique, promotable, max, promotedMax }: Clone): boolean =>
  unique && promotable && promotedMax > 1 && promotedMax < max;

/** By the key of an instance, as the policy has it: any copy of an anonymous one will do. */
export function primitiveFor(cluster: ClusterState, key: string): Primitive | undefined {
  const found = cluster.resourceById.get(key) ?? cluster.resourceById.get(`${key}:0`);
  return found?.kind === 'primitive' ? found : undefined;
}
