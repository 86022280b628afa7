/**
 * The node machine's knowledge of its peer, as part of `NodeState`: presence, incarnation, last ownership report, and
 * its guardian's last report. membership/membership.ts updates it from the transport's events, and the ownership gate
 * reads it. The transport keeps its own record of the peer (`TransportPeer`).
 *
 * Terms:
 * - The node machine is the daemon's pure state machine, which takes events and returns effects.
 * - A report holds the group states that a node sends in every keepalive.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 */
import type { Microseconds } from '../base/types.ts';
import type { GuardianHold } from '../transport/liveness/guardian-state.ts';
import type { Heartbeat3Peer } from './heartbeat3-state.ts';
import { createHeartbeat3Peer } from './heartbeat3-state.ts';
import type { Report } from './ownership/report-state.ts';
/** A report of the peer's guardian. `incarnation` is the random name of the daemon's run that has ended. */
export interface GuardianStatement {
  readonly generation: number;
  readonly incarnation: string;
  /** The report cannot be a replay, so the groups that the guardian has stopped may be started. */
  readonly certain: boolean;
  /** The groups that the guardian has not stopped yet. The report is valid until `untilUs`. */
  readonly holds: readonly GuardianHold[];
  readonly heardUs: Microseconds;
  readonly untilUs: Microseconds;
}

/** What the guardian's report says about one group. */
export type GuardianVerdict = 'stopped' | 'stopping' | 'stopFailed' | 'unknown';

export interface PeerState {
  /** `never`: not heard by this incarnation. `silent`: its deadtime has expired. `left`: it has shut down cleanly. */
  presence: 'never' | 'up' | 'silent' | 'left';
  /** The generation of the peer's accepted incarnation, or 0 before the first contact. */
  generation: number;
  uuid: string;
  product: 'pairbeat' | 'heartbeat' | 'unknown';
  /** The claims of a Heartbeat 3 peer. Unused if the peer runs Pairbeat. */
  heartbeat3: Heartbeat3Peer;
  /** The transport's count of changes in the peer's liveness, by which an outdated event is recognized. */
  linkViewVersion: number;
  lastHeardUs: Microseconds;
  /** When the peer returned after a silence. The resolution of a split brain uses it. */
  returnedUs: Microseconds | undefined;
  silentSinceUs: Microseconds;
  /** When the peer last shut down, unless this node was shutting down too. */
  departedUs?: Microseconds | undefined;
  /** The deadtime that the peer advertises, or 0 while it is unknown. */
  deadtimeMs: number;
  /** The incarnation that has said that it runs on a physical host (fencing/device-wait.ts). */
  physicalIncarnation?: string | undefined;
  /** The peer's status as Heartbeat names it, such as `up` or `active`. */
  status: string;
  /** The last accepted report, and when it was last received. */
  report: Report | undefined;
  reportUs: Microseconds;
  /**
   * The peer's newest report, even if it was not written for our incarnation. That is enough to make this node give up
   * a group that both run, but never to start one.
   */
  latestReport: Report | undefined;
  /** Whether `report` is current: written for our incarnation, and received since the last silence. */
  fresh: boolean;
  /** The digest of the peer's configuration, which shows whether it differs from ours. */
  configurationDigest: string | undefined;
  /** Since when the peer has reported that it does not receive our packets. */
  notReceivingSinceUs: Microseconds | undefined;
  /** When it last reported that, and for how long it has done so without gaps (membership/one-way-link.ts). */
  notReceivingReportedUs: Microseconds;
  notReceivingForUs: Microseconds;
  /** The peer has (re)joined, so auto_failback may return its groups to it. */
  failbackDue: boolean;
  /** After a restart of this daemon, a peer that is first heard before this time has not been away. */
  expectedUntilUs?: Microseconds;
  /** Until this time, the failback with which an older release answers that restart is refused. */
  refusesFailbackUntilUs?: Microseconds;
  /**
   * Until this time the peer counts as alive although one node rejects the other's generation as outdated, as after a
   * restore from backup. Its silence then permits no start.
   */
  refusedUntilUs?: Microseconds | undefined;
  /** The last report of the peer's guardian, after the peer's daemon has gone. */
  guardian: GuardianStatement | undefined;
}

export function unknownPeer(): PeerState {
  return {
    presence: 'never',
    generation: 0,
    uuid: '',
    product: 'unknown',
    heartbeat3: createHeartbeat3Peer(),
    linkViewVersion: 0,
    lastHeardUs: 0,
    returnedUs: undefined,
    silentSinceUs: 0,
    deadtimeMs: 0,
    status: 'init',
    report: undefined,
    reportUs: 0,
    latestReport: undefined,
    fresh: false,
    configurationDigest: undefined,
    notReceivingSinceUs: undefined,
    notReceivingReportedUs: 0,
    notReceivingForUs: 0,
    failbackDue: false,
    guardian: undefined,
  };
}
