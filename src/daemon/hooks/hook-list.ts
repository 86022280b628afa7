/**
 * Finds the hooks in /etc/ha.d/rc.d. For a cluster message of type TYPE, these are `rc.d/TYPE` and then the executables
 * in `rc.d/TYPE.d` in name order. A file that other users could modify is reported and not run.
 *
 * The five names in `builtInHooks`, such as `status`, are never run, because Heartbeat installs scripts of its resource
 * manager under them, which would start and stop resources on their own. An administrator's hooks for those types go
 * into `rc.d/status.d` and so on.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Problem } from '../../core/base/result.ts';
import { builtInHooks, hookNamePattern } from '../../core/config/runtime/hook-names.ts';
import { judgeProgram } from '../../io/process/program-trust.ts';

export interface HookList {
  /** The files to run, in order, by message type in lower case. */
  readonly files: ReadonlyMap<string, readonly string[]>;
  /** A problem for each file that is unsafe to run. */
  readonly problems: readonly Problem[];
}

/** The maximum number of files that are considered in one directory. */
const entriesMax = 256;

export function readHookList(haDir: string): HookList {
  const files = new Map<string, string[]>();
  const problems: Problem[] = [];
  for (const { type, file } of hookCandidates(haDir)) {
    const verdict = judgeProgram({ file, args: [] });
    if (verdict.kind === 'approved') files.set(type, [...(files.get(type) ?? []), file]);
    else if (verdict.kind === 'refused')
      problems.push({ code: 'hook-unsafe', fields: { hook: file, reason: verdict.reason } });
  }
  return { files, problems };
}

/** Returns the paths that are hooks if they are executable, in order. */
export function hookCandidates(haDir: string): { type: string; file: string }[] {
  const directory = join(haDir, 'rc.d');
  const candidates: { type: string; file: string }[] = [];
  const add = (type: string, file: string): void => void candidates.push({ type, file });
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
  return candidates;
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
