/**
 * Generates the fish completion script from the list in commands.ts, with one `complete` line for each option,
 * subcommand and kind of name.
 */
import type { Choice, Choices, CompletedCommand, NameKind } from './commands.ts';

export function fishCompletion(commands: readonly CompletedCommand[]): string {
  return `# Completion of Pairbeat's commands for fish: pairbeat completion fish | source
function __pairbeat_first
    test (count (commandline -opc)) -eq 1
end
function __pairbeat_behind
    set -l words (commandline -opc)
    test (count $words) -gt 1; and test "$words[2]" = $argv[1]
end
${commands.flatMap(linesOf).join('\n')}
`;
}

/** Returns the lines for a command. `valued` are its options whose value is a name, such as `--node`. */
function linesOf({ command, subcommands, valued = [], ...others }: CompletedCommand): string[] {
  if (subcommands.length === 0)
    return [
      ...offered(command, others),
      ...valued.map(
        ({ options, names }) => `complete -c ${command} ${options.map(named).join(' ')} -x -a '${namesCommand(names)}'`,
      ),
    ];
  return [
    ...offered(command, { words: subcommands, names: [] }, '__pairbeat_first'),
    ...subcommands.flatMap((subcommand) => offered(command, subcommand, `__pairbeat_behind ${subcommand.word}`)),
  ];
}

/**
 * Offers the fixed `words`, and for each kind of `names` (nodes, resources ...) those that the running pair reports.
 */
function offered(command: string, { words, names }: Choices, condition?: string): string[] {
  const start = `complete -c ${command}${condition === undefined ? '' : ` -n '${condition}'`}`;
  return [
    ...words.map((choice) => `${start} ${option(choice)}`),
    ...names.map((kind) => `${start} -f -a '${namesCommand(kind)}'`),
  ];
}

const namesCommand = (kind: NameKind): string => `(command pairbeat completion --names ${kind} 2>/dev/null)`;

const named = (option: string): string => (option.startsWith('--') ? `-l ${option.slice(2)}` : `-s ${option.slice(1)}`);

/**
 * Returns the arguments of `complete` for one choice. fish distinguishes long options, short options and plain words.
 */
function option({ word, meaning }: Choice): string {
  const kind = word.startsWith('--')
    ? `-l ${word.slice(2)}`
    : word.startsWith('-')
      ? `-o ${word.slice(1)}`
      : `-a ${word}`;
  return meaning ? `${kind} -d '${meaning.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'` : kind;
}
