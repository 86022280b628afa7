/**
 * Describes the configured resources for the status (`Outline`): their groups and clones, and which of them are stopped
 * on purpose. That is so if `target-role` or `stop-all-resources` stops the resource itself, or one without which it
 * cannot run. The state of the cluster plays no part, so the answer arrives together with each new configuration.
 */
import { infinity } from '../core/cib/values.ts';
import {
  type ClusterState,
  type Primitive,
  promoted,
  type Resource,
  type Role,
  started,
  stopped,
} from '../core/scheduler/model.ts';
import { enclosingClone, primitivesOf } from '../core/scheduler/resource-queries.ts';
import type { Outline, ResourceOutline } from '../ports/outlook.ts';
import { resourceKeyOf } from './resource-keys.ts';

const roleNames = ['stopped', 'started', 'promoted'] as const;

export function outlineOf(cluster: ClusterState, leftOut: Outline['leftOut']): Outline {
  const roles = wantedRoles(cluster);
  const resources = cluster.primitives.map((primitive): [string, ResourceOutline] => {
    const { parent, options } = primitive;
    const clone = enclosingClone(primitive);
    const limit = options.migrationThreshold;
    return [
      resourceKeyOf(primitive),
      {
        ...(parent?.kind === 'group' ? { group: parent.name } : {}),
        ...(clone === undefined ? {} : { clone: clone.name }),
        wanted: roleNames[roles.get(primitive)!],
        ...(limit > 0 && limit < infinity ? { failureThreshold: limit } : {}),
        ...(primitive.operations.some(({ name, onFail }) => name === 'monitor' && onFail !== 'restart') && {
          hasOtherOnFail: true,
        }),
        ...commandToManage(cluster, primitive),
      },
    ];
  });
  const standby = cluster.nodes.filter((node) => node.standby).map(({ name }) => name);
  return { resources: Object.fromEntries(resources), standby, leftOut };
}

function commandToManage(
  { resourceById }: ClusterState,
  primitive: Primitive,
): Pick<ResourceOutline, 'commandToManage'> {
  const { rule, by = '' } = primitive.options.unmanaged ?? {};
  const { name } = resourceById.get(by) ?? enclosingClone(primitive) ?? primitive.parent ?? primitive;
  if (rule === 'maintenance') return { commandToManage: `crm resource maintenance ${name} off` };
  return rule === 'is-managed' ? { commandToManage: `crm resource manage ${name}` } : {};
}

/** `dependent` cannot have the role `from`, or a higher one, unless one of `primaries` has the role `needs`. */
interface Need {
  readonly dependent: Resource;
  readonly from: Role;
  readonly primaries: readonly Resource[];
  readonly needs: Role;
}

function wantedRoles(cluster: ClusterState): ReadonlyMap<Primitive, Role> {
  const roles = new Map(cluster.primitives.map((primitive) => [primitive, ownRole(cluster, primitive)]));
  const canHave = (resource: Resource, role: Role): boolean =>
    primitivesOf(resource).every((primitive) => roles.get(primitive)! >= role);
  const needs = needsOf(cluster);
  // Roles only fall, so this ends even if the constraints form a cycle.
  for (let hasChanged = true; hasChanged;) {
    hasChanged = false;
    for (const need of needs) {
      if (need.primaries.some((primary) => canHave(primary, need.needs))) continue;
      for (const primitive of primitivesOf(need.dependent).filter((member) => roles.get(member)! >= need.from)) {
        roles.set(primitive, need.from === promoted ? started : stopped);
        hasChanged = true;
      }
    }
  }
  return roles;
}

function ownRole({ options }: ClusterState, primitive: Primitive): Role {
  const clone = enclosingClone(primitive);
  const highest = clone?.promotable === true && clone.promotedMax > 0 ? promoted : started;
  return options.stopAll ? stopped : (Math.min(highest, primitive.options.targetRole ?? highest) as Role);
}

function needsOf({ primitives, orders, colocations }: ClusterState): Need[] {
  const roleFor = (isPromoted: boolean): Role => (isPromoted ? promoted : started);
  const inGroups = primitives.flatMap((dependent): Need[] => {
    const { parent } = dependent;
    if (parent?.kind !== 'group' || !(parent.ordered || parent.collocated)) return [];
    const previous = parent.members[parent.members.indexOf(dependent) - 1];
    return previous === undefined ? [] : [{ dependent, from: started, primaries: [previous], needs: started }];
  });
  const begins = (action: string): boolean => action === 'start' || action === 'promote';
  const ordered = orders
    .filter(({ kind, firstAction, thenAction }) => kind === 'mandatory' && begins(firstAction) && begins(thenAction))
    .flatMap(({ first, anyOf, firstAction, then, thenAction }) =>
      (anyOf ? [first] : first.map((primary) => [primary])).map((primaries) => ({
        dependent: then,
        from: roleFor(thenAction === 'promote'),
        primaries,
        needs: roleFor(firstAction === 'promote'),
      })),
    );
  const colocated = colocations
    .filter(({ score }) => score >= infinity)
    .map(({ dependent, dependentRole, primary, primaryRole }) => ({
      dependent,
      from: roleFor(dependentRole === promoted),
      primaries: [primary],
      needs: roleFor(primaryRole === promoted),
    }));
  return [...inGroups, ...ordered, ...colocated];
}
