/** Finds the systemd unit that a resource may be. */
import type { ResourceConfiguration } from '../configuration.ts';
import { addressTypes } from './address-types.ts';

/**
 * Returns true for a unit name that systemctl cannot mistake for an option or a path. The code that starts units
 * applies the same rule.
 */
export const isUnitName = (name: string): boolean => /^[A-Za-z0-9_][A-Za-z0-9:_.@\\-]{0,240}$/.test(name);

const unitSuffixPattern = /\.(?:service|socket|mount|target|timer|path|swap|automount|slice|scope|device)$/;

/**
 * Returns the full unit name, with `.service` added if it has no suffix. Returns undefined if the argument is not a
 * valid unit name.
 */
export function unitName(argument: string | undefined): string | undefined {
  if (argument === undefined || !isUnitName(argument)) return undefined;
  return unitSuffixPattern.test(argument) ? argument : `${argument}.service`;
}

/** An init script counts too, because it may start the unit of its name. */
export function unitOfResource({ kind, type, args }: Omit<ResourceConfiguration, 'written'>): string | undefined {
  if (kind === 'ocf' || addressTypes.includes(type)) return undefined;
  const inHaresources = type === 'systemd' ? args[0] : type;
  return unitName(kind === 'call' ? /^(?:systemd|service|lsb):(.+)$/.exec(type)?.[1] : inHaresources);
}
