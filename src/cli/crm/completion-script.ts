/**
 * Generates the completion scripts that `crm completion bash|zsh|fish` prints.
 *
 * A script contains all levels and commands. It reads the names of resources and nodes from a small file that crm
 * updates whenever it reads the CIB, so pressing Tab starts no process, except for an agent's name. Completion at crm's
 * own prompt is in complete.ts.
 *
 * A level is a submenu of the shell, such as `resource`. The top level, `root`, has an empty name.
 */
import { expectedByUsage } from './complete.ts';
import { sessionCommands } from './configure/session.ts';
import type { Command, Level } from './context/command.ts';
import { kindsOfNames, namesFile } from './context/completion-names.ts';
import { configure, levels, root } from './levels.ts';

export const shells = ['bash', 'zsh', 'fish'] as const;
export type ShellName = (typeof shells)[number];

const options = '-c -f -F -w -n --json --help --version';

const commandsIn = (level: Level): readonly string[] => [
  ...(level === configure ? sessionCommands : []).map(({ keyword }) => keyword),
  ...level.commands.map(({ keyword }) => keyword),
];

/** Returns the literal words and the kinds of names that a command accepts in its first three arguments. */
function choicesOf({ usage }: Pick<Command, 'usage'>): { readonly words: string; readonly kinds: string } {
  const expected = [0, 1, 2].flatMap((at) => expectedByUsage(usage, at));
  const kinds = kindsOfNames.filter((kind) => expected.includes(`<${kind}>`));
  const words = expected.filter((word) => /^[a-z-]+$/.test(word));
  return { words: [...new Set(words)].join(' '), kinds: kinds.join(' ') };
}

/**
 * Returns the shell code that bash and zsh share. It is the body of a loop over the words after `crm`, followed by the
 * code that stores the candidates in `offered`. The loop finds the `level` and the `command`. It keeps the previous
 * word in `before`, to skip the value of `-c` or `-f`. `kinds` selects the lines of the names file to offer.
 */
function candidateSelectionCode(): string {
  const branches = [root, ...levels].map((level) => {
    const described = level === configure ? [...sessionCommands, ...level.commands] : level.commands;
    const commands = described.map((command) => {
      const { words, kinds } = choicesOf(command);
      return `        ${command.keyword}) offered="${words}" kinds="${kinds}" ;;\n`;
    });
    return `    ${level.name === '' ? "''" : level.name})
      case $command in
        '') offered="${[...commandsIn(level), ...(level === root ? levels.map(({ name }) => name) : [])].join(' ')}" ;;
${commands.join('')}      esac ;;
`;
  });
  return `    case $before in -c | -f | --cib | --file) before= && continue ;; esac
    before=$word
    case $word in
      -*) ;;
      ${levels.map(({ name }) => name).join('|')}) [ -z "$command" ] && [ -z "$level" ] && level=$word || command=\${command:-$word} ;;
      *) command=\${command:-$word} ;;
    esac
  done
  case $level in
${branches.join('')}  esac
  case $current in -*) offered="${options}" ;; esac
  if [ -n "$kinds" ] && [ -r "${namesFile}" ]; then
    while read -r kind name; do
      case " $kinds " in *" $kind "*) offered="$offered $name" ;; esac
    done < "${namesFile}"
  fi
`;
}

/** Matches a command line that ends in an agent name, which is the second group. */
const agentPosition = '( primitive +[^ ]+| rsc_template +[^ ]+| ra +info| ra +meta| ra +validate) +([^ ]*)$';

/** bash splits words at colons, so the agent is taken from the whole line, and only its last part is offered. */
const bash = (): string => `# Completion of crm: source <(crm completion bash)
_crm() {
  local current=\${COMP_WORDS[COMP_CWORD]} level= command= offered= kinds= kind name word before=
  local line="\${COMP_WORDS[*]:0:COMP_CWORD+1}" agent='${agentPosition}'
  [ -n "\${COMP_LINE-}" ] && line=\${COMP_LINE:0:COMP_POINT}
  if [[ $line =~ $agent ]]; then
    agent=\${BASH_REMATCH[2]}
    COMPREPLY=($(crm completion "--agents=$agent" 2>/dev/null))
    [[ \${COMPREPLY[0]-} = *: ]] && compopt -o nospace 2>/dev/null
    [[ $agent = *:* && $current != "$agent" ]] && COMPREPLY=("\${COMPREPLY[@]#"\${agent%:*}:"}")
    return 0
  fi
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
${candidateSelectionCode()}  COMPREPLY=($(compgen -W "$offered" -- "$current"))
}
complete -o default -F _crm crm
`;

/** The zsh script works both as a file in a completion directory and with "source". */
const zsh = (): string => `#compdef crm
# Completion of crm: source <(crm completion zsh)
_crm() {
  local current=$words[CURRENT] level= command= offered= kinds= kind name word before=
  local agent='${agentPosition}'
  if [[ "\${words[1,CURRENT]}" =~ $agent ]]; then
    compadd -S '' -- $(crm completion "--agents=$current" 2>/dev/null)
    return
  fi
  for word in "\${(@)words[2,CURRENT-1]}"; do
${candidateSelectionCode()}  compadd -- \${=offered} || _files
}
if [ "$funcstack[1]" = _crm ]; then _crm "$@"; else compdef _crm crm; fi
`;

function fish(): string {
  // fish has no ${NAME:-DEFAULT}, so the path of `namesFile` is built here in steps.
  const names = `function __crm_names
    set -l state $XDG_STATE_HOME
    test -n "$state"; or set state $HOME/.local/state
    set -l file $state/pairbeat/crm-names
    test -r "$file"; and while read -l kind name
        contains -- $kind $argv; and echo $name
    end < "$file"
end
function __crm_at
    set -l words (commandline -opc)
    test (count $words) -eq (math (count $argv) + 1); and test "$words[2..]" = "$argv"
end
`;
  // In the script, `__crm_at WORDS` tests that exactly these words precede the cursor, and `__crm_names KINDS` prints
  // the names of these kinds.
  const first = [...root.commands, ...levels.map(({ name, summary }) => ({ keyword: name, summary }))];
  const lines = [
    `complete -c crm -f -n 'string match -qr -- "${agentPosition.replace('$', '\\$')}" (commandline -cp)' -a '(crm completion --agents=(commandline -ct))'`,
    ...first.map(({ keyword, summary }) => `complete -c crm -f -n __crm_at -a ${keyword} -d '${plain(summary)}'`),
    ...levels.flatMap((level) =>
      (level === configure ? [...sessionCommands, ...level.commands] : level.commands).flatMap((command) => {
        const { words, kinds } = choicesOf(command);
        const here = `complete -c crm -f -n '__crm_at ${level.name}' -a ${command.keyword} -d '${plain(command.summary)}'`;
        const preceding = `'__crm_at ${level.name} ${command.keyword}'`;
        const offered = `${words}${kinds === '' ? '' : ` (__crm_names ${kinds})`}`.trim();
        return offered === '' ? [here] : [here, `complete -c crm -f -n ${preceding} -a '${offered}'`];
      }),
    ),
  ];
  return `# Completion of crm for fish: crm completion fish | source\n${names}${lines.join('\n')}\n`;
}

/** Removes single quotes, which would end the quoted description in the fish script. */
const plain = (text: string): string => text.replaceAll("'", '');

const scripts: Readonly<Record<ShellName, () => string>> = { bash, zsh, fish };
export const completionScript = (shell: ShellName): string => scripts[shell]();
