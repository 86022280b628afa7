/** Generates the zsh completion script from the list in commands.ts, with a `case` branch for each command. */
import type { Choice, Choices, CompletedCommand } from './commands.ts';

/**
 * Returns a file for a directory in `$fpath`. zsh runs it as the body of a function, with the command's name in
 * `$service`.
 */
export function zshCompletion(commands: readonly CompletedCommand[]): string {
  return `#compdef ${commands.map(({ command }) => command).join(' ')}
# Completion of Pairbeat's commands for zsh: pairbeat completion zsh > /usr/local/share/zsh/site-functions/_pairbeat
local -a choices names
local kind
case $service in
${commands.map(branch).join('\n')}
esac
for kind in $names; do
  choices+=(\${\${(f)"$(command pairbeat completion --names $kind 2>/dev/null)"}//:/\\\\:})
done
_describe -V word choices || _files
`;
}

/** Returns the `case` branch of a command. `valued` are its options whose value is a name, such as `--node`. */
function branch({ command, subcommands, valued = [], ...others }: CompletedCommand): string {
  if (valued.length > 0)
    return `  ${command})
    case $words[CURRENT-1] in
${valued.map(({ options, names }) => `      ${options.join('|')}) names=(${names}) ;;`).join('\n')}
      *) ${assigned(others)} ;;
    esac ;;`;
  if (subcommands.length === 0) return `  ${command}) ${assigned(others)} ;;`;
  return `  ${command})
    if (( CURRENT == 2 )); then ${assigned({ words: subcommands, names: [] })}
    else case $words[2] in
${subcommands.map((subcommand) => `      ${subcommand.word}) ${assigned(subcommand)} ;;`).join('\n')}
    esac; fi ;;`;
}

/**
 * Sets `choices` to the fixed words, and `names` to the kinds (nodes, resources ...) to look up in the running pair.
 */
const assigned = ({ words, names }: Choices): string =>
  `choices=(${words.map(described).join(' ')}) names=(${names.join(' ')})`;

/** Returns a choice as a quoted `word:description`, the format of zsh's `_describe`. */
function described({ word, meaning }: Choice): string {
  const text = meaning ? `${word.replaceAll(':', '\\:')}:${meaning}` : word.replaceAll(':', '\\:');
  return `'${text.replaceAll("'", "'\\''")}'`;
}
