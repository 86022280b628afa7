/**
 * The main fencing rules: when to fence the peer, with which device, and how to retry until it succeeds. step.ts calls
 * `settleFencing` in every settle round, and passes in the results of the attempts.
 *
 * A silent peer is fenced even if it held no resources, because it is about to fence this node. Nothing here starts a
 * resource. The result is a proof (proof.ts): the confirmation that the peer is off, which permits starting its
 * resources. A request goes through the phases idle, waiting, attempting, recording (the proof is written to disk) and
 * confirmed.
 *
 * Terms:
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - The agent host is the separate process that runs resource agents and outlives the daemon.
 */

import { assert } from '../../base/assert.ts';
import { advance } from '../../base/machine.ts';
import { arm } from '../../base/timers.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { messageOf } from '../../transport/codec/message.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeEvent } from '../events.ts';
import type { FenceProof } from '../evidence.ts';
import { isStalePeerAlive } from '../ownership/facts.ts';
import { isGuardianStoppingAll } from '../ownership/peer-guardian.ts';
import { type NodeState, needsProof, stageOf, waitsUntilUs } from '../state.ts';
import { cutsOnlyStorage } from '../storage-access.ts';
import { cancelAttempt, settleCancelledAttempt } from './cancelled-attempt.ts';
import { awaitsDevices, deviceWaitMs, skipsDeviceWait } from './device-wait.ts';
import { noteHealth } from './devices.ts';
import { type FenceAttempt, type FencePhase, fencePhaseOf, noteResumable, type SeenPower } from './fencing-state.ts';
import { firstDeviceOf } from './first-device.ts';
import { beginToAct, endIntent, mustYield } from './intent.ts';
import { askAgainIfPeerWasOn, isLatePeerOff } from './late-peer.ts';
import { hasLeftResourcesRunning, isFencingSuspended, noteSparedPeer } from './maintenance.ts';
import { type ConfirmOff, confirmOff, settleConfirmation } from './manual-confirmation.ts';
import { settleOrder } from './order.ts';
import { canAttempt, isFencingForbidden, pollPower, trustedDevices } from './power.ts';
import { delayBeforeFirstAttemptMs } from './precedence.ts';
import { lastPeerGeneration } from './predecessor.ts';
import { takeProof, useProof } from './proof.ts';
import { type FenceRequestEvent, fenceRequestMachine } from './request-machine.ts';
import { isSbdDevice, msgwaitSecondsOf, sbdObstacleOf, secondStageSecondsOf } from './sbd.ts';
import { askPeerToReset, canResetByWatchdog } from './self-reset.ts';
import type { FenceOutcome } from './settings.ts';
import { settleSickPeer } from './sick-peer.ts';
import { fencesUnresponsivePeer } from './unenforced-peer.ts';
import { fencesUnheardPeer, offWhileJoining } from './unheard-peer.ts';
import { isLeftToWitness, proofByWitness } from './witness.ts';
import { awaitsDoubtedDevice, settleDoubts } from './wrong-outlet.ts';

/** The number of past attempts that are kept for display. */
const historyMax = 32;
/** The pause between rounds over all devices. It doubles from the first value to the last. */
const backoffFirstUs = usPerSecond;
const backoffLastUs = 30 * usPerSecond;
/** The agent host enforces the device's timeout. This extra time covers a result that gets lost. */
const answerGraceUs = 5 * usPerSecond;
/** The longest wait for a confirmation to reach the disk. A full or hung disk must not block a takeover. */
const recordWaitUs = 500 * usPerMs;

type EventOf<Type extends NodeEvent['type']> = Extract<NodeEvent, { type: Type }>;

