/**
 * The simulator's checker for S2 (evidence): every start carries evidence that the peer does not run the resource, and
 * the evidence is true. The checker compares it with what really runs on the other machine at the moment of the
 * decision, not with the node's own view.
 *
 * `world.truth` is what really runs, as opposed to what the daemons believe. An instance there has an `excuse` if it
 * was started without fencing or on a false confirmation, and may then overlap. A report is the list of group
 * states that a node sends in every keepalive. The agent host is the separate process that runs resource agents; its
 * guardian stops the resources if the daemon dies or hangs.
 */

import { usPerMs } from '../../core/base/types.ts';
import type { Operation } from '../../core/node/agents.ts';
import type { StartEvidence } from '../../core/node/evidence.ts';
import { decodeOwnership } from '../../core/node/ownership/state-letters.ts';
import { isShared } from '../world/clones.ts';
import type { Daemon } from '../world/daemon.ts';
import { excuseOf } from '../world/started-instance.ts';
import type { Instance } from '../world/truth.ts';
import { ownershipOf } from '../world/versions.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';
import { hasOutlastedPeerLease } from './definitions.ts';
import { isExcused } from './exceptions.ts';
import { hasFencingDisabled, ignoresItsDevices } from './fencing-disabled.ts';

type Fenced = Extract<StartEvidence, { kind: 'peerFenced' }>;
type Start = { readonly operation: Operation; readonly evidence?: StartEvidence | undefined };

export function createEvidenceChecker(): Checker {
  /** The daemon runs that have shut down cleanly, as `NODE GENERATION`. */
  const left = new Set<string>();
  return {
    effect(world, daemon, effect) {
      if (effect.type === 'keep') {
        // An adoption needs the same evidence as a start.
        const operation = effect.operations.find(({ isAdopted }) => isAdopted === true);
        const evidence = daemon.engine.node.groups.find(({ key }) => key === operation?.group)?.evidence;
        if (operation !== undefined && evidence !== undefined)
          check(world, daemon, { operation, evidence }, evidence, left);
      }
      if (effect.type !== 'operation' || effect.operation.action !== 'start') return;
      if (effect.evidence === undefined)
        world.violate('S2', `${daemon.machine.name}: start of ${effect.operation.group} without evidence`);
      // One decision starts a whole group, so only its first resource is checked. `heldHere` is a separate decision: a
      // start inside a group that already runs here.
      else if (effect.operation.index === 0 || effect.evidence.kind === 'heldHere')
        check(world, daemon, effect, effect.evidence, left);
    },
    stepped(_world, daemon) {
      if (daemon.engine.node.membership.value === 'left')
        left.add(`${daemon.machine.name} ${daemon.engine.node.generation}`);
    },
  };
}

function check(world: World, daemon: Daemon, start: Start, evidence: StartEvidence, left: ReadonlySet<string>): void {
  // The daemon was stalled and does not know yet that its guardian has stopped everything. The agent host refuses this
  // start.
  if (isExcused('S2: the agent host refuses the start', daemon.machine.host?.acted === true)) return;
  switch (evidence.kind) {
    case 'peerConfirmedStopped':
      world.count('start: peerConfirmedStopped');
      // `letter` is the group's state in the peer's report. Any state but `stopped` here is an offer: an invitation to
      // start the group.
      if (decodeOwnership(evidence.letter) !== 'stopped') world.count('offer accepted');
      return confirmedStopped(world, daemon, start);
    case 'peerShutDown':
      world.count('start: peerShutDown');
      return shutDown(world, daemon, start, left.has(`${daemon.machine.other.name} ${evidence.peerGeneration}`));
    case 'guardianStopped':
      world.count('start: guardianStopped');
      return stoppedByGuardian(world, daemon, start);
    case 'unprotected':
      world.count(evidence.peerSeen ? 'start: unprotected, peer seen' : 'start: unprotected, peer not seen');
      return silent(world, daemon, start, evidence.peerSeen);
    case 'peerFenced':
      world.count('start: peerFenced');
      return fenced(world, daemon, start, evidence);
    case 'leaseEnded':
      world.count(`start: leaseEnded by ${evidence.enforcement}`);
      return leaseEnded(world, daemon, start);
    case 'operator':
      world.count('start: operator');
      // The operator has either confirmed that the peer is off, or cleaned up a stop that failed on the peer.
      if (daemon.engine.node.fencing.proof?.by === 'operator' && daemon.machine.history.hasOperatorConfirmed)
        return reallyOff(world, daemon, start);
      if (!daemon.operatorCleaned.has(start.operation.group))
        reportViolation(world, daemon, start, 'no operator confirmed it');
      return;
    case 'shared':
      // `shared` claims that the resource is a clone instance, which may run on both nodes.
      if (!isShared(world, start.operation.group)) reportViolation(world, daemon, start, 'it may run on one node only');
      return;
    case 'heldHere':
      world.count('start: held here');
      return heldHere(world, daemon, start);
  }
}

