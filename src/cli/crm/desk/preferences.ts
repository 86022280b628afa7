/** `crm options`: what a user prefers, in a small file of his own. */
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Surroundings } from './surroundings.ts';

interface Preference {
  readonly values?: readonly string[];
  readonly standard: string;
  readonly meaning: string;
}

/** Those of crmsh that mean something here. */
export const preferenceTable = {
  editor: { standard: '', meaning: 'the program of "configure edit"; EDITOR without one' },
  pager: {
    standard: '',
    meaning: 'the program through which long answers go at a terminal, such as less; none without one',
  },
  output: {
    values: ['plain', 'color'],
    standard: 'color',
    meaning: 'errors and warnings in colour at a terminal, or not',
  },
  wait: { values: ['yes', 'no'], standard: 'no', meaning: 'wait after each change until the cluster has settled' },
  'sort-elements': {
    values: ['yes', 'no'],
    standard: 'yes',
    meaning: 'show objects of a kind by name, or as they are stored',
  },
  confirm: {
    values: ['yes', 'no'],
    standard: 'yes',
    meaning: 'ask before a commit that stops something, at a terminal',
  },
} as const satisfies Record<string, Preference>;

export type PreferenceName = keyof typeof preferenceTable;
export type Preferences = Record<PreferenceName, string>;

export const isPreference = (name: string): name is PreferenceName => Object.hasOwn(preferenceTable, name);

export function standardPreferences(): Preferences {
  return Object.fromEntries(
    Object.entries(preferenceTable).map(([name, { standard }]) => [name, standard]),
  ) as Preferences;
}

const pathIn = ({ terminal: { environment } }: Surroundings): string =>
  join(environment['XDG_CONFIG_HOME'] || join(environment['HOME'] || '/root', '.config'), 'pairbeat', 'crm.conf');

/** Lines `name = value`; what is not known is left out. */
export function loadPreferences(around: Surroundings): Preferences {
  const preferences = standardPreferences();
  let text = '';
  try {
    text = readFileSync(pathIn(around), 'utf8');
  } catch {
    return preferences;
  }
  for (const [, name = '', value = ''] of text.matchAll(/^\s*([\w-]+)\s*=\s*(.*?)\s*$/gm))
    if (isPreference(name)) preferences[name] = value;
  return preferences;
}

export function savePreferences(around: Surroundings, preferences: Preferences) {
  const path = pathIn(around);
  const changed = Object.entries(preferences).filter(
    ([name, value]) => value !== standardPreferences()[name as PreferenceName],
  );
  mkdirSync(dirname(path), { recursive: true });
  return around.replaceFile(path, changed.map(([name, value]) => `${name} = ${value}\n`).join(''));
}
