/**
 * Finds the program of a fence device. The administrator's own programs are in `<ha-dir>/stonith`, agents of the
 * fence-agents package in /usr/sbin, and scripts and plugins of cluster-glue below /usr/lib/stonith/plugins. The
 * program runs as root, so a file that other users may write to is refused.
 */
import { type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import { type FenceDeviceKind, fenceKindOf, fenceProgramOf } from '../../core/config/fencing/fence-device.ts';
import { otherWriter } from '../files/path-writers.ts';

const agentDirectories = ['/usr/sbin', '/sbin', '/usr/local/sbin'];
const pluginDirectories = ['/usr/lib/stonith/plugins', '/usr/lib64/stonith/plugins', '/usr/local/lib/stonith/plugins'];
/** The cluster-glue command that loads a plugin. */
export const stonithCommand = '/usr/sbin/stonith';

export const notInstalled = 'its program is not installed, or is writable by other users';

/** Returns the executable to run, or undefined if there is none. For a plugin, this is the `stonith` command. */
export function findFenceProgram(type: string, haDir: string): string | undefined {
  const kind = fenceKindOf(type);
  if (kind === undefined) return undefined;
  // The `stonith` command loads the plugin's library as root, so that file must exist and be trusted as well.
  if (kind === 'plugin' && !candidatePaths(kind, type, haDir).some(isTrusted)) return undefined;
  const places = kind === 'plugin' ? [stonithCommand] : candidatePaths(kind, type, haDir);
  return places.find((file) => isTrusted(file) && isExecutable(file));
}

/**
 * Returns the places where the program is expected, for an error message. `agent` is true for a `fence_*` program.
 * Returns undefined if the program is installed or the type is unknown.
 */
export function missingFenceProgram(
  type: string,
  haDir: string,
): { readonly places: string; readonly agent: boolean } | undefined {
  const kind = fenceKindOf(type);
  if (kind === undefined || findFenceProgram(type, haDir) !== undefined) return undefined;
  const command = kind === 'plugin' ? [`${stonithCommand} with`] : [];
  return {
    // Only the first two places are named, to keep the message short.
    places: [...command, candidatePaths(kind, type, haDir).slice(0, 2).join(' or ')].join(' '),
    agent: kind === 'agent',
  };
}

/** `agent`: a `fence_*` program. `external`: an `external/NAME` script. `plugin`: a compiled plugin of cluster-glue. */
function candidatePaths(kind: FenceDeviceKind, type: string, haDir: string): string[] {
  // This is the type without a prefix such as `external/`. The type `rhcs/NAME` means the program `fence_NAME`.
  const name = fenceProgramOf(type);
  switch (kind) {
    case 'agent':
      return [join(haDir, 'stonith'), ...agentDirectories].map((directory) => join(directory, name));
    case 'external':
      return [join(haDir, 'stonith'), ...pluginDirectories].map((directory) => join(directory, 'external', name));
    case 'plugin':
      return pluginDirectories.map((directory) => join(directory, 'stonith2', `${name}.so`));
  }
}

function isExecutable(file: string): boolean {
  return ((statusOf(file)?.mode ?? 0) & 0o111) !== 0;
}

function isTrusted(file: string): boolean {
  const status = statusOf(file);
  if (status === undefined || !status.isFile()) return false;
  return otherWriter(status) === undefined;
}

function statusOf(file: string): Stats | undefined {
  try {
    return statSync(file, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}
