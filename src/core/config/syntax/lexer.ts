/**
 * Splits the text of a configuration file into lines and words, for all parsers in `parse/`. Each word carries its
 * position, so that a finding can point at a column. All the files are line-based, and none of them has quoting.
 */
import type { ConfigurationFile, Place } from '../findings.ts';

/**
 * Heartbeat 3.0.6 reads ha.cf into a buffer of 5120 bytes, and was observed to treat the rest of a longer line as a new
 * line.
 */
export const maxLineLength = 5119;

export interface Line {
  readonly file: ConfigurationFile;
  /** The line number, counted from 1. A continued line has the number of its first part. */
  readonly number: number;
  readonly text: string;
  /** The whole line for display, if it differs from `text`. */
  readonly source?: string;
}

export interface Word extends Place {
  readonly text: string;
}

/** Splits a text into lines. As in Heartbeat, carriage returns at the end of a line are dropped. */
export function splitLines(file: ConfigurationFile, text: string): Line[] {
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return lines.map((line, index) => ({ file, number: index + 1, text: line.replace(/\r+$/, '') }));
}

/** Removes the comment. A `#` starts one anywhere, even inside a word. */
export function withoutComment(line: Line): Line {
  const hash = line.text.indexOf('#');
  return hash < 0 ? line : { ...line, text: line.text.slice(0, hash), source: sourceOf(line) };
}

const spaceSeparatedWord = /[^ \t\f\v]+/g;
const spaceOrCommaSeparatedWord = /[^ \t\f\v,]+/g;

/**
 * Splits a line into words. `blank` splits at spaces and tabs. `blankOrComma` is for values, where `node a,b c` names
 * three nodes.
 */
export function splitWords(line: Line, separator: 'blank' | 'blankOrComma', fromIndex = 0): Word[] {
  const words: Word[] = [];
  for (const match of line.text
    .slice(fromIndex)
    .matchAll(separator === 'blank' ? spaceSeparatedWord : spaceOrCommaSeparatedWord)) {
    words.push(wordAt(line, match[0], fromIndex + match.index));
  }
  return words;
}

function wordAt(line: Line, text: string, index: number): Word {
  return { file: line.file, line: line.number, column: index + 1, length: text.length, source: sourceOf(line), text };
}

/** Returns the line for display. */
export function sourceOf(line: Line): string {
  return line.source ?? line.text;
}

/** Returns the position after the last word, for a finding about a missing argument. */
export function endOfLine(line: Line): Place {
  const length = line.text.trimEnd().length;
  return { file: line.file, line: line.number, column: length + 2, length: 1, source: sourceOf(line) };
}

/**
 * Returns the index of the first NUL or other control character, or -1. Such a character means that the file is damaged
 * or in another encoding.
 */
export function controlCharacterIndex(text: string): number {
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if ((code < 32 && code !== 9 && code !== 12 && code !== 11) || code === 127 || code === 0xfffd) return index;
  }
  return -1;
}
