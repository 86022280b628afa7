/**
 * The ownership gate. Nothing in Pairbeat can start a resource except through `authorizeStart`, and that demands
 * evidence that the other node does not run it, freshly derived here from facts, not from what a manager believes
 * (S2). The safety argument, step by step, is docs/internals/safety.md.
 *
 * With the other node in contact, the evidence rests on three rules:
 * 1. The owner may start a group that the peer's report does not hold; the other node only one that the peer offers.
 * 2. A report counts only if the peer wrote it knowing our present incarnation (`fresh`).
 * 3. After an offer of our own was withdrawn, only a report that acknowledges the withdrawal counts: until then the
 *    peer may be starting on the strength of the offer.
 *
 * What may run on both nodes at once (an instance of a clone) needs none of this where both go by the configuration that says
 * so. Whoever goes by another one has taken that back, which rule 3 covers like an offer.
 */

import { assert } from '../../base/assert.ts';
import { failure, type Result, success } from '../../base/result.ts';
import type { Microseconds, NodeName } from '../../base/types.ts';
import type { Operation } from '../agents.ts';
import type { NodeEffect } from '../effects.ts';
import type { FenceProof, FirstEvidence, StartEvidence } from '../evidence.ts';
import type { GuardianVerdict } from '../peer-state.ts';
import { isHeld, isOffered, type OwnershipState } from './ownership-state.ts';
import { encodeOwnership } from './state-letters.ts';

/** What the gate looks at for one group. Filled by node.ts from membership and reports. */
export interface OwnershipFacts {
  readonly mayAct: boolean;
  readonly ownState: OwnershipState;
  /** Report version with which this node's last offer of the group was withdrawn; 0 when it never offered. */
  readonly withdrawnAtVersion: number;
  readonly ownerByUs: NodeName;
  readonly self: NodeName;
  /** By the configuration of this node it may run on both at once; the name of that configuration. */
  readonly sharedBy?: string | undefined;
  readonly peer: PeerFacts;
  /** Who has said that the peer does not run this group any more, although its last word was "stop failed". */
  readonly confirmedStoppedBy: string | undefined;
}

export interface PeerFacts {
  readonly presence: 'never' | 'up' | 'silent' | 'left';
  readonly generation: number;
  readonly fresh: boolean;
  readonly reportVersion: number;
  readonly ack: number;
  /** The configuration of the cluster that it said last to this incarnation. */
  readonly configuration?: string | undefined;
  /** `undefined`: the peer does not list the group. */
  readonly statement: { readonly ownership: OwnershipState; readonly owner: string } | undefined;
  /** The last that any incarnation of the peer said of the group was that its stop had failed. */
  readonly failedStop: boolean;
  /** The absent peer last held the group as an unmanaged resource, which outlives its daemon. */
  readonly mayRunUnmanaged?: boolean;
  /** By the word of the guardian of its dead daemon, if that still counts. */
  readonly guardian: GuardianVerdict;
  readonly guardianIncarnation: string;
  /** Somebody who is refused as old has shown that he is alive, or the peer refuses us: it is not dead. */
  readonly livesUnbelieved?: boolean;
  readonly silentSinceUs: Microseconds;
  readonly deadtimeMs: number;
  readonly linkViewVersion: number;
  readonly initdeadPassed: boolean;
  /** The administrator has configured fencing: silence alone permits nothing. */
  readonly fencingRequired: boolean;
  readonly proof: FenceProof | undefined;
}

/** The only constructor of a start operation. */
export function authorizeStart(operation: Operation, evidence: StartEvidence | undefined): NodeEffect {
  assert(evidence !== undefined, `S2: start of ${operation.group} without evidence`);
  const permitted = evidence.kind === 'migration' ? 'migrate_from' : 'start';
  assert(operation.action === permitted, 'the ownership gate authorizes starts');
  return { type: 'operation', operation, evidence };
}

