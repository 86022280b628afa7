/**
 * Gives each action of a subcommand its own help, as in `pairbeat witness add --help`. The actions stay arguments of
 * their subcommand, so that an option may stand before or after them.
 */
import { Command, Help } from 'commander';

export interface Action {
  /** One word, or several, as in `add etcd`. */
  readonly name: string;
  readonly operands?: string;
  readonly summary: string;
  /** The long options that apply. An option that no action names applies to all. */
  readonly options?: readonly string[];
  /** The words after the action's name. */
  readonly example?: string;
}

const actionsByCommand = new WeakMap<Command, readonly Action[]>();

/** Returns the words of the actions, for completion. */
export const actionWordsOf = (command: Command): string[] => [
  ...new Set(actionsByCommand.get(command)?.flatMap(({ name }) => name.split(' '))),
];

export const examplesText = (lines: readonly string[]): string =>
  `\nExamples:\n${lines.map((line) => `    pairbeat ${line}`.trimEnd()).join('\n')}`;

export function describeActions(command: Command, actions: readonly Action[]): void {
  actionsByCommand.set(command, actions);
  command.configureHelp({
    formatHelp(_, helper) {
      const typed = `${command.args
        .filter((word) => !word.startsWith('-'))
        .join(' ')
        .toLowerCase()} `;
      const named = actions.filter(({ name }) => typed.startsWith(`${name} `) || `${name} `.startsWith(typed));
      const shown = named.length > 0 ? named : actions;
      const subject = named.length > 0 ? narrowedTo(command, named, actions) : command;
      const examples = shown.map(({ name, example = '' }) => `${command.name()} ${name} ${example}`);
      const hint =
        shown.length > 1
          ? `\nEach action has its own help, as in "pairbeat ${command.name()} ${shown[0]?.name} --help".\n`
          : '';
      return `${Help.prototype.formatHelp.call(helper, subject, helper)}${examplesText(examples)}\n${hint}`;
    },
  });
}

/** Returns a command that exists only to be described. */
function narrowedTo(command: Command, named: readonly Action[], all: readonly Action[]): Command {
  const name = `pairbeat ${command.name()}`;
  const forms = named.map((action) => `${action.name} [options] ${action.operands ?? ''}`.trim());
  const narrowed = new Command(name)
    .usage(forms.join(`\n       ${name} `))
    .description(named.map(({ summary }) => summary).join(', or '));
  for (const option of command.options) {
    const namesIt = ({ options = [] }: Action): boolean => options.includes(option.long ?? '');
    if (named.some(namesIt) || !all.some(namesIt)) narrowed.addOption(option);
  }
  return narrowed;
}
