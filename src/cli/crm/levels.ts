/**
 * The list of the crm shell's levels, and the lookup of levels and commands by name.
 *
 * A level is a group of commands, such as `resource` in `crm resource stop web`. As in crmsh, a name is
 * case-insensitive, and can be an alias or an unambiguous prefix. The levels themselves are defined in the folder
 * `levels`.
 */
import type { Command, Level } from './context/command.ts';
import { cib } from './levels/cib.ts';
import { cibstatus } from './levels/cibstatus.ts';
import { cluster } from './levels/cluster.ts';
import { configure } from './levels/configure.ts';
import { history } from './levels/history.ts';
import { link } from './levels/link.ts';
import { maintenance } from './levels/maintenance.ts';
import { node } from './levels/node.ts';
import { options } from './levels/options.ts';
import { ra } from './levels/ra.ts';
import { resource } from './levels/resource.ts';
import { root } from './levels/root.ts';
import { script } from './levels/script.ts';

export { configure, root };

/** All levels below the root level. */
export const levels: readonly Level[] = [
  cluster,
  node,
  resource,
  configure,
  cib,
  cibstatus,
  ra,
  history,
  link,
  maintenance,
  script,
  options,
];

type Named = { readonly name?: string; readonly keyword?: string; readonly aliases?: readonly string[] };

const hasName = ({ name, keyword = name, aliases }: Named, word: string): boolean =>
  word !== '' && (keyword === word || aliases?.includes(word) === true);

export const levelNamed = (word: string): Level | undefined =>
  levels.find((level) => hasName(level, word.toLowerCase())) ?? findByPrefix(levels, word);

/**
 * Finds a command by keyword, by alias, or by a prefix that no other command or level shares. In `configure` it accepts
 * no prefix, because that level also has statements such as `primitive`. configure/session.ts knows those, and expands
 * the prefix itself.
 */
export function commandIn(level: Level, word: string): Command | undefined {
  const exact = level.commands.find((command) => hasName(command, word.toLowerCase()));
  if (exact !== undefined || level === configure || levels.some((item) => hasName(item, word.toLowerCase())))
    return exact;
  // The first search tests that the prefix is unique among commands and levels. The second finds nothing if the one
  // match is a level.
  return findByPrefix<Command | Level>([...level.commands, ...levels], word) === undefined
    ? undefined
    : findByPrefix(level.commands, word);
}

/** The minimum length of a prefix. */
const shortest = 2;

function findByPrefix<Value extends Named>(all: readonly Value[], word: string): Value | undefined {
  const matches = all.filter(({ name, keyword = name }) => keyword?.startsWith(word.toLowerCase()));
  return word.length >= shortest && matches.length === 1 ? matches[0] : undefined;
}
