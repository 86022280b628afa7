/**
 * Resolves the names in `for=` to the node's groups, for the notify scripts. In haresources mode the parser has already
 * turned them into keys. In crm mode they are IDs of the CIB, which the parser cannot know.
 */
import type { CheckedGroup } from '../../core/checks/standing.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import type { CrmResource } from '../../core/config/crm-configuration.ts';
import type { NotifyConfiguration } from '../../core/config/runtime/checks.ts';

/** A line of haresources. In crm mode, a primitive or a group of the CIB. */
export interface Target extends CheckedGroup {
  /** The name that a notify script gets by default. */
  readonly name: string;
  /** The keys of the node's groups that make it up. */
  readonly keys: readonly string[];
}

export type TargetSource = Pick<Configuration, 'groups' | 'crm' | 'tracking'>;

export function targetsOf({ groups, crm }: TargetSource): Target[] {
  if (crm === undefined) return groups.map(({ key }) => ({ name: key, keys: [key], names: [key], isDefault: true }));
  const members = new Map<string, CrmResource[]>();
  for (const resource of crm.resources) {
    if (resource.isShared === true || resource.roleOf !== undefined) continue;
    const name = resource.within?.[0] ?? resource.id;
    members.set(name, [...(members.get(name) ?? []), resource]);
  }
  return [...members].map(([name, resources]) => {
    const keys = resources.map(({ id }) => id);
    const isDefault = resources.some(({ address, watchedAddress }) => (address ?? watchedAddress) !== undefined);
    return { name, keys, names: [name, ...keys], isDefault };
  });
}

/** Returns the names in pairbeat.conf that the CIB lacks. */
export function unknownNames(configuration: TargetSource): string[] {
  const { tracking, crm } = configuration;
  if (tracking === undefined || crm === undefined) return [];
  const known = new Set(targetsOf(configuration).flatMap(({ names }) => names));
  const named = [...tracking.checks, ...tracking.notifications].flatMap(({ groups = [] }) => groups);
  return [...new Set([...named, ...tracking.priorities.map(({ group }) => group)])].filter((name) => !known.has(name));
}

export interface NotifiedTarget {
  readonly target: Target;
  readonly lines: readonly NotifyConfiguration[];
}

/** Returns the targets that have `notify` lines. */
export function notifiedTargets(configuration: TargetSource): NotifiedTarget[] {
  const { tracking } = configuration;
  if (tracking === undefined) return [];
  const applies = ({ groups: named }: NotifyConfiguration, { names, isDefault }: Target): boolean =>
    named?.some((name) => names.includes(name)) ?? isDefault;
  return targetsOf(configuration)
    .map((target) => ({ target, lines: tracking.notifications.filter((line) => applies(line, target)) }))
    .filter(({ lines }) => lines.length > 0);
}
