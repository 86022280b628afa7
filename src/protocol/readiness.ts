/** What a node finds when it checks whether it could serve (docs/reference/readiness.md). */
import type { Finding } from '../core/findings/report.ts';
import type { Directories } from './directories.ts';
import type { RehearsalStatus } from './rehearsal.ts';

/** The entry in `pbcaps` of a node that exchanges readiness reports, and the field of those messages. */
export const readinessCapability = 'readiness';

/** The entry in `pbcaps` of a node that reads encrypted readiness reports, and the field that holds one. */
export const sealedCapability = 'sealed';

/** The entry in `pbcaps` of a node that starts no unit on old data. */
export const unitRecordsCapability = 'unitrecords';

/** The time for which a command waits for the checks of both nodes. */
export const readinessWaitMs = 60_000;

/** The text names no node, so that the status can list a finding of both nodes once. */
export interface ReadinessFinding extends Finding {
  /** What it is about, such as a path, if that is narrower than the resource. */
  readonly subject?: string;
  /** The ID of the resource. Without it, the finding concerns the whole host. */
  readonly resource?: string;
  /** The names of what differs between the hosts. */
  readonly differences?: readonly string[];
  /** What a test or a service has printed. It may quote private files. */
  readonly output?: string;
  /** If `text` quotes the output, this is the text for every user. Otherwise the daemon appends the output to `text`. */
  readonly summary?: string;
  /** The files that the running service has not loaded. */
  readonly edits?: readonly string[];
  /** The folder whose data would stay behind in a failover. */
  readonly folder?: string;
}

/** The codes that other parts test for. */
export const findingCodes = {
  disk: 'disk',
  data: 'data',
  unlogged: 'unlogged',
  compose: 'compose',
  failingCheck: 'check',
  rehearsal: 'rehearsal',
  acceptedGaps: 'accepted-gaps',
  exemptProject: 'exempt-project',
  openPage: 'open-page',
  plainVolume: 'plain-volume',
  plainDatabase: 'plain-database',
} as const;

/** The findings with these codes quote a failure. The text of every other one has its own remedy. */
export const lacksRemedy = (code = ''): boolean =>
  ['agents', 'servers', 'ready.d', findingCodes.rehearsal, findingCodes.compose, 'host-sick'].includes(code);

export const quoting = (finding: ReadinessFinding, output: string): ReadinessFinding => ({
  ...finding,
  text: `${finding.text}: ${output}`,
  output,
  summary: finding.text,
});

export const withoutOutput = ({ output: _, summary, ...finding }: ReadinessFinding): ReadinessFinding =>
  summary === undefined
    ? finding
    : { ...finding, text: `${summary.replace(/\.$/, '')}. Root can read the details on that host.` };

export interface Checked {
  readonly resource?: string;
  /** A few words for a list, such as `nginx -t` or `TCP ports 80, 443`. */
  readonly what: string;
  readonly files?: CopiedFiles;
}

/** One host's state of the paths of `pairbeat add files`. */
export interface CopiedFiles {
  /** `agreement` identifies the content on which the hosts have last agreed. It is absent if the path has changed since. */
  readonly paths: readonly { readonly path: string; readonly agreement: string | undefined }[];
  /** The latest previous versions. */
  readonly versions: readonly { readonly name: string; readonly paths: readonly string[] }[];
}

export interface CheckedResource {
  /** The ID in the CIB, or the resource as written in haresources. */
  readonly id: string;
  /** Such as `systemd:nginx` or `ocf:heartbeat:Filesystem`, or the name of the script in haresources. */
  readonly agent: string;
  readonly kind: 'script' | 'ocf' | 'call';
  /** The arguments in haresources. */
  readonly args: readonly string[];
  /** The parameters in the CIB. They may contain secrets. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The name that the agent receives in `OCF_RESOURCE_INSTANCE`. */
  readonly instance: string;
  /** The IP addresses in its group, or all addresses of the cluster if the group has none. */
  readonly addresses: readonly string[];
  readonly isActive: boolean;
  readonly isActiveAtPeer: boolean;
  /** The folder for which it stays on this node. */
  readonly dataFolder?: string;
  /** It is not yet known to be a server without data. */
  readonly awaitsProtection?: true;
  /** For a resource that mounts a file system, the IDs of those that can run on the other host. */
  readonly untied?: readonly string[];
}

