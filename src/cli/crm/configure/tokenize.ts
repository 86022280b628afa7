/**
 * Splits the input of the crm shell into logical lines and words, and quotes values for printing.
 *
 * Quotes and backslashes work as in a POSIX shell, but nothing is expanded. Each word and line keeps its position, so
 * that an error message can point at it.
 */

export interface Word {
  readonly text: string;
  /** The offset of the word in the line, from 0. `length` is its length there, including quotes. */
  readonly at: number;
  readonly length: number;
}

/** For each kind of open quotation, the characters that stand for themselves. */
const literals: Readonly<Record<string, RegExp>> = { '': /[^\s"'\\]*/y, '"': /[^"\\]*/y, "'": /[^']*/y };

/** Splits a line into words. Returns undefined if a quotation mark is not closed. */
export function splitWords(line: string): readonly Word[] | undefined {
  const words: Word[] = [];
  // A word is joined from whole runs of characters, because a string that grows by single ones needs much memory.
  let pieces: string[] = [];
  let begin = -1;
  let quote = '';
  const finish = (end: number): void => {
    if (begin < 0) return;
    words.push({ text: pieces.join(''), at: begin, length: end - begin });
    pieces = [];
    begin = -1;
  };
  for (let at = 0; at < line.length; at++) {
    const character = line[at]!;
    if (quote === '' && /\s/.test(character)) {
      finish(at);
      continue;
    }
    if (begin < 0) begin = at;
    if (quote === '' && (character === '"' || character === "'")) quote = character;
    else if (character === quote) quote = '';
    else if (character === '\\' && quote !== "'" && at + 1 < line.length) {
      const next = line[at + 1]!;
      // Inside double quotes, a backslash is literal unless it precedes a double quote or another backslash.
      if (quote === '"' && next !== '"' && next !== '\\') pieces.push(character);
      pieces.push(next);
      at += 1;
    } else {
      const run = literals[quote]!;
      run.lastIndex = at + 1;
      run.test(line);
      pieces.push(line.slice(at, run.lastIndex));
      at = run.lastIndex - 1;
    }
  }
  if (quote !== '') return undefined;
  finish(line.length);
  return words;
}

/**
 * Splits a command such as the value of EDITOR into its program and arguments. A command with an unclosed quotation
 * mark is returned as one word, so that it fails to start and the error shows all of it.
 */
export function splitCommand(command: string): readonly string[] {
  return splitWords(command)?.map(({ text }) => text) ?? [command];
}

/**
 * Returns the text as one word: unchanged if it is simple, and in double quotes otherwise. A backslash is doubled only
 * where it would be read as an escape.
 */
export function quoted(text: string): string {
  return /^[A-Za-z0-9_.-]+$/.test(text) ? text : `"${text.replace(/\\(?=[\\"]|$)|"/g, '\\$&')}"`;
}

export interface Line {
  /** The logical line, without line ends and continuation backslashes. */
  readonly text: string;
  /** The physical lines that it consists of, each with its offset in `text` and its line number. */
  readonly parts: readonly { readonly at: number; readonly line: number; readonly text: string }[];
}

/** Splits a text into lines. A line that ends with a backslash continues on the next. */
export function logicalLines(text: string): readonly Line[] {
  const lines: Line[] = [];
  let open: { text: string; parts: Line['parts'][number][] } | undefined;
  for (const [index, raw] of text.split(/\r?\n/).entries()) {
    const line = open ?? { text: '', parts: [] };
    const isContinued = /(^|[^\\])\\\s*$/.test(raw);
    line.parts.push({ at: line.text.length, line: index + 1, text: raw });
    line.text += isContinued ? `${raw.replace(/\\\s*$/, '')} ` : raw;
    open = isContinued ? line : undefined;
    if (!isContinued) lines.push(line);
  }
  return open === undefined ? lines : [...lines, open];
}
