/**
 * Holds back what the node sends faster than the budget allows (send-rate.ts). Changes of the report merge into one status. Other
 * messages wait in order, in a bounded queue. So two rules that answer each other without end cost a bounded share of the processor.
 */
import { type Microseconds, type NodeName, usPerSecond } from '../base/types.ts';
import { count, logLimited } from './accounts.ts';
import { type Message, textOf } from './message.ts';
import { sendChangedStatus, sendMessage } from './send.ts';
import { maySend, nextTokenUs } from './send-rate.ts';
import type { TransportState, Turn } from './state.ts';

export const outboxMax = 256;
/** The start of hundreds of resources may use up the budget for a few seconds; a longer time is reported. */
const reportAfterUs = 30 * usPerSecond;

export function postStatus(turn: Turn): void {
  turn.state.outbox.isStatusDue = true;
  flushOutbox(turn);
}

export function postMessage(turn: Turn, message: Message, dest: NodeName | undefined): void {
  const { outbox, peer } = turn.state;
  if (outbox.messages.length < outboxMax)
    outbox.messages.push({ message, dest, peerGeneration: peer?.generation ?? 0 });
  else {
    count(turn, 'not-sent');
    const fields = { messageType: textOf(message, 't') ?? '', reason: 'send-queue-full' };
    logLimited(turn, 'message-not-sent', 'error', 'message-not-sent', fields);
  }
  flushOutbox(turn);
}

export function outboxDeadline({ outbox, sendBudget }: TransportState): Microseconds | undefined {
  return outbox.isStatusDue || outbox.messages.length > 0 ? nextTokenUs(sendBudget, 'updates') : undefined;
}

/** The status goes first, but takes turns with waiting messages, so that neither starves the other. */
export function flushOutbox(turn: Turn): void {
  const { outbox } = turn.state;
  while (outbox.isStatusDue || outbox.messages.length > 0) {
    if (!maySend(turn, 'updates')) return noteDelay(turn);
    const isStatus = outbox.isStatusDue && (outbox.messages.length === 0 || !outbox.hasStatusOvertaken);
    outbox.hasStatusOvertaken = isStatus && outbox.messages.length > 0;
    if (isStatus) {
      outbox.isStatusDue = false;
      sendChangedStatus(turn);
    } else sendOldest(turn);
  }
}

/** A message for an incarnation of the peer that has ended meanwhile is dropped: it would be stamped for the new one. */
function sendOldest(turn: Turn): void {
  const { outbox, peer } = turn.state;
  const waiting = outbox.messages.shift();
  if (waiting?.peerGeneration === (peer?.generation ?? 0)) sendMessage(turn, waiting.message, waiting.dest);
  else count(turn, 'not-sent');
}

function noteDelay(turn: Turn): void {
  const { state, nowUs } = turn;
  const { delayed, messages } = state.outbox;
  const sinceUs = delayed !== undefined && nowUs - delayed.lastUs < usPerSecond ? delayed.sinceUs : nowUs;
  state.outbox.delayed = { sinceUs, lastUs: nowUs };
  count(turn, 'send-delayed');
  if (nowUs - sinceUs < reportAfterUs) return;
  const messageType = messages[0] === undefined ? 'status' : (textOf(messages[0].message, 't') ?? '');
  const seconds = Math.floor((nowUs - sinceUs) / usPerSecond);
  logLimited(turn, 'send-rate-limited', 'warning', 'send-rate-limited', { messageType, seconds });
}
