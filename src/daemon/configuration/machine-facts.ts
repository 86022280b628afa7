/**
 * Collects the facts about this machine that the configuration parser checks against (`HostFacts`): network devices,
 * addresses, users, groups, installed scripts and the service port. It runs at each load of the configuration. It asks
 * only local files and the kernel, and never queries a name server, which could block the daemon during a network
 * failure.
 */

import { accessSync, constants, readdirSync, readFileSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import type { FileKind, HostFacts, ScriptFault } from '../../core/config/host-facts.ts';
import { builtInAgentTypes } from '../../core/config/parse/resource.ts';
import { routeRefusals } from '../../core/network/route-refusals.ts';
import { addressRefusal } from '../../io/agents/address-check.ts';
import { installedFallbackFor, missingOcfAgent, parameterFaults } from '../../io/agents/parameter-check.ts';
import { explainShebangFault, shebangFault } from '../../io/agents/shebang.ts';
import { missingFenceProgram } from '../../io/fencing/find-device.ts';
import { readSbdSettings } from '../../io/fencing/sbd-settings.ts';
import { otherWriter } from '../../io/files/path-writers.ts';
import { assignedAddresses, deviceNames } from '../../io/netlink/assigned-addresses.ts';
import { machineAddresses, machineNetwork } from '../../io/netlink/machine-addresses.ts';
import { rebootWatchdog } from '../../io/system/watchdog-facts.ts';
import { refusalOf } from '../checks/program-call.ts';
import { readFenceFile } from './fence-file.ts';
import { missingDependency } from './script-dependencies.ts';
import { examineCredentials } from './witness-credentials.ts';

type MachineFacts = Pick<
  HostFacts,
  | 'interfaces'
  | 'addresses'
  | 'servicePort'
  | 'addressOf'
  | 'fileKind'
  | 'whyNotRun'
  | 'interpreterFault'
  | 'userExists'
  | 'groupExists'
  | 'scriptExists'
  | 'fallbackAgent'
  | 'scriptNames'
  | 'missingScriptDependency'
  | 'scriptFault'
  | 'addressRefusal'
  | 'parameterFaults'
  | 'missingOcfAgent'
  | 'machineAddresses'
  | 'routeRefusals'
  | 'haCfMode'
  | 'haCfWritableByOthers'
  | 'fenceProgramMissing'
  | 'fenceFile'
  | 'witnessCredentials'
  | 'rebootWatchdog'
  | 'sbdSettings'
>;

export function machineFacts(haDirectory: string): MachineFacts {
  const servicePort = readServicePort(readLines('/etc/services'));
  const hosts = readHosts(readLines('/etc/hosts'));
  const users = readNames(readLines('/etc/passwd'));
  const groups = readNames(readLines('/etc/group'));
  return {
    interfaces: readInterfaces(),
    addresses: assignedAddresses().map(({ address }) => address),
    ...(servicePort === undefined ? {} : { servicePort }),
    addressOf: (name) => hosts.get(name.toLowerCase()),
    fileKind: readFileKind,
    whyNotRun: (file, user) => refusalOf({ file, ...(user === undefined ? {} : { user }) }),
    interpreterFault: explainShebangFault,
    // Users may come from a directory service, which is not queried. They are checked only if the machine uses none.
    ...(usesOnlyFiles() ? { userExists: (name) => users.has(name), groupExists: (name) => groups.has(name) } : {}),
    ...haCfMode(haDirectory),
    fenceProgramMissing: (type) => missingFenceProgram(type, haDirectory),
    // Reads the parameter file that a `stonith` line of ha.cf names.
    fenceFile: readFenceFile,
    witnessCredentials: examineCredentials,
    rebootWatchdog,
    sbdSettings: readSbdSettings,
    scriptExists: (type) => builtInAgentTypes.includes(type) || scriptOf(haDirectory, type) !== undefined,
    // The OCF agent or systemd unit that runs instead of a missing script.
    fallbackAgent: (resource) => installedFallbackFor(resource),
    // All known names, from which a correction for a misspelt one is suggested.
    scriptNames: () => [...builtInAgentTypes, ...scriptDirectories(haDirectory).flatMap(namesIn)],
    // A dependency is the script's interpreter, or a file that the script sources.
    missingScriptDependency(type) {
      const script = scriptOf(haDirectory, type);
      return script === undefined ? undefined : missingDependency(script, haDirectory);
    },
    scriptFault: (type) => faultOfScript(scriptDirectories(haDirectory).map((directory) => join(directory, type))),
    // The next three facts are: why the built-in agent could not start an address on this machine, which parameters of
    // a built-in OCF agent are wrong, and which addresses belong to the machine itself and not to the cluster.
    addressRefusal,
    parameterFaults: (type, instance) => parameterFaults(haDirectory, type, instance),
    machineAddresses,
    routeRefusals: (resources) => routeRefusals(resources, machineNetwork),
    missingOcfAgent,
  };
}

const scriptDirectories = (haDirectory: string): string[] => [join(haDirectory, 'resource.d'), '/etc/init.d'];

function scriptOf(haDirectory: string, type: string): string | undefined {
  return scriptDirectories(haDirectory)
    .map((directory) => join(directory, type))
    .find((path) => readFileKind(path) === 'executable');
}

/**
 * Returns why the script cannot be run: it has DOS line ends (`line-ends`), or no execute permission. `places` are its
 * possible paths in search order.
 */
function faultOfScript(places: readonly string[]): ScriptFault | undefined {
  const script = places.find((path) => readFileKind(path) === 'executable');
  if (script !== undefined) {
    return shebangFault(script)?.kind === 'line-ends' ? { kind: 'line-ends', file: script } : undefined;
  }
  const plain = places.find((path) => readFileKind(path) === 'plain');
  return plain === undefined ? undefined : { kind: 'not-executable', file: plain };
}

function namesIn(directory: string): string[] {
  try {
    return readdirSync(directory).sort();
  } catch {
    return [];
  }
}

/** Returns the mode of ha.cf, and whether another user could change the file and so run programs as root. */
function haCfMode(haDirectory: string): Pick<HostFacts, 'haCfMode' | 'haCfWritableByOthers'> {
  const status = statusOf(join(haDirectory, 'ha.cf'));
  if (status === undefined) return {};
  const { mode, uid } = status;
  const isWorldWritable = (mode & 0o002) !== 0;
  if (otherWriter(status) === undefined) return { haCfMode: mode };
  return {
    haCfMode: mode,
    haCfWritableByOthers: { mode: (mode & 0o777).toString(8).padStart(4, '0'), owner: uid, isWorldWritable },
  };
}

/** Returns the network devices. Without netlink, only /sys lists those that have no address. */
function readInterfaces(): string[] {
  const names = new Set(deviceNames());
  try {
    for (const name of readdirSync('/sys/class/net')) {
      // /sys shows the network namespace in which it was mounted, so it only supplements the list. Entries without
      // `ifindex` are not devices.
      if (statSync(join('/sys/class/net', name, 'ifindex'), { throwIfNoEntry: false }) !== undefined) names.add(name);
    }
  } catch {
    // /sys is not mounted.
  }
  return [...names].sort();
}

/** Returns the UDP port of the service `ha-cluster` in /etc/services, which is the default for `udpport`. */
function readServicePort(lines: readonly string[]): number | undefined {
  for (const line of lines) {
    const match = /^(\S+)\s+(\d{1,5})\/udp\b(.*)$/.exec(line.replace(/#.*/, ''));
    if (match !== null && [match[1], ...match[3]!.trim().split(/\s+/)].includes('ha-cluster')) return Number(match[2]);
  }
  return undefined;
}

/** Returns the first IPv4 address of each name in /etc/hosts. */
function readHosts(lines: readonly string[]): Map<string, string> {
  const hosts = new Map<string, string>();
  for (const line of lines) {
    const [address, ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (address === undefined || !/^\d+\.\d+\.\d+\.\d+$/.test(address)) continue;
    for (const name of names) if (!hosts.has(name.toLowerCase())) hosts.set(name.toLowerCase(), address);
  }
  return hosts;
}

function readNames(lines: readonly string[]): Set<string> {
  return new Set(lines.map((line) => line.split(':')[0]!));
}

function usesOnlyFiles(): boolean {
  const databases = readLines('/etc/nsswitch.conf').filter((line) => /^(passwd|group):/.test(line));
  const sources = databases.flatMap((line) =>
    line
      .replace(/^\w+:/, '')
      .replace(/\[[^\]]*\]/g, '')
      .trim()
      .split(/\s+/),
  );
  return sources.every((source) => ['files', 'compat', 'systemd', ''].includes(source));
}

function readFileKind(path: string): FileKind {
  const status = statusOf(path);
  if (status === undefined) return 'missing';
  if (status.isCharacterDevice() || status.isBlockDevice()) return 'device';
  if (!status.isFile()) return 'other';
  try {
    accessSync(path, constants.X_OK);
    return 'executable';
  } catch {
    return 'plain';
  }
}

/** Returns undefined if the path cannot be examined for any reason. */
function statusOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

function readLines(path: string): string[] {
  try {
    return readFileSync(path, 'utf8').split('\n');
  } catch {
    return [];
  }
}
