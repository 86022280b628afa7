/** Finds the systemd unit that a resource may be. */
import type { ResourceConfiguration } from '../configuration.ts';
import { isUnitName } from '../parse/resource.ts';
import { addressTypes } from './address-types.ts';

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
