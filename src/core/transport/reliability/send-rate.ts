/**
 * Limits the transport's send rate, with one token bucket for each kind of traffic. Senders call `maySend` before each
 * message. Scheduled keepalives are exempt, so nothing can starve them. The budgets count messages, however many links
 * and parts carry each.
 */
import { type Microseconds, usPerSecond } from '../../base/types.ts';

export const sendRates = {
  /** Ordinary messages, and keepalives that are sent ahead of schedule. */
  updates: { perSecond: 100, burst: 300 },
  retransmissions: { perSecond: 100, burst: 250 },
  /** Requests for retransmission. */
  requests: { perSecond: 100, burst: 100 },
  /** The transport's own replies to probes. */
  answers: { perSecond: 200, burst: 200 },
  /** Replies on the detour. Requests queue up while this node is slow, and all of them would get the same reply. */
  detour: { perSecond: 200, burst: 4 },
} as const;

export type Traffic = keyof typeof sendRates;

/** For each kind of traffic, the time at which its bucket is full again. */
export type SendBudget = Record<Traffic, Microseconds>;

interface Sender {
  readonly state: { readonly sendBudget: SendBudget };
  readonly nowUs: Microseconds;
}

export const fullSendBudget = (): SendBudget => ({
  updates: 0,
  retransmissions: 0,
  requests: 0,
  answers: 0,
  detour: 0,
});

/** Takes one token. Returns false if there is none. */
export function maySend({ state: { sendBudget }, nowUs }: Sender, traffic: Traffic): boolean {
  if (nowUs < nextTokenUs(sendBudget, traffic)) return false;
  sendBudget[traffic] = Math.max(sendBudget[traffic], nowUs) + intervalUs(traffic);
  return true;
}

/** Returns the time from which the bucket holds at least one token. */
export function nextTokenUs(budget: SendBudget, traffic: Traffic): Microseconds {
  return budget[traffic] - (sendRates[traffic].burst - 1) * intervalUs(traffic);
}

const intervalUs = (traffic: Traffic): Microseconds => usPerSecond / sendRates[traffic].perSecond;
