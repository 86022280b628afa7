/**
 * The crm shell's `options` level, which shows, sets and saves the user's preferences, such as the editor. They affect
 * only the shell, and not the cluster. `context/preferences.ts` defines them.
 */

import { parseBoolean } from '../../../core/cib/values.ts';
import type { Call, Command, Level } from '../context/command.ts';
import {
  defaultPreferences,
  isPreference,
  type PreferenceName,
  preferenceTable,
  savePreferences,
} from '../context/preferences.ts';

/**
 * Preferences of crmsh that Pairbeat does not have. Setting one succeeds with a note, so that existing scripts keep
 * working.
 */
const withoutEffect = [
  'add-quotes',
  'check-frequency',
  'check-mode',
  'colorscheme',
  'manage-children',
  'skill-level',
  'user',
] as const;

export const options: Level = {
  name: 'options',
  summary: 'set your preferences: editor, pager, colours, waiting, confirmations',
  commands: [
    {
      keyword: 'show',
      usage: '[NAME]',
      summary: 'show the preferences',
      examples: ['show'],
      run: (call) => {
        const { preferences } = call.context.options;
        const name = call.words[0] === 'all' ? undefined : call.words[0];
        if (name !== undefined && !isPreference(name)) return refuseUnknown(call, name);
        const entries = Object.entries(preferences).filter(([preference]) => name === undefined || preference === name);
        return call.answer(
          Object.fromEntries(entries),
          entries.map(([preference, value]) => `${preference} "${value}"\n`).join(''),
        );
      },
    },
    {
      keyword: 'set',
      usage: 'NAME VALUE',
      summary: 'set a preference for this session; "save" keeps it',
      examples: ['set wait yes'],
      run: (call) => set(call, call.words[0] ?? '', call.words[1] ?? ''),
    },
    {
      keyword: 'save',
      usage: '',
      // Writing the file cannot be previewed, so with --dry-run the shell does not run this command.
      hasNoDryRun: true,
      summary: 'save the preferences for later sessions',
      examples: ['save'],
      run: (call) => {
        const saved = savePreferences(call.context.system, call.context.options.preferences);
        return saved.ok ? call.answer({}, '') : call.refuse(saved.problem);
      },
    },
    {
      keyword: 'reset',
      usage: '',
      summary: 'reset the preferences to their defaults',
      examples: ['reset'],
      run: (call) => {
        Object.assign(call.context.options.preferences, defaultPreferences());
        return call.answer({}, '');
      },
    },
    // As in crmsh, each preference is also a command: `options editor nano`.
    ...(Object.keys(preferenceTable) as PreferenceName[]).map(
      (name): Command => ({
        keyword: name,
        usage: 'VALUE',
        summary: preferenceTable[name].description,
        examples: [`${name} ${exampleOf(name)}`],
        run: (call) => set(call, name, call.words[0] ?? ''),
      }),
    ),
    ...withoutEffect.map(
      (keyword): Command => ({
        keyword,
        usage: '[VALUE]',
        summary: 'accepted for scripts written for crmsh; has no effect',
        examples: [],
        run: (call) => call.answer({ [keyword]: null }, `${keyword} has no effect in Pairbeat.\n`),
      }),
    ),
  ],
};

const isWithoutEffect = (name: string): boolean => withoutEffect.some((preference) => preference === name);

/** Returns a value for the help: one that is not the default, or a program for the editor and the pager. */
function exampleOf(name: PreferenceName): string {
  const { values, defaultValue } = preferenceTable[name] as {
    readonly values?: readonly string[];
    readonly defaultValue: string;
  };
  return values?.find((value) => value !== defaultValue) ?? (name === 'editor' ? 'nano' : 'less');
}

function set(call: Call, name: string, text: string): number {
  // The first argument of `answer` is the JSON output, in which null shows that nothing was stored.
  if (isWithoutEffect(name)) return call.answer({ [name]: null }, `${name} has no effect in Pairbeat.\n`);
  if (!isPreference(name)) return refuseUnknown(call, name);
  const { values } = preferenceTable[name] as { readonly values?: readonly string[] };
  // A yes-or-no preference accepts every spelling of a boolean, such as `on` or `true`.
  const boolean = values?.includes('yes') ? parseBoolean(text) : undefined;
  const yesOrNo = boolean ? 'yes' : 'no';
  const value = boolean === undefined ? text : yesOrNo;
  if (values !== undefined && !values.includes(value)) return call.misuse(`${name} must be ${values.join(' or ')}`);
  call.context.options.preferences[name] = value;
  return call.answer({ [name]: value }, '');
}

const refuseUnknown = (call: Call, id: string): number =>
  call.refuse({ code: 'crm-no-such-object', fields: { id, kind: 'option' } });