/** Advances the fence request according to its phase. */
export function settleFencing(state: NodeState): void {
  settleDoubts(state);
  settleSickPeer(state);
  // An attempt that was cancelled may still switch the peer off. This maintains the alarm that warns of it.
  settleCancelledAttempt(state);
  // These two advance an administrator's `confirm-off` and an explicit order to fence, and reply when they are decided.
  settleConfirmation(state, confirmationActions);
  settleOrder(state);
  if (isFencingForbidden(state)) endAutomaticRequest(state);
  if (fencePhaseOf(state.fencing) === 'attempting' && mustYield(state)) yieldToPeer(state);
  const phase = fencePhaseOf(state.fencing);
  // The peer is spared if it would be fenced, but maintenance mode or unmanaged resources forbid that.
  const isSpared = phase !== 'recording' && phase !== 'confirmed' && isTarget(state) && isFencingSuspended(state);
  // This raises or ends the alarm `fencing-suspended`.
  noteSparedPeer(state, isSpared && needsProof(state));
  if (!isTarget(state)) return resetFencing(state);
  if (isSpared) return giveUpRequest(state, phase);
  if (phase !== 'recording' && phase !== 'confirmed' && settleLeaseEnd(state)) return;
  if (phase === 'idle') settleIdle(state);
  else if (!isInCluster(state)) giveUpRequest(state, phase);
  else if (phase === 'waiting') settleWaiting(state);
  else if (phase === 'attempting') settleAttempting(state);
  else if (phase === 'recording' && state.nowUs >= state.fencing.dueUs) confirmed(state);
  else if (phase === 'confirmed') pollPower(state);
}

/** Ends the request, cancels a running attempt, and discards the proof. */
export function resetFencing(state: NodeState): void {
  const { fencing } = state;
  endAlarm(state, 'waiting-for-peer');
  fencing.power = undefined;
  delete fencing.resumableBy;
  fencing.powerPolls = 0;
  fencing.contradictedUs = undefined;
  const phase = fencePhaseOf(fencing);
  if (phase === 'idle') return;
  // A manual confirmation, or the end of the peer's lease, may have overtaken an attempt that is still running.
  const isOvertaken = fencing.attempt?.requestId === fencing.requestId;
  if (phase === 'attempting' || (isOvertaken && state.nowUs < fencing.attempt!.limitUs)) cancelAttempt(state);
  endIntent(state);
  step(state, { type: 'notNeeded' });
  fencing.unrecorded = undefined;
  fencing.proof = undefined;
  endAlarm(state, 'fencing-failed');
  endAlarm(state, 'fencing-no-device');
  endAlarm(state, 'fencing-no-watchdog');
  endAlarm(state, 'fenced-peer-heard');
}

/** Cancels the attempt. Its reason remains, so a new request follows, which waits for the peer. */
function yieldToPeer(state: NodeState): void {
  const { fencing } = state;
  resetFencing(state);
  if (fencing.ordered !== undefined) fencing.ordered = { ...fencing.ordered, before: 0 };
}

/** Handles the result of an attempt. It is only logged if the attempt has timed out or its request has ended. */
export function fenceResult(state: NodeState, event: EventOf<'fenceResult'>): void {
  const { attempt } = state.fencing;
  if (attempt?.id !== event.attempt) return logLate(state, event.outcome, event.detail);
  state.fencing.attempt = undefined;
  // The device is free again, so a request that waits for it can proceed before the timeout.
  if (state.fencing.heldUpUs !== undefined) wakeAt(state, Math.max(state.nowUs, state.fencing.heldUpUs));
  const isCurrent = attempt.requestId === state.fencing.requestId && fencePhaseOf(state.fencing) === 'attempting';
  if (!isCurrent && attempt.requestId === state.fencing.requestId) endIntent(state, event.outcome);
  if (!isCurrent) return logLate(state, event.outcome, event.detail);
  const msgwait = msgwaitSecondsOf(state, attempt.device);
  const isEarly = event.outcome === 'confirmed' && state.nowUs < attempt.startedUs + msgwait * usPerSecond;
  const secondStage = event.outcome === 'confirmed' ? secondStageSecondsOf(state, attempt.device) : 0;
  // After an early success, the message may have reached the disks only now, so the whole `msgwait` begins now.
  if (isEarly) awaitReset(state, attempt, 'sbd-result-early', msgwait + secondStage, event.detail);
  else if (secondStage > 0) awaitReset(state, attempt, 'sbd-second-stage', secondStage, event.detail);
  else takeResult(state, attempt, event);
}

