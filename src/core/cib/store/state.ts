/**
 * The configuration store of one node as a machine: events in, effects out, nothing else. It keeps the current version in memory,
 * knows the files on its disk, takes commits one after the other, and keeps its peer equal while that is a member.
 *
 * A commit goes the same way on every path: the file is written to the ring, then as cib.xml (one `Work`), and only then sent.
 * While both nodes are members one of them, the coordinator, makes all versions; the other one proposes. So a version has one
 * parent and one successor as long as the nodes see each other; what they do apart is settled when they meet (divergence.ts).
 * While the coordinator cannot write, its peer makes the versions (unwritten.ts).
 */
import type { Problem, Result } from '../../base/result.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import type { StoredFiles } from './file-layout.ts';
import type { Condition, Loaded, LoadedVersion } from './load.ts';
import type { Head, Outcome, Purpose, StoreMessage } from './messages.ts';
import type { Reassembly } from './parts.ts';
import type { Numbering, Version } from './version.ts';
import { type Digest, noPrecedence, type PrecedenceFacts, type Sha256, type VersionEntry } from './version-file.ts';

/** What somebody wants to become the configuration. */
export interface Candidate {
  /** A whole CIB, its status section empty. Its version is replaced, unless its admin_epoch is higher than the current one. */
  readonly document: string;
  /** Digest of the version that it was made from; `''` for the first one. */
  readonly parent: Digest;
  readonly who: string;
  /** Wall clock, for people. */
  readonly when: string;
  readonly tool: string;
  /** Take it although this node's own configuration is of unknown origin or unreadable: then it replaces that. */
  readonly adopts?: boolean;
  /** As the first version it has the number that it says itself: of the same file, both nodes make the same version. */
  readonly keepsVersion?: boolean;
  /** For now: taken back after so long unless somebody confirms it. */
  readonly confirmWithinMs?: number;
  /** Confirms what is on trial, or takes it back. */
  readonly endsTrial?: true;
}

export interface Committed {
  readonly version: Version;
  readonly digest: Digest;
  /** `both`: durable on both nodes. `here`, `peer`: on that node only; `notice` says why. */
  readonly where: 'both' | 'here' | 'peer';
  readonly notice?: Problem;
}

export type StoreEvent =
  | { readonly type: 'commit'; readonly id: number; readonly candidate: Candidate }
  /** The outcome of a `replace` or `remove`. */
  | { readonly type: 'written'; readonly id: number; readonly result: Result<void> }
  /** The peer became a member, perhaps again and as another incarnation, or is none any more. `leads`: this node coordinates. */
  | { readonly type: 'peer'; readonly isMember: boolean; readonly leads: boolean }
  /** What speaks for this node now. */
  | { readonly type: 'standing'; readonly standing: PrecedenceFacts }
  | { readonly type: 'message'; readonly message: StoreMessage }
  /** What a `read` gave; `undefined`: nothing, or not to be read. */
  | { readonly type: 'read'; readonly digest: Digest; readonly bytes: Uint8Array | undefined }
  /** `dueUs` has come. */
  | { readonly type: 'tick' };

export type StoreEffect =
  /** Old or new after any crash; answered by `written` only once it is durable. One at a time. */
  | { readonly type: 'replace'; readonly id: number; readonly name: string; readonly bytes: Uint8Array }
  | { readonly type: 'remove'; readonly id: number; readonly name: string }
  /** The file of that version, for the peer; answered by `read`. */
  | { readonly type: 'read'; readonly name: string; readonly digest: Digest }
  | { readonly type: 'send'; readonly message: StoreMessage }
  | { readonly type: 'answer'; readonly id: number; readonly result: Result<Committed> }
  /** This is the configuration from now on; it is durable here. */
  | { readonly type: 'changed'; readonly version: Version; readonly digest: Digest; readonly document: Uint8Array }
  /** This is the configuration from now on; it is durable on the peer only. `changed` follows when it has been written here. */
  | { readonly type: 'unwritten'; readonly version: Version; readonly digest: Digest; readonly document: Uint8Array }
  | { readonly type: 'report'; readonly problem: Problem };

