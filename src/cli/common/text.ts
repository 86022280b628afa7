/**
 * Text layout for commands: tables, wrapped paragraphs, durations, and colour on an interactive terminal. Tables and
 * paragraphs have their control characters removed, because the text may come from the peer or from an agent.
 */
import { styleText } from 'node:util';
import { plainText } from '../../messages/plain-text.ts';
import type { Terminal } from './terminal.ts';

export type Tone = 'good' | 'bad' | 'doubtful' | 'quiet' | 'strong';

const styles = { good: 'green', bad: 'red', doubtful: 'yellow', quiet: 'gray', strong: 'bold' } as const;

export function paint(terminal: Terminal, tone: Tone | undefined, text: string): string {
  if (!terminal.interactive || tone === undefined) return text;
  // `terminal.interactive` has already decided whether colour is allowed.
  return styleText(styles[tone], text, { validateStream: false });
}

export interface Cell {
  readonly text: string;
  readonly tone?: Tone;
}

/**
 * Lays out rows in columns as wide as their widest cell, with two spaces between. The last column is truncated at the
 * terminal's width.
 */
export function table(terminal: Terminal, unsafeRows: readonly (readonly Cell[])[]): string {
  const rows = unsafeRows.map((row) => row.map((cell) => ({ ...cell, text: plainText(cell.text) })));
  const widths: number[] = [];
  for (const row of rows) {
    row.forEach((cell, index) => {
      widths[index] = Math.max(widths[index] ?? 0, cell.text.length);
    });
  }
  const lines = rows.map((row) => {
    let used = 0;
    let line = '';
    row.forEach((cell, index) => {
      const last = index === row.length - 1;
      const availableColumns = Math.max(terminal.columns - used, 8);
      const text =
        last && cell.text.length > availableColumns ? `${cell.text.slice(0, availableColumns - 3)}...` : cell.text;
      const padded = last ? text : text.padEnd(widths[index] ?? 0);
      used += padded.length + 2;
      line += paint(terminal, cell.tone, padded) + (last ? '' : '  ');
    });
    return line.trimEnd();
  });
  return lines.map((line) => `${line}\n`).join('');
}

/**
 * Wraps a paragraph at `columns`. The first line begins with `firstIndent`, and the others with `indent`. Empty text
 * gives ''.
 */
export function wrap(text: string, columns: number, indent: string, firstIndent = indent): string {
  const lines: string[] = [];
  let line = firstIndent;
  let empty = true;
  for (const word of plainText(text)
    .split(/\s+/)
    .filter((part) => part !== '')) {
    if (!empty && line.length + 1 + word.length > columns) {
      lines.push(line);
      line = indent;
      empty = true;
    }
    line += empty ? word : ` ${word}`;
    empty = false;
  }
  if (!empty) lines.push(line);
  return lines.map((wrapped) => `${wrapped}\n`).join('');
}

/** Formats an age, where only the magnitude matters: `0.4 s`, `12 s`, `3 min`, `5 h`, `2 d`. */
export function age(milliseconds: number): string {
  // An age that was computed from two clocks can be slightly negative.
  const seconds = Math.max(0, milliseconds) / 1000;
  if (seconds < 10) return `${seconds.toFixed(1)} s`;
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 7200) return `${Math.round(seconds / 60)} min`;
  if (seconds < 172_800) return `${Math.round(seconds / 3600)} h`;
  return `${Math.round(seconds / 86_400)} d`;
}

/** Formats a measured duration: `31.2 ms`, `4.21 s`. */
export function span(milliseconds: number): string {
  return milliseconds < 1000 ? `${milliseconds.toFixed(1)} ms` : `${(milliseconds / 1000).toFixed(2)} s`;
}