/** Postpones the success of an SBD device by `msgwait` seconds. `code` names the log message. */
function awaitReset(state: NodeState, attempt: FenceAttempt, code: string, msgwait: number, detail: string): void {
  const limitUs = state.nowUs + msgwait * usPerSecond;
  state.fencing.attempt = { ...attempt, limitUs, earlySuccess: { detail } };
  wakeAt(state, limitUs);
  const fields = { peer: state.options.peer, device: attempt.device, msgwait };
  state.effects.push({ type: 'log', level: 'notice', message: { code, fields } });
}

function takeResult(
  state: NodeState,
  attempt: FenceAttempt,
  { outcome, verified, detail, mayResume }: Omit<EventOf<'fenceResult'>, 'type' | 'nowUs' | 'attempt'>,
): void {
  noteResumable(state.fencing, attempt.device, mayResume);
  // A live peer may have announced the end of its `sbd` daemon during the attempt.
  if (sbdObstacleOf(state, attempt.device) !== undefined)
    return attemptEnded(state, attempt, 'failed', false, 'the sbd daemon of the peer is no longer known to run');
  // The status of an SBD device only repeats the message that it has written.
  attemptEnded(state, attempt, outcome, verified && !isSbdDevice(state, attempt.device), detail);
}

/** Accepts a manual confirmation, whose action is recorded as `word`. `device` is set if a device has verified it. */
function acceptConfirmation(
  state: NodeState,
  who: string,
  device: string | undefined,
  reason: string | undefined,
): void {
  const { fencing, options, nowUs } = state;
  // With a witness, the confirmation replaces another proof, because only an operator can stand in for the vote.
  if ((fencing.proof ?? fencing.unrecorded) !== undefined) resetFencing(state);
  const details = { ...(device === undefined ? {} : { device }), ...(reason === undefined ? {} : { reason }) };
  const message = { code: 'operator-confirmed-off', fields: { peer: options.peer, who, ...details } };
  state.effects.push({ type: 'log', level: 'warning', message });
  record(state, {
    by: 'operator',
    name: who,
    action: 'word',
    verified: device !== undefined,
    peerGeneration: lastPeerGeneration(state),
    requestedUs: fencePhaseOf(fencing) === 'idle' ? nowUs : fencing.requestedUs,
    confirmedUs: nowUs,
  });
  step(state, { type: 'operatorConfirmed' });
}

/** Returns the proof from the end of the peer's lease, if it has ended. A device still carries out an order to fence. */
function leaseEndOf(state: NodeState): FenceProof | undefined {
  const isOrderOpen = state.fencing.ordered !== undefined && trustedDevices(state).length > 0;
  return isInCluster(state) && !isOrderOpen && isPeerGone(state) ? proofByWitness(state) : undefined;
}

/** Gives the devices their time before the end of the lease counts. Returns true if it has changed the phase. */
function settleLeaseEnd(state: NodeState): boolean {
  if (leaseEndOf(state) === undefined) return false;
  const phase = fencePhaseOf(state.fencing);
  if (mayFence(state) && !isLeftToWitness(state) && awaitsDevices(state)) {
    if (phase !== 'idle') return false;
    begin(state, 0);
    // This arms the timer for the bound of the new request.
    settleLeaseEnd(state);
    return true;
  }
  const seconds = deviceWaitMs(state) / 1000;
  if (phase === 'attempting' && seconds > 0 && !skipsDeviceWait(state)) {
    const message = { code: 'fence-wait-over', fields: { peer: state.options.peer, seconds } };
    state.effects.push({ type: 'log', level: 'warning', message });
  }
  acceptLeaseEnd(state);
  return true;
}

/** Takes the end of the peer's lease as the proof, without waiting for a device. */
export function acceptLeaseEnd(state: NodeState): void {
  const proof = leaseEndOf(state);
  if (proof === undefined) return;
  record(state, proof);
  step(state, { type: 'operatorConfirmed' });
}

/** Makes an attempt at once, regardless of the back-off, because an administrator insists. */
function attemptNow(state: NodeState): void {
  if (fencePhaseOf(state.fencing) === 'idle') return begin(state, 0);
  wakeAt(state, state.nowUs);
  settleWaiting(state);
}

/** Returns whether the resource manager, an administrator or a one-way link demands fencing, even if the peer is up. */
const isFencingDemanded = (state: NodeState): boolean =>
  state.fencing.mustFencePeer ||
  state.fencing.ordered !== undefined ||
  fencesUnresponsivePeer(state) ||
  state.fencing.fencesSickPeer === true;

