/** The configured operations of a resource, and what their failures ask for. */
import type { Operation } from '../../cib/model.ts';
import { optionNamed } from '../../cib/options.ts';
import { parseBoolean, parseDurationMs, parseRole } from '../../cib/values.ts';
import { type OperationSetting, promoted, type Remedy, type Rung, started, stopped } from '../model.ts';
import { OptionReader, type Reading } from './reading.ts';

export const rungs = { Stopped: stopped, Started: started, Unpromoted: started, Promoted: promoted } as const;

export function readOperations(operations: readonly Operation[], reading: Reading): OperationSetting[] {
  const defaults = reading.cib.configuration.operationDefaults;
  return operations.map((written) => {
    const operation =
      written.idRef === undefined ? written : (reading.references.get<Operation>(written.idRef) ?? written);
    const intervalMs = parseDurationMs(operation.interval) ?? 0;
    const values = new Map(Object.entries(operation.attributes));
    reading.pairs(operation.meta, {}, values);
    if (defaults.length > 0) reading.pairs(defaults, { operation: { name: operation.name, intervalMs } }, values);
    const given = new OptionReader('operation', values);
    const role = given.given('role');
    const rung = role === undefined ? undefined : rungs[parseRole(role) ?? 'Started'];
    return {
      name: operation.name,
      intervalMs,
      timeoutMs: given.durationMs('timeout'),
      enabled: parseBoolean(given.given('enabled')) ?? true,
      ...(rung === undefined ? {} : { role: rung }),
      onFail: remedyOf(given.given('on-fail'), operation.name, rung, reading.options.fencing),
      ...(given.given('on-fail') === undefined ? {} : { writtenOnFail: given.given('on-fail') as string }),
      lasting: operation.attributes['on-fail'] === 'block',
    };
  });
}

/** Of an operation that nobody configured. */
export function usualRemedy(name: string, fencing: boolean): Remedy {
  if (name !== 'stop') return 'restart';
  return fencing ? 'fence' : 'block';
}

const remedies = optionNamed('operation', 'on-fail')?.values ?? [];

/** A node that cannot be fenced is not: the resource stops. Only what is promoted can be demoted, and a failed stop is no stop. */
function remedyOf(word: string | undefined, name: string, rung: Rung | undefined, fencing: boolean): Remedy {
  if (word === undefined || !remedies.includes(word)) return usualRemedy(name, fencing);
  if (word === 'fence' && !fencing) return 'stop';
  if (name === 'stop' && ['stop', 'standby'].includes(word)) return usualRemedy(name, fencing);
  if (word === 'demote' && name !== 'promote' && rung !== promoted) return usualRemedy(name, fencing);
  return word as Remedy;
}

/** Settings that a primitive shares with others: templates give operations, a primitive's own replace them. */
export function mergedOperations(own: readonly Operation[], inherited: readonly Operation[]): readonly Operation[] {
  if (inherited.length === 0) return own;
  const key = ({ name, interval }: Operation): string => `${name} ${parseDurationMs(interval) ?? 0}`;
  const known = new Set(own.map(key));
  return [...own, ...inherited.filter((operation) => !known.has(key(operation)))];
}
