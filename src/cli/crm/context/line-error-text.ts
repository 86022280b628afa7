/**
 * Formats an error in a line of `crm configure` input. The text starts with an `ERROR:` line as in crmsh, followed by
 * the input line with the wrong word underlined, and a hint. A statement may span several physical lines
 * (`line.parts`), so the offset of the error is first mapped to one of them.
 */
import { maskEmbeddedSecrets, maskQuotedLine } from '../../../core/base/secret.ts';
import type { LineError } from '../configure/session.ts';
import type { Line } from '../configure/tokenize.ts';

export interface LineSource {
  /** The file that the line comes from, if any. */
  readonly file?: string;
  readonly line: Line;
}

/** A longer excerpt would wrap in a terminal, and the underline would no longer match it. */
const maxColumns = 160;

export function lineErrorText({ message, at, length = 1, hint }: LineError, { file, line }: LineSource): string {
  const part = at === undefined ? undefined : line.parts.findLast((candidate) => candidate.at <= at);
  const first = line.parts[0]?.line;
  const head = `ERROR: ${file === undefined || first === undefined ? '' : `${first}: `}${shownMessage(message, line)}\n`;
  const lines: string[] = [];
  if (at !== undefined && part !== undefined && line.text.trim() !== '') {
    const written = Math.min(at - part.at, part.text.length);
    const { text, at: column, length: width } = maskQuotedLine(withoutRecipients(part.text, line), written, length);
    // For an error far to the right, the excerpt begins 40 characters before it.
    const from = column > maxColumns - 40 ? column - 40 : 0;
    const shown = text.slice(from, from + maxColumns).replaceAll('\t', ' ');
    const underline = `^${'~'.repeat(Math.max(0, Math.min(width, shown.length - (column - from)) - 1))}`;
    const margin = file === undefined ? '' : `${part.line} | `;
    if (file !== undefined) lines.push(`${file}:${part.line}:${written + 1}`);
    lines.push(
      `${margin}${shown}`,
      `${file === undefined ? '' : `${' '.repeat(margin.length - 2)}| `}${' '.repeat(column - from)}${underline}`,
    );
  }
  if (hint !== undefined) lines.push(hint);
  return head + lines.map((candidate) => `  ${candidate}\n`).join('');
}

/** A message may quote the whole statement. */
export const shownMessage = (message: string, statement: Line): string =>
  maskEmbeddedSecrets(withoutRecipients(message, statement));

/** Masks the URLs in an `alert` statement. They keep their length, so that the underline stays in place. */
const withoutRecipients = (text: string, statement: Line): string =>
  /\balert\s/.test(statement.text) ? text.replace(/(?<=:\/\/)[^\s"']+/g, (url) => '*'.repeat(url.length)) : text;

/** Returns the same information as fields for the JSON output. */
export function lineErrorData({ message, at, length, hint }: LineError, { file, line }: LineSource): object {
  const part = at === undefined ? line.parts[0] : line.parts.findLast((candidate) => candidate.at <= at);
  return {
    ...(file === undefined ? {} : { file }),
    ...(part === undefined ? {} : { line: part.line }),
    ...(at === undefined || part === undefined ? {} : { column: at - part.at + 1, length: length ?? 0 }),
    message: shownMessage(message, line),
    ...(hint === undefined ? {} : { hint }),
  };
}
