/**
 * Decides which sections of the cluster status `crm_mon` shows. Each format has a default set, which options such as
 * `-f`, `--include` and `--exclude` change from left to right.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ParsedOptions } from '../options.ts';

export const summarySections = ['stack', 'dc', 'times', 'counts', 'maint-mode', 'options'] as const;
const fencing = ['fencing-failed', 'fencing-pending', 'fencing-succeeded'] as const;
const others = ['attributes', 'bans', 'failcounts', 'failures', 'nodes', 'operations', 'resources', 'tickets'] as const;
const all: readonly string[] = [...summarySections, ...fencing, ...others];
const defaultSections: readonly string[] = [
  ...['stack', 'dc', 'times', 'counts', 'maint-mode', 'nodes', 'resources', 'failures'],
  ...['fencing-failed', 'fencing-pending'],
];

export interface SelectedSections {
  readonly sections: ReadonlySet<string>;
  /** The `bans` section shows only constraints whose IDs begin with this. */
  readonly bansPrefix: string;
}

/** The options that include or exclude one section, by their long names. */
const sectionOptions: Readonly<Record<string, readonly [include: boolean, section: string]>> = {
  'neg-locations': [true, 'bans'],
  'show-node-attributes': [true, 'attributes'],
  failcounts: [true, 'failcounts'],
  operations: [true, 'operations'],
  'timing-details': [true, 'operations'],
  tickets: [true, 'tickets'],
  'hide-headers': [false, 'summary'],
};

/** Returns the selected sections. An unknown section name gives the problem code `usage`. */
export function selectSections(options: ParsedOptions, isXml: boolean): Result<SelectedSections> {
  const sections = new Set(isXml ? all : defaultSections);
  let bansPrefix = '';
  const change = (include: boolean, names: readonly string[]): void => {
    for (const name of names)
      if (include) sections.add(name);
      else sections.delete(name);
  };
  for (const { long, value } of options.order) {
    const known = sectionOptions[long];
    if (known !== undefined) {
      change(known[0], known[1] === 'summary' ? summarySections : [known[1]]);
      if (long === 'neg-locations') bansPrefix = value;
    }
    if (long === 'fence-history') showFencing(change, value);
    if (long !== 'include' && long !== 'exclude') continue;
    for (const word of value.split(',')) {
      const [name = '', prefix = ''] = word.split(':');
      const named = namesOf(name);
      if (name === 'none' || name === 'default') sections.clear();
      if (name === 'default') change(true, isXml ? all : defaultSections);
      else if (name === 'none') continue;
      else if (named === undefined) return failure('usage', { reason: `There is no section "${name}"` });
      else change(long === 'include', named);
      if (name === 'bans') bansPrefix = prefix;
    }
  }
  return success({ sections, bansPrefix });
}

function namesOf(name: string): readonly string[] | undefined {
  if (name === 'all') return all;
  if (name === 'summary') return summarySections;
  if (name === 'fencing') return fencing;
  return all.includes(name) ? [name] : undefined;
}

/**
 * Applies `--fence-history`: 0 hides all fencing sections, 1 shows failed and pending actions, and otherwise all are
 * shown.
 */
function showFencing(change: (include: boolean, names: readonly string[]) => void, level: string): void {
  if (level === '0') change(false, fencing);
  else change(true, level === '' || level === '2' || level === '3' ? fencing : ['fencing-failed', 'fencing-pending']);
}
