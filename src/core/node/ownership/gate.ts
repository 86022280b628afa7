/**
 * The ownership gate, which keeps a resource from running on both nodes. Every start and promotion needs a `Permit`,
 * which only the `permit...` functions of this file issue. They demand evidence that the peer does not run the resource
 * (S2, evidence), and derive it from current facts (facts.ts, groups/start-facts.ts), whatever the scheduler or a
 * handover wants. docs/internals/safety.md has the full argument.
 *
 * While the peer is in contact, the evidence depends on three rules:
 * 1. The owner of a group may start it if the peer's report does not hold it. The other node may start it only if the
 *    peer offers it.
 * 2. A report counts only if the peer wrote it knowing our current incarnation (`fresh`).
 * 3. After we withdraw an offer, only a report that acknowledges the withdrawal counts. Until then the peer may be
 *    starting the group because of the offer.
 *
 * A group that may run on both nodes, such as a clone instance, needs none of this while both nodes have the same
 * configuration. If a new configuration ends the sharing, rule 3 covers that like a withdrawn offer.
 */

import { assert } from '../../base/assert.ts';
import { failure, type Result, success } from '../../base/result.ts';
import type { Microseconds, NodeName } from '../../base/types.ts';
import type { Operation, StartAction } from '../agents.ts';
import type { NodeEffect } from '../effects.ts';
import type { FenceProof, FirstEvidence, Permit, PermitPurpose, StartEvidence } from '../evidence.ts';
import type { GuardianVerdict } from '../peer-state.ts';
import { isHeld, isOffered, type OwnershipState } from './ownership-state.ts';
import { encodeOwnership } from './state-letters.ts';

/** The facts from which the gate decides on one group. `factsFor` (facts.ts) collects them. */
export interface OwnershipFacts {
  /**
   * Whether this node may start anything: it is a member, can run agents, has not promised the group to the peer, and
   * has a lease if the pair has a witness.
   */
  readonly mayAct: boolean;
  readonly ownState: OwnershipState;
  /** The version of our report that withdrew the last offer of the group, or 0 if there was none. */
  readonly withdrawnAtVersion: number;
  /**
   * The group's owner according to this node: the node that haresources names, or in crm mode the one that runs the
   * plan.
   */
  readonly ownerByUs: NodeName;
  readonly self: NodeName;
  /** If the group may run on both nodes, the digest of our configuration that says so. */
  readonly sharedBy?: string | undefined;
  readonly peer: PeerFacts;
  /**
   * The administrator who confirmed that the group has stopped on the peer, although the peer last reported a failed
   * stop.
   */
  readonly confirmedStoppedBy: string | undefined;
}

export interface PeerFacts {
  /** `never`: not heard by this incarnation. `silent`: its deadtime has expired. `left`: it has shut down cleanly. */
  readonly presence: 'never' | 'up' | 'silent' | 'left';
  readonly generation: number;
  readonly fresh: boolean;
  readonly reportVersion: number;
  /** The highest version of our report that the peer has acknowledged. */
  readonly ack: number;
  /** The configuration digest that the peer last reported to this incarnation. */
  readonly configuration?: string | undefined;
  /** The peer's statement about the group, or `undefined` if it does not list the group. */
  readonly statement: { readonly ownership: OwnershipState; readonly owner: string } | undefined;
  /** Whether the last statement of any incarnation of the peer was that the group's stop had failed. */
  readonly failedStop: boolean;
  /** Whether the absent peer last held the group as an unmanaged resource, which outlives its daemon. */
  readonly mayRunUnmanaged?: boolean;
  /** What the guardian of the peer's dead daemon has reported about the group, if that is still valid. */
  readonly guardian: GuardianVerdict;
  /** The random ID by which the guardian names that daemon's incarnation. It is only recorded in the evidence. */
  readonly guardianIncarnation: string;
  /**
   * Whether the peer is known to be alive although one node rejects the other's generation as outdated, for example
   * after a restore from backup.
   */
  readonly isStalePeerAlive?: boolean;
  readonly silentSinceUs: Microseconds;
  readonly deadtimeMs: number;
  /** The transport's count of changes in the peer's liveness. It is only recorded in the evidence. */
  readonly linkViewVersion: number;
  readonly initdeadPassed: boolean;
  /** Whether fencing is configured, so that silence alone permits nothing. */
  readonly fencingRequired: boolean;
  /** The confirmation, by a fence device or an administrator, that the peer is off. */
  readonly proof: FenceProof | undefined;
}

