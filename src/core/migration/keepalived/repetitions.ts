/** Reads the `~SEQ(...)` and `~LST(...)` that begin a line of keepalived.conf, and repeat its rest with other values. */

export interface Repetition {
  readonly names: readonly string[];
  /** The values of the names in each round. */
  readonly rounds: Iterable<readonly string[]>;
  readonly rest: string;
}

const itemsOf = (list: string): string[] => list.split(',').map((item) => item.trim());

/** Returns undefined if the line does not begin with a valid repetition. */
export function repetitionOf(text: string, substitute: (text: string) => string): Repetition | undefined {
  const [, kind, written = '', rest = ''] = /^~(SEQx?|LST)\s*\(([^)]*)\)\s*(.*)$/.exec(text) ?? [];
  const list = substitute(written);
  if (kind === 'LST') {
    const [names = [], ...rounds] = list.trim().startsWith('{')
      ? (list.match(/\{[^{}]*\}/g) ?? []).map((tuple) => itemsOf(tuple.slice(1, -1)))
      : itemsOf(list).map((item) => [item]);
    return rounds.length === 0 ? undefined : { names, rounds, rest };
  }
  const [name = '', ...texts] = itemsOf(list);
  if (texts.length > 3 || !texts.every((number) => /^(-?(0|[1-9]\d{0,8})|0x[\da-f]{1,8})$/i.test(number)))
    return undefined;
  const numbers = texts.map(Number);
  const end = numbers.pop();
  if (end === undefined) return undefined;
  const [start = end < 0 ? -1 : 1, step = end < start ? -1 : 1] = numbers;
  if (step === 0 || (end - start) * step < 0) return undefined;
  return { names: [name], rounds: count(start, step, end, kind === 'SEQx' ? 16 : 10), rest };
}

function* count(start: number, step: number, end: number, radix: number): Generator<string[]> {
  for (let value = start; (end - value) * step >= 0; value += step) yield [value.toString(radix)];
}
