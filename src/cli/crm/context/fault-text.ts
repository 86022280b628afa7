/** What is wrong with a line, with the place in it: the words of crmsh first, then what to do about it. */
import type { LineError } from '../configure/session.ts';
import type { Line } from '../configure/tokenize.ts';

export interface LineSource {
  /** The file that is read. */
  readonly file?: string;
  readonly line: Line;
}

/** Wider than that, and a terminal breaks the line under which the caret stands. */
const maxColumns = 160;

export function faultText({ message, at, length = 1, hint }: LineError, { file, line }: LineSource): string {
  const part = at === undefined ? undefined : line.parts.findLast((each) => each.at <= at);
  const first = line.parts[0]?.line;
  const head = `ERROR: ${file === undefined || first === undefined ? '' : `${first}: `}${message}\n`;
  const lines: string[] = [];
  if (at !== undefined && part !== undefined && line.text.trim() !== '') {
    const column = Math.min(at - part.at, part.text.length);
    const from = column > maxColumns - 40 ? column - 40 : 0;
    const shown = part.text.slice(from, from + maxColumns).replaceAll('\t', ' ');
    const marks = `^${'~'.repeat(Math.max(0, Math.min(length, shown.length - (column - from)) - 1))}`;
    const margin = file === undefined ? '' : `${part.line} | `;
    if (file !== undefined) lines.push(`${file}:${part.line}:${column + 1}`);
    lines.push(
      `${margin}${shown}`,
      `${file === undefined ? '' : `${' '.repeat(margin.length - 2)}| `}${' '.repeat(column - from)}${marks}`,
    );
  }
  if (hint !== undefined) lines.push(hint);
  return head + lines.map((each) => `  ${each}\n`).join('');
}

/** The same for programs. */
export function faultData({ message, at, length, hint }: LineError, { file, line }: LineSource): object {
  const part = at === undefined ? line.parts[0] : line.parts.findLast((each) => each.at <= at);
  return {
    ...(file === undefined ? {} : { file }),
    ...(part === undefined ? {} : { line: part.line }),
    ...(at === undefined || part === undefined ? {} : { column: at - part.at + 1, length: length ?? 0 }),
    message,
    ...(hint === undefined ? {} : { hint }),
  };
}