/** Evidence for starting the group now, or why there is none. */
export function evidenceFor(facts: OwnershipFacts): Result<StartEvidence> {
  if (!facts.mayAct) return failure('start-refused-not-member');
  if (facts.ownState !== 'stopped')
    return failure('start-refused-not-stopped-here', { letter: encodeOwnership(facts.ownState) });
  if (isSharedByBoth(facts)) return success({ kind: 'shared', configuration: facts.sharedBy! });
  if (facts.peer.livesUnbelieved === true && facts.peer.presence !== 'up') return failure('start-refused-peer-refused');
  if (facts.peer.mayRunUnmanaged === true) return fromProof(facts) ?? failure('start-refused-unmanaged-at-peer');
  switch (facts.peer.presence) {
    case 'up':
      return fromReport(facts);
    case 'left':
      return blockedByFailedStop(facts) ?? success({ kind: 'peerShutDown', peerGeneration: facts.peer.generation });
    case 'silent':
      return fromProof(facts) ?? fromGuardian(facts) ?? withoutProof(facts, true);
    case 'never':
      return fromProof(facts) ?? fromGuardian(facts) ?? withoutProof(facts, false);
  }
}

/** By the last that the peer said, also when it has fallen silent: it cannot begin to go by another one without being read. */
const isSharedByBoth = ({ sharedBy, peer }: OwnershipFacts): boolean =>
  sharedBy !== undefined && peer.fresh && peer.configuration === sharedBy;

/**
 * Evidence for keeping a group that was found running here when the daemon started. Every report of this incarnation has held
 * it, so the peer cannot have started it on any of them; one that knows this incarnation and does not hold the group says that
 * nobody else runs it, whoever owns it. `ownsNothing`: the other node reads no reports, and goes by who owns what.
 */
export function evidenceForFound(facts: OwnershipFacts, readsReports: boolean): Result<StartEvidence> {
  assert(facts.ownState === 'unknown', 'what was found is held until it is decided');
  const { self, peer } = facts;
  const { statement } = peer;
  const countsAsOwner = readsReports && statement !== undefined;
  const evidence = evidenceFor({
    ...facts,
    ownState: 'stopped',
    ...(countsAsOwner ? { ownerByUs: self, peer: { ...peer, statement: { ...statement, owner: self } } } : {}),
  });
  if (!evidence.ok || evidence.value.kind !== 'peerConfirmedStopped') return evidence;
  return success({ ...evidence.value, found: true });
}

/** For taking in what the peer has sent over while it runs. Nothing else is permitted by that letter. */
export function evidenceForArrival({ mayAct, ownState, peer }: OwnershipFacts): Result<StartEvidence> {
  if (!mayAct) return failure('start-refused-not-member');
  if (ownState !== 'stopped') return failure('start-refused-not-stopped-here', { letter: encodeOwnership(ownState) });
  if (peer.presence !== 'up' || !peer.fresh) return failure('start-refused-no-fresh-report');
  if (peer.statement?.ownership !== 'migrated')
    return failure('start-refused-not-offered', {
      letter: peer.statement === undefined ? '' : encodeOwnership(peer.statement.ownership),
    });
  return success({ kind: 'migration', peerGeneration: peer.generation, reportVersion: peer.reportVersion });
}

/** The peer is off: by its fence device, or by the operator who has been there. */
function fromProof({ peer }: OwnershipFacts): Result<StartEvidence> | undefined {
  const { proof } = peer;
  if (proof === undefined) return undefined;
  // It speaks of one incarnation. Where none was heard by this process, it is the last one that was heard at all.
  if (peer.presence === 'silent' && proof.peerGeneration !== peer.generation) return undefined;
  if (proof.by === 'operator') return success({ kind: 'operator', who: proof.name });
  assert(proof.action !== 'word', 'S8: a device has acted');
  const { action, verified, peerGeneration, requestedUs, confirmedUs } = proof;
  return success({
    kind: 'peerFenced',
    device: proof.name,
    action,
    verified,
    peerGeneration,
    requestedUs,
    confirmedUs,
  });
}