/** The facts from which the gate decides whether a group that was found running may stay. */
export interface KeepFacts {
  readonly group: OwnershipFacts;
  /** The version of our report since which the group has been held. */
  readonly heldAtVersion: number;
  /** Whether all of this node's devices have lost their carrier, or the peer may yet be heard after its return. */
  readonly isCutOff: boolean;
  /** Whether the group has a service, although the peer may rely on the lifetimes of addresses alone. */
  readonly breaksLeaseTerms: boolean;
  /** For a Promoted role of a globally unique clone, the roles of the other instances, which exclude it. */
  readonly exclusiveRoles: readonly OwnershipFacts[];
}

/** The facts from which the gate decides whether a stopped group may start. */
export interface StartFacts extends KeepFacts {
  /** Whether a resource of the group may still run under another name or in another group, on either node. */
  readonly awaitsResources: boolean;
  /** Whether the group is a Promoted role whose instance does not run here under the cluster's control. */
  readonly lacksInstance: boolean;
  readonly isBackingOff: boolean;
  /** Whether no resource of the group may start on this node, or that is not known yet (groups/withheld.ts). */
  readonly isWithheld: boolean;
}

/** Permits the start of a stopped group. For a Promoted role, that is the promotion. */
export function permitStart(facts: StartFacts): Result<Permit<'start'>> {
  if (facts.awaitsResources) return failure('start-refused-resources-reserved');
  if (facts.lacksInstance) return failure('start-refused-no-instance');
  if (facts.isBackingOff) return failure('start-refused-backing-off');
  if (facts.isWithheld) return failure('start-refused-withheld');
  return issue(withSharedConditions(evidenceFor(facts.group), facts));
}

/**
 * Permits keeping a group that a probe found running. Reservations do not apply, because a probe covers only the
 * resources that already belong to the group.
 */
export function permitKeep(facts: KeepFacts, readsReports: boolean): Result<Permit<'keep'>> {
  const evidence = evidenceForFound(facts.group, readsReports);
  const restsOnReport = readsReports && evidence.ok && evidence.value.kind === 'peerConfirmedStopped';
  // Before the probe, our reports may have shown the group as stopped, so its owner may be starting it.
  if (restsOnReport && facts.group.peer.ack < facts.heldAtVersion) return failure('start-refused-probe-not-seen');
  return issue(withSharedConditions(evidence, facts));
}

/** Permits `migrate_from`. No other condition applies: the resource is already here, the peer is up, and roles never migrate. */
export function permitArrival(facts: OwnershipFacts): Result<Permit<'arrival'>> {
  return issue(evidenceForArrival(facts));
}

/** Permits the start of part of a running group, unless the peer may run the group too, as after a split brain. */
export function permitPart(
  ownState: OwnershipState,
  held: HeldSince,
  mayRunAtPeer: boolean,
  breaksLeaseTerms: boolean,
): Result<Permit<'part'>> {
  if (mayRunAtPeer) return failure('start-refused-may-run-at-peer');
  if (breaksLeaseTerms) return failure('start-refused-lease-terms');
  return issue(success(evidenceForPart(ownState, held)));
}

const issue = <Purpose extends PermitPurpose>(evidence: Result<StartEvidence>): Result<Permit<Purpose>> =>
  evidence as Result<Permit<Purpose>>;

/** Applies the conditions that starting and keeping have in common. */
function withSharedConditions(evidence: Result<StartEvidence>, facts: KeepFacts): Result<StartEvidence> {
  if (!evidence.ok) return evidence;
  if (facts.breaksLeaseTerms) return failure('start-refused-lease-terms');
  // Without a carrier, the cause of the peer's silence is probably on this node.
  if (facts.isCutOff && restsOnSilence(evidence.value)) return failure('start-refused-cut-off');
  // Evidence for another role shows that neither node holds it, and that the peer cannot act on an earlier offer of it.
  const areOthersStopped = facts.exclusiveRoles.every((role) => evidenceFor(asOwner(role)).ok);
  return areOthersStopped ? evidence : failure('start-refused-exclusive-role');
}

const restsOnSilence = ({ kind }: StartEvidence): boolean =>
  kind === 'unprotected' || kind === 'peerFenced' || kind === 'leaseEnded';

