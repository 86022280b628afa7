/** The parameters of `ocf:pairbeat:Volume`, and the names and the DRBD configuration that follow from them. */
import { parseBoolean } from '../cib/values.ts';

export interface VolumeSettings {
  readonly directory: string;
  readonly minor: number;
  readonly port: number;
  /** That of the file system. Its first half is DRBD's device UUID, so the volume's disks can be told from all others. */
  readonly uuid: string;
  readonly secret: string;
  /** The block device of each node. */
  readonly disks: Readonly<Record<string, string>>;
  /** The address of each node. */
  readonly hosts: Readonly<Record<string, string>>;
  /** Without it, the folder's content decides. */
  readonly sync?: string;
  /** Without it, the volume has the restrictions of the file system that holds its mount point. */
  readonly options?: string;
  /** Without it, the replication is plain, and the status reports that unless the link is private. */
  readonly encrypted?: string;
}

/** The replication link as one node sees it. */
export type VolumeLink = Pick<VolumeSettings, 'port' | 'secret'> & { readonly own: string; readonly peer: string };

export const isEncrypted = ({ encrypted }: VolumeSettings): boolean => parseBoolean(encrypted) === true;
export function linkOf(
  { hosts, port, secret }: Pick<VolumeSettings, 'hosts' | 'port' | 'secret'>,
  node: string,
): VolumeLink {
  return {
    own: hosts[node] ?? '',
    peer: Object.entries(hosts).find(([name]) => name !== node)?.[1] ?? '',
    port,
    secret,
  };
}
export const linkText = ({ own, peer, port, secret }: VolumeLink): string => [own, peer, port, secret].join(' ');
export function linkFrom(text: string): VolumeLink {
  const [own = '', peer = '', port, secret = ''] = text.split(' ');
  return { own, peer, port: Number(port), secret };
}
/** This file has the `linkText` of a port that is encrypted. Like the encryption, it outlasts a stop. */
export const linkRecord = (runDir: string, port: number): string => `${runDir}/volume/${port}.link`;

export const restrictionsIn = (mountOptions: readonly string[]): string[] =>
  ['nosuid', 'nodev', 'noexec'].filter((option) => mountOptions.includes(option));

/** These characters need no quotes in DRBD's file, in a unit or in a shell. */
export const isPlainPath = (path: string): boolean =>
  path.length <= 255 && /^(\/[\p{L}\p{N}_.:@+=-]+)+$/u.test(path) && !/\/\.\.?(\/|$)/.test(path);

const byNode = (text: string): Record<string, string> =>
  Object.fromEntries((text.match(/\S+/g) ?? []).map((entry) => entry.split(/=(.*)/).slice(0, 2)));

export const byNodeText = (values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([node, value]) => `${node}=${value}`)
    .join(' ');

export function settingsOf(values: Readonly<Record<string, string | undefined>>): VolumeSettings {
  const { directory = '', minor, port, uuid = '', secret = '', disks = '', hosts = '', sync, options } = values;
  const { encrypted } = values;
  const numbers = { minor: Number(minor || Number.NaN), port: Number(port) };
  const optional = { ...(sync && { sync }), ...(options && { options }), ...(encrypted && { encrypted }) };
  return { directory, ...numbers, uuid, secret, disks: byNode(disks), hosts: byNode(hosts), ...optional };
}

export const parametersOf = (settings: VolumeSettings): Record<string, string> => ({
  ...settings,
  minor: String(settings.minor),
  port: String(settings.port),
  disks: byNodeText(settings.disks),
  hosts: byNodeText(settings.hosts),
});

/** Returns a sentence about the first invalid parameter. */
export function settingsFault(settings: VolumeSettings): string | undefined {
  const { directory, minor, port, uuid, secret, disks, hosts, options = 'defaults' } = settings;
  const hasTwo = (values: object, isValid: (value: string) => boolean): boolean =>
    Object.keys(values).length === 2 &&
    Object.entries(values).every(([node, value = '']) => /^[\w.-]+$/.test(node) && node in disks && isValid(value));
  const rules: [boolean, string][] = [
    [isPlainPath(directory), 'directory must be a full path without spaces.'],
    [Number.isInteger(minor) && minor >= 0 && minor < 2 ** 20, 'minor must be a whole number below 1048576.'],
    [Number.isInteger(port) && port >= 1 && port <= 65_535, 'port must be a whole number from 1 to 65535.'],
    [/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.test(uuid), 'uuid must be the UUID of the file system.'],
    [/^\w{16,63}$/.test(secret), 'secret must have 16 to 63 letters and digits.'],
    [hasTwo(disks, isPlainPath), 'disks must be NODE=DEVICE for both nodes.'],
    [hasTwo(hosts, (ip) => /^[\da-f:.]+$/i.test(ip)), 'hosts must be NODE=ADDRESS for both nodes.'],
    [/^((nosuid|nodev|noexec|defaults)(,|$))+$/.test(options), 'options takes nosuid, nodev and noexec, or defaults.'],
  ];
  return rules.find(([holds]) => !holds)?.[1];
}

