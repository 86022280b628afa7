/**
 * Limits the lines and words in a text of statements. Each takes far more memory than its characters do, so the limit
 * on the size of a file is not enough. The statements for a CIB of 16 MiB stay below both limits.
 */

export const statementLimits = { lines: 500_000, words: 2_000_000 } as const;

const lineFeed = 10;
const space = 32;
const doubleQuote = 34;
const singleQuote = 39;
const backslash = 92;

/**
 * Returns a message if the text exceeds a limit. Quoted text is part of one word. Counting stops at the limit, and
 * allocates nothing.
 */
export function exceededLimit(text: string): string | undefined {
  let lines = 0;
  let words = 0;
  let quote = 0;
  let isInWord = false;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === lineFeed) {
      if (++lines > statementLimits.lines) return refusal('lines');
      quote = 0;
    }
    const isSeparator = quote === 0 && (code <= space || (code > 127 && /\s/.test(text[at]!)));
    if (!isSeparator && !isInWord && ++words > statementLimits.words) return refusal('words');
    isInWord = !isSeparator;
    if (code === backslash && quote !== singleQuote && text.charCodeAt(at + 1) !== lineFeed) at += 1;
    else if (code === quote) quote = 0;
    else if (quote === 0 && (code === doubleQuote || code === singleQuote)) quote = code;
  }
  return undefined;
}

const refusal = (unit: keyof typeof statementLimits): string =>
  `The input has more ${unit} than the limit of ${statementLimits[unit]}. Nothing was changed.`;