/** Returns the facts as they would be if both nodes named this node as the group's owner. */
function asOwner(facts: OwnershipFacts): OwnershipFacts {
  const { self, peer } = facts;
  if (peer.statement === undefined) return facts;
  return { ...facts, ownerByUs: self, peer: { ...peer, statement: { ...peer.statement, owner: self } } };
}

/** Returns the effect for a start. No other function creates one. */
export function authorizeStart(operation: Operation<StartAction>, evidence: Permit | undefined): NodeEffect {
  assert(evidence !== undefined, `S2 (evidence): start of ${operation.group} without evidence`);
  const permitted = evidence.kind === 'migration' ? 'migrate_from' : 'start';
  assert(operation.action === permitted, 'the ownership gate authorizes only starts and arrivals by migration');
  return { type: 'operation', operation, evidence };
}

/** Returns the evidence for starting the group now, or the reason why there is none. */
export function evidenceFor(facts: OwnershipFacts): Result<StartEvidence> {
  if (!facts.mayAct) return failure('start-refused-not-member');
  if (facts.ownState !== 'stopped')
    return failure('start-refused-not-stopped-here', { letter: encodeOwnership(facts.ownState) });
  if (isSharedByBoth(facts)) return success({ kind: 'shared', configuration: facts.sharedBy! });
  // The peer only seems absent because one node rejects the other's messages, so it may be running the group.
  if (facts.peer.isStalePeerAlive === true && facts.peer.presence !== 'up')
    return failure('start-refused-peer-refused');
  // An unmanaged resource survives the end of the peer's daemon, so only proof that the machine is off will do.
  if (facts.peer.mayRunUnmanaged === true) {
    const confirmed = facts.peer.proof?.by === 'witness' ? undefined : fromProof(facts);
    return confirmed ?? failure('start-refused-unmanaged-at-peer');
  }
  switch (facts.peer.presence) {
    case 'up':
      return fromReport(facts);
    case 'left':
      return blockedByFailedStop(facts) ?? success({ kind: 'peerShutDown', peerGeneration: facts.peer.generation });
    case 'silent':
      return fromProof(facts) ?? fromGuardian(facts) ?? withoutProof(facts, /* peerSeen */ true);
    case 'never':
      return fromProof(facts) ?? fromGuardian(facts) ?? withoutProof(facts, /* peerSeen */ false);
  }
}

/**
 * Returns whether both nodes have the same configuration, in which the group may run on both. This uses the peer's last
 * report even if the peer has fallen silent, because it cannot act on another configuration without our
 * acknowledgement.
 */
const isSharedByBoth = ({ sharedBy, peer }: OwnershipFacts): boolean =>
  sharedBy !== undefined && peer.fresh && peer.configuration === sharedBy;

/**
 * Returns the evidence for keeping a group that a probe found running here. Our reports hold the group during the probe,
 * so the peer cannot start it once it has read one. A fresh report of the peer that does not hold the group is
 * then enough, whoever owns it. `readsReports` is false for a Heartbeat 3 peer, which goes by ownership alone.
 */
export function evidenceForFound(facts: OwnershipFacts, readsReports: boolean): Result<StartEvidence> {
  assert(facts.ownState === 'unknown', 'a probed group stays unknown until its fate is decided');
  const evidence = evidenceFor({ ...(readsReports ? asOwner(facts) : facts), ownState: 'stopped' });
  if (!evidence.ok || evidence.value.kind !== 'peerConfirmedStopped') return evidence;
  // `found` records why this start was permitted to a node that may not be the owner.
  return success({ ...evidence.value, found: true });
}

/** Returns the evidence for `migrate_from`. The peer's state `migrated` permits that, and nothing else. */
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

/** A confirmation applies to one incarnation. If this process has never seen the peer, that is the last one on record. */
function currentProof({ proof, presence, generation }: PeerFacts): FenceProof | undefined {
  return presence === 'silent' && proof?.peerGeneration !== generation ? undefined : proof;
}

/**
 * Returns evidence if a fence device or an administrator has confirmed that the peer is off, or the end of its lease was
 * enforced. Otherwise returns `undefined`.
 */
