/** Which agents and units this machine has, by their files: nothing is run, and no service manager asked. */
import { existsSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Installed } from '../../core/config/resources/fallback-agent.ts';

/** systemd.unit(5), those that are searched first in front. */
const unitDirectories = [
  '/etc/systemd/system',
  '/run/systemd/system',
  '/usr/local/lib/systemd/system',
  '/usr/lib/systemd/system',
  '/lib/systemd/system',
];
/** Made by systemd as soon as it manages the machine (sd_booted(3)). */
const systemdMarkerDirectory = '/run/systemd/system';

/**
 * The package resource-agents brings an agent for each of these, whether the program is there or not: without it a start would fail,
 * and the check would have called everything well.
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

/** One of its programs, where the agent is there and none of them. */
export function missingProgram(ocfRoot: string, type: string, directories = programDirectories): string | undefined {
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

function isMask(path: string): boolean {
  try {
    return readlinkSync(path) === '/dev/null';
  } catch {
    return false;
  }
}
