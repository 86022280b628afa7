/**
 * Limits the shape of JSON text that comes from another user or machine. A parsed bracket takes about fifty times the
 * memory of its text, and deep nesting overflows the stack of whatever walks the value, so a limit on bytes is not enough.
 */
import type { JsonParser } from './json.ts';

export interface JsonLimits {
  readonly depth: number;
  readonly values: number;
}

/** The largest real request names 512 groups, and has three levels. */
export const requestJsonLimits: JsonLimits = { depth: 32, values: 4096 };
export const answerJsonLimits: JsonLimits = { depth: 64, values: 500_000 };

/** Returns the limit that the text exceeds, such as `32 levels of nesting`. It does not check the syntax. */
export function exceededJsonLimit(text: string, limits: JsonLimits): string | undefined {
  const punctuation = /["[\]{},]/g;
  let depth = 0;
  let values = 0;
  while (punctuation.test(text)) {
    const character = text[punctuation.lastIndex - 1];
    if (character === '"') punctuation.lastIndex = endOfString(text, punctuation.lastIndex);
    else if (character === ']' || character === '}') depth -= 1;
    else if (++values > limits.values) return `${limits.values} values`;
    else if (character !== ',' && ++depth > limits.depth) return `${limits.depth} levels of nesting`;
    // The parser stops after the first whole value.
    if (depth <= 0) break;
  }
  return undefined;
}

function endOfString(text: string, start: number): number {
  // The repetition is bounded, because the engine keeps an entry on its stack for each round.
  const content = /(?:[^"\\]+|\\.){1,1000}/sy;
  let end = start;
  content.lastIndex = start;
  while (content.test(text)) end = content.lastIndex;
  return end + 1;
}

/** Returns a parser that refuses text beyond the limits without parsing it. */
export function withJsonLimits<Value>(parse: JsonParser<Value>, limits: JsonLimits): JsonParser<Value> {
  return (text) => {
    const limit = exceededJsonLimit(text, limits);
    if (limit === undefined) return parse(text);
    return { ok: false, problem: { kind: 'schema', reason: `it has more than ${limit}` } };
  };
}
