/**
 * Chooses a fallback for a resource in haresources whose script is not installed, so that old files keep working.
 * Heartbeat shipped wrapper scripts that each called an OCF agent, and distributions have replaced init scripts with
 * systemd units. The fallback is that OCF agent or that unit. It is run instead of the script, and `pairbeat check`
 * reports it.
 */
import type { ResourceConfiguration } from '../configuration.ts';

/** Tests what is installed on this machine, by file name and without running anything. */
export interface Installed {
  /** Returns true if the agent exists in `<ocf-root>/resource.d/heartbeat`. */
  agent(type: string): boolean;
  /** Returns true if the unit `NAME.service` exists. */
  unit(name: string): boolean;
}

export type FallbackAgent =
  | { readonly kind: 'agent'; readonly type: string; readonly parameters: Readonly<Record<string, string>> }
  | { readonly kind: 'unit'; readonly unit: string };

/**
 * For each wrapper script of Heartbeat 3.0.6, the OCF parameters to which it was observed to map its arguments, in
 * order.
 */
const wrapperParameterNames: Readonly<Record<string, readonly string[]>> = {
  apache: ['configfile'],
  AudibleAlarm: ['nodelist'],
  db2: ['instance'],
  Delay: ['startdelay', 'stopdelay'],
  Filesystem: ['device', 'directory', 'fstype', 'options'],
  ICP: ['driveid', 'device'],
  ids: ['informixdir', 'informixserver', 'onconfig'],
  ldirectord: ['configfile'],
  LinuxSCSI: ['scsi'],
  LVM: ['volgrpname'],
  MailTo: ['email', 'subject'],
  portblock: ['protocol', 'portno', 'action'],
  Raid1: ['raidconf', 'raiddev'],
  SendArp: ['ip', 'nic'],
  ServeRAID: ['serveraid', 'mergegroup'],
  WinPopup: ['hostfile'],
  Xinetd: ['service'],
};

/** The names that different distributions use for the same service. */
const serviceAliases: readonly (readonly string[])[] = [
  ['httpd', 'apache2', 'apache'],
  ['mysqld', 'mysql', 'mariadb'],
  ['named', 'bind9'],
  ['nfs', 'nfs-server', 'nfs-kernel-server'],
  ['smb', 'smbd', 'samba'],
  ['dhcpd', 'isc-dhcp-server'],
  ['crond', 'cron'],
];

/** Returns the fallback for a resource, or undefined if nothing suitable is installed. */
export function fallbackAgentFor(resource: ResourceConfiguration, installed: Installed): FallbackAgent | undefined {
  const { type, args } = resource;
  const parameters = wrappedParameters(resource);
  if (parameters !== undefined && installed.agent(type)) return { kind: 'agent', type, parameters };
  const named = args.map((argument) => /^([A-Za-z_][\w-]*)=(.*)$/.exec(argument));
  if (args.length > 0 && installed.agent(type) && named.every((pair) => pair !== null))
    return { kind: 'agent', type, parameters: Object.fromEntries(named.map((pair) => [pair![1]!, pair![2]!])) };
  // Init scripts and units take no arguments, so the resource's arguments would be lost.
  if (args.length > 0) return undefined;
  const family = serviceAliases.find((aliases) => aliases.includes(type)) ?? [];
  const unit = [type, ...family].find(installed.unit);
  if (unit !== undefined) return { kind: 'unit', unit: `${unit}.service` };
  const agent = [type, ...family].find(installed.agent);
  return agent === undefined ? undefined : { kind: 'agent', type: agent, parameters: {} };
}

/**
 * Returns the parameters that Heartbeat's wrapper script passed to the OCF agent, or undefined if there was no such
 * script or there are too many arguments.
 */
export function wrappedParameters({ type, args: written }: ResourceConfiguration): Record<string, string> | undefined {
  const args = argumentsOf(type, written);
  const names = Object.hasOwn(wrapperParameterNames, type) ? wrapperParameterNames[type] : undefined;
  if (names === undefined || args.length > names.length) return undefined;
  return Object.fromEntries(args.map((argument, at) => [names[at]!, argument]));
}

/** Returns one value per parameter. Only SendArp and AudibleAlarm do not map their arguments one to one. */
function argumentsOf(type: string, args: readonly string[]): readonly string[] {
  if (type === 'SendArp') return args.join('/').split(/\/+/);
  return type === 'AudibleAlarm' && args.length > 0 ? [args.join(' ')] : args;
}

/** Describes a fallback for messages, such as `the OCF agent Filesystem with device=/dev/sdb1 directory=/srv`. */
export function fallbackAgentText(found: FallbackAgent): string {
  if (found.kind === 'unit') return `the unit ${found.unit} of systemd`;
  const pairs = Object.entries(found.parameters).map(([name, value]) => `${name}=${value}`);
  return `the OCF agent ${found.type}${pairs.length === 0 ? '' : ` with ${pairs.join(' ')}`}`;
}