/**
 * Checks a start within a group that already runs here. The peer may run the resource only if one node took it over
 * without fencing.
 */
function heldHere(world: World, daemon: Daemon, start: Start): void {
  if (isExcused('S2: the added resource is a clone', isShared(world, start.operation.group))) return;
  const { machine } = daemon;
  // The start inherits the excuse of its group, if that was taken over without fencing or on a false confirmation.
  if (
    machine.host !== undefined &&
    isExcused('S2: the added resource is unprotected', excuseOf(machine, start.operation, start.evidence) !== undefined)
  )
    return;
  const { written } = start.operation.resource;
  const there = world.truth.find(machine.other.index, written);
  const other = there !== undefined && mayOverlap(there) ? undefined : there;
  if (other !== undefined)
    reportViolation(world, daemon, start, `it runs there on ${other.evidence} since ${other.sinceUs}`);
}

/** The longest time after which a refused report can still be retransmitted. */
const repeatedWithinMs = 2500;

/**
 * Checks that the group is neither running nor starting on the peer. A recent takeover without fencing is excused,
 * because no report can show it yet.
 */
function confirmedStopped(world: World, daemon: Daemon, start: Start): void {
  const { other } = daemon.machine;
  const { group } = start.operation;
  // A report from before that takeover may still arrive within this time, through retransmission or network delay.
  const windowUs = (world.longestDeadtimeMs + repeatedWithinMs) * usPerMs + world.longestDelayUs;
  for (const instance of world.truth.ofGroup(other.index, group)) {
    if (
      !isExcused(
        'S2: no report can show the takeover yet',
        instance.excuse !== undefined && world.nowUs - instance.sinceUs <= windowUs,
      )
    )
      return reportViolation(world, daemon, start, `it runs there on ${instance.evidence} since ${instance.sinceUs}`);
  }
  // A start that the peer has decided on may not have reached its agent yet, so the peer's daemon is checked too.
  const theirs = other.daemon?.engine.node.groups.find((candidate) => candidate.configuration.key === group);
  if (theirs === undefined || theirs.evidence === undefined || theirs.evidence.kind === 'unprotected') return;
  if (ownershipOf(theirs) === 'starting' || ownershipOf(theirs) === 'running')
    reportViolation(world, daemon, start, `it is being started there on ${theirs.evidence.kind}`);
}

/**
 * Checks that this run of the peer's daemon has really shut down (`hasLeft`), and has left nothing of the group
 * running.
 */
function shutDown(world: World, daemon: Daemon, start: Start, hasLeft: boolean): void {
  if (!hasLeft) return reportViolation(world, daemon, start, 'the peer announced no shutdown');
  const { other } = daemon.machine;
  for (const instance of world.truth.ofGroup(other.index, start.operation.group)) {
    if (!mayOverlap(instance))
      reportViolation(world, daemon, start, `it runs there on ${instance.evidence} since ${instance.sinceUs}`);
  }
}

