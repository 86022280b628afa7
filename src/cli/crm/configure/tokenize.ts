/** A line of the crm shell cut into words, as a POSIX shell quotes them. Nothing is expanded. */

export interface Word {
  readonly text: string;
  /** Where it begins in the line, from 0, and how long it is there. */
  readonly at: number;
  readonly length: number;
}

/** `undefined`: a quotation has no end. */
export function splitWords(line: string): readonly Word[] | undefined {
  const words: Word[] = [];
  let text = '';
  let begin = -1;
  let quote = '';
  const finish = (end: number): void => {
    if (begin >= 0) words.push({ text, at: begin, length: end - begin });
    text = '';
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
      // Inside double quotes a backslash stands for itself unless it protects something.
      if (quote === '"' && next !== '"' && next !== '\\') text += character;
      text += next;
      at += 1;
    } else text += character;
  }
  if (quote !== '') return undefined;
  finish(line.length);
  return words;
}

/** Bare where that cannot be misread, else in double quotes. A backslash is doubled only where it would protect something. */
export function quoted(text: string): string {
  return /^[A-Za-z0-9_.-]+$/.test(text) ? text : `"${text.replace(/\\(?=[\\"]|$)|"/g, '\\$&')}"`;
}

export interface Line {
  /** Without line ends. */
  readonly text: string;
  /** The lines of the file that it is made of, and where each begins in `text`. */
  readonly parts: readonly { readonly at: number; readonly line: number; readonly text: string }[];
}

/** Lines that end with a backslash go on in the next one. */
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