/** Returns whether there is a reason to fence the peer. Other rules may still forbid or delay that. */
const isTarget = (state: NodeState): boolean => isFencingDemanded(state) || isPeerGone(state);

const confirmationActions = { accept: acceptConfirmation, isGone: isPeerGone, fenceNow: attemptNow };

export const confirmPeerOff = (state: NodeState, what: ConfirmOff, requestId: number, who: string): void =>
  confirmOff(state, what, requestId, who, confirmationActions);

/** Handles `recordPersisted`, whether or not the write succeeded. step.ts raises the alarm for the disk. */
export function fenceRecordWritten(state: NodeState, recordId: number): void {
  if (fencePhaseOf(state.fencing) === 'recording' && state.fencing.recordId === recordId) confirmed(state);
}

/**
 * Returns whether the peer is silent, or was never heard by this incarnation. A peer that is up, has shut down, or
 * whose guardian is releasing its resources is not fenced: S6 (no fencing without a reason).
 */
function isPeerGone(state: NodeState): boolean {
  // A peer that left unmanaged resources running can still be fenced. A stale peer is alive, but one node rejects the
  // other's generation.
  if (hasLeftResourcesRunning(state) && !isStalePeerAlive(state)) return true;
  if (isGuardianStoppingAll(state) || isStalePeerAlive(state)) return false;
  // A `paused` daemon did not run for longer than the deadtime, so the peer's silence tells it nothing.
  return stageOf(state) !== 'paused' && (state.peer.presence === 'silent' || state.peer.presence === 'never');
}

const isInCluster = (state: NodeState): boolean => stageOf(state) === 'member' || stageOf(state) === 'joining';

/** Ends an unfinished request. A proof is kept while this node leaves, because the next daemon may need it. */
function giveUpRequest(state: NodeState, phase: FencePhase): void {
  if (phase === 'waiting' || phase === 'attempting') resetFencing(state);
}

/** Ends the delay, the attempt or the retries of a request that began before `stonith-enabled=false`. A proof stays. */
function endAutomaticRequest(state: NodeState): void {
  const { fencing, options } = state;
  const phase = fencePhaseOf(fencing);
  if (phase === 'recording' || phase === 'confirmed') return;
  fencing.mustFencePeer = false;
  // A witness may still demand a proof. Such a request makes no attempt, and waits for an administrator.
  if (needsProof(state) && (phase === 'idle' || fencing.attempts === 0)) return;
  resetFencing(state);
  if (phase === 'idle') return;
  state.effects.push({
    type: 'log',
    level: 'warning',
    message: { code: 'fencing-disabled', fields: { peer: options.peer } },
  });
}

function settleIdle(state: NodeState): void {
  const { options, fencing } = state;
  // Without an order, nothing is fenced if the pair uses no fencing (`needsProof`), or there is no CIB yet or no
  // resource to protect.
  const isIdle = !needsProof(state) || options.awaitsCib === true || state.groups.length === 0;
  if (isIdle && fencing.ordered === undefined) return;
  if (stageOf(state) === 'joining' && !isFencingDemanded(state)) return settleJoining(state);
  if (!isInCluster(state)) return;
  if (isLeftToWitness(state)) return;
  // When both nodes try to fence each other, one delays its first attempt, so that the other survives. By default that
  // is the node with fewer resources. With a witness, only one node has got this far, unless the other is free.
  const isRace = !isFencingDemanded(state) && (state.lease === undefined || state.fallback === 'changing');
  if (mayFence(state)) return begin(state, isRace ? delayBeforeFirstAttemptMs(state) : 0);
  // This node may not fence the peer, so it waits for it. Meanwhile `pollPower` asks the devices now and then for the
  // peer's power state, and `power` holds the last reply.
  const off = state.fencing.power;
  // A peer that was the last survivor may have newer data, even though it is off.
  if (off?.is === 'off' && state.fallback !== 'deferring') return foundOff(state, off);
  pollPower(state);
  if (hasAlarm(state, 'waiting-for-peer')) return;
  const problem = { code: 'waiting-for-peer', fields: { peer: options.peer } };
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'warning', message: problem });
}

