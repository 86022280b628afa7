/**
 * Reads the `<op>` elements of a primitive: intervals, timeouts, roles and `on-fail`, with `op_defaults` applied. The
 * scheduler uses the result to plan monitors and to react to failures. The planner (the process that stores the CIB)
 * uses it for the timeouts that it sends to the daemon.
 */
import type { Operation } from '../../cib/model.ts';
import { optionNamed } from '../../cib/options.ts';
import { parseBoolean, parseDurationMs, parseRole } from '../../cib/values.ts';
import { type OnFail, type OperationSetting, promoted, type Role, started, stopped } from '../model.ts';
import { type CibReader, OptionReader } from './cib-reader.ts';

export const rolesByName = { Stopped: stopped, Started: started, Unpromoted: started, Promoted: promoted } as const;

export function readOperations(operations: readonly Operation[], cibReader: CibReader): OperationSetting[] {
  const defaults = cibReader.cib.configuration.operationDefaults;
  return operations.map((written) => {
    const operation =
      written.idRef === undefined ? written : (cibReader.references.get<Operation>(written.idRef) ?? written);
    const intervalMs = parseDurationMs(operation.interval) ?? 0;
    const values = new Map(Object.entries(operation.attributes));
    cibReader.pairs(operation.meta, {}, values);
    if (defaults.length > 0) cibReader.pairs(defaults, { operation: { name: operation.name, intervalMs } }, values);
    const reader = new OptionReader('operation', values);
    const roleName = reader.raw('role');
    const role = roleName === undefined ? undefined : rolesByName[parseRole(roleName) ?? 'Started'];
    return {
      name: operation.name,
      intervalMs,
      timeoutMs: reader.durationMs('timeout'),
      enabled: parseBoolean(reader.raw('enabled')) ?? true,
      ...(role === undefined ? {} : { role }),
      onFail: effectiveOnFail(reader.raw('on-fail'), operation.name, role, cibReader.options.fencing),
      ...(reader.raw('on-fail') === undefined ? {} : { writtenOnFail: reader.raw('on-fail') as string }),
      // Only the operation's own attribute has this effect, not its meta attributes or `op_defaults`.
      failuresNeverExpire: operation.attributes['on-fail'] === 'block',
    };
  });
}

/** Returns the reaction to a failure if `on-fail` is not set. */
export function defaultOnFail(name: string, fencing: boolean): OnFail {
  if (name !== 'stop') return 'restart';
  return fencing ? 'fence' : 'block';
}

const onFailValues = optionNamed('operation', 'on-fail')?.values ?? [];

/**
 * Returns the `on-fail` that applies. `fence` becomes `stop` if fencing is disabled, even for a stop. A stop operation
 * cannot have `on-fail=stop` or `standby`, which would need the very stop that failed, and gets the default. So does
 * `on-fail=demote`, except on a promote operation or an operation of the promoted role.
 */
function effectiveOnFail(value: string | undefined, name: string, role: Role | undefined, fencing: boolean): OnFail {
  if (value === undefined || !onFailValues.includes(value)) return defaultOnFail(name, fencing);
  if (value === 'fence' && !fencing) return 'stop';
  if (name === 'stop' && ['stop', 'standby'].includes(value)) return defaultOnFail(name, fencing);
  if (value === 'demote' && name !== 'promote' && role !== promoted) return defaultOnFail(name, fencing);
  return value as OnFail;
}

/**
 * Returns a primitive's operations plus those of its template. An operation with the same name and interval replaces
 * the template's.
 */
export function mergedOperations(own: readonly Operation[], inherited: readonly Operation[]): readonly Operation[] {
  if (inherited.length === 0) return own;
  const key = ({ name, interval }: Operation): string => `${name} ${parseDurationMs(interval) ?? 0}`;
  const known = new Set(own.map(key));
  return [...own, ...inherited.filter((operation) => !known.has(key(operation)))];
}
