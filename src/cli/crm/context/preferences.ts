/**
 * The user's preferences for the crm shell, such as the editor. They are loaded from `~/.config/pairbeat/crm.conf` at
 * the start, and changed and saved with the commands of the `options` level.
 */

import { dirname, join } from 'node:path';
import { inputBytesMax, readBounded } from '../../../client/bounded-input.ts';
import { makeDirectoryDurably } from '../../../durable/files.ts';
import type { SystemAccess } from './system-access.ts';

interface Preference {
  readonly values?: readonly string[];
  readonly defaultValue: string;
  readonly description: string;
}

/** The preferences that Pairbeat supports. Most have the same name in crmsh. */
export const preferenceTable = {
  editor: { defaultValue: '', description: 'set the editor for "configure edit"; the default is EDITOR' },
  pager: {
    defaultValue: '',
    description: 'set the pager for long output at a terminal, such as less; the default is none',
  },
  output: {
    values: ['plain', 'color'],
    defaultValue: 'color',
    description: 'choose whether errors and warnings are coloured at a terminal',
  },
  wait: {
    values: ['yes', 'no'],
    defaultValue: 'no',
    description: 'wait after each change until the cluster has settled',
  },
  'sort-elements': {
    values: ['yes', 'no'],
    defaultValue: 'yes',
    description: 'sort objects of one kind by name instead of showing them in stored order',
  },
  confirm: {
    values: ['yes', 'no'],
    defaultValue: 'yes',
    description: 'at a terminal, ask before a commit that stops a resource',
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

/** Reads lines of the form `name = value`, and skips unknown names. */
export function loadPreferences(system: SystemAccess): Preferences {
  const preferences = defaultPreferences();
  let text = '';
  try {
    text = readBounded(preferencesPath(system), inputBytesMax.settings).toString();
  } catch {
    return preferences;
  }
  for (const [, name = '', value = ''] of text.matchAll(/^[ \t]*([\w-]+)[ \t]*=[ \t]*(.*?)[ \t]*$/gm))
    if (isPreference(name)) preferences[name] = value;
  return preferences;
}

export function savePreferences(system: SystemAccess, preferences: Preferences) {
  const path = preferencesPath(system);
  const changed = Object.entries(preferences).filter(
    ([name, value]) => value !== defaultPreferences()[name as PreferenceName],
  );
  makeDirectoryDurably(dirname(path));
  return system.replaceFile(path, changed.map(([name, value]) => `${name} = ${value}\n`).join(''));
}