/** Checks that the group does not run on the peer, whose guardian reported it as stopped. */
function stoppedByGuardian(world: World, daemon: Daemon, start: Start): void {
  const { other } = daemon.machine;
  for (const instance of world.truth.ofGroup(other.index, start.operation.group)) {
    if (!mayOverlap(instance))
      reportViolation(world, daemon, start, `it runs there on ${instance.evidence} since ${instance.sinceUs}`);
  }
}

/** Checks that the watchdog or the kernel has ended the group on the peer, unless a suspension has held them up. */
function leaseEnded(world: World, daemon: Daemon, start: Start): void {
  if (!isExcused('S2: a suspension holds up the enforcement of a lease', daemon.machine.other.kernel.isDelayed))
    reallyOff(world, daemon, start);
}

/** Checks that a device confirmed this fence request, and that the confirmation is true. */
function fenced(world: World, daemon: Daemon, start: Start, { confirmedUs }: Fenced): void {
  if (!world.fences.wasConfirmed(daemon.machine, confirmedUs))
    return reportViolation(world, daemon, start, 'no device confirmed it');
  reallyOff(world, daemon, start);
}

/**
 * Checks that the group does not run on the peer. A start after a false confirmation is counted, but is not a
 * violation.
 */
function reallyOff(world: World, daemon: Daemon, start: Start): void {
  const { other } = daemon.machine;
  const [instance] = world.truth.ofGroup(other.index, start.operation.group);
  if (instance === undefined || mayOverlap(instance)) return;
  if (isExcused('S2: the confirmation was false', world.fences.isFalselyConfirmedOff(other)))
    return world.count('start on a false confirmation');
  reportViolation(world, daemon, start, `it runs there on ${instance.evidence} since ${instance.sinceUs}`);
}

/**
 * Checks a takeover without fencing. The checker in `s2-silence.ts` verifies the silence itself when it is
 * declared.
 */
function silent(world: World, daemon: Daemon, start: Start, peerSeen: boolean): void {
  const { node, transport } = daemon.engine;
  // A pair with nothing but a witness may rely on the end of a lease that nothing enforces.
  if (
    (node.options.fencing?.isWitnessOnly === true ||
      (node.options.witness !== undefined && hasFencingDisabled(daemon))) &&
    isExcused('S2: an unenforced lease has ended', hasOutlastedPeerLease(daemon))
  )
    return world.count('start: lease ended without enforcement');
  // Invariant S8 forbids a takeover without fencing on a node that has fence devices.
  if (node.options.fencing !== undefined && !ignoresItsDevices(daemon))
    return reportViolation(world, daemon, start, 'fencing is configured (S8)');
  if (transport.peer?.heard === 'up')
    return reportViolation(world, daemon, start, "the transport receives the peer's keepalives");
  // `presence` is the node's view of its peer. A peer that was seen must since have been declared `silent`.
  if (peerSeen) {
    if (node.peer.presence !== 'silent') reportViolation(world, daemon, start, `the peer is ${node.peer.presence}`);
    return;
  }
  // The peer has never been seen, so the node must have waited for it (initdead, after a boot).
  const waitedMs = (daemon.machine.clock() - daemon.machine.clockOf(daemon.waitingSinceUs)) / usPerMs;
  if (waitedMs < daemon.waitMs)
    reportViolation(world, daemon, start, `it waited only ${waitedMs} of ${daemon.waitMs} ms for the peer`);
}

const mayOverlap = ({ excuse }: Instance): boolean =>
  isExcused("S2: the peer's start was unprotected", excuse !== undefined);

function reportViolation(world: World, { machine }: Daemon, start: Start, why: string): void {
  world.violate('S2', `${machine.name}: start of ${start.operation.group} on ${start.evidence?.kind}, but ${why}`);
}
