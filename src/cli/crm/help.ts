/**
 * Builds the output of `help` and `ls` in the crm shell.
 *
 * All texts come from the `summary`, `usage` and `examples` in the tables of levels, commands and `configure`
 * statements. Help is wrapped to the width of the terminal, and `ls` to 78 columns.
 *
 * `wrap(text, columns, indent, firstIndent)` indents the first line by `firstIndent`, and the others by `indent`.
 */

import { wrap } from '../common/text.ts';
import { sessionCommands } from './configure/session.ts';
import type { CommandHelp } from './configure/statements.ts';
import type { Level } from './context/command.ts';
import { configure, levelNamed, levels, root } from './levels.ts';

const everywhere =
  'At every level: help [WORD], ls, cd LEVEL, up, quit. For completion in bash: source <(crm completion bash).';

/**
 * Returns a level's commands. `configure` also has `sessionCommands`, the statements that edit the configuration, such
 * as `primitive` and `delete`.
 */
const commandsIn = (level: Level): readonly CommandHelp[] =>
  level === configure ? [...sessionCommands, ...level.commands] : level.commands;

/** Returns the output of `ls`: the names of a level's commands, in columns. */
export function levelText(level: Level): string {
  const names = [
    ...commandsIn(level).map(({ keyword }) => keyword),
    ...(level === root ? levels.map(({ name }) => `${name}/`) : []),
  ];
  const width = Math.max(...names.map((name) => name.length)) + 2;
  const columns = Math.max(1, Math.floor(78 / width));
  const rows = Array.from({ length: Math.ceil(names.length / columns) }, (_, row) =>
    names
      .slice(row * columns, (row + 1) * columns)
      .map((name) => name.padEnd(width))
      .join('')
      .trimEnd(),
  );
  return `${rows.join('\n')}\n`;
}

/**
 * Returns the help for the current level, another level or a command. Returns undefined if the words name none of
 * these.
 */
export function helpText(level: Level, words: readonly string[], columns = 80): string | undefined {
  const [first = '', second] = words;
  if (first === '') return level === root ? rootHelp(columns) : levelHelp(level, columns);
  const named = levelNamed(first);
  if (named !== undefined && second === undefined) return levelHelp(named, columns);
  if (named === undefined && second !== undefined) return undefined;
  // Without a level's name, the command is looked for in the current level first, and then in all others.
  const places = named === undefined ? [level, ...levels, root] : [named];
  const wanted = (second ?? first).toLowerCase();
  for (const place of places) {
    const found = commandsIn(place).find(({ keyword, aliases }) => keyword === wanted || aliases?.includes(wanted));
    if (found !== undefined) return commandHelp(place, found, columns);
  }
  return undefined;
}

function rootHelp(columns: number): string {
  const introduction = 'The crm shell. "crm resource stop web" runs one command, and "crm" alone opens a prompt.';
  const levelSummaries = levels.map(({ name, summary }) => ({ keyword: name, summary }));
  return [
    wrap(introduction, columns, ''),
    `Commands:\n${summaryTable(root.commands, columns)}`,
    `Levels:\n${summaryTable(levelSummaries, columns)}`,
    wrap(everywhere, columns, ''),
  ].join('\n');
}

const levelHelp = (level: Level, columns: number): string =>
  [
    wrap(`${level.name}: ${level.summary}`, columns, '  ', ''),
    summaryTable(commandsIn(level), columns),
    wrap(everywhere, columns, ''),
  ].join('\n');

/** Prints keywords and their summaries in two columns. A long summary continues in its column. */
function summaryTable(commands: readonly Pick<CommandHelp, 'keyword' | 'summary'>[], columns: number): string {
  const width = Math.max(...commands.map(({ keyword }) => keyword.length)) + 4;
  return commands
    .map(({ keyword, summary }) => wrap(summary, columns, ' '.repeat(width), `  ${keyword}`.padEnd(width)))
    .join('');
}

function commandHelp(
  level: Level,
  { keyword, aliases, usage, summary, examples }: CommandHelp,
  columns: number,
): string {
  const prefix = level === root ? 'crm' : `crm ${level.name}`;
  // A list of alternatives has no spaces, so it gets some if it is too long for a line.
  const breakableUsage = usage.replace(/\S{60,}/g, (alternatives) => alternatives.replaceAll('|', ' | '));
  // A long example continues after a backslash, so that it can still be pasted.
  const exampleLines = examples.map((example) =>
    wrap(`${prefix} ${example}`, columns - 2, '      ', '  ').replace(/\n(?=.)/g, ' \\\n'),
  );
  return [
    wrap(`${keyword}: ${summary}`, columns, '  ', ''),
    '\n',
    wrap(`Usage: ${prefix} ${keyword} ${breakableUsage}`, columns, '         ', ''),
    aliases === undefined ? '' : `Also: ${aliases.join(', ')}\n`,
    examples.length === 0 ? '' : `Examples:\n${exampleLines.join('')}`,
  ].join('');
}
