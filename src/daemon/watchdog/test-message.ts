/**
 * The messages of `pairbeat watchdog-test`. They have the type of the history's messages and a field of their own, so
 * they bypass the node machine, and an earlier release ignores them.
 *
 *   prepare, ready   The tested node asks whether the peer can measure.
 *   alive            The tested node still runs, `ms` after the last feed.
 *   ask              After its boot, it asks for the time. The answer is `measured` with `ms`, or `unmeasured`.
 */
import { historyMessageType } from '../../core/transport/codec/history-message.ts';
import { type Message, messageOf, textOf } from '../../core/transport/codec/message.ts';

const kinds = ['prepare', 'ready', 'alive', 'ask', 'measured', 'unmeasured'] as const;

export interface TestMessage {
  readonly kind: (typeof kinds)[number];
  readonly test: number;
  readonly ms?: number;
}

export function encodeTestMessage({ kind, test, ms = 0 }: TestMessage): Message {
  return messageOf(historyMessageType, { watchdog: `${kind} ${test} ${Math.round(ms)}` });
}

export function decodeTestMessage(message: Message): Required<TestMessage> | undefined {
  const [, word, test, ms] = /^(\w+) (\d{1,15}) (\d{1,9})$/.exec(textOf(message, 'watchdog') ?? '') ?? [];
  const kind = kinds.find((known) => known === word);
  return kind && { kind, test: Number(test), ms: Number(ms) };
}
