/**
 * Generates the bash completion script from the list in commands.ts. The script is one function with a `case` branch
 * for each command.
 */
import type { Choices, CompletedCommand } from './commands.ts';

export function bashCompletion(commands: readonly CompletedCommand[]): string {
  return `# Completion of Pairbeat's commands for bash: source <(pairbeat completion)
_pairbeat_names() { command pairbeat completion --names "$1" 2>/dev/null; }
_pairbeat() {
  local current=\${COMP_WORDS[COMP_CWORD]} before=\${COMP_WORDS[COMP_CWORD-1]} first=\${COMP_WORDS[1]} words=
  # "--option=value" comes in three words.
  case $current in =) current= ;; *) [ "$before" != = ] || before=\${COMP_WORDS[COMP_CWORD-2]} ;; esac
  case \${COMP_WORDS[0]##*/} in
${commands.map(branch).join('\n')}
  esac
  COMPREPLY=($(compgen -W "$words" -- "$current"))
}
complete -o default -F _pairbeat ${commands.map(({ command }) => command).join(' ')}
`;
}

/** Returns the `case` branch of a command. `valued` are its options whose value is a name, such as `--node`. */
function branch({ command, subcommands, valued = [], ...others }: CompletedCommand): string {
  if (valued.length > 0)
    return `    ${command})
      case $before in
${valued.map(({ options, names }) => `        ${options.join('|')}) words="${listed({ words: [], names: [names] })}" ;;`).join('\n')}
        *) words="${listed(others)}" ;;
      esac ;;`;
  if (subcommands.length === 0) return `    ${command}) words="${listed(others)}" ;;`;
  return `    ${command})
      if [ "$COMP_CWORD" -eq 1 ]; then words="${subcommands.map(({ word }) => word).join(' ')}"
      else case $first in
${subcommands.map((subcommand) => `        ${subcommand.word}) words="${listed(subcommand)}" ;;`).join('\n')}
      esac fi ;;`;
}

/**
 * Joins the fixed `words` with a call for each kind of `names`, which asks the running pair for nodes, resources and so
 * on.
 */
const listed = ({ words, names }: Choices): string =>
  [...words.map(({ word }) => word), ...names.map((kind) => `$(_pairbeat_names ${kind})`)].join(' ');
