/**
 * The node's knowledge of a peer that runs Heartbeat 3, as part of `NodeState`. The files in haresources/heartbeat3
 * maintain it.
 *
 * Heartbeat sends no report per group. It claims whole classes: its own groups (`local`), the other node's (`foreign`),
 * both or none. Here `ours` are the groups that haresources assigns to this node, and `theirs` those of the peer. See
 * docs/internals/heartbeat-interop.md for the safety argument.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 *
 * A claim is Heartbeat's `resource` message; it is stable if the sender is not starting or stopping anything.
 * `reqnodes` asks for the node list, `starting` asks for a claim, and `done` ends one side's part of a handover. In the
 * comments below, "it" is the peer. Legacy failback is `auto_failback legacy`: there are no claims, and a node asks for
 * each of its groups with `ip-request`.
 */

import type { Microseconds } from '../base/types.ts';

export type ResourceClass = 'ours' | 'theirs';
export type ClassFlags = Readonly<Record<ResourceClass, boolean>>;

export const noClass: ClassFlags = { ours: false, theirs: false };

export interface Heartbeat3Peer {
  /**
   * The sequence number of its reply to our current incarnation's `reqnodes`. It sent every later message knowing this
   * incarnation.
   */
  knowsUsSince: number | undefined;
  /** When this node first sent `reqnodes`; `nodesAskedUs` is the last time. */
  firstAskedUs: Microseconds | undefined;
  nodesAskedUs: Microseconds | undefined;
  /** When this node last sent `starting`, and whether either node has sent it. No classes are claimed before that. */
  startingSentUs: Microseconds | undefined;
  introduced: boolean;
  /**
   * Since when this node, as a member, has lacked a stable claim of the peer. If that lasts, it sends `starting` to ask
   * for one.
   */
  doubtSinceUs: Microseconds | undefined;
  /** Since when neither node has held the peer's own class, or when this node last requested it. */
  orphanedSinceUs: Microseconds | undefined;
  /**
   * The sequence number of its `starting`. If it knew us when it sent that, it waits for our claim before it starts
   * anything.
   */
  startedSequence: number;
  /**
   * Its last claim, and the sequence number of that message. The number is 0 if it has made none in this generation.
   */
  held: ClassFlags;
  stable: boolean;
  claimSequence: number;
  /** The classes that it has withdrawn in an unstable claim. It may still be stopping them. */
  releasing: ClassFlags;
  /** The classes that we have handed over with `done` and that it has not claimed yet. Only the peer may start them. */
  handed: ClassFlags;
  /** It has agreed to a handover and awaits our `done`. Until then it ignores all other handovers. */
  waitsForDone: boolean;
  /** When it first claimed our groups, and whether it is known to have finished starting them. */
  metUs: Microseconds | undefined;
  takenOver: boolean;
  /** When it reported the end of its takeover (`mach_down`). */
  takenOverUs?: Microseconds | undefined;
  /**
   * The sequence number of the `done` with which it finished taking a class. Only a stable claim with a higher number
   * clears `handed`.
   */
  takenSequence: number | undefined;
  /** The classes that it has handed to us with `done`, until we have taken them. */
  offered: ClassFlags;
  /** It has begun to shut down. */
  leaving: boolean;
  /** When it declared this node dead, although we receive its messages. */
  declaredUsDeadUs: Microseconds | undefined;
  /** Legacy failback: our groups that it has confirmed not to run, in the current generations of both nodes. */
  released: ReadonlySet<string>;
  /** Legacy failback: when this node last requested its groups. */
  requestedUs: Microseconds | undefined;
  /**
   * Legacy failback: the groups that it has requested, each with whether this node held it at the time. The reply
   * reports that in its field `weown`.
   */
  wanted: ReadonlyMap<string, boolean>;
  /** The groups whose failed start has already made this node offer their class. */
  triedToGive: ReadonlySet<string>;
}

export function createHeartbeat3Peer(): Heartbeat3Peer {
  return {
    knowsUsSince: undefined,
    firstAskedUs: undefined,
    nodesAskedUs: undefined,
    startingSentUs: undefined,
    introduced: false,
    doubtSinceUs: undefined,
    orphanedSinceUs: undefined,
    startedSequence: 0,
    held: noClass,
    stable: false,
    claimSequence: 0,
    releasing: noClass,
    handed: noClass,
    waitsForDone: false,
    metUs: undefined,
    takenOver: false,
    takenSequence: undefined,
    offered: noClass,
    leaving: false,
    declaredUsDeadUs: undefined,
    released: new Set(),
    requestedUs: undefined,
    wanted: new Map(),
    triedToGive: new Set(),
  };
}

/** If the peer declared this node dead during a silence, it reports that within this time after contact resumes. */
export const declarationGraceMs = 1000;
