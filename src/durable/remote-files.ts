/**
 * The operations of `files.ts` as commands for the peer's shell. They need only coreutils, so the peer may run any
 * release. Each command fails if its change is not on the disk, and commands can be joined with `&&`.
 */
import { dirname } from 'node:path';

const quote = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;
/** Some network file systems cannot sync a single directory. */
const syncParent = (path: string): string =>
  `{ sync -- ${quote(dirname(path))} 2>/dev/null || sync -f -- ${quote(dirname(path))}; }`;

/** `fill` writes the private temporary file `$new`. */
const replaceBy = (path: string, fill: string): string =>
  `new=$(mktemp -- ${quote(`${path}.XXXXXX`)}) && ` +
  `{ ${fill} && sync -- "$new" && mv -fT -- "$new" ${quote(path)} || { rm -f -- "$new"; false; }; } && ${syncParent(path)}`;

/** Replaces a file by the standard input. The size is checked, because a broken connection looks like the input's end. */
export const remoteReplace = (path: string, mode: number, bytes: number): string =>
  replaceBy(path, `cat > "$new" && [ "$(wc -c < "$new")" -eq ${bytes} ] && chmod ${mode.toString(8)} "$new"`);

export const remoteCopy = (from: string, to: string): string => replaceBy(to, `cp -p -- ${quote(from)} "$new"`);

/** Both paths must be in one directory. */
export const remoteRename = (from: string, to: string): string =>
  `mv -fT -- ${quote(from)} ${quote(to)} && ${syncParent(to)}`;

export const remoteRemove = (path: string): string => `rm -f -- ${quote(path)} && ${syncParent(path)}`;

export const ifRemoteExists = (path: string, command: string, otherwise: string): string =>
  `if [ -e ${quote(path)} ]; then ${command}; else ${otherwise}; fi`;
