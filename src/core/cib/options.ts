/**
 * Looks up the known options of a CIB: cluster properties, meta attributes of resources, options of operations, and
 * fencing attributes.
 *
 * An option can have several names and spellings. Pacemaker has renamed stonith-enabled to fencing-enabled, master-max
 * to promoted-max and Master to Promoted, and the functions here treat each pair as one. The tables in the folder
 * `options` supply the scheduler's defaults, validation, the shell's completion and docs/reference/cluster-options.md.
 */
import type { Attributes, RawElement } from './model.ts';
import { clusterOptions } from './options/cluster-options.ts';
import { fencingOptions } from './options/fencing-options.ts';
import { operationOptions } from './options/operation-options.ts';
import type { OptionDefinition } from './options/option.ts';
import { cloneOptions, groupOptions, resourceOptions } from './options/resource-options.ts';
import { parseBoolean, parseDurationMs, parseInteger, parseScore } from './values.ts';

export type OptionScope = 'cluster' | 'resource' | 'group' | 'clone' | 'operation' | 'fencing';

/**
 * The options that are valid in each scope. For groups and clones, the specific options come before those of all
 * resources.
 */
export const optionsByScope: Readonly<Record<OptionScope, readonly OptionDefinition[]>> = {
  cluster: clusterOptions,
  resource: resourceOptions,
  group: [...groupOptions, ...resourceOptions],
  clone: [...cloneOptions, ...resourceOptions],
  operation: operationOptions,
  fencing: fencingOptions,
};

const byName: Readonly<Record<OptionScope, ReadonlyMap<string, OptionDefinition>>> = {
  cluster: indexed(optionsByScope.cluster),
  resource: indexed(optionsByScope.resource),
  group: indexed(optionsByScope.group),
  clone: indexed(optionsByScope.clone),
  operation: indexed(optionsByScope.operation),
  fencing: indexed(optionsByScope.fencing),
};

/**
 * Returns the table of options that applies to a pair, from its set and the set's owner. Returns undefined for
 * free-form sets such as parameters.
 */
export function scopeOfSet(set: RawElement | undefined, owner: RawElement | undefined): OptionScope | undefined {
  if (set?.name === 'cluster_property_set') return 'cluster';
  if (set?.name !== 'meta_attributes') return undefined;
  switch (owner?.name) {
    case 'primitive':
    case 'template':
      return 'resource';
    case 'group':
      return 'group';
    case 'clone':
    case 'master':
    // The scope `clone` includes the options of every resource, so it also fits the defaults.
    case 'rsc_defaults':
      return 'clone';
    case 'op':
    case 'op_defaults':
      return 'operation';
    default:
      return undefined;
  }
}

/** Finds an option by any of its names. */
export function optionNamed(scope: OptionScope, name: string): OptionDefinition | undefined {
  return byName[scope].get(name);
}

/** Returns the main name of an option. An unknown name is returned unchanged. */
export function canonicalName(scope: OptionScope, name: string): string {
  return byName[scope].get(name)?.name ?? name;
}

/**
 * Returns an option's value from `values`, under any of its names and in its canonical spelling. Returns the default if
 * the option is not set.
 */
export function optionValue(scope: OptionScope, values: Attributes, name: string): string | undefined {
  const option = byName[scope].get(name);
  if (option === undefined) return values[name];
  const value = namesOf(option)
    .map((known) => values[known])
    .find((given) => given !== undefined);
  return value === undefined ? option.default : canonicalValue(option, value);
}

/** Returns all names of an option. If several are set, the first in this list takes precedence. */
export function namesOf({ name, newName, oldName }: OptionDefinition): readonly string[] {
  return [newName, name, oldName].filter((known) => known !== undefined);
}

/**
 * Returns the canonical spelling of a choice: `Master` becomes `Promoted`, and `poweroff` becomes `off`. Any other
 * value is returned unchanged.
 */
export function canonicalValue(option: OptionDefinition, value: string): string {
  if (option.type !== 'choice') return value;
  const lower = value.toLowerCase();
  const choice = option.values?.find((candidate) => candidate.toLowerCase() === lower);
  if (choice !== undefined) return choice;
  const old = Object.entries(option.valueAliases ?? {}).find(([candidate]) => candidate.toLowerCase() === lower);
  return old?.[1] ?? value;
}

/** Returns whether the value is valid for the option's type. */
export function isValidValue(option: OptionDefinition, value: string): boolean {
  switch (option.type) {
    case 'boolean':
      return parseBoolean(value) !== undefined;
    case 'integer':
      return parseInteger(value) !== undefined;
    case 'score':
      return /^\s*[+-]?(inf(inity)?|\d+)\s*$/i.test(value) && parseScore(value) !== undefined;
    case 'duration':
      // A negative duration is valid: Pacemaker gives it a meaning in stonith-watchdog-timeout.
      return parseDurationMs(value.replace(/^-/, '')) !== undefined;
    case 'choice':
      return option.values?.includes(canonicalValue(option, value)) ?? true;
    case 'percentage':
      return /^\d+%$/.test(value);
    case 'text':
      return true;
  }
}

function indexed(options: readonly OptionDefinition[]): ReadonlyMap<string, OptionDefinition> {
  const index = new Map<string, OptionDefinition>();
  for (const option of options) {
    for (const name of namesOf(option)) if (!index.has(name)) index.set(name, option);
  }
  return index;
}
