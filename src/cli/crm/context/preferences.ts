/** `crm options`: what a user prefers, in a small file of his own. */
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SystemAccess } from './system-access.ts';

interface Preference {
  readonly values?: readonly string[];
  readonly defaultValue: string;
  readonly description: string;
}

/** Those of crmsh that mean something here. */
export const preferenceTable = {
  editor: { defaultValue: '', description: 'the program of "configure edit"; EDITOR without one' },
  pager: {
    defaultValue: '',
    description: 'the program through which long answers go at a terminal, such as less; none without one',
  },
  output: {
    values: ['plain', 'color'],
    defaultValue: 'color',
    description: 'errors and warnings in colour at a terminal, or not',
  },
  wait: {
    values: ['yes', 'no'],
    defaultValue: 'no',
    description: 'wait after each change until the cluster has settled',
  },
  'sort-elements': {
    values: ['yes', 'no'],
    defaultValue: 'yes',
    description: 'show objects of a kind by name, or as they are stored',
  },
  confirm: {
    values: ['yes', 'no'],
    defaultValue: 'yes',
    description: 'ask before a commit that stops something, at a terminal',
  },
} as const satisfies Record<string, Preference>;

export type PreferenceName = keyof typeof preferenceTable;
export type Preferences = Record<PreferenceName, string>;

export const isPreference = (name: string): name is PreferenceName => Object.hasOwn(preferenceTable, name);

export function defaultPreferences(): Preferences {
  return Object.fromEntries(
    Object.entries(preferenceTable).map(([name, { defaultValue }]) => [name, defaultValue]),
  ) as Preferences;
}

const preferencesPath = ({ terminal: { environment } }: SystemAccess): string =>
  join(environment['XDG_CONFIG_HOME'] || join(environment['HOME'] || '/root', '.config'), 'pairbeat', 'crm.conf');

/** Lines `name = value`; what is not known is left out. */
export function loadPreferences(system: SystemAccess): Preferences {
  const preferences = defaultPreferences();
  let text = '';
  try {
    text = readFileSync(preferencesPath(system), 'utf8');
  } catch {
    return preferences;
  }
  for (const [, name = '', value = ''] of text.matchAll(/^\s*([\w-]+)\s*=\s*(.*?)\s*$/gm))
    if (isPreference(name)) preferences[name] = value;
  return preferences;
}

export function savePreferences(system: SystemAccess, preferences: Preferences) {
  const path = preferencesPath(system);
  const changed = Object.entries(preferences).filter(
    ([name, value]) => value !== defaultPreferences()[name as PreferenceName],
  );
  mkdirSync(dirname(path), { recursive: true });
  return system.replaceFile(path, changed.map(([name, value]) => `${name} = ${value}\n`).join(''));
}