/** The folder in the run directory in which each agent may list what must be equal on both nodes. */
export const comparedFolder = 'compared';

/** It begins the name of a compared item that only a PostgreSQL primary lists. */
export const unloggedItem = 'data in the unlogged table';
export const unloggedRemedy =
  'Keep its rows with ALTER TABLE ... SET LOGGED, or run "pairbeat readiness accept --always unlogged"';

/** The name with which `pairbeat readiness accept --always` accepts that Pairbeat is not enabled at boot. */
export const bootItem = 'heartbeat.service';

/** What decides whether a unit may start on the other host. */
export interface UnitObservation {
  readonly resource: string;
  /** A folder whose data would stay behind. */
  readonly folder?: string | undefined;
  readonly hasCopiedData: boolean;
  readonly isServer: boolean;
}

export interface CheckResult {
  readonly checked: readonly Checked[];
  readonly findings: readonly ReadinessFinding[];
  readonly memory?: string;
  /** It has no secrets. Each change makes the peer run its checks, so it must not contain a time. */
  readonly forPeer?: string;
  /** The files and folders whose change starts the checks again. */
  readonly inputs?: readonly string[];
  /** The daemon then has the agent host bring the paths of `pairbeat add files` up to date. */
  readonly asksForCopy?: boolean;
  /** The daemon then has the agent host rehearse the takeover. */
  readonly asksForRehearsal?: boolean;
  readonly rehearsal?: RehearsalStatus;
  readonly units?: readonly UnitObservation[];
}

/** `present` lasts until either host changes the item again, and `none` withdraws. No names mean every item. */
export interface Acceptance {
  readonly scope: 'present' | 'always' | 'none';
  readonly names: readonly string[];
}

export interface LocalAddress {
  readonly device: string;
  readonly address: string;
  /** The address with its prefix length. */
  readonly network: string;
}

/** The daemon's request to the program `readiness-check`. The records are by the names of the checks. */
export interface CheckRequest {
  readonly self: string;
  readonly peer: string;
  readonly directories: Pick<Directories, 'haDir' | 'stateDir' | 'runDir'>;
  readonly resources: readonly CheckedResource[];
  readonly localAddresses: readonly LocalAddress[];
  readonly clusterAddresses: readonly string[];
  /** They are derived from authkeys, and the first from the sending key. */
  readonly digestKeys: readonly string[];
  /** The daemon already reports that it cannot write to its state directory. */
  readonly hasDiskAlarm?: boolean | undefined;
  readonly isRequested: boolean;
  readonly acceptance: Acceptance | undefined;
  readonly memories: Readonly<Record<string, string | undefined>>;
  readonly fromPeer: Readonly<Record<string, string | undefined>>;
  /** The program may leave a process that takes the later requests on this socket. */
  readonly residentSocket?: string;
}

export type CheckOutcomes = Readonly<Record<string, CheckResult | { readonly error: string }>>;

export type FromResident =
  | { readonly type: 'changed' }
  | { readonly type: 'result'; readonly outcomes: CheckOutcomes; readonly isLast: boolean };

export interface NodeReadiness extends Pick<CheckResult, 'checked' | 'findings'> {
  readonly node: string;
}

export interface ReadinessAnswer {
  /** The nodes that have a result. A peer that is offline or runs an earlier release has none. */
  readonly nodes: readonly NodeReadiness[];
  /** False if a node has not finished in time, so that its result is an earlier one. */
  readonly isCurrent: boolean;
}

export const acceptanceSchema = {
  type: 'object',
  properties: {
    scope: { enum: ['present', 'always', 'none'] },
    names: { type: 'array', maxItems: 50, items: { type: 'string', minLength: 1, maxLength: 300 } },
  },
  required: ['scope', 'names'],
} as const;

/** Returns whether a name from the command line means this item: its path, a folder above it, or a word of its name. */
export function isNamedBy(name: string, item: string): boolean {
  const bare = name.replace(/(?<=.)[/=]$/, '');
  return [item, ...item.split(/=? /)].some((word) => word === bare || word.startsWith(`${bare}/`));
}
