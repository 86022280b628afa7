/** Describes the agents that keep or provide data. Code outside a feature asks for a trait, and never tests a name. */
import type { ResourceConfiguration } from '../config/configuration.ts';

/** The features that replicate data with an agent of their own. Each one is a key of `admin/procedures/features.ts`. */
export type DataFeature = 'postgresql' | 'volume';

export interface AgentTraits {
  /** Pairbeat's own agents work only in crm mode, and only root may change their promotion scores. */
  readonly feature?: DataFeature;
  /** What the agent provides to other resources. Storage serves no client by itself. */
  readonly storage?: 'device' | 'fileSystem';
  /** What names the mount point: a parameter, with its position among the arguments in haresources, or the unit. */
  readonly mounts?: { readonly parameter: string; readonly argument?: number } | 'unit';
  /** What keeps a copy of the data on each node. */
  readonly replication?: 'drbd' | 'database';
  /** The resource writes data that two active nodes would damage, unless its parameters rule that out. */
  readonly holdsData?: true;
  /** The pair must not give up fencing or its witness while it has such a resource. */
  readonly needsProtection?: true;
}

const device: AgentTraits = { storage: 'device', holdsData: true, needsProtection: true };
const fileSystem: AgentTraits = { ...device, storage: 'fileSystem' };
const drbd: AgentTraits = { ...device, replication: 'drbd' };
const database: AgentTraits = { holdsData: true, replication: 'database' };
const each = (traits: AgentTraits, ...types: string[]): [string, AgentTraits][] => types.map((type) => [type, traits]);

/** Pairbeat's own agents have their full names. Others have their types in lower case, whatever their provider. */
const table: ReadonlyMap<string, AgentTraits> = new Map([
  ['ocf:pairbeat:PostgreSQL', { ...database, feature: 'postgresql', needsProtection: true }],
  ['ocf:pairbeat:Volume', { ...drbd, feature: 'volume', storage: 'fileSystem', mounts: { parameter: 'directory' } }],
  ['filesystem', { ...fileSystem, mounts: { parameter: 'directory', argument: 1 } }],
  ['zfs', fileSystem],
  ...each(drbd, 'drbd', 'drbddisk'),
  ...each(device, 'lvm', 'lvm-activate', 'raid1', 'mdraid', 'vdo-vol'),
  // Both nodes may attach these devices, as long as only one uses them.
  ...each({ storage: 'device' }, 'iscsi', 'crypt'),
  ...each(database, 'pgsql', 'pgsqlms', 'mysql', 'mariadb', 'galera'),
  ...each({ holdsData: true }, 'oracle', 'db2', 'sybasease', 'slapd', 'virtualdomain'),
]);

/** The configuration does not show whether both nodes may mount it, as with NFS. */
const mountUnit: AgentTraits = { storage: 'fileSystem', mounts: 'unit', needsProtection: true };
const mountSuffix = /\.(auto)?mount$/;

/** An agent as in `ocf:heartbeat:Filesystem`, a type in haresources, or the attributes of a primitive. */
export type Agent = string | { readonly [Key in 'class' | 'provider' | 'type']?: string | undefined };

export function traitsOf(agent: Agent): AgentTraits {
  const name = typeof agent === 'string' ? agent : [agent.class, agent.provider, agent.type].filter(Boolean).join(':');
  if (mountSuffix.test(name)) return mountUnit;
  return table.get(name) ?? table.get(name.slice(name.lastIndexOf(':') + 1).toLowerCase()) ?? {};
}

/**
 * Returns whether a primitive writes data that running on both nodes would corrupt. The answer is a guess from the
 * agent's name and parameters. A file system does not count if it is cloned or read-only, or of a type that both nodes
 * may mount at once, such as NFS.
 */
export const writesSharedData = (
  agent: Agent,
  params: Readonly<Record<string, string | undefined>>,
  isCloned: boolean,
): boolean =>
  traitsOf(agent).holdsData === true &&
  (traitsOf(agent) !== table.get('filesystem') ||
    (!isCloned &&
      !/^(nfs4?|cifs|tmpfs|glusterfs|ceph|ocfs2|gfs2|bind|none)$/i.test(params['fstype'] ?? '') &&
      !/(^|,)ro(,|$)/.test(params['options'] ?? '')));

/** A unit or another provider's agent shows only by its name that it sets up a block or network device. */
export const mayCreateDevice = (agent: string): boolean =>
  traitsOf(agent).replication === 'drbd' ||
  traitsOf(agent).storage === 'device' ||
  /drbd|lvm|iscsi|raid|crypt|zfs|iface|vpn|wg-quick/i.test(agent);

/** Returns the folder that a resource mounts, written as the kernel lists it. */
export function mountPointOf(
  { kind, type, args }: Omit<ResourceConfiguration, 'written'>,
  parameters: Readonly<Record<string, string>>,
): string | undefined {
  const agent = type === 'systemd' ? (args[0] ?? '') : type;
  const { mounts } = traitsOf(agent);
  if (mounts === undefined) return undefined;
  const path =
    mounts === 'unit'
      ? pathOfUnit(agent.replace(/^(systemd|service):/, ''))
      : (parameters[mounts.parameter] ?? (kind === 'script' ? args[mounts.argument ?? -1] : undefined));
  return path?.replace(/\/+/g, '/').replace(/(?<=.)\/$/, '');
}

/** systemd writes a slash as a dash, and other special bytes as in `\x2d`. */
function pathOfUnit(unit: string): string {
  const escaped = `/${unit.replace(mountSuffix, '').replaceAll('-', '/')}`;
  return escaped.replace(/(\\x[\da-f]{2})+/g, (bytes) =>
    new TextDecoder().decode(Uint8Array.from(bytes.split('\\x').slice(1), (hex) => Number.parseInt(hex, 16))),
  );
}
