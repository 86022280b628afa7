/** `options`: what you prefer. */

import { parseBoolean } from '../../../core/cib/values.ts';
import type { Call, Command, Level } from '../context/command.ts';
import {
  defaultPreferences,
  isPreference,
  type PreferenceName,
  preferenceTable,
  savePreferences,
} from '../context/preferences.ts';

/** Preferences of crmsh that mean nothing here. */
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
  summary: 'what you prefer: editor, colours, waiting, questions',
  commands: [
    {
      keyword: 'show',
      usage: '[NAME]',
      summary: 'what is set',
      examples: ['show'],
      run: (call) => {
        const { preferences } = call.context.options;
        const name = call.words[0] === 'all' ? undefined : call.words[0];
        if (name !== undefined && !isPreference(name)) return unknown(call, name);
        const entries = Object.entries(preferences).filter(([each]) => name === undefined || each === name);
        return call.answer(
          Object.fromEntries(entries),
          entries.map(([each, value]) => `${each} "${value}"\n`).join(''),
        );
      },
    },
    {
      keyword: 'set',
      usage: 'NAME VALUE',
      summary: 'sets one of them for this session; "save" keeps it',
      examples: ['set wait yes'],
      run: (call) => set(call, call.words[0] ?? '', call.words[1] ?? ''),
    },
    {
      keyword: 'save',
      usage: '',
      hasNoDryRun: true,
      summary: 'keeps them for the next time',
      examples: ['save'],
      run: (call) => {
        const saved = savePreferences(call.context.system, call.context.options.preferences);
        return saved.ok ? call.answer({}, '') : call.refuse(saved.problem);
      },
    },
    {
      keyword: 'reset',
      usage: '',
      summary: 'as they were in the beginning',
      examples: ['reset'],
      run: (call) => {
        Object.assign(call.context.options.preferences, defaultPreferences());
        return call.answer({}, '');
      },
    },
    // `options editor nano`, as crmsh has it.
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
        summary: 'accepted for scripts written for crmsh; without effect',
        examples: [],
        run: (call) => call.answer({ [keyword]: null }, `${keyword} has no effect here.\n`),
      }),
    ),
  ],
};

const isWithoutEffect = (name: string): boolean => withoutEffect.some((each) => each === name);

function exampleOf(name: PreferenceName): string {
  const { values, defaultValue } = preferenceTable[name] as {
    readonly values?: readonly string[];
    readonly defaultValue: string;
  };
  return values?.find((value) => value !== defaultValue) ?? (name === 'editor' ? 'nano' : 'less');
}

function set(call: Call, name: string, text: string): number {
  if (isWithoutEffect(name)) return call.answer({ [name]: null }, `${name} has no effect here.\n`);
  if (!isPreference(name)) return unknown(call, name);
  const { values } = preferenceTable[name] as { readonly values?: readonly string[] };
  const boolean = values?.includes('yes') ? parseBoolean(text) : undefined;
  const yesOrNo = boolean ? 'yes' : 'no';
  const value = boolean === undefined ? text : yesOrNo;
  if (values !== undefined && !values.includes(value)) return call.misuse(`${name} takes ${values.join(' or ')}`);
  call.context.options.preferences[name] = value;
  return call.answer({ [name]: value }, '');
}

const unknown = (call: Call, id: string): number =>
  call.refuse({ code: 'crm-no-such-object', fields: { id, kind: 'option' } });
