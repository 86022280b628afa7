/**
 * Finds the hooks in /etc/ha.d/rc.d. For a cluster message of type TYPE, these are `rc.d/TYPE` and then the executables
 * in `rc.d/TYPE.d` in name order. A file that other users could modify is reported and not run.
 *
 * The five names in `builtInHooks`, such as `status`, are never run, because Heartbeat installs scripts of its resource
 * manager under them, which would start and stop resources on their own. An administrator's hooks for those types go
 * into `rc.d/status.d` and so on.
 */
import { readdirSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Problem } from '../../core/base/result.ts';
import { builtInHooks, hookNamePattern } from '../../core/config/runtime/hook-names.ts';

export interface HookList {
  /** The files to run, in order, by message type in lower case. */
  readonly files: ReadonlyMap<string, readonly string[]>;
  /** A problem for each file that is unsafe to run. */
  readonly problems: readonly Problem[];
}

/** The maximum number of files that are considered in one directory. */
const entriesMax = 256;

export function readHookList(haDir: string): HookList {
  const directory = join(haDir, 'rc.d');
  const files = new Map<string, string[]>();
  const problems: Problem[] = [];
  const add = (type: string, file: string): void => {
    const fault = whyNotRun(file);
    if (fault === undefined) files.set(type, [...(files.get(type) ?? []), file]);
    else if (fault !== '') problems.push({ code: 'hook-unsafe', fields: { hook: file, reason: fault } });
  };
  for (const name of entriesOf(directory)) {
    if (name.endsWith('.d')) continue;
    // `local_giveip` is skipped here only because it is added last, below.
    if (builtInHooks.includes(name) || name === 'local_giveip') continue;
    add(name.toLowerCase(), join(directory, name));
  }
  for (const name of entriesOf(directory)) {
    if (!name.endsWith('.d')) continue;
    const type = name.slice(0, -2).toLowerCase();
    for (const entry of entriesOf(join(directory, name))) add(type, join(directory, name, entry));
  }
  // This hook runs before a group is stopped for a handover. It comes after any files in `local_giveip.d`.
  const giveIp = join(directory, 'local_giveip');
  add('local_giveip', giveIp);
  return { files, problems };
}

/** Returns the valid hook names in a directory, sorted. Editors' backup files are left out. */
function entriesOf(directory: string): string[] {
  try {
    return readdirSync(directory)
      .filter((name) => hookNamePattern.test(name))
      .sort()
      .slice(0, entriesMax);
  } catch {
    return [];
  }
}

/**
 * Returns undefined if the file may be run, `''` if it is missing or not executable, and otherwise the reason why
 * running it would be unsafe. A file that runs as another user than root (`runsAsUid`) may also belong to that user.
 */
export function whyNotRun(file: string, runsAsUid?: number): string | undefined {
  let status: Stats | undefined;
  try {
    status = statSync(file, { throwIfNoEntry: false });
  } catch (error) {
    return `it cannot be accessed (${(error as NodeJS.ErrnoException).code})`;
  }
  if (status === undefined || !status.isFile() || (status.mode & 0o111) === 0) return '';
  if (![0, process.geteuid?.(), runsAsUid].includes(status.uid)) return `it belongs to uid ${status.uid}`;
  if ((status.mode & 0o002) !== 0) return 'every user may write to it';
  const foreignGroup = status.gid !== 0 && status.gid !== process.getegid?.();
  return (status.mode & 0o020) !== 0 && foreignGroup ? `group ${status.gid} may write to it` : undefined;
}
