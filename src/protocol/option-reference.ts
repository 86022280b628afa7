/** Generates docs/reference/cluster-options.md from the tables of CIB options in `src/core/cib/options`. */

import type { OptionDefinition } from '../core/cib/options/option.ts';
import { cloneOptions, groupOptions } from '../core/cib/options/resource-options.ts';
import { optionsByScope } from '../core/cib/options.ts';

const typeNames: Readonly<Record<OptionDefinition['type'], string>> = {
  boolean: 'true or false',
  integer: 'number',
  score: 'score',
  duration: 'time',
  choice: 'one of',
  percentage: 'percentage',
  text: 'text',
};

const standingNotes: Readonly<Record<NonNullable<OptionDefinition['status']>, string>> = {
  informative: 'It is informational, and setting it changes nothing.',
  deprecated: 'Deprecated in Pacemaker.',
  gone: 'Obsolete.',
};

const sections: readonly (readonly [heading: string, text: string, options: readonly OptionDefinition[]])[] = [
  ['Cluster', 'Properties: `<crm_config>`, "property" in the crm shell.', optionsByScope.cluster],
  ['Resources', 'Meta attributes of every resource, and of `rsc_defaults`.', optionsByScope.resource],
  ['Groups', 'Meta attributes that apply only to groups.', groupOptions],
  ['Clones', 'Meta attributes that apply only to clones.', cloneOptions],
  [
    'Operations',
    'Attributes of an operation. Most of them can also be set in `op_defaults`.',
    optionsByScope.operation,
  ],
  ['Fence devices', 'Parameters of a `stonith` resource that the cluster interprets itself.', optionsByScope.fencing],
];

export function clusterOptionsReference(): string {
  return [
    '# Options of cluster, resources and operations',
    '',
    'These are the options of crm mode, under their names in Pacemaker 2.1. The names of Pacemaker 3.0 work too. A time is',
    'a number of seconds, a number with `ms`, `s`, `min` or `h`, or an ISO 8601 duration (`PT30S`). A score is a number or',
    '`INFINITY` (1,000,000). For example:',
    '',
    '    crm configure property stonith-timeout=90s',
    '    crm configure rsc_defaults resource-stickiness=100',
    '    crm resource meta web set migration-threshold 3',
    '',
    'Each option has one of three marks:',
    '',
    '| Mark | Meaning |',
    '|---|---|',
    '| Honoured | It has the effect that is described. |',
    '| Not needed here | It is accepted silently and has no effect, for the reason that is given. |',
    '| Unsupported | A commit that sets it warns, and so do `crm_verify` and `crm doctor`. Where ignoring it would be unsafe, the cluster refuses a commit that adds it. A stored configuration that has it still loads and can be edited. |',
    ...sections.flatMap(([heading, text, options]) => ['', `## ${heading}`, '', text, '', ...options.flatMap(entry)]),
    'Generated from `src/core/cib/options`.',
  ]
    .join('\n')
    .trimEnd()
    .concat('\n');
}

/** Returns the section of one option. `newName` is its name in Pacemaker 3.0. */
function entry(option: OptionDefinition): string[] {
  const facts = [
    ...(option.default === undefined || option.default === '' ? [] : [`Default: ${option.default}.`]),
    ...(option.newName === undefined ? [] : [`In 3.0: \`${option.newName}\`.`]),
    ...(option.oldName === undefined ? [] : [`Formerly \`${option.oldName}\`.`]),
    ...(option.since === undefined ? [] : [`Since ${option.since}.`]),
    ...(option.status === undefined || option.mark.kind !== 'honoured' ? [] : [standingNotes[option.status]]),
  ];
  return [
    `### ${option.name}: ${kindOf(option)}`,
    '',
    markedDescription(option),
    ...(facts.length === 0 ? [] : ['', facts.join(' ')]),
    '',
  ];
}

function markedDescription({ mark, description, status }: OptionDefinition): string {
  if (mark.kind === 'honoured') return `**Honoured.** ${description}`;
  const inPacemaker = status === 'gone' ? 'Pacemaker has removed it.' : `In Pacemaker: ${description}`;
  if (mark.kind === 'not-needed') return `**Not needed here.** ${mark.reason} ${inPacemaker}`;
  const exception = mark.except === undefined ? '' : `, except for the value ${mark.except}`;
  const refusal = mark.isUnsafe ? ' A commit that adds it is refused.' : '';
  return `**Unsupported**${exception}. ${mark.consequence}${refusal} ${inPacemaker}`;
}

function kindOf(option: OptionDefinition): string {
  if (option.type !== 'choice') return typeNames[option.type];
  const choices = (option.values ?? []).filter((value) => value !== '').join(', ');
  const others = Object.entries(option.valueAliases ?? {}).map(([other, value]) => `${other} is ${value}`);
  return `${typeNames.choice} ${choices}${others.length === 0 ? '' : ` (${others.join(', ')})`}`;
}
