/** The levels of the shell, and how they may be called. */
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

/** Below the first one. */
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

type Called = { readonly name?: string; readonly keyword?: string; readonly aliases?: readonly string[] };

const isCalled = ({ name, keyword = name, aliases }: Called, word: string): boolean =>
  word !== '' && (keyword === word || aliases?.includes(word) === true);

export const levelNamed = (word: string): Level | undefined =>
  levels.find((level) => isCalled(level, word.toLowerCase())) ?? begunBy(levels, word);

/** The word itself, another name for it, or a beginning that no other command and no level shares. */
export function commandIn(level: Level, word: string): Command | undefined {
  const exact = level.commands.find((command) => isCalled(command, word.toLowerCase()));
  if (exact !== undefined || level === configure || levels.some((each) => isCalled(each, word.toLowerCase())))
    return exact;
  return begunBy<Command | Level>([...level.commands, ...levels], word) === undefined
    ? undefined
    : begunBy(level.commands, word);
}

const shortest = 2;

function begunBy<Value extends Called>(all: readonly Value[], word: string): Value | undefined {
  const begun = all.filter(({ name, keyword = name }) => keyword?.startsWith(word.toLowerCase()));
  return word.length >= shortest && begun.length === 1 ? begun[0] : undefined;
}