export const drbdName = (minor: number): string => `pairbeat-${minor}`;
export const drbdDevice = (minor: number): string => `/dev/drbd${minor}`;
export const drbdFile = (minor: number): string => `/etc/drbd.d/${drbdName(minor)}.res`;
/** drbdadm reads only the volume's own file, so that an error in another one cannot block it. */
export const drbdadmArguments = (minor: number, ...words: readonly string[]): string[] => [
  ...['--config-file', drbdFile(minor)],
  ...[...words, drbdName(minor)],
];
/** drbdadm links a resource and its device to the file from which it has created them. A handler reads only that file. */
export const isRegistered = (minor: number, read: (path: string) => string): boolean =>
  [`resource-${drbdName(minor)}`, `minor-${minor}`].every(
    (link) => read(`/run/drbd/drbd-${link}.conf`) === read(drbdFile(minor)),
  );
export const deviceUuid = (uuid: string): string => uuid.replaceAll('-', '').slice(0, 16);
export const scoreAttribute = (resource: string): string => `master-${resource}`;
/** It is 1 on a primary whose file system has met another error since one that `e2fsck` has not repaired. */
export const damageAttribute = (resource: string): string => `pairbeat-damaged-${resource}`;

/**
 * The files that last until the instance stops.
 * - `attached`: the time since which the disk has worked. A disk that is missing after that is not attached again.
 *   If the disk has failed, this file lasts until the next start.
 * - `discard`: the next connection gives up this copy's changes.
 * - `disk`: the device on which the disk was found, if its configured name leads elsewhere.
 * - `diverged`: DRBD has refused a connection, because both copies have writes of their own.
 * - `force`: the next promotion accepts a copy that may be stale.
 * - `grant`: it names the daemon's incarnation in which this copy was last seen connected and current.
 * - `mounted`: the number of errors that the file system had recorded when it was mounted. A demotion removes it first.
 * - `unattached`: why the last attempt to attach the disk has failed. It is empty if the disk was not found.
 */
export const markerNames = [
  'grant',
  'force',
  'discard',
  'attached',
  'diverged',
  'disk',
  'mounted',
  'unattached',
] as const;
export type MarkerName = (typeof markerNames)[number];
export const markerPath = (runDir: string, minor: number, name: MarkerName): string =>
  `${runDir}/volume/${minor}.${name}`;

export interface DrbdHost {
  readonly node: string;
  /** DRBD finds its section by the output of `uname -n`. */
  readonly hostname: string;
  /** Without them, writes continue when the peer is lost. That suits only the set-up, when the original still counts. */
  readonly handlers?: Readonly<Record<'fence-peer' | 'split-brain', readonly string[]>>;
}

/** DRBD gives a handler to the shell. */
const handlerText = (argv: readonly string[]): string =>
  JSON.stringify(argv.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' '));

/** Each option has its name, its value and the number of its netlink attribute. */
export const netOptions: readonly (readonly [string, number, number])[] = [
  ['timeout', 25, 8],
  ['ko-count', 80, 13],
  ['ping-int', 3, 9],
  ['ping-timeout', 20, 10],
  ['connect-int', 3, 7],
  ['socket-check-timeout', 5, 34],
  ['max-buffers', 8000, 14],
];

/**
 * `ko-count` drops a silent peer only after 200 s, because it cannot tell whether both disks stall (`givesUpPeer`).
 * There is no `disk-timeout`, because the kernel panics if a disk completes a request that DRBD has aborted.
 */
export function drbdText({ minor, port, secret, disks, hosts }: VolumeSettings, host: DrbdHost): string {
  const sections = Object.entries(hosts).map(([node, ip]) => {
    const address = ip.includes(':') ? `ipv6 [${ip}]` : ip;
    return `  on ${node === host.node ? host.hostname : node} { disk "${disks[node]}"; address ${address}:${port}; }`;
  });
  const handlers = Object.entries(host.handlers ?? {}).map(([name, argv]) => `    ${name} ${handlerText(argv)};\n`);
  return `# Pairbeat writes this file from the resource's parameters, and overwrites every change.
resource ${drbdName(minor)} {
  device minor ${minor};
  meta-disk internal;
  net {
    protocol C; allow-two-primaries no; on-congestion block;
    cram-hmac-alg sha256; shared-secret "${secret}";
    after-sb-0pri disconnect; after-sb-1pri disconnect; after-sb-2pri disconnect;
    ${netOptions.map(([name, value]) => `${name} ${value};`).join(' ')}
  }
  disk {
    fencing ${host.handlers === undefined ? 'resource-only' : 'resource-and-stonith'};
    on-io-error detach; disk-flushes yes; md-flushes yes;
    c-plan-ahead 20; c-fill-target 1M; c-min-rate 10M; c-max-rate 400M;
  }
  handlers {
${handlers.join('')}  }
${sections.join('\n')}
}
`;
}
