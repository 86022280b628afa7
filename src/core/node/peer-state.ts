import type { Microseconds } from '../base/types.ts';
import type { GuardianHold } from '../transport/liveness/guardian-state.ts';
import type { Heartbeat3Peer } from './heartbeat3-state.ts';
import { createHeartbeat3Peer } from './heartbeat3-state.ts';
import type { Report } from './ownership/report-state.ts';
export interface GuardianStatement {
  readonly generation: number;
  readonly incarnation: string;
  /** Not a recording: what it has let go of may be started. */
  readonly certain: boolean;
  readonly holds: readonly GuardianHold[];
  readonly heardUs: Microseconds;
  readonly untilUs: Microseconds;
}

export type GuardianVerdict = 'stopped' | 'stopping' | 'stopFailed' | 'unknown';

export interface PeerState {
  presence: 'never' | 'up' | 'silent' | 'left';
  generation: number;
  uuid: string;
  product: 'pairbeat' | 'heartbeat' | 'unknown';
  /** What a real Heartbeat has said; without meaning beside a Pairbeat node. */
  heartbeat3: Heartbeat3Peer;
  linkViewVersion: number;
  lastHeardUs: Microseconds;
  /** When it said `returning` after silence; used to settle a split. */
  returnedUs: Microseconds | undefined;
  silentSinceUs: Microseconds;
  deadtimeMs: number;
  status: string;
  report: Report | undefined;
  reportUs: Microseconds;
  /** Its last report, also one that was not written for us: good enough to give way to, never to start on. */
  latestReport: Report | undefined;
  fresh: boolean;
  configurationDigest: string | undefined;
  /** The peer says it does not hear us, since. */
  notReceivingSinceUs: Microseconds | undefined;
  /** When it last reported that, and for how long it has done so without gaps (core/node/membership/one-way-link.ts). */
  notReceivingReportedUs: Microseconds;
  notReceivingForUs: Microseconds;
  /** It has come back in a new generation and its groups may go home (auto_failback). */
  failbackDue: boolean;
  /** It lives but is refused as old, or refuses us; until then nothing is started on its silence. */
  refusedUntilUs?: Microseconds | undefined;
  /** Its daemon is gone, and this is what its guardian said last. */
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
