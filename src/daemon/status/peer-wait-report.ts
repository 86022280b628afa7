/**
 * Builds the `peerWait` section of the status. It appears while a node that has just started has not seen its peer, and
 * shows what happens next: a takeover, fencing, or further waiting for the peer or an operator.
 */

import { type Microseconds, usPerMs } from '../../core/base/types.ts';
import { fencePhaseOf } from '../../core/node/fencing/fencing-state.ts';
import { isFencingSuspended } from '../../core/node/fencing/maintenance.ts';
import { hasEnabledDevices } from '../../core/node/fencing/policy.ts';
import { fencesUnheardPeer } from '../../core/node/fencing/unheard-peer.ts';
import { hasWaitedForPeer } from '../../core/node/membership/unresponsive-peer.ts';
import { type NodeState, needsProof, stageOf, waitsUntilUs } from '../../core/node/state.ts';
import { describeLine } from '../../messages/catalogue.ts';
import type { PeerWaitReport, StatusReport } from '../../protocol/status.ts';

export function peerWaitReport(node: NodeState, nowUs: Microseconds): Pick<StatusReport, 'peerWait'> {
  const stage = stageOf(node);
  // `never`: the peer has not been heard since this daemon started. Once fencing has begun, the wait is over.
  const isWaiting = node.peer.presence === 'never' && fencePhaseOf(node.fencing) === 'idle';
  // Only a node that is joining or has joined (`member`) waits. One that is shutting down does not.
  if (!isWaiting || (stage !== 'joining' && stage !== 'member')) return {};
  const step = stepWithWitness(node) ?? nextStep(node);
  const hasTimeout = step !== 'wait' && step !== 'operator';
  // `waitsUntilUs` is the end of the time that the peer is given to appear. After it, the takeover or the fencing is
  // due and the section disappears.
  const remainingMs = Math.round((waitsUntilUs(node) - nowUs) / usPerMs);
  if ((hasTimeout && remainingMs <= 0) || (step === 'witness' && hasWaitedForPeer(node))) return {};
  const waitedMs = Math.round((nowUs - node.waitingSinceUs) / usPerMs);
  const fields = {
    peer: node.options.peer,
    waitedSeconds: Math.floor(waitedMs / 1000),
    remainingSeconds: Math.ceil(remainingMs / 1000),
  };
  const hasVote = step === 'witness' && node.lease?.hasVote === true;
  const text = describeLine({ code: hasVote ? 'peer-wait-with-vote' : `peer-wait-${step}`, fields });
  const next = step === 'witness' || step === 'operator' ? 'wait' : step;
  return { peerWait: { next, waitedMs, ...(hasTimeout ? { remainingMs } : {}), text } };
}

/** With a witness, the node asks for its vote if the witness can decide, and otherwise needs an operator. */
function stepWithWitness({ options, lease, fencing }: NodeState): 'witness' | 'operator' | undefined {
  if (options.witness === undefined) return undefined;
  if (lease === undefined) return hasEnabledDevices(options) ? undefined : 'operator';
  const hasSeenPeer = fencing.peerSeen || fencing.inherited !== undefined;
  const canDecide = options.witness.keepsState || options.fencing?.waitForAll === false;
  return canDecide || hasSeenPeer || lease.hasVote ? 'witness' : 'operator';
}

/** Returns what follows the wait. `needsProof` means that a takeover requires fencing or an operator's confirmation. */
function nextStep(node: NodeState): PeerWaitReport['next'] {
  if (!needsProof(node)) return 'takeover';
  // `fencesUnheardPeer` says whether a peer that was never heard is fenced after the wait. Fencing is suspended while
  // the cluster manages nothing, as in maintenance mode.
  return fencesUnheardPeer(node) && !isFencingSuspended(node) ? 'fence' : 'wait';
}
