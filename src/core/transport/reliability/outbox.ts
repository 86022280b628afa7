/**
 * Queues the daemon's messages to the peer when it exceeds the send budget (send-rate.ts). Changes of the resource
 * states merge into one status (a keepalive), and other messages wait in order in a bounded queue. So two nodes that
 * answer each other endlessly use only a bounded share of the processor.
 */
import { type Microseconds, type NodeName, usPerSecond } from '../../base/types.ts';
import { count, logLimited } from '../accounts.ts';
import { type Message, textOf } from '../codec/message.ts';
import { sendChangedStatus, sendMessage } from '../send.ts';
import type { StepContext, TransportState } from '../state.ts';
import { maySend, nextTokenUs } from './send-rate.ts';

export const outboxMax = 256;
/** The start of hundreds of resources may use up the budget for a few seconds; a longer time is reported. */
const reportAfterUs = 30 * usPerSecond;

/** Sends a status ahead of schedule as soon as the budget allows. Further calls until then add no second one. */
export function postStatus(context: StepContext): void {
  context.state.outbox.isStatusDue = true;
  flushOutbox(context);
}

/** Queues a message, and sends what the budget allows. If the queue is full, the new message is dropped and logged. */
export function postMessage(context: StepContext, message: Message, dest: NodeName | undefined): void {
  const { outbox, peer } = context.state;
  if (outbox.messages.length < outboxMax)
    outbox.messages.push({ message, dest, peerGeneration: peer?.generation ?? 0 });
  else {
    count(context, 'not-sent');
    const fields = { messageType: textOf(message, 't') ?? '', reason: 'send-queue-full' };
    logLimited(context, 'message-not-sent', 'error', 'message-not-sent', fields);
  }
  flushOutbox(context);
}

/** Returns when the next waiting item may be sent. `updates` is the budget for messages and unscheduled keepalives. */
export function outboxDeadline({ outbox, sendBudget }: TransportState): Microseconds | undefined {
  return outbox.isStatusDue || outbox.messages.length > 0 ? nextTokenUs(sendBudget, 'updates') : undefined;
}

/**
 * Sends as much as the budget allows. The status goes first, but alternates with waiting messages, so that neither
 * starves.
 */
export function flushOutbox(context: StepContext): void {
  const { outbox } = context.state;
  while (outbox.isStatusDue || outbox.messages.length > 0) {
    if (!maySend(context, 'updates')) return noteDelay(context);
    // `hasStatusOvertaken` means that the last thing sent was a status, ahead of waiting messages.
    const isStatus = outbox.isStatusDue && (outbox.messages.length === 0 || !outbox.hasStatusOvertaken);
    outbox.hasStatusOvertaken = isStatus && outbox.messages.length > 0;
    if (isStatus) {
      outbox.isStatusDue = false;
      sendChangedStatus(context);
    } else sendOldest(context);
  }
}

/**
 * A message for a run of the peer's daemon that has ended meanwhile is dropped: it would be addressed to the new one.
 */
function sendOldest(context: StepContext): void {
  const { outbox, peer } = context.state;
  const waiting = outbox.messages.shift();
  if (waiting?.peerGeneration === (peer?.generation ?? 0)) sendMessage(context, waiting.message, waiting.dest);
  else count(context, 'not-sent');
}

/** Counts a delay, and warns once delays have followed each other, less than a second apart, for `reportAfterUs`. */
function noteDelay(context: StepContext): void {
  const { state, nowUs } = context;
  const { delayed, messages } = state.outbox;
  const sinceUs = delayed !== undefined && nowUs - delayed.lastUs < usPerSecond ? delayed.sinceUs : nowUs;
  state.outbox.delayed = { sinceUs, lastUs: nowUs };
  count(context, 'send-delayed');
  if (nowUs - sinceUs < reportAfterUs) return;
  const messageType = messages[0] === undefined ? 'status' : (textOf(messages[0].message, 't') ?? '');
  const seconds = Math.floor((nowUs - sinceUs) / usPerSecond);
  logLimited(context, 'send-rate-limited', 'warning', 'send-rate-limited', { messageType, seconds });
}
