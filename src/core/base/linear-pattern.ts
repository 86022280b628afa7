/**
 * Matches a regular expression without backtracking, by following all its alternatives at once. JavaScript's own engine
 * needs hours to find that `^([a-z]+_?)+-ip$` does not match a long name. It is used here only for single characters.
 */

/** A counted repetition is written out, so `a{100}` has a hundred parts. */
export const patternPartsMax = 2000;

/** A state without `atom` only leads to others. */
interface State {
  readonly atom?: RegExp;
  readonly next: State[];
}

interface Fragment {
  readonly parts: number;
  /** Returns the first state of a new copy, which continues with `next`. */
  readonly build: (next: State) => State;
}

/** A word boundary of `posix-pattern.ts`, the start of a group, brackets, an escape, a repetition or a character. */
const token =
  /\(\?<?=\\w\)|\((?:\?:?)?|\[(?:\\.|[^\]\\])*\]|\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|.)|(?:[*+?]|\{\d+,?\d*\})\??|./gs;
const unsupportedToken = /^(?:\(\?|\\[\dck])$/;

/** Returns undefined if the expression has too many parts, a back-reference or a look-around. */
export function linearMatcher({ source, flags }: RegExp): ((text: string) => boolean) | undefined {
  const tokens = source.match(token) ?? [];
  if (tokens.length > patternPartsMax || tokens.some((text) => unsupportedToken.test(text))) return undefined;
  const whole = readAlternatives(tokens.toReversed(), `${flags}y`);
  if (!(whole.parts <= patternPartsMax)) return undefined;
  const end: State = { next: [] };
  const start = whole.build(end);
  return (text) => reaches(start, end, text);
}

/** Takes tokens from the end of the list, up to the one that closes the group. */
function readAlternatives(tokens: string[], flags: string): Fragment {
  let sequence: Fragment[] = [];
  const sequences = [sequence];
  for (let text = tokens.pop(); text !== undefined && text !== ')'; text = tokens.pop()) {
    if (text === '|') {
      sequence = [];
      sequences.push(sequence);
      continue;
    }
    const item = text === '(' || text === '(?:' ? readAlternatives(tokens, flags) : single(new RegExp(text, flags));
    const range = rangeOf(tokens.at(-1) ?? '');
    if (range !== undefined) tokens.pop();
    sequence.push(range === undefined ? item : repeated(item, range));
  }
  return {
    parts: sequences.flat().reduce((sum, { parts }) => sum + parts, sequences.length),
    build: (next) => ({ next: sequences.map((items) => items.reduceRight((after, item) => item.build(after), next)) }),
  };
}

const single = (atom: RegExp): Fragment => ({ parts: 1, build: (next) => ({ atom, next: [next] }) });

type Range = readonly [least: number, most?: number];
const shortRanges: Readonly<Record<string, Range>> = { '*': [0], '+': [1], '?': [0, 1] };

function rangeOf(text: string): Range | undefined {
  const [, least, comma, most] = /^\{(\d+)(,?)(\d*)/.exec(text) ?? [];
  if (least === undefined) return shortRanges[text.charAt(0)];
  return comma === ',' && most === '' ? [Number(least)] : [Number(least), Number(most || least)];
}

function repeated(item: Fragment, [least, most]: Range): Fragment {
  return {
    parts: 1 + item.parts * (most ?? least + 1),
    build(next) {
      let state: State = { next: [next] };
      if (most === undefined) state.next.push(item.build(state));
      else for (let count = least; count < most; count++) state = { next: [item.build(state), next] };
      for (let count = 0; count < least; count++) state = item.build(state);
      return state;
    },
  };
}

function reaches(start: State, end: State, text: string): boolean {
  let current = new Set<State>();
  for (let at = 0; at <= text.length; at++) {
    const following = new Set<State>();
    // A match may begin anywhere. The loop also visits the states that it adds.
    for (const { atom, next } of current.add(start)) {
      if (atom !== undefined) atom.lastIndex = at;
      if (atom?.test(text) === false) continue;
      const reached = atom !== undefined && atom.lastIndex > at ? following : current;
      for (const state of next) reached.add(state);
    }
    if (current.has(end)) return true;
    current = following;
  }
  return false;
}
