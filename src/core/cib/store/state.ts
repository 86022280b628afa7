/**
 * The state, events and effects of the configuration store, which keeps the versions of the CIB on disk and equal on
 * both nodes.
 *
 * The store is a pure state machine; store.ts is its entry point. It runs in the planner, the process that stores the
 * CIB and runs the scheduler. It handles one commit at a time. A new version is written to the ring (the files of the
 * last 64 versions) and then to cib.xml, as one `WriteJob`, and only then sent to the peer.
 *
 * While both nodes are members, one of them, the coordinator (Pacemaker's DC), creates all versions, and the other
 * sends it proposals, so the history is linear. Commits made during a partition are settled when the nodes meet again:
 * one side's version wins (divergence.ts). While the coordinator cannot write to its disk, its peer creates the
 * versions (unwritten.ts).
 */

import type { Problem, Result } from '../../base/result.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import type { StoredFiles } from './file-layout.ts';
import type { Condition, Loaded, LoadedVersion } from './load.ts';
import type { Head, Outcome, Purpose, StoreMessage } from './messages.ts';
import type { Reassembly } from './parts.ts';
import type { Numbering, Version } from './version.ts';
import type { TemporaryStep } from './version-file.ts';
import { type Digest, noPrecedence, type PrecedenceFacts, type Sha256, type VersionEntry } from './version-file.ts';

/** A document that a user or tool wants to commit. */
export interface Candidate {
  /**
   * A whole CIB without node status. Its version numbers are replaced, unless its admin_epoch is higher than the
   * current one.
   */
  readonly document: string;
  /** The digest of the version that it is based on, or the empty string for the first version. */
  readonly parent: Digest;
  readonly who: string;
  /** The wall-clock time, for display only. */
  readonly when: string;
  readonly tool: string;
  /** If true, the candidate may replace a cib.xml that another program wrote, or version files that are all damaged. */
  readonly adopts?: boolean;
  /**
   * If true and this is the first version, it keeps the document's own number. Both nodes then create the same version
   * from the same file.
   */
  readonly keepsVersion?: boolean;
  /** If set, the commit is reverted after this time unless it is confirmed. */
  readonly confirmWithinMs?: number;
  /** Set if this commit confirms or reverts a commit that awaits confirmation. */
  readonly resolvesUnconfirmed?: true;
  readonly temporaryStep?: TemporaryStep;
}

export interface Committed {
  readonly version: Version;
  readonly digest: Digest;
  /** The nodes that have the version on disk. For `here` and `peer`, `notice` gives the reason. */
  readonly where: 'both' | 'here' | 'peer';
  readonly notice?: Problem;
}

export type StoreEvent =
  | { readonly type: 'commit'; readonly id: number; readonly candidate: Candidate }
  /** The result of a `replace` or `remove` effect. */
  | { readonly type: 'written'; readonly id: number; readonly result: Result<void> }
  /**
   * The peer has joined, perhaps after a restart, or has left. `isLocalCoordinator` is true if this node is the
   * coordinator.
   */
  | { readonly type: 'peer'; readonly isMember: boolean; readonly isLocalCoordinator: boolean }
  /** The facts by which this node would win or lose a divergence: fencing, quorum and running resources. */
  | { readonly type: 'precedence'; readonly precedence: PrecedenceFacts }
  | { readonly type: 'message'; readonly message: StoreMessage }
  /** The result of a `read` effect. `bytes` is undefined if the file is missing or unreadable. */
  | { readonly type: 'read'; readonly digest: Digest; readonly bytes: Uint8Array | undefined }
  /** The time that `dueUs` returned has come. */
  | { readonly type: 'tick' };

export type StoreEffect =
  /** Replace a file atomically, and send `written` once it is durable. Only one write is in progress at a time. */
  | { readonly type: 'replace'; readonly id: number; readonly name: string; readonly bytes: Uint8Array }
  | { readonly type: 'remove'; readonly id: number; readonly name: string }
  /** Read the file of this version for the peer, and send `read`. */
  | { readonly type: 'read'; readonly name: string; readonly digest: Digest }
  | { readonly type: 'send'; readonly message: StoreMessage }
  | { readonly type: 'answer'; readonly id: number; readonly result: Result<Committed> }
  /** This version is now active, and is on this node's disk. */
  | { readonly type: 'changed'; readonly version: Version; readonly digest: Digest; readonly document: Uint8Array }
  /** This version is now active, but is only on the peer's disk. `changed` follows when it has been written here. */
  | { readonly type: 'unwritten'; readonly version: Version; readonly digest: Digest; readonly document: Uint8Array }
  | { readonly type: 'report'; readonly problem: Problem };