/** Applies S7 (a booting node waits for its peer), unless the configuration turns that off. */
function mayFence(state: NodeState): boolean {
  if (state.peer.presence === 'silent' || isFencingDemanded(state)) return true;
  // Keepalives that are still addressed to the previous daemon prolong the wait: their sender is alive. `inherited`
  // means that only the previous daemon of this boot has heard the peer.
  if (state.fencing.inherited !== undefined && state.nowUs < waitsUntilUs(state)) return false;
  // This is true if the peer was heard earlier in this boot, or if `wait_for_all` is off.
  return fencesUnheardPeer(state);
}

/** While this node is joining, it fences only on demand. Otherwise it polls whether the peer is powered off already. */
function settleJoining(state: NodeState): void {
  // A report of OFF counts only after this node has listened for a few keepalives, since the device may watch the wrong
  // outlet.
  const off = offWhileJoining(state);
  if (off === undefined || state.fallback === 'deferring') pollPower(state);
  else foundOff(state, off);
}

/** Accepts a device's report that the peer has no power as proof. When the peer boots, it waits for this node. */
function foundOff(state: NodeState, { device, repliedUs }: SeenPower): void {
  record(state, {
    by: 'device',
    name: device,
    action: 'off',
    verified: true,
    peerGeneration: lastPeerGeneration(state),
    requestedUs: repliedUs,
    confirmedUs: repliedUs,
  });
  // Despite its name, this event stands for any confirmation that needs no attempt.
  step(state, { type: 'operatorConfirmed' });
}

/** Begins a new request, whose first attempt is due after `delayMs`. */
function begin(state: NodeState, delayMs: number): void {
  const { fencing, options } = state;
  fencing.requestId++;
  fencing.requestedUs = state.nowUs;
  fencing.firstAttemptUs = undefined;
  fencing.attempts = 0;
  fencing.lastFailure = undefined;
  step(state, { type: 'needed' });
  endAlarm(state, 'waiting-for-peer');
  wakeAt(state, state.nowUs + delayMs * usPerMs);
  if (delayMs > 0) askAgainIfPeerWasOn(state);
  const loss = fencesUnresponsivePeer(state) ? 'fencing-unresponsive' : 'fencing-needed';
  const code = fencing.mustFencePeer ? 'fencing-failed-stop' : loss;
  const message = {
    code: fencing.fencesSickPeer ? 'fencing-sick-peer' : code,
    fields: { peer: options.peer, delayMs },
  };
  // An order has already been logged.
  if (canAttempt(state) && fencing.ordered === undefined)
    state.effects.push({ type: 'log', level: 'warning', message });
  settleWaiting(state);
}

function settleWaiting(state: NodeState): void {
  const { fencing } = state;
  // A request that may not fence ends here, unless an administrator is insisting: repeating a `confirm-off` although a
  // device reports the peer as ON.
  if (!mayFence(state) && fencing.confirmation?.attemptsBeforeInsisting === undefined) return resetFencing(state);
  if (isLeftToWitness(state)) return resetFencing(state);
  if (!canAttempt(state)) return withoutDevice(state);
  endAlarm(state, 'fencing-no-device');
  if (fencing.attempts === 0 && state.nowUs < fencing.dueUs && isLatePeerOff(state)) skipDelay(state);
  // The power query for a manual confirmation goes first.
  if (
    state.nowUs < fencing.dueUs ||
    (fencing.confirmation !== undefined && fencing.confirmation.attemptsBeforeInsisting === undefined)
  )
    return;
  // An attempt of an earlier request may still be running, and a device does one thing at a time.
  if (fencing.attempt !== undefined) {
    if (state.nowUs < fencing.attempt.limitUs) return holdUp(state, fencing.attempt.limitUs);
    fencing.attempt = undefined;
  }
  if (fencing.attempts === 0) {
    const first = firstDeviceOf(state);
    if ('untilUs' in first) return void arm(state.timers, 'fencing', first.untilUs);
    // The replay of an earlier release's journal must not gain a field.
    if (first.index !== (fencing.firstDevice ?? 0)) fencing.firstDevice = first.index;
  }
  if (beginToAct(state, 'device')) startAttempt(state);
}

