/** Lays out for the ownership gate what is known about one group. Derived anew for every question, never kept. */

import { byKey, derived } from '../../base/derived.ts';
import { createHeartbeat3Peer } from '../heartbeat3-state.ts';
import { type NodeState, needsProof, stageOf, waitsUntilUs } from '../state.ts';
import { digestDigits } from './crm-report.ts';
import type { OwnershipFacts } from './gate.ts';
import type { OwnershipRecord } from './ownership-record.ts';
import { isHeld } from './ownership-state.ts';
import { forgetGuardian, guardianVerdict } from './peer-guardian.ts';
import type { GroupStatement } from './report-state.ts';
import { mayRunUnmanagedAtPeer } from './unmanaged-at-peer.ts';

/** `isPromised`: on its way to the peer, which may start it on our word alone. */
export function factsFor(state: NodeState, record: OwnershipRecord, isPromised = false): OwnershipFacts {
  const { peer, options } = state;
  return {
    mayAct: stageOf(state) === 'member' && state.hostReady && !isPromised,
    ownState: record.ownership,
    withdrawnAtVersion: record.withdrawnAtVersion,
    ownerByUs: record.owner,
    self: options.self,
    sharedBy: record.isShared ? options.crm?.digest.slice(0, digestDigits) : undefined,
    confirmedStoppedBy: record.confirmedStoppedBy,
    peer: {
      presence: peer.presence,
      generation: peer.generation,
      fresh: peer.fresh,
      reportVersion: peer.report?.version ?? 0,
      ack: peer.report?.ack ?? 0,
      configuration: peer.report?.crm?.configuration,
      statement: peerStatementOf(state, record),
      failedStop: record.stopFailedAtPeer,
      mayRunUnmanaged: mayRunUnmanagedAtPeer(state, record),
      guardian: guardianVerdict(state, record),
      guardianIncarnation: peer.guardian?.incarnation ?? '',
      livesUnbelieved: livesUnbelieved(state),
      silentSinceUs: peer.silentSinceUs,
      deadtimeMs: peer.deadtimeMs === 0 ? options.deadtimeMs : peer.deadtimeMs,
      linkViewVersion: peer.linkViewVersion,
      fencingRequired: needsProof(state),
      proof: state.fencing.proof,
      initdeadPassed: state.nowUs >= waitsUntilUs(state),
    },
  };
}

/**
 * By the peer's last word it runs there, or may run: after a stop that failed, or both claim it. Nothing of it is started
 * any further here, not even a part of what runs (S9). What may run on both nodes is nobody's reason to wait.
 */
export function mayRunAtPeer(state: NodeState, record: OwnershipRecord): boolean {
  if (record.isShared) return false;
  return record.stopFailedAtPeer || isHeld(peerStatementOf(state, record)?.ownership ?? 'stopped');
}

/** What the peer last said of it, in its present generation. */
export function peerStatementOf(
  { peer }: NodeState,
  { key }: Pick<OwnershipRecord, 'key'>,
): GroupStatement | undefined {
  return peer.report === undefined ? undefined : statementsIn(peer.report.groups).get(key);
}

/** What a report says never changes, and is asked for each holding in every round. */
const statementsIn = derived(byKey<GroupStatement>);

/** Somebody who is refused has shown that he lives, or we are refused by a peer that does. */
export function livesUnbelieved({ peer, nowUs }: NodeState): boolean {
  return peer.refusedUntilUs !== undefined && nowUs < peer.refusedUntilUs;
}

/** After a pause or a rejoin: what the peer said before was said to somebody else. */
export function forgetPeerReports(state: NodeState): void {
  const { peer } = state;
  peer.report = undefined;
  peer.heartbeat3 = createHeartbeat3Peer();
  peer.latestReport = undefined;
  peer.fresh = false;
  peer.notReceivingSinceUs = undefined;
  forgetGuardian(state);
}