export interface StoreOptions {
  readonly node: string;
  /**
   * The parity of the epochs that this node creates. It is 0 on one node and 1 on the other, so that commits on both
   * sides of a partition never get the same number.
   */
  readonly parity: 0 | 1;
  readonly sha256: Sha256;
}

/** The party that waits for the result of a commit: a local client, or the peer that proposed it. */
export type Requester =
  | { readonly from: 'here'; readonly id: number }
  | { readonly from: 'peer'; readonly request: Digest; readonly node: string };

export interface QueuedCommit {
  readonly candidate: Candidate;
  readonly requester: Requester;
  readonly answerByUs: Microseconds;
  /** Set if the coordinator could not write this commit, so this node creates the version. */
  readonly isHandedBack?: true;
}

/** A commit that is on this node's disk and waits for the peer's acknowledgement. */
export interface UnacknowledgedCommit {
  readonly requester: Requester | undefined;
  readonly version: Version;
  readonly digest: Digest;
  readonly answerByUs: Microseconds;
}

export interface Write {
  readonly name: string;
  /** The new contents, or undefined to remove the file. */
  readonly bytes: Uint8Array | undefined;
  /** The entry of the version in the file, for the files that `StoredFiles` tracks. */
  readonly entry: VersionEntry | undefined;
  /** If true, a failure of this write fails the job. Otherwise it is only reported. */
  readonly isRequired: boolean;
}

/**
 * What a job writes: a new version (`commit`), the peer's version (`accept`), the peer's version again after a failed
 * write (`catch-up`), the winner of a divergence (`settle`), or the current version over damaged files (`repair`).
 */
export type JobPurpose =
  | { readonly kind: 'commit'; requester: Requester | undefined; readonly answerByUs: Microseconds }
  | { readonly kind: 'accept' }
  | { readonly kind: 'catch-up' }
  | { readonly kind: 'settle' }
  | { readonly kind: 'repair' };

/** The sequence of writes that stores one version. No other job starts until it has ended. */
export interface WriteJob {
  readonly purpose: JobPurpose;
  /** The version that is current after the job. */
  readonly next: LoadedVersion;
  /** Other versions to store with it, so that a user can go back to them. */
  readonly versionsToKeep: readonly LoadedVersion[];
  readonly writes: Write[];
  /** The index of the write in progress. */
  at: number;
  /** The ID of the effect in progress. */
  id: number;
  /** The problem of a failed write. It is set while that file is being removed again. */
  failed: Problem | undefined;
}

/** A version from the peer that is active on this node although it could not be written to disk. */
export interface Unwritten {
  readonly version: LoadedVersion;
  readonly versionsToKeep: readonly LoadedVersion[];
  /** The reason why the last write failed. */
  readonly problem: Problem;
  readonly delayUs: Microseconds;
  readonly retryAtUs: Microseconds;
}

/**
 * A version file that is being sent. `file` is the digest of the whole file, `digest` that of the version in it, and
 * `base` the receiver's current version as far as the sender knows.
 */
export interface Outgoing {
  readonly file: Digest;
  readonly bytes: Uint8Array;
  readonly digest: Digest;
  readonly base: Digest;
}

/** A version file that is being received. `digest` and `base` are as in `Outgoing`. */
export interface Incoming {
  readonly reassembly: Reassembly;
  readonly digest: Digest;
  base: Digest;
  /** The number of requests that brought nothing: for missing parts, or for a copy once the file is complete. */
  asked: number;
  /** The number of the last part that has been requested. */
  windowEnd: number;
  askAtUs: Microseconds;
  /** The file, once all its parts have arrived. It stays here while it waits for a write job or a copy. */
  completeFile: Uint8Array | undefined;
  /** Whether the peer has answered the last request for a copy with its head. */
  isAnswered?: boolean;
  /** The number of requests for the copy since the peer last answered. */
  copyRequests?: number;
  /** The copies whose transfer has ended. One that the peer could not supply is undefined. */
  copies?: Map<Digest, LoadedVersion | undefined>;
}

/** A commit that this node has asked the coordinator to make. */
export interface Proposal {
  readonly id: number;
  readonly candidate: Candidate;
  readonly request: Digest;
  readonly answerByUs: Microseconds;
  offerAtUs: Microseconds;
}