function skipDelay(state: NodeState): void {
  // The attempt is already overdue if it only waits for a device that an earlier attempt occupies.
  if (state.fencing.heldUpUs !== undefined) return;
  wakeAt(state, state.nowUs);
  const message = { code: 'fence-delay-skipped', fields: { peer: state.options.peer } };
  state.effects.push({ type: 'log', level: 'notice', message });
}

function withoutDevice(state: NodeState): void {
  if (awaitsDoubtedDevice(state)) return endIntent(state);
  // A peer that is in contact must be fenced because of a failure or an order, and can reset itself.
  if (canResetByWatchdog(state)) {
    endAlarm(state, 'fencing-no-watchdog');
    if (state.peer.presence === 'up' && beginToAct(state, 'watchdog')) askPeerToReset(state);
    return;
  }
  endIntent(state);
  const code = state.lease !== undefined && state.peer.presence === 'up' ? 'fencing-no-watchdog' : 'fencing-no-device';
  if (hasAlarm(state, code)) return;
  const problem = { code, fields: { peer: state.options.peer } };
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'critical', message: problem });
}

function startAttempt(state: NodeState): void {
  const { fencing, options, nowUs } = state;
  const settings = options.fencing;
  const devices = trustedDevices(state);
  assert(settings !== undefined && devices.length > 0, 'a fence attempt needs a usable device');
  const isGone = state.peer.presence !== 'up' && (state.peer.presence !== 'left' || hasLeftResourcesRunning(state));
  assert(
    isGone || fencing.ordered !== undefined || (isFencingDemanded(state) && state.peer.presence === 'up'),
    'S6: only a peer that is lost or unresponsive, reports a failed stop, or is named in an order may be fenced',
  );
  const name = devices[(fencing.attempts + (fencing.firstDevice ?? 0)) % devices.length]!;
  const action = cutsOnlyStorage(state, name) ? 'off' : (fencing.ordered?.action ?? settings.action);
  const timeoutMs = settings.devices.find((device) => device.name === name)?.timeoutMs ?? settings.timeoutMs;
  const id = fencing.nextAttemptId++;
  fencing.attempts++;
  fencing.firstAttemptUs ??= nowUs;
  const limitUs = nowUs + timeoutMs * usPerMs + answerGraceUs;
  fencing.attempt = { id, requestId: fencing.requestId, device: name, action, startedUs: nowUs, limitUs };
  step(state, { type: 'due' });
  wakeAt(state, limitUs);
  state.effects.push({ type: 'fence', attempt: id, device: name, action, target: options.peer, timeoutMs });
  const fields = { peer: options.peer, device: name, action, attempt: fencing.attempts };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'fencing-attempt', fields } });
}

function settleAttempting(state: NodeState): void {
  const { attempt } = state.fencing;
  assert(attempt !== undefined, 'the attempting phase needs a running attempt');
  if (state.nowUs < attempt.limitUs) return;
  state.fencing.attempt = undefined;
  if (attempt.earlySuccess !== undefined)
    return takeResult(state, attempt, { outcome: 'confirmed', verified: false, ...attempt.earlySuccess });
  takeResult(state, attempt, { outcome: 'unknown', verified: false, detail: 'no answer' });
  // The end of the lease may have waited for this attempt.
  settleLeaseEnd(state);
}

