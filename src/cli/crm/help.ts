/**
 * Builds the output of `help` and `ls` in the crm shell.
 *
 * All texts come from the `summary`, `usage` and `examples` in the tables of levels, commands and `configure`
 * statements. Lines are wrapped to the width of the terminal.
 */

import { wrap } from '../common/text.ts';
import { sessionCommands } from './configure/session.ts';
import type { CommandHelp } from './configure/statements.ts';
import type { Level } from './context/command.ts';
import { configure, levelNamed, levels, root } from './levels.ts';

const everywhere =
  'At every level: help [WORD], ls, cd LEVEL, up, quit. For completion in bash: source <(crm completion bash).';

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
  if (first === '') return level === root ? rootHelp() : levelHelp(level);
  const named = levelNamed(first);
  if (named !== undefined && second === undefined) return levelHelp(named);
  const places = second === undefined ? [level, ...levels, root] : [named ?? level];
  const wanted = (second ?? first).toLowerCase();
  for (const place of places) {
    const found = commandsIn(place).find(({ keyword, aliases }) => keyword === wanted || aliases?.includes(wanted));
    if (found !== undefined) return commandHelp(place, found, columns);
  }
  return undefined;
}

function rootHelp(): string {
  const lines = levels.map(({ name, summary }) => `  ${name.padEnd(12)} ${summary}`);
  return `The crm shell. "crm resource stop web" does one thing; "crm" alone asks for lines.

Commands:
${listed(root.commands)}
Levels:
${lines.join('\n')}

${everywhere}
`;
}

const levelHelp = (level: Level): string =>
  `${level.name}: ${level.summary}\n\n${listed(commandsIn(level))}\n${everywhere}\n`;

const listed = (words: readonly CommandHelp[]): string =>
  words.map(({ keyword, summary }) => `  ${keyword.padEnd(18)} ${summary}\n`).join('');

function commandHelp(
  level: Level,
  { keyword, aliases, usage, summary, examples }: CommandHelp,
  columns: number,
): string {
  const other = aliases === undefined ? '' : `Also: ${aliases.join(', ')}\n`;
  const prefix = level === root ? 'crm' : `crm ${level.name}`;
  const lines = examples.map((item) => `  ${prefix} ${item}\n`).join('');
  const how = wrap(`Usage: ${prefix} ${keyword} ${usage}`, columns, '         ', '');
  return `${keyword}: ${summary}\n\n${how}${other}${lines === '' ? '' : `Examples:\n${lines}`}`;
}
