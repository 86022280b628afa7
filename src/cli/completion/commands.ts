/**
 * Lists every Pairbeat command with the words that can follow it, independently of any shell. bash.ts, zsh.ts and
 * fish.ts turn the list into completion scripts. Options and subcommands come from the commands' own tables where those
 * exist, which is why this folder imports the front ends.
 */
import type { Command } from 'commander';
import type { OptionTable } from '../common/options.ts';
import { clSubcommandNames } from '../heartbeat/cl-status-text.ts';
import { resourceManagerVerbs } from '../heartbeat/resource-manager.ts';
import { crmCommands } from '../pacemaker/all-crm-commands.ts';
import { crmSimulateOptions } from '../pacemaker/crm-simulate/options.ts';

export const nameKinds = ['nodes', 'groups', 'resources', 'links', 'parameters'] as const;
/** A kind of name that is looked up while completing, with `pairbeat completion --names KIND`. */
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
  /** The subcommands, if the first word decides what follows. Otherwise `words` and `names` apply. */
  readonly subcommands: readonly (Choice & Choices)[];
  /** Options whose value is a name of the given kind. */
  readonly valued?: readonly { readonly options: readonly string[]; readonly names: NameKind }[];
}

/** Returns the words of a subcommand's actions, such as `add` and `remove`. */
type ActionWords = (command: Command) => readonly string[];

const plain = (text: string): Choice[] => text.split(' ').map((word) => ({ word }));

/** `program` is the commander definition of `pairbeat`, from which its subcommands and options are read. */
export function completedCommands(program: Command, actionsOf: ActionWords): readonly CompletedCommand[] {
  const simple = (command: string, words: string, ...names: NameKind[]): CompletedCommand => ({
    command,
    words: words === '' ? [] : plain(words),
    names,
    subcommands: [],
  });
  return [
    pairbeatCompletion(program, actionsOf),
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

/** The kind of name to offer for an option, by the placeholder that its value has in the help. */
const valueNames: Readonly<Record<string, NameKind>> = { NODE: 'nodes', RESOURCE: 'resources' };

const valuedIn = (optionTable: OptionTable): NonNullable<CompletedCommand['valued']> =>
  Object.entries(valueNames).flatMap(([value, names]) => {
    const options = optionTable
      .filter((option) => option.value === value)
      .flatMap(({ long, short = '' }) => [`--${long}`, ...[...short].map((letter) => `-${letter}`)]);
    return options.length === 0 ? [] : [{ options, names }];
  });

/** The kind of name to offer after a subcommand of `pairbeat`, by the name of its argument. */
const argumentNames: Readonly<Record<string, NameKind>> = { group: 'groups', resource: 'resources', node: 'nodes' };

const choicesOf = (command: Command): string[] => command.registeredArguments.flatMap((one) => one.argChoices ?? []);

function pairbeatCompletion(program: Command, actionsOf: ActionWords): CompletedCommand {
  const names = program.commands.map((command) => ({ word: command.name(), meaning: command.description() }));
  const subcommands = program.commands.map((command, index) => ({
    ...names[index]!,
    words: [
      ...[...new Set([...actionsOf(command), ...choicesOf(command)])].map((word) => ({ word })),
      ...command.options.flatMap(({ long, description }) => (long ? [{ word: long, meaning: description }] : [])),
      { word: '--help' },
    ],
    names: command.registeredArguments.flatMap((argument) => argumentNames[argument.name()] ?? []),
  }));
  return {
    command: 'pairbeat',
    words: [],
    names: [],
    subcommands: [
      ...subcommands,
      {
        word: 'help',
        meaning: 'show the help of a subcommand, or the manual',
        words: [...names, ...plain('topics --all --search')],
        names: [],
      },
      { word: '--help', words: [], names: [] },
      { word: '--version', words: [], names: [] },
    ],
  };
}

function clStatusChoices(subcommand: string): Choices {
  if (subcommand === 'hbparameter') return { words: plain('-p -m'), names: ['parameters'] };
  return { words: plain('-m'), names: subcommand === 'hblinkstatus' ? ['nodes', 'links'] : ['nodes'] };
}
