/**
 * What runs for a word of haresources whose script this machine does not have. Heartbeat brought scripts of its own, each of
 * which called an OCF agent, and distributions had init scripts where units are now. An old line goes on meaning what it meant.
 */
import type { ResourceConfiguration } from '../configuration.ts';

/** What is there. Names only: nothing is run to find out. */
export interface Installed {
  /** In `<ocf-root>/resource.d/heartbeat`. */
  agent(type: string): boolean;
  /** `NAME.service` */
  unit(name: string): boolean;
}

export type FallbackAgent =
  | { readonly kind: 'agent'; readonly type: string; readonly parameters: Readonly<Record<string, string>> }
  | { readonly kind: 'unit'; readonly unit: string };

/** Parameters of the agent of the same name, in the order of the script's arguments (tried out with those of 3.0.6). */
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

/** One service under the names that distributions give it. */
const serviceAliases: readonly (readonly string[])[] = [
  ['httpd', 'apache2', 'apache'],
  ['mysqld', 'mysql', 'mariadb'],
  ['named', 'bind9'],
  ['nfs', 'nfs-server', 'nfs-kernel-server'],
  ['smb', 'smbd', 'samba'],
  ['dhcpd', 'isc-dhcp-server'],
  ['crond', 'cron'],
];

/** Undefined: nothing here does it. */
export function fallbackAgentFor(resource: ResourceConfiguration, installed: Installed): FallbackAgent | undefined {
  const { type, args } = resource;
  const parameters = wrappedParameters(resource);
  if (parameters !== undefined && installed.agent(type)) return { kind: 'agent', type, parameters };
  const named = args.map((argument) => /^([A-Za-z_][\w-]*)=(.*)$/.exec(argument));
  if (args.length > 0 && installed.agent(type) && named.every((pair) => pair !== null))
    return { kind: 'agent', type, parameters: Object.fromEntries(named.map((pair) => [pair![1]!, pair![2]!])) };
  // Init scripts and units have no arguments, and what was said to one would be lost.
  if (args.length > 0) return undefined;
  const family = serviceAliases.find((aliases) => aliases.includes(type)) ?? [];
  const unit = [type, ...family].find(installed.unit);
  if (unit !== undefined) return { kind: 'unit', unit: `${unit}.service` };
  const agent = [type, ...family].find(installed.agent);
  return agent === undefined ? undefined : { kind: 'agent', type: agent, parameters: {} };
}

/** What a script of Heartbeat's own told the agent of its name; undefined for any other word. */
export function wrappedParameters({ type, args: written }: ResourceConfiguration): Record<string, string> | undefined {
  const args = argumentsOf(type, written);
  const names = Object.hasOwn(wrapperParameterNames, type) ? wrapperParameterNames[type] : undefined;
  if (names === undefined || args.length > names.length) return undefined;
  return Object.fromEntries(args.map((argument, at) => [names[at]!, argument]));
}

/** Most arguments are one parameter each. */
function argumentsOf(type: string, args: readonly string[]): readonly string[] {
  if (type === 'SendArp') return args.join('/').split(/\/+/);
  return type === 'AudibleAlarm' && args.length > 0 ? [args.join(' ')] : args;
}

/** For people: `the agent Filesystem with device=/dev/sdb1 directory=/srv`. */
export function fallbackAgentText(found: FallbackAgent): string {
  if (found.kind === 'unit') return `the unit ${found.unit} of systemd`;
  const pairs = Object.entries(found.parameters).map(([name, value]) => `${name}=${value}`);
  return `the OCF agent ${found.type}${pairs.length === 0 ? '' : ` with ${pairs.join(' ')}`}`;
}
