/**
 * Describes the cluster's own options in the format of agent metadata, for `crm_attribute --list-options` and
 * `pacemaker-fenced metadata`. pcs checks names and values against these lists, so each option appears under all of its
 * names, and a choice with all of its spellings. The source is the tables in src/core/cib/options.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import type { OptionDefinition } from '../../../core/cib/options/option.ts';
import { namesOf, optionsByScope } from '../../../core/cib/options.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { type Call, pacemakerVersion } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';

/** The lists by their name on the command line. `agent` is the name by which clients know each. */
const lists = {
  cluster: { agent: 'cluster-options', title: 'Cluster properties', options: optionsByScope.cluster },
  fencing: { agent: 'fence-attributes', title: 'Parameters of every fence device', options: optionsByScope.fencing },
  primitive: { agent: 'primitive-meta', title: 'Meta attributes of a primitive', options: optionsByScope.resource },
} as const;

export type OptionList = keyof typeof lists;

interface Entry {
  readonly name: string;
  readonly option: OptionDefinition;
  /** Clients leave advanced entries out of their short lists: further names, and options without effect. */
  readonly isAdvanced: boolean;
}

const entriesOf = (list: OptionList): readonly Entry[] =>
  lists[list].options.flatMap((option) =>
    namesOf(option).map((name) => ({
      name,
      option,
      isAdvanced:
        name !== option.name ||
        option.status === 'gone' ||
        (option.mark.kind !== 'honoured' && option.status !== 'informative'),
    })),
  );

/** Prints a list as text or XML. Text omits the advanced entries without `--all`. */
export function printOptionList(call: Call, list: OptionList): number {
  const paragraphs = entriesOf(list)
    .filter(({ isAdvanced }) => !isAdvanced || call.options.has('all'))
    .map((entry) => {
      const { option } = entry;
      const values = option.values?.join(', ') ?? option.type;
      const fallback = option.default === undefined ? 'no default' : `default: ${option.default}`;
      return `  * ${entry.name}: ${descriptionOf(entry)}\n    * Possible values: ${values} (${fallback})`;
    });
  call.print([lists[list].title, ...paragraphs].join('\n\n'), optionListElement(list));
  return exitCodes.ok;
}

/**
 * Returns the `<resource-agent>` element. With `daemon`, it has the older form in which Pacemaker's daemons print it:
 * plain OCF 1.1, without the attributes `advanced` and `generated`.
 */
export function optionListElement(list: OptionList, daemon?: string): RawElement {
  const { agent, title } = lists[list];
  const parameters = entriesOf(list).map((entry) => parameterElement(entry, daemon === undefined));
  return element('resource-agent', { name: daemon ?? agent, version: pacemakerVersion }, [
    { ...element('version'), text: '1.1' },
    ...descriptions(`${title}, as Pairbeat supports them.`, title),
    element('parameters', {}, parameters),
  ]);
}

function parameterElement(entry: Entry, hasFlags: boolean): RawElement {
  const { name, option, isAdvanced } = entry;
  // Clients print the short description followed by the long one, so the first sentence is not repeated.
  const [summary = '', ...details] = descriptionOf(entry).split(/(?<=\.) /);
  const flags = { advanced: Number(isAdvanced), generated: Number(option.status === 'informative') };
  const values = [...(option.values ?? []), ...Object.keys(option.valueAliases ?? {})];
  const content = element(
    'content',
    { type: (hasFlags ? types : plainTypes)[option.type], default: option.default },
    option.type === 'choice' ? values.map((value) => element('option', { value })) : [],
  );
  // In the older form, clients recognize an advanced parameter by the beginning of its summary.
  const marked = isAdvanced && !hasFlags ? `Advanced use only: ${summary}` : summary;
  // Clients would reject the negative values of this option as a duration.
  const isSigned = option.name === 'stonith-watchdog-timeout';
  return element('parameter', { name, ...(hasFlags ? flags : {}) }, [
    ...descriptions(details.join(' '), marked),
    isSigned ? element('content', { type: 'timeout', default: option.default }) : content,
  ]);
}

const types: Readonly<Record<OptionDefinition['type'], string>> = {
  boolean: 'boolean',
  integer: 'integer',
  score: 'score',
  duration: 'duration',
  choice: 'select',
  percentage: 'percentage',
  text: 'string',
};
const plainTypes = { ...types, score: 'integer', duration: 'time' };

const descriptions = (long: string, short: string): RawElement[] => [
  { ...element('longdesc', { lang: 'en' }), text: long },
  { ...element('shortdesc', { lang: 'en' }), text: short },
];

function descriptionOf({ name, option }: Entry): string {
  const { mark, description } = option;
  if (name !== option.name) return `Another name for ${option.name}.`;
  if (mark.kind === 'unsupported') return `${description} Pairbeat does not support it: ${mark.consequence}`;
  return mark.kind === 'not-needed' ? `${description} Pairbeat does not need it: ${mark.reason}` : description;
}
