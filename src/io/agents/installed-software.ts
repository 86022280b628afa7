/**
 * Determines from files alone which OCF agents and systemd units this machine has. It runs nothing and does not query
 * systemd. The result decides which agent or unit can replace a haresources script that is missing (a fallback agent).
 */
import { existsSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Installed } from '../../core/config/resources/fallback-agent.ts';

/** The unit search path of systemd.unit(5), in order of precedence. */
const unitDirectories = [
  '/etc/systemd/system',
  '/run/systemd/system',
  '/usr/local/lib/systemd/system',
  '/usr/lib/systemd/system',
  '/lib/systemd/system',
];
/** This directory exists if systemd manages the machine, see sd_booted(3). */
const systemdMarkerDirectory = '/run/systemd/system';

/**
 * The programs that some agents need; any one of each list is enough. The resource-agents package installs these agents
 * even if the program is missing, so the agent file alone does not show that a start could succeed.
 */
const programsOfAgents: Readonly<Record<string, readonly string[]>> = {
  apache: ['httpd', 'apache2', 'httpd2'],
  ldirectord: ['ldirectord'],
  LVM: ['vgs'],
  mysql: ['mysqld', 'mariadbd'],
  mariadb: ['mysqld', 'mariadbd'],
  named: ['named'],
  nginx: ['nginx'],
  Raid1: ['mdadm'],
  Xinetd: ['xinetd'],
};
const programDirectories = ['/usr/sbin', '/usr/bin', '/sbin', '/bin', '/usr/local/sbin', '/usr/local/bin'];

/** Returns the name of the program that an installed agent needs, if that program is missing. */
export function missingProgram(ocfRoot: string, type: string, directories = programDirectories): string | undefined {
  // For an agent that is not listed or not installed, the list is empty and the result is therefore undefined.
  const names = Object.hasOwn(programsOfAgents, type) && isAgentInstalled(ocfRoot, type) ? programsOfAgents[type]! : [];
  const isInstalled = names.some((name) => directories.some((directory) => existsSync(join(directory, name))));
  return isInstalled ? undefined : names[0];
}

const isAgentInstalled = (ocfRoot: string, type: string): boolean =>
  isExecutable(join(ocfRoot, 'resource.d', 'heartbeat', type));

export function installedSoftware(ocfRoot: string, directories: readonly string[] = unitDirectories): Installed {
  return {
    agent: (type) => isAgentInstalled(ocfRoot, type) && missingProgram(ocfRoot, type) === undefined,
    unit(name) {
      const path = directories.map((directory) => join(directory, `${name}.service`)).find(existsOrIsMasked);
      // A unit file is of use only if systemd runs the machine. That check is skipped if the caller names other
      // directories.
      return (
        path !== undefined && !isMask(path) && (directories !== unitDirectories || existsSync(systemdMarkerDirectory))
      );
    },
  };
}

function isExecutable(path: string): boolean {
  const status = statSync(path, { throwIfNoEntry: false });
  return status?.isFile() === true && (status.mode & 0o111) !== 0;
}

const existsOrIsMasked = (path: string): boolean => existsSync(path) || isMask(path);

/** `systemctl mask` links a unit to /dev/null. Such a link also hides the unit files of lower precedence. */
function isMask(path: string): boolean {
  try {
    return readlinkSync(path) === '/dev/null';
  } catch {
    return false;
  }
}