export interface Peer {
  isMember: boolean;
  /** Whether this node is the coordinator, which creates the versions while both nodes are members. */
  isLocalCoordinator: boolean;
  /** The latest summary of the peer's version history, if one has arrived. */
  head: Head | undefined;
  /** The peer's last refusal to store a version. It is cleared when the peer accepts one. */
  refusal: Problem | undefined;
}

export interface StoreState {
  readonly options: StoreOptions;
  /** Whether there is a valid version (`loaded`), and if not, why: `empty`, a `foreign` cib.xml, or `unreadable`. */
  condition: Condition;
  /** The newest version on this node's disk. */
  current: LoadedVersion | undefined;
  unwritten?: Unwritten | undefined;
  /** The valid version files on disk by name, except cib.xml. */
  readonly files: StoredFiles;
  /** The number of versions above the current one that may have existed, in damaged files or failed writes. */
  skipped: number;
  /** The contents of a cib.xml that was not a valid version file, until it has been saved as cib.xml.rejected. */
  rejected: Uint8Array | undefined;
  peer: Peer;
  /** The last version that the peer was known to have on disk. It is kept when the peer leaves. */
  lastAtPeer: Digest;
  currentPrecedence: PrecedenceFacts;
  /** The highest values of `currentPrecedence` since the nodes last had the same version. */
  precedenceSinceSync: PrecedenceFacts;
  waiting: QueuedCommit[];
  job: WriteJob | undefined;
  unacknowledged: UnacknowledgedCommit | undefined;
  proposal: Proposal | undefined;
  /**
   * The results of the peer's recent proposals. A repeated proposal gets the same answer, and is not committed again.
   */
  readonly outcomes: Map<Digest, Outcome>;
  /** The transfers in progress, by purpose: a new `version`, a `proposal` to commit, or a requested `copy`. */
  outgoing: { [purpose in Purpose]?: Outgoing };
  incoming: { [purpose in Purpose]?: Incoming };
  /**
   * The version of which a copy was requested from the peer, to settle a divergence or to keep it with a new version.
   */
  wanted: Digest | undefined;
  /** The ID for the next `replace` or `remove` effect. */
  nextId: number;
  /** The time of the next attempt to synchronize, while the nodes differ. */
  retryAtUs: Microseconds;
  /** The number of those attempts so far, which selects the pause before the next. */
  tries: number;
  /** The number of parts sent in the second that began at `sinceUs`, for the rate limit. */
  sent: { sinceUs: Microseconds; parts: number };
}

/** The context for handling one event: the state, the time, and the effects so far. */
export interface StoreStep {
  readonly state: StoreState;
  readonly nowUs: Microseconds;
  readonly effects: StoreEffect[];
}

/** The time within which a commit must be written or refused. */
export const commitTimeUs = 30 * usPerSecond;
/** The time for which a written commit waits for the peer's acknowledgement. */
export const acknowledgeTimeUs = 5 * usPerSecond;
/** The maximum number of queued commits. */
export const waitingMax = 8;
/** The number of results that `StoreState.outcomes` keeps. */
export const outcomesMax = 32;
/** The pause between the first `quickTries` attempts to synchronize. Later attempts use `slowRetryUs`. */
export const quickRetryUs = 500 * usPerMs;
export const slowRetryUs = 10 * usPerSecond;
export const quickTries = 20;
/** The due time of a timer that is not set. */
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

/**
 * Returns the version that this node runs by, and that tools read and change. It may not be on this node's disk yet.
 */
export function activeVersion({
  current,
  unwritten,
}: Pick<StoreState, 'current' | 'unwritten'>): LoadedVersion | undefined {
  return unwritten?.version ?? current;
}

export function activeDigest(state: StoreState): Digest {
  return activeVersion(state)?.entry.digest ?? '';
}

/**
 * Returns whether this node creates the versions that bring the nodes into sync. That is the coordinator, or its peer
 * if the coordinator cannot write.
 */
export function coordinates({ peer, unwritten }: StoreState): boolean {
  return unwritten === undefined && (peer.isLocalCoordinator || peer.refusal !== undefined);
}

export function numberingOf({ options, skipped }: StoreState): Numbering {
  return { parity: options.parity, skipped };
}

/** Sends a message to the peer, if it is a member. */
export function send({ state, effects }: StoreStep, message: StoreMessage): void {
  if (state.peer.isMember) effects.push({ type: 'send', message });
}

export function report({ effects }: StoreStep, problem: Problem): void {
  effects.push({ type: 'report', problem });
}