/** Its word is a proof like that of a peer that has left, and a reason to wait as long as it goes on being said. */
function fromGuardian({ peer }: OwnershipFacts): Result<StartEvidence> | undefined {
  if (peer.guardian === 'stopping') return failure('start-refused-peer-still-stopping');
  if (peer.guardian !== 'stopped') return undefined;
  return success({
    kind: 'guardianStopped',
    peerGeneration: peer.generation,
    incarnation: peer.guardianIncarnation,
  });
}

/** S8: with fencing configured there is no other way than a proof, and a failed attempt is none. */
function withoutProof(facts: OwnershipFacts, peerSeen: boolean): Result<StartEvidence> {
  const { peer } = facts;
  if (!peerSeen && !peer.initdeadPassed) return failure('start-refused-peer-not-seen');
  if (peer.fencingRequired) return failure('start-refused-peer-not-fenced');
  return blockedByFailedStop(facts) ?? success(unprotected(peer, peerSeen));
}

/**
 * Evidence for starting a part of a group that this node has not let go of. Since the first start every report of this
 * node has said so, and the peer may start nothing that a report of ours holds: what was true then is true now. That ends
 * with an incarnation (own pause, guardian), which makes the group `unknown` and is never seen here.
 */
export function evidenceForPart(
  ownState: OwnershipState,
  held: { readonly sinceUs: Microseconds; readonly first: StartEvidence | undefined },
): StartEvidence {
  assert(ownState === 'starting', 'a group that is changed in place has been held all along');
  return { kind: 'heldHere', sinceUs: held.sinceUs, first: firstKind(held.first) };
}

function firstKind(evidence: StartEvidence | undefined): FirstEvidence {
  if (evidence === undefined) return 'adopted';
  return evidence.kind === 'heldHere' ? evidence.first : evidence.kind;
}

/** The owner of a group when the two haresources files disagree: the same answer on both sides. */
export function effectiveOwner(ownerByUs: string, ownerByPeer: string | undefined): string {
  return ownerByPeer === undefined || ownerByUs < ownerByPeer ? ownerByUs : ownerByPeer;
}

function fromReport(facts: OwnershipFacts): Result<StartEvidence> {
  const { peer } = facts;
  if (!peer.fresh) return failure('start-refused-no-fresh-report');
  if (peer.ack < facts.withdrawnAtVersion) return failure('start-refused-withdrawal-not-seen');
  // Its haresources has no such group: it may run the same address or service as part of another one.
  if (peer.statement === undefined) return failure('start-refused-unknown-to-peer');
  const { ownership } = peer.statement;
  const letter = encodeOwnership(ownership);
  if (isHeld(ownership)) return failure('start-refused-held-by-peer', { letter });
  const isOwner = effectiveOwner(facts.ownerByUs, peer.statement.owner) === facts.self;
  if (!isOwner && !isOffered(ownership)) return failure('start-refused-not-offered', { letter });
  return success({
    kind: 'peerConfirmedStopped',
    peerGeneration: peer.generation,
    reportVersion: peer.reportVersion,
    letter,
  });
}

/** S9: the peer's last word was that it could not stop the group. Only an operator can say that it is off. */
function blockedByFailedStop(facts: OwnershipFacts): Result<StartEvidence> | undefined {
  if (!facts.peer.failedStop) return undefined;
  if (facts.confirmedStoppedBy !== undefined) return success({ kind: 'operator', who: facts.confirmedStoppedBy });
  return failure('start-refused-failed-stop-at-peer');
}

function unprotected(peer: PeerFacts, peerSeen: boolean): StartEvidence {
  const { silentSinceUs, deadtimeMs, linkViewVersion } = peer;
  return { kind: 'unprotected', peerSeen, silentSinceUs, deadtimeMs, linkViewVersion };
}
