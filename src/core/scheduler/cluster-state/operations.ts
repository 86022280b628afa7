/**
 * Reads the `<op>` elements of a primitive: intervals, timeouts, roles and `on-fail`, with `op_defaults` applied. The
 * scheduler uses the result to plan monitors and to react to failures. The planner (the process that stores the CIB)
 * uses it for the timeouts that it sends to the daemon.
 */

import { allPrimitives, finderBy } from '../../cib/lookup.ts';
import type { Operation, Primitive, Template } from '../../cib/model.ts';
import { optionNamed } from '../../cib/options.ts';
import { parseBoolean, parseDurationMs, parseRole } from '../../cib/values.ts';
import { type OnFail, type OperationSetting, promoted, type Role, started, stopped } from '../model.ts';
import { type CibReader, OptionReader } from './cib-reader.ts';
import type { RuleContext } from './rules.ts';

export const rolesByName = { Stopped: stopped, Started: started, Unpromoted: started, Promoted: promoted } as const;

type Agent = NonNullable<RuleContext['agent']>;

/** `agent` is the resource's, by which an `rsc_expression` in `op_defaults` selects. */
export function readOperations(
  operations: readonly Operation[],
  cibReader: CibReader,
  agent: Agent,
): OperationSetting[] {
  return operations.map((written) => {
    const operation = resolveOperation(written, cibReader);
    const intervalMs = parseDurationMs(operation.interval) ?? 0;
    const values = operationValues(operation, cibReader, agent);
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

/** Returns the operation that `id-ref` points to, or else the operation itself. */
export function resolveOperation(written: Operation, { references }: CibReader): Operation {
  return written.idRef === undefined ? written : (references.get<Operation>(written.idRef) ?? written);
}

/** Returns an operation's settings as text. Its XML attributes win over its meta attributes, and those over defaults. */
export function operationValues(operation: Operation, cibReader: CibReader, agent: Agent): Map<string, string> {
  const values = cibReader.pairs(operation.meta, {}, new Map(Object.entries(operation.attributes)));
  const about = { agent, operation: { name: operation.name, intervalMs: parseDurationMs(operation.interval) ?? 0 } };
  return cibReader.pairs(cibReader.cib.configuration.operationDefaults, about, values);
}

const findOwner = finderBy(({ operationsId }: Primitive | Template) => [operationsId]);

/** Returns the operations of a definition. With `<operations id-ref>`, they are those of the referenced element. */
export function operationsOf(
  { operations, operationsIdRef }: Primitive | Template,
  { cib }: CibReader,
): readonly Operation[] {
  if (operationsIdRef === undefined) return operations;
  const { resources, templates } = cib.configuration;
  const same = findOwner(allPrimitives(resources), operationsIdRef) ?? findOwner(templates, operationsIdRef);
  return same?.operations ?? operations;
}

/** Returns the reaction to a failure if `on-fail` is not set. */
export function defaultOnFail(name: string, fencing: boolean): OnFail {
  if (name !== 'stop') return 'restart';
  return fencing ? 'fence' : 'block';
}

const onFailValues = optionNamed('operation', 'on-fail')?.values ?? [];

/**
 * Returns the `on-fail` that applies. `fence` becomes `stop` if fencing is disabled, or `block` for a stop. A stop
 * operation cannot have `on-fail=stop` or `standby`, which would need the very stop that failed, and gets the default. So does
 * `on-fail=demote`, except on a promote operation or an operation of the promoted role.
 */
function effectiveOnFail(value: string | undefined, name: string, role: Role | undefined, fencing: boolean): OnFail {
  if (value === undefined || !onFailValues.includes(value)) return defaultOnFail(name, fencing);
  if (value === 'fence' && !fencing) return name === 'stop' ? 'block' : 'stop';
  if (name === 'stop' && ['stop', 'standby'].includes(value)) return defaultOnFail(name, fencing);
  if (value === 'demote' && name !== 'promote' && role !== promoted) return defaultOnFail(name, fencing);
  return value as OnFail;
}

/**
 * Returns a primitive's operations plus those of its template. An operation replaces the template's of the same name
 * and interval, and a recurring one also the recurring ones of the same name and role.
 */
export function mergedOperations(own: readonly Operation[], inherited: readonly Operation[]): readonly Operation[] {
  if (inherited.length === 0) return own;
  const keysOf = ({ name, interval, attributes }: Operation): string[] => {
    const intervalMs = parseDurationMs(interval) ?? 0;
    const role = rolesByName[parseRole(attributes['role']) ?? 'Started'];
    return [`${name} every ${intervalMs}`, ...(intervalMs === 0 ? [] : [`${name} as ${role}`])];
  };
  const known = new Set(own.flatMap(keysOf));
  return [...own, ...inherited.filter((operation) => !keysOf(operation).some((key) => known.has(key)))];
}
