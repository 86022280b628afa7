import type { Microseconds } from '../base/types.ts';
import type { GuardianHold } from '../transport/liveness/guardian-state.ts';
import type { ClassicPeer } from './heartbeat3-state.ts';
import { createClassicPeer } from './heartbeat3-state.ts';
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
  classic: ClassicPeer;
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
  overheard: Report | undefined;
  fresh: boolean;
  configurationDigest: string | undefined;
  /** The peer says it does not hear us, since. */
  deafSinceUs: Microseconds | undefined;
  /** When it last reported that, and for how long it has done so without gaps (membership/deafness.ts). */
  deafReportedUs: Microseconds;
  deafSteadilyUs: Microseconds;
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
    classic: createClassicPeer(),
    linkViewVersion: 0,
    lastHeardUs: 0,
    returnedUs: undefined,
    silentSinceUs: 0,
    deadtimeMs: 0,
    status: 'init',
    report: undefined,
    reportUs: 0,
    overheard: undefined,
    fresh: false,
    configurationDigest: undefined,
    deafSinceUs: undefined,
    deafReportedUs: 0,
    deafSteadilyUs: 0,
    failbackDue: false,
    guardian: undefined,
  };
}
