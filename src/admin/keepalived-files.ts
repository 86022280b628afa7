/**
 * Gives `pairbeat import keepalived` its access to this machine: it reads the files of a keepalived configuration, expands
 * the patterns of `include`, and looks up programs, users and addresses. The translation itself is pure
 * (src/core/migration/keepalived).
 */

import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { readBounded } from '../client/bounded-input.ts';
import { type Result, success } from '../core/base/result.ts';
import { maxFileBytes } from '../core/config/parse-configuration.ts';
import { readText } from '../core/config/syntax/decode-text.ts';
import type { MachineFacts } from '../core/migration/keepalived/commands.ts';
import type { KeepalivedFiles } from '../core/migration/keepalived/lines.ts';

export const keepalivedDirectory = '/etc/keepalived';
const maxEntries = 20_000;
const maxAlternatives = 64;
const wildcard = /[*?[]/;
const reasons: Readonly<Record<string, string>> = { ENOENT: 'it does not exist', EACCES: 'permission denied' };

const refused = (reason: string): Result<never, string> => ({ ok: false, problem: reason });

/** `path` is a keepalived.conf, or the directory that has it. */
export function keepalivedFiles(path: string): KeepalivedFiles & { hasReadPrivateFile(): boolean } {
  let isPrivate = false;
  const main = resolve(isDirectory(path) ? join(path, 'keepalived.conf') : path);
  return {
    main,
    hasReadPrivateFile: () => isPrivate,
    read(file) {
      const content = read(file);
      isPrivate ||= content.ok && !isOpenToAll(content.value.identity, 0o004);
      return content;
    },
    match(pattern, from) {
      // In a copy of the peer's /etc/keepalived, an absolute path means the copy and not this machine's own file.
      const isInCopy = pattern.startsWith(`${keepalivedDirectory}/`) && !main.startsWith(`${keepalivedDirectory}/`);
      if (isInCopy) return expand(dirname(main), pattern.slice(keepalivedDirectory.length + 1));
      return expand(pattern.startsWith('/') ? '/' : dirname(from), pattern);
    },
  };
}

function read(path: string): ReturnType<KeepalivedFiles['read']> {
  try {
    const entry = statSync(path);
    if (!entry.isFile()) return refused('it is not a regular file');
    if (entry.size > maxFileBytes) return refused(`it is larger than ${maxFileBytes} bytes`);
    return success({ text: readText(readBounded(path, maxFileBytes)), identity: realpathSync(path) });
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code ?? '';
    return refused(reasons[code] ?? code);
  }
}

/** Returns whether all users have this right to the path, and may enter every folder above it. */
function isOpenToAll(path: string, right: number): boolean {
  const mode = statSync(path, { throwIfNoEntry: false })?.mode ?? 0;
  return (mode & right) !== 0 && (path === '/' || isOpenToAll(dirname(path), 0o001));
}

function isDirectory(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

/** Expands `{a,b}`, `*`, `?` and `[...]`. A plain name is returned even if it is missing, so that reading it says why. */
function expand(base: string, pattern: string): Result<string[], string> {
  if (!/[*?[{]/.test(pattern)) return success([join(base, pattern)]);
  const patterns = alternativesOf(pattern);
  if (patterns === undefined || /(\*[^*/]+){5}/.test(pattern)) return refused('the pattern is too complex');
  const found: string[] = [];
  let entries = 0;
  for (const alternative of patterns) {
    let paths = [base];
    for (const part of alternative.split('/')) {
      const matches = wildcard.test(part) ? matcherOf(part) : undefined;
      const next: string[] = [];
      for (const path of paths) {
        const names = matches === undefined ? [part] : namesIn(path);
        entries += names.length;
        if (entries > maxEntries) return refused(`the pattern covers more than ${maxEntries} files`);
        next.push(...names.filter((name) => matches?.(name) ?? true).map((name) => join(path, name)));
      }
      paths = next;
    }
    found.push(...paths.filter((path) => existsSync(path) && !isDirectory(path)));
  }
  return success([...new Set(found)]);
}

function alternativesOf(pattern: string): string[] | undefined {
  const patterns = [pattern];
  for (let at = 0; at < patterns.length;) {
    const [, before, choices, after] = /^(.*)\{([^{}]*)\}(.*)$/.exec(patterns[at]!) ?? [];
    if (choices === undefined) at++;
    else patterns.splice(at, 1, ...choices.split(',').map((choice) => `${before}${choice}${after}`));
    if (patterns.length > maxAlternatives) return undefined;
  }
  return patterns;
}

function matcherOf(part: string): (name: string) => boolean {
  const source = part.replace(/\*+|\?|\[[!^]?[\w.-]+\]|[^\w]/g, (token) => {
    if (token.startsWith('*')) return '.*';
    if (token === '?') return '.';
    return token.length > 1 ? token.replace('[!', '[^') : `\\${token}`;
  });
  try {
    const expression = new RegExp(`^${source}$`);
    return (name) => (!name.startsWith('.') || part.startsWith('.')) && expression.test(name);
  } catch {
    // A range such as [z-a] matches nothing.
    return () => false;
  }
}

function namesIn(directory: string): string[] {
  try {
    return readdirSync(directory).sort();
  } catch {
    return [];
  }
}

export function machineFacts(): Omit<MachineFacts, 'addressesOf'> {
  const textOf = (path: string): string => {
    const file = read(path);
    return file.ok ? file.value.text : '';
  };
  const users = new Set(textOf('/etc/passwd').match(/^[^:\n]+/gm));
  const directories = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];
  return {
    hostName: hostname().toLowerCase(),
    userExists: (name) => users.has(name),
    findProgram: (name) => directories.map((directory) => join(directory, name)).find((path) => existsSync(path)),
    scriptText(path) {
      const text = path.startsWith('/') ? textOf(path).slice(0, 16_384) : '';
      return text === '' || text.includes('\0') ? undefined : text;
    },
  };
}
