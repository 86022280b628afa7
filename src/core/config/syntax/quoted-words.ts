/**
 * Splits a line that names a program into words, with quotes. Nothing is expanded. Single quotes keep everything up to
 * the next one; inside double quotes, `\"` and `\\` stand for `"` and `\`. A `#` starts a comment only at the beginning
 * of a word.
 */
import { type Line, sourceOf, type Word } from './lexer.ts';

export interface QuotedWord extends Word {
  readonly isQuoted: boolean;
}

const wordPattern = /(?:[^\s"']|"(?:[^"\\]|\\.)*"|'[^']*')+/y;
const quotedPart = /"((?:[^"\\]|\\.)*)"|'([^']*)'/g;

/** Returns undefined if a quote is not closed. */
export function splitQuotedWords(line: Line): QuotedWord[] | undefined {
  const words: QuotedWord[] = [];
  for (let at = 0; at < line.text.length && line.text[at] !== '#';) {
    if (/\s/.test(line.text[at]!)) {
      at += 1;
      continue;
    }
    wordPattern.lastIndex = at;
    const written = wordPattern.exec(line.text)?.[0];
    if (written === undefined) return undefined;
    const text = written.replace(
      quotedPart,
      (_, double: string | undefined, single: string) => double?.replace(/\\(["\\])/g, '$1') ?? single,
    );
    const place = { file: line.file, line: line.number, column: at + 1, length: written.length };
    words.push({ ...place, source: sourceOf(line), text, isQuoted: text !== written });
    at += written.length;
  }
  return words;
}
