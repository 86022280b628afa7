/**
 * Runs a shell command under strace, and finds the changes that a power cut at its end could lose. It assumes only what
 * POSIX promises. On ext4, any sync also saves the earlier renames in other directories, which would hide a mistake.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { type Ability, ability, succeeds } from '../../support/abilities.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

export const strace: Ability = ability('strace (Debian package strace), and the right to trace a child', () =>
  succeeds('strace', ['true']),
);

export interface Traced {
  readonly code: number | null;
  readonly output: string;
  /** The paths are relative to the root. */
  readonly changed: readonly string[];
  readonly unsynced: readonly string[];
}

const changesContent = 'p?writev?(64|2)?|ftruncate|copy_file_range|sendfile|[fl]?ch(mod|own)(at)?';
const changesName = '(mkdir|unlink|link|symlink)(at)?|rmdir';
const calls = `/^(${changesContent}|${changesName}|open(at)?|rename(at2?)?|f(data)?sync|syncfs)$`;

/** The command runs in `root`, and only changes below it count. */
export function trace(command: string, root: string, env: NodeJS.ProcessEnv = {}): Traced {
  const log = join(temporaryDirectory(), 'log');
  // The report of a signal would split the line of another process's call.
  const options = ['-f', '--seccomp-bpf', '-y', '-z', '-qq', '--signal=none', '-s0', `--trace=${calls}`, '-o', log];
  const ran = spawnSync('strace', [...options, 'sh', '-ec', command], {
    cwd: root,
    env: { ...process.env, ...env, UV_USE_IO_URING: '0' },
    encoding: 'utf8',
  });
  return { code: ran.status, output: ran.stdout + ran.stderr, ...replay(readFileSync(log, 'utf8'), root) };
}

function replay(log: string, root: string): Pick<Traced, 'changed' | 'unsynced'> {
  const [contents, names, early, changed] = [
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
  ];
  const note = (set: Set<string>, path: string): void => {
    set.add(path);
    changed.add(path);
  };
  for (const [, call = '', args = ''] of log.matchAll(/^\d+\s+(\w+)\((.*)\)\s+= \d/gm)) {
    const paths = [...args.matchAll(/<(\/[^>]*)>(?:, "([^"]+)")?|(?<=^| )"([^"]+)"/g)].map(
      ([, file = root, name, plain]) => resolve(file, name ?? plain ?? ''),
    );
    const [first = '', last = first] = paths;
    if (call === 'syncfs') for (const set of [contents, names]) set.clear();
    else if (call.endsWith('sync')) {
      contents.delete(first);
      for (const name of names) if (dirname(name) === first) names.delete(name);
    } else if (call.startsWith('open')) {
      if (args.includes('O_CREAT')) note(names, first);
      if (args.includes('O_TRUNC')) note(contents, first);
    } else if (call.startsWith('rename')) {
      if (contents.delete(first)) note(early, last);
      for (const path of paths) note(names, path);
    } else if (new RegExp(`^(${changesName})$`).test(call)) {
      contents.delete(last);
      for (const name of names) if (dirname(name) === last) names.delete(name);
      note(names, last);
    } else note(contents, call === 'copy_file_range' ? last : first);
  }
  const list = (set: Set<string>, prefix = ''): string[] =>
    [...set].filter((path) => path.startsWith(`${root}/`)).map((path) => prefix + relative(root, path));
  return {
    changed: list(changed),
    unsynced: [
      ...list(contents, 'content of '),
      ...list(names, 'name of '),
      ...list(early, 'content before the rename to '),
    ],
  };
}
