/**
 * Renews the leases between the two nodes. Receiving the peer's message is a promise not to take over before the wait
 * that its terms name. The echo of that message tells the peer of the promise, and the peer counts its lease from the
 * moment at which it sent the message. So the lease always ends before the promise does.
 */

import { compareText, usPerMs } from '../base/types.ts';
import type { Message } from '../transport/codec/message.ts';
import { termsAgreed } from './binding.ts';
import { isOffering, mayHoldCession, readCession } from './cession.ts';
import { fallbackFlags } from './fallback.ts';
import {
  decodeLeaseMessage,
  encodeLeaseMessage,
  type LeaseFlag,
  type LeaseMessage,
  type LeaseStatement,
  statementFields,
} from './message.ts';
import { hasNoWatchdog, isWatchdogWeakened } from './reliance.ts';
import { sourceStatement } from './source.ts';
import { extendLease, isOnDisk, type LeaseStep, timingOf, wakeAt } from './state.ts';
import { takeoverAbility } from './takeover.ts';
import { encodeTerms, type LeaseTerms, waitMsOf } from './terms.ts';
import { asksForVote } from './witness-request.ts';

/** The node that begins an exchange gets a reply, and answers that reply. */
const repliesPerExchange = 2;
/** The node with the lower name begins each exchange. The other one does if this many intervals pass without one. */
const secondStarterIntervals = 1.5;

/** Reads a message of the peer. Returns how many replies it asks for. */
export function receiveLeaseMessage(step: LeaseStep, encoded: Message): number {
  const { state, facts } = step;
  const { exchange } = state;
  const message = decodeLeaseMessage(encoded);
  if (message === undefined) return 0;
  const { received } = exchange;
  if (received?.generation === facts.peerGeneration && message.number <= received.number) return 0;
  exchange.received = { ...message, generation: facts.peerGeneration, atUs: state.nowUs };
  promise(step, message.terms);
  readGrant(step, message);
  readCession(step, message);
  return message.replies;
}

/** Begins the wait anew, and notes the peer's terms for the disk. */
function promise({ state, facts }: LeaseStep, terms: LeaseTerms | undefined): void {
  const waitMs = terms === undefined ? 0 : Math.max(waitMsOf(terms), facts.witness?.minimumWaitMs ?? 0);
  const untilUs = state.nowUs + waitMs * usPerMs;
  // An earlier promise under longer terms still holds, also after a reboot.
  const promiseMs = untilUs < state.promisedUntilUs ? Math.max(waitMs, state.record.promiseMs) : waitMs;
  state.promisedUntilUs = Math.max(state.promisedUntilUs, untilUs);
  const { peerTerms: _former, ...record } = state.record;
  state.record = { ...record, promiseMs, ...(terms === undefined ? {} : { peerTerms: terms }) };
}

function readGrant(step: LeaseStep, { echoUs, flags }: LeaseMessage): void {
  const { state } = step;
  const { exchange } = state;
  const longestUs = state.nowUs + timingOf(step).leaseMs * usPerMs;
  // A lease that a vote has lengthened for a restart would outlast the peer's promise.
  if (state.untilUs > longestUs) {
    state.untilUs = longestUs;
    state.witness.droppedUs = state.nowUs;
  }
  if (echoUs === 0 || echoUs > exchange.sentUs) return;
  if (flags.includes('stored') && echoUs > exchange.termsSinceUs) termsAgreed(step);
  // If the peer restarted now, it would wait only as long as the terms on its disk say.
  if (isWatchdogWeakened(state)) return;
  exchange.grantedUs = Math.max(exchange.grantedUs, echoUs);
  extendLease(step, echoUs);
}

/** Sends a message if the peer has asked for one, the content has changed, or the lease is due to be renewed. */
export function sendLeaseMessage(step: LeaseStep, askedReplies: number, isNeeded: boolean): void {
  const { state, facts } = step;
  const { exchange, nowUs } = state;
  if (facts.peerIs !== 'up') return;
  const intervals = compareText(facts.self, facts.peer) < 0 ? 1 : secondStarterIntervals;
  const intervalUs = Math.floor(intervals * timingOf(step).renewMs * usPerMs);
  const statement = ownStatement(step);
  const text = `${facts.peerGeneration} ${Object.values(statementFields(statement)).join(' ')}`;
  const begins = isNeeded && (text !== exchange.sentStatement || nowUs >= exchange.sentUs + intervalUs);
  const hasChanged = begins && text !== exchange.sentStatement;
  if (begins || askedReplies > 0) {
    exchange.number++;
    exchange.sentUs = nowUs;
    exchange.sentStatement = text;
    const replies = askedReplies > 0 && !hasChanged ? askedReplies - 1 : repliesPerExchange;
    // A time from an earlier daemon of the peer must not be echoed to the current one.
    const echoUs = exchange.received?.generation === facts.peerGeneration ? exchange.received.sentUs : 0;
    const message = encodeLeaseMessage({ ...statement, number: exchange.number, sentUs: nowUs, echoUs, replies });
    step.effects.push({ type: 'send', message });
  }
  if (isNeeded) wakeAt(state, exchange.sentUs + intervalUs);
}

function ownStatement(step: LeaseStep): LeaseStatement {
  const { state, facts } = step;
  const { record } = state;
  const peerTerms = encodeTerms(record.peerTerms);
  const flags: LeaseFlag[] = [];
  const waitMs = record.peerTerms === undefined ? 0 : waitMsOf(record.peerTerms);
  if (isOnDisk(state, (stored) => encodeTerms(stored.peerTerms) === peerTerms && stored.promiseMs >= waitMs))
    flags.push('stored');
  if (state.witness.vote !== undefined) flags.push('votes');
  const latest = state.witness.pending ?? state.witness.last;
  if (facts.witness?.keepsState === true && latest !== undefined && asksForVote(latest.request)) flags.push('claims');
  if (isOffering(state)) flags.push('cedes');
  if (mayHoldCession(step)) flags.push('holdsCession');
  if (state.witness.problem !== undefined) flags.push('noWitness');
  if (facts.skipsDeviceWait === true) flags.push('noWait');
  if (facts.isSick === true) flags.push('sick');
  if (facts.canRescue === true) flags.push('rescues');
  if (facts.servesUnmanaged) flags.push('unmanaged');
  if (facts.witness?.keepsState === true && state.witness.holder === 'peer') flags.push('outvoted');
  const { terms } = state.exchange;
  if (terms?.enforcement.kind === 'lifetime' && hasNoWatchdog(state)) flags.push('noWatchdog');
  return {
    witness: facts.witness?.id ?? '',
    terms,
    serves: facts.serves,
    ability: takeoverAbility(step),
    flags: [...flags, ...fallbackFlags(step)],
    source: sourceStatement(state),
  };
}