function fromProof({ peer }: OwnershipFacts): Result<StartEvidence> | undefined {
  const proof = currentProof(peer);
  if (proof === undefined) return undefined;
  if (proof.by === 'witness') {
    const { action: enforcement, peerGeneration, confirmedUs } = proof;
    return enforcement === 'none'
      ? undefined
      : success({ kind: 'leaseEnded', enforcement, peerGeneration, confirmedUs });
  }
  if (proof.by === 'operator') return success({ kind: 'operator', who: proof.name });
  // `verified` means that the device's status query returned OFF after the action.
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

/**
 * A guardian's report that the group has stopped is evidence, like a clean leave. While it reports that it is still
 * stopping, the start waits.
 */
function fromGuardian({ peer }: OwnershipFacts): Result<StartEvidence> | undefined {
  if (peer.guardian === 'stopping') return failure('start-refused-peer-still-stopping');
  if (peer.guardian !== 'stopped') return undefined;
  return success({
    kind: 'guardianStopped',
    peerGeneration: peer.generation,
    incarnation: peer.guardianIncarnation,
  });
}

/**
 * Decides on a start when the peer is absent and nothing confirms its state. By S8 (only confirmed fencing counts),
 * that is refused if fencing is configured. `peerSeen` is false if the peer was never heard, and initdead must then
 * pass first.
 */
function withoutProof(facts: OwnershipFacts, peerSeen: boolean): Result<StartEvidence> {
  const { peer } = facts;
  if (!peerSeen && !peer.initdeadPassed) return failure('start-refused-peer-not-seen');
  // The peer's lease has ended without enforcement. Only a pair that has no other fencing gets such a proof.
  const isUnenforced = currentProof(peer)?.by === 'witness';
  if (peer.fencingRequired && !isUnenforced) return failure('start-refused-peer-not-fenced');
  return blockedByFailedStop(facts) ?? success(unprotected(peer, peerSeen));
}

interface HeldSince {
  readonly sinceUs: Microseconds;
  readonly first: StartEvidence | undefined;
}

/**
 * Returns the evidence for starting part of a group that this node has held without a gap. Every report since the first
 * start has held the group, so the peer cannot have started it, and the first evidence still applies. The end of an
 * incarnation (a stall, or the guardian acting) makes the group `unknown`, so that case never gets here.
 */
export function evidenceForPart(ownState: OwnershipState, held: HeldSince): StartEvidence {
  assert(ownState === 'starting', 'a group that is changed in place is held throughout');
  return { kind: 'heldHere', sinceUs: held.sinceUs, first: firstKind(held.first) };
}

/**
 * Returns the kind of evidence for the group's first start, or `adopted` if it was taken over from the previous daemon.
 */
function firstKind(evidence: StartEvidence | undefined): FirstEvidence {
  if (evidence === undefined) return 'adopted';
  return evidence.kind === 'heldHere' ? evidence.first : evidence.kind;
}

/**
 * Returns the owner of a group. If the two haresources files disagree, the lower name wins, so both nodes get the same
 * answer.
 */
export function effectiveOwner(ownerByUs: string, ownerByPeer: string | undefined): string {
  return ownerByPeer === undefined || ownerByUs < ownerByPeer ? ownerByUs : ownerByPeer;
}

/** Applies the three rules at the top of this file to the report of a peer that is up. */
function fromReport(facts: OwnershipFacts): Result<StartEvidence> {
  const { peer } = facts;
  if (!peer.fresh) return failure('start-refused-no-fresh-report');
  if (peer.ack < facts.withdrawnAtVersion) return failure('start-refused-withdrawal-not-seen');
  // The peer's configuration has no such group, but it may run the same address or service in another one.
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

/**
 * Applies S9 (a failed stop blocks every start) to an absent peer: only an administrator's confirmation permits the
 * start. Returns `undefined` if no stop failed.
 */
function blockedByFailedStop(facts: OwnershipFacts): Result<StartEvidence> | undefined {
  if (!facts.peer.failedStop) return undefined;
  if (facts.confirmedStoppedBy !== undefined) return success({ kind: 'operator', who: facts.confirmedStoppedBy });
  return failure('start-refused-failed-stop-at-peer');
}

function unprotected(peer: PeerFacts, peerSeen: boolean): StartEvidence {
  const { silentSinceUs, deadtimeMs, linkViewVersion } = peer;
  return { kind: 'unprotected', peerSeen, silentSinceUs, deadtimeMs, linkViewVersion };
}
