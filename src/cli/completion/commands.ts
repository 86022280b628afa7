/** What can stand behind each command of the product. Everything that the commands know of themselves comes from them. */
import type { Command } from 'commander';
import type { OptionTable } from '../common/options.ts';
import { clSubcommandNames } from '../heartbeat/cl-status-text.ts';
import { resourceManagerVerbs } from '../heartbeat/resource-manager.ts';
import { crmCommands } from '../pacemaker/all-crm-commands.ts';
import { crmSimulateOptions } from '../pacemaker/crm-simulate/options.ts';

export const nameKinds = ['nodes', 'groups', 'resources', 'links', 'parameters'] as const;
/** Names of the running pair: `pairbeat completion --names KIND` lists them. */
export type NameKind = (typeof nameKinds)[number];

export interface Choice {
  readonly word: string;
  readonly meaning?: string;
}

export interface Choices {
  readonly words: readonly Choice[];
  readonly names: readonly NameKind[];
}

export interface CompletedCommand extends Choices {
  readonly command: string;
  /** Where the first word decides what follows: `words` and `names` are for the others then. */
  readonly subcommands: readonly (Choice & Choices)[];
  /** Behind these options only such a name can stand. */
  readonly valued?: readonly { readonly options: readonly string[]; readonly names: NameKind }[];
}

const plain = (text: string): Choice[] => text.split(' ').map((word) => ({ word }));

export function completedCommands(program: Command): readonly CompletedCommand[] {
  const simple = (command: string, words: string, ...names: NameKind[]): CompletedCommand => ({
    command,
    words: words === '' ? [] : plain(words),
    names,
    subcommands: [],
  });
  return [
    pairbeatCompletion(program),
    {
      ...simple('cl_status', '-m', 'nodes'),
      subcommands: clSubcommandNames.map((word) => ({ word, ...clStatusChoices(word) })),
    },
    simple('hb_standby', 'all foreign local failback --wait --run-dir --help'),
    simple('hb_takeover', 'all foreign local failback --wait --run-dir --help'),
    simple('hb_setweight', '', 'nodes'),
    simple('hb_setsite', '', 'nodes'),
    simple('hb_delnode', '', 'nodes'),
    simple('mach_down', '', 'nodes'),
    simple('req_resource', '', 'groups'),
    {
      ...simple('ResourceManager', '', 'groups'),
      subcommands: resourceManagerVerbs.map((word) => ({
        word,
        words: [],
        names: [word === 'listkeys' ? 'nodes' : 'groups'],
      })),
    },
    simple('heartbeat', '-d -D -f -k -l -r -R -s -t -v -V -W --ha-dir --run-dir --state-dir'),
    simple('crm_simulate', crmSimulateOptions.join(' ')),
    ...Object.entries(crmCommands).map(([name, { optionTable }]) => ({
      ...simple(name, optionTable.map(({ long }) => `--${long}`).join(' ')),
      valued: valuedIn(optionTable),
    })),
  ];
}

const valueNames: Readonly<Record<string, NameKind>> = { NODE: 'nodes', RESOURCE: 'resources' };

const valuedIn = (optionTable: OptionTable): NonNullable<CompletedCommand['valued']> =>
  Object.entries(valueNames).flatMap(([value, names]) => {
    const options = optionTable
      .filter((option) => option.value === value)
      .flatMap(({ long, short = '' }) => [`--${long}`, ...[...short].map((letter) => `-${letter}`)]);
    return options.length === 0 ? [] : [{ options, names }];
  });

const takesGroup: readonly string[] = ['cleanup', 'manage', 'unmanage'];

function pairbeatCompletion(program: Command): CompletedCommand {
  const names = program.commands.map((command) => ({ word: command.name(), meaning: command.description() }));
  const subcommands = program.commands.map((command, index) => ({
    ...names[index]!,
    words: [
      ...command.options.flatMap(({ long, description }) => (long ? [{ word: long, meaning: description }] : [])),
      { word: '--help' },
    ],
    names: takesGroup.includes(command.name()) ? (['groups'] as const) : [],
  }));
  return {
    command: 'pairbeat',
    words: [],
    names: [],
    subcommands: [
      ...subcommands,
      { word: 'help', meaning: 'what a subcommand does', words: names, names: [] },
      { word: '--help', words: [], names: [] },
      { word: '--version', words: [], names: [] },
    ],
  };
}

function clStatusChoices(subcommand: string): Choices {
  if (subcommand === 'hbparameter') return { words: plain('-p -m'), names: ['parameters'] };
  return { words: plain('-m'), names: subcommand === 'hblinkstatus' ? ['nodes', 'links'] : ['nodes'] };
}
