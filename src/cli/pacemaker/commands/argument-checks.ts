/**
 * Checks of the command line that `crm_resource`, `crm_attribute` and their relatives share. The option parser accepts
 * any combination of known options. These checks refuse a combination in which one of the options would be ignored.
 */
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';

/** Prints the reason, and returns the exit code for a wrong command line. */
export function usageError(call: Call, reason: string): number {
  call.printError(`${call.name}: ${reason}`);
  return exitCodes.usage;
}

/** Returns a reason to refuse if one of the options was given twice with different values. */
export function repeatedOption({ options }: Call, names: readonly string[]): string | undefined {
  const repeated = names.find((name) => new Set(options.all(name)).size > 1);
  return repeated === undefined ? undefined : `--${repeated} can be given only once`;
}

/** Returns a reason to refuse if more than one of the options was given. */
export function exclusiveOptions({ options }: Call, names: readonly string[]): string | undefined {
  const given = names.filter((name) => options.has(name));
  return given.length < 2 ? undefined : `${given.map((name) => `--${name}`).join(' and ')} cannot be combined`;
}