export interface StoreOptions {
  readonly node: string;
  /** 0 on one of the two nodes and 1 on the other, always the same: the parity of the epochs that it makes. */
  readonly parity: 0 | 1;
  readonly sha256: Sha256;
}

/** Who waits for a commit: somebody here, or the peer that proposed it. */
export type Requester =
  | { readonly from: 'here'; readonly id: number }
  | { readonly from: 'peer'; readonly request: Digest; readonly node: string };

export interface QueuedCommit {
  readonly candidate: Candidate;
  readonly requester: Requester;
  readonly answerByUs: Microseconds;
  /** The coordinator could not write this commit, so this node makes the version. */
  readonly isHandedBack?: true;
}

/** A commit that is durable here and waits for the peer. */
export interface UnacknowledgedCommit {
  readonly requester: Requester | undefined;
  readonly version: Version;
  readonly digest: Digest;
  readonly answerByUs: Microseconds;
}

export interface Write {
  readonly name: string;
  /** `undefined`: the file is removed. */
  readonly bytes: Uint8Array | undefined;
  /** What is in it then, for the files that the shelf knows. */
  readonly entry: VersionEntry | undefined;
  /** Without it the work fails; else its failure is only reported. */
  readonly isRequired: boolean;
}

export type JobPurpose =
  | { readonly kind: 'commit'; requester: Requester | undefined; readonly answerByUs: Microseconds }
  | { readonly kind: 'accept' }
  | { readonly kind: 'catch-up' }
  | { readonly kind: 'settle' }
  | { readonly kind: 'repair' };

/** Files that are written one after the other; nothing else is begun meanwhile. */
export interface WriteJob {
  readonly purpose: JobPurpose;
  /** What the current version is afterwards. */
  readonly next: LoadedVersion;
  /** Versions that are kept to go back to. */
  readonly versionsToKeep: readonly LoadedVersion[];
  readonly writes: Write[];
  at: number;
  /** Of the effect that is under way. */
  id: number;
  /** The write that failed, while its file is taken away again. */
  failed: Problem | undefined;
}

/** A version of the peer that is active here although it could not be written. */
export interface Unwritten {
  readonly version: LoadedVersion;
  readonly versionsToKeep: readonly LoadedVersion[];
  /** Why the last write failed. */
  readonly problem: Problem;
  readonly delayUs: Microseconds;
  readonly retryAtUs: Microseconds;
}

export interface Outgoing {
  readonly file: Digest;
  readonly bytes: Uint8Array;
  readonly digest: Digest;
  readonly base: Digest;
}

export interface Incoming {
  readonly reassembly: Reassembly;
  readonly digest: Digest;
  base: Digest;
  asked: number;
  /** Up to this part all are on their way. */
  windowEnd: number;
  askAtUs: Microseconds;
  /** Once it is whole, while something else is waited for. */
  completeFile: Uint8Array | undefined;
  /** The peer's last head when a copy was asked for; each that arrives is another object. */
  headWhenAsked?: Head | undefined;
  /** Requests for the copy since the peer last answered one. */
  copyRequests?: number;
}

/** A commit that the peer was asked to make. */
export interface Proposal {
  readonly id: number;
  readonly candidate: Candidate;
  readonly request: Digest;
  readonly answerByUs: Microseconds;
  offerAtUs: Microseconds;
}

export interface Peer {
  isMember: boolean;
  /** This node is the coordinator: it makes the versions while both are members. */
  isLocalCoordinator: boolean;
  head: Head | undefined;
  /** The last refusal, until it accepts. */
  refusal: Problem | undefined;
}