function attemptEnded(
  state: NodeState,
  attempt: FenceAttempt,
  outcome: FenceOutcome,
  verified: boolean,
  detail: string,
): void {
  const { fencing, options, nowUs } = state;
  const { device, action } = attempt;
  const isConfirmed = outcome === 'confirmed';
  endIntent(state, outcome);
  // The outcome also marks the device as working or failing, as a probe would.
  noteHealth(state, device, isConfirmed, detail);
  state.effects.push({
    type: 'record',
    record: {
      kind: 'peerFenced',
      us: nowUs,
      node: options.peer,
      startedUs: isConfirmed ? (fencing.firstAttemptUs ?? attempt.startedUs) : attempt.startedUs,
      finishedUs: nowUs,
      confirmed: isConfirmed,
      device,
      action,
      outcome,
      verified,
      detail,
      attempt: fencing.attempts,
    },
  });
  fencing.history.push({ atUs: nowUs, device, action, outcome, who: fencing.ordered?.who });
  if (fencing.history.length > historyMax) fencing.history.shift();
  // Heartbeat's `stonith` message, for hooks and listeners. No decision depends on it.
  const stonithFields = { node: options.peer, result: isConfirmed ? 'OK' : 'bad' };
  state.effects.push({ type: 'send', message: messageOf('stonith', stonithFields) });
  if (!isConfirmed) return tryAgain(state, attempt, outcome, detail);
  step(state, { type: 'succeeded' });
  record(state, {
    by: 'device',
    name: device,
    action,
    verified,
    peerGeneration: lastPeerGeneration(state),
    requestedUs: fencing.requestedUs,
    confirmedUs: nowUs,
  });
}

/**
 * Tries the next device at once. After a full round, pauses for a growing time. This continues while the peer is lost.
 */
function tryAgain(state: NodeState, { device }: FenceAttempt, outcome: FenceOutcome, detail: string): void {
  const { fencing, options, nowUs } = state;
  fencing.lastFailure = `${device}: ${outcome}${detail === '' ? '' : ` (${detail})`}`;
  step(state, { type: 'failed' });
  const devices = Math.max(1, trustedDevices(state).length);
  const roundEnded = fencing.attempts % devices === 0;
  const rounds = Math.min(Math.floor(fencing.attempts / devices), 16);
  const backoffUs = roundEnded ? Math.min(backoffFirstUs * 2 ** (rounds - 1), backoffLastUs) : 0;
  wakeAt(state, nowUs + backoffUs);
  const fields = { peer: options.peer, device, outcome, detail, nextMs: backoffUs / usPerMs };
  const problem = { code: 'fencing-failed', fields };
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'error', message: problem });
  settleWaiting(state);
}

/**
 * Holds the proof as `unrecorded` until it is on disk, or `recordWaitUs` has passed. The write is requested after the
 * rules have settled.
 */
function record(state: NodeState, proof: NonNullable<NodeState['fencing']['proof']>): void {
  state.fencing.unrecorded = proof;
  // An attempt that this proof has overtaken keeps its intent until it ends.
  if (state.fencing.attempt === undefined) endIntent(state, 'confirmed');
  // For a device's proof, this logs the fencing and remembers the device, in case the peer turns out to be alive.
  takeProof(state, proof);
  wakeAt(state, state.nowUs + recordWaitUs);
}

/** Ends the phase `recording`, and makes the proof usable for starts. */
function confirmed(state: NodeState): void {
  const { fencing } = state;
  assert(fencing.unrecorded !== undefined, 'the recording phase needs a confirmation');
  step(state, { type: 'recorded' });
  useProof(state, fencing.unrecorded);
  fencing.powerPolls = 0;
  endAlarm(state, 'fencing-failed');
  endAlarm(state, 'fencing-no-device');
  endAlarm(state, 'waiting-for-peer');
}

function logLate(state: NodeState, outcome: FenceOutcome, detail: string): void {
  const fields = { peer: state.options.peer, outcome, detail };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'fence-late-result', fields } });
}

/** Postpones the next attempt until the device is free, and remembers in `heldUpUs` when it was due. */
function holdUp(state: NodeState, untilUs: Microseconds): void {
  const heldUpUs = state.fencing.dueUs;
  wakeAt(state, untilUs);
  state.fencing.heldUpUs = heldUpUs;
}

/** Sets the time at which the current phase is checked again, and a timer that runs the rules then. */
function wakeAt(state: NodeState, atUs: Microseconds): void {
  state.fencing.dueUs = atUs;
  state.fencing.heldUpUs = undefined;
  arm(state.timers, 'fencing', atUs);
}

/** Moves the request to its next phase (request-machine.ts). The event must be valid in the current phase. */
function step(state: NodeState, event: FenceRequestEvent): void {
  const { fencing } = state;
  const { snapshot, changed } = advance(fenceRequestMachine, fencing.phase, event);
  assert(changed, `fencing: the event ${event.type} is not valid in the phase ${fencing.phase.value}`);
  fencing.phase = snapshot;
}
