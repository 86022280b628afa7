/**
 * The messages of `pairbeat watchdog-test`.
 *
 *   prepare, ready   The tested node asks whether the peer can measure.
 *   alive            The tested node still runs, `ms` after the last feed.
 *   ask              After its boot, it asks for the time. The answer is `measured` with `ms`, or `unmeasured`.
 */

const kinds = ['prepare', 'ready', 'alive', 'ask', 'measured', 'unmeasured'] as const;

export interface TestMessage {
  readonly kind: (typeof kinds)[number];
  readonly test: number;
  readonly ms?: number;
}

export const encodeTestMessage = ({ kind, test, ms = 0 }: TestMessage): string => `${kind} ${test} ${Math.round(ms)}`;

export function decodeTestMessage(text: string): Required<TestMessage> | undefined {
  const [, word, test, ms] = /^(\w+) (\d{1,15}) (\d{1,9})$/.exec(text) ?? [];
  const kind = kinds.find((known) => known === word);
  return kind && { kind, test: Number(test), ms: Number(ms) };
}