export interface StoreState {
  readonly options: StoreOptions;
  condition: Condition;
  /** The newest version that is durable here. */
  current: LoadedVersion | undefined;
  unwritten?: Unwritten | undefined;
  readonly files: StoredFiles;
  /** Versions above the current one that may have existed. */
  skipped: number;
  rejected: Uint8Array | undefined;
  peer: Peer;
  /** The version that the peer was last known to have on its disk; it outlasts the membership. */
  lastAtPeer: Digest;
  currentPrecedence: PrecedenceFacts;
  precedenceSinceSync: PrecedenceFacts;
  waiting: QueuedCommit[];
  job: WriteJob | undefined;
  unacknowledged: UnacknowledgedCommit | undefined;
  proposal: Proposal | undefined;
  /** Of the peer's last requests: one that comes again is answered, not carried out. */
  readonly outcomes: Map<Digest, Outcome>;
  outgoing: { [purpose in Purpose]?: Outgoing };
  incoming: { [purpose in Purpose]?: Incoming };
  /** Version of which the peer was asked for a copy: to settle with, or because it lost and is not here. */
  wanted: Digest | undefined;
  nextId: number;
  /** Sync is tried again then, while the peers differ. */
  retryAtUs: Microseconds;
  tries: number;
  /** Parts sent in the second that began then. */
  sent: { sinceUs: Microseconds; parts: number };
}

/** One event being handled. */
export interface StoreStep {
  readonly state: StoreState;
  readonly nowUs: Microseconds;
  readonly effects: StoreEffect[];
}

/** For a commit to become durable, or to be refused. */
export const commitTimeUs = 30 * usPerSecond;
/** For the peer to confirm what is durable here. */
export const acknowledgeTimeUs = 5 * usPerSecond;
export const waitingMax = 8;
export const outcomesMax = 32;
export const quickRetryUs = 500 * usPerMs;
export const slowRetryUs = 10 * usPerSecond;
export const quickTries = 20;
export const never = Number.POSITIVE_INFINITY;

export function createState(options: StoreOptions, loaded: Loaded): StoreState {
  return {
    options,
    condition: loaded.condition,
    current: loaded.current,
    files: new Map(loaded.files),
    skipped: loaded.skipped,
    rejected: loaded.rejected,

    peer: { isMember: false, isLocalCoordinator: false, head: undefined, refusal: undefined },
    lastAtPeer: '',
    currentPrecedence: noPrecedence,
    precedenceSinceSync: noPrecedence,
    waiting: [],
    job: undefined,
    unacknowledged: undefined,
    proposal: undefined,
    outcomes: new Map(),
    outgoing: {},
    incoming: {},
    wanted: undefined,
    nextId: 1,
    retryAtUs: never,
    tries: 0,
    sent: { sinceUs: 0, parts: 0 },
  };
}

export function currentDigest(state: StoreState): Digest {
  return state.current?.entry.digest ?? '';
}

/** The version by which this node runs, and which tools read and change. */
export function activeVersion({
  current,
  unwritten,
}: Pick<StoreState, 'current' | 'unwritten'>): LoadedVersion | undefined {
  return unwritten?.version ?? current;
}

export function activeDigest(state: StoreState): Digest {
  return activeVersion(state)?.entry.digest ?? '';
}

/** Whether this node makes the versions that bring the nodes together: as the coordinator, or for one that cannot write. */
export function coordinates({ peer, unwritten }: StoreState): boolean {
  return unwritten === undefined && (peer.isLocalCoordinator || peer.refusal !== undefined);
}

export function numberingOf({ options, skipped }: StoreState): Numbering {
  return { parity: options.parity, skipped };
}

/** To a member only. */
export function send({ state, effects }: StoreStep, message: StoreMessage): void {
  if (state.peer.isMember) effects.push({ type: 'send', message });
}

export function report({ effects }: StoreStep, problem: Problem): void {
  effects.push({ type: 'report', problem });
}
