/**
 * Builds the tree of a keepalived.conf from its lines, and reads the values of single statements. A statement is a
 * keyword with its values, and the block in braces that follows it on the same or the next line.
 */
import type { Line } from './lines.ts';
import type { Place, Report } from './report.ts';
import { isPlaceholder } from './words.ts';

export interface Statement extends Place {
  readonly keyword: string;
  readonly values: string[];
  block?: Statement[];
}

export function statementsOf(lines: readonly Line[], report: Report): Statement[] {
  const top: Statement[] = [];
  const open: Statement[] = [];
  for (const { file, line, words } of lines) {
    let current: Statement | undefined;
    for (const { text, bare } of words) {
      const siblings = open.at(-1)?.block ?? top;
      if (bare === '{') {
        const owner = siblings.at(-1);
        if (owner === undefined || owner.block !== undefined)
          report.refuse('keepalived-syntax', { file, line }, { reason: 'opening' });
        else open.push(Object.assign(owner, { block: [] }));
        current = undefined;
      } else if (bare === '}') {
        if (open.pop() === undefined) report.ignore({ file, line }, 'closing');
        current = undefined;
      } else if (current === undefined) {
        current = { file, line, keyword: text, values: [] };
        siblings.push(current);
      } else current.values.push(text);
    }
  }
  const unclosed = open.at(-1);
  if (unclosed === undefined) return top;
  // keepalived runs a file that lacks its last brace. One that ends anywhere else has probably been cut off.
  if (open.length === 1 && lines.at(-1)?.words.at(-1)?.bare === '}') report.remark('keepalived-unclosed', unclosed);
  else report.refuse('keepalived-syntax', unclosed, { reason: 'unclosed' });
  return top;
}

/** Refuses a value. `expected` completes "is not ...". */
export function refuseValue(report: Report, place: Place, value: string, expected: string): undefined {
  return report.refuse(isPlaceholder(value) ? 'keepalived-placeholder' : 'keepalived-value', place, {
    value,
    expected,
  });
}

/** Returns the only value of a statement. keepalived ignores further words, and so they get a remark. */
export function onlyValue(statement: Statement, report: Report): string {
  if (statement.values.length > 1) report.remark('keepalived-surplus', statement, { keyword: statement.keyword });
  return statement.values[0] ?? '';
}

/** keepalived reads a number up to the first character that does not belong to it, as in `2s` or `100;`. */
function withoutSuffix(text: string, place: Place, report: Report): string {
  const value = /^([-+]?[\d.]+)(?:s|sec|[;,])$/.exec(text)?.[1];
  if (value !== undefined) report.remark('keepalived-read-as', place, { written: text, value });
  return value ?? text;
}

export function integerOf(
  written: string,
  [least, most]: readonly [number, number],
  place: Place,
  report: Report,
): number {
  const text = withoutSuffix(written, place, report);
  if (/^[-+]?\d{1,9}$/.test(text) && Number(text) >= least && Number(text) <= most) return Number(text);
  return refuseValue(report, place, text, `a whole number from ${least} to ${most}`) ?? least;
}

export function millisecondsOf(statement: Statement, report: Report): number {
  const text = withoutSuffix(onlyValue(statement, report), statement, report);
  if (/^(\d{1,6}(\.\d*)?|\.\d+)$/.test(text)) return Math.round(Number(text) * 1000);
  return refuseValue(report, statement, text, 'a number of seconds') ?? 0;
}

export function deviceOf(text: string, place: Place, report: Report): string {
  if (!/^\w[\w.-]{0,14}$/.test(text) || isPlaceholder(text))
    refuseValue(report, place, text, 'the name of a network device');
  return text;
}

/** Returns the value of a switch, which is on if it stands alone. */
export const isOn = ({ values }: Statement): boolean => !/^(off|false|no)$/i.test(values[0] ?? '');

/** Returns every word in the block of a list such as `group` or `notification_email`, with its line. */
export function wordsInBlock(statement: Statement): (Place & { readonly text: string })[] {
  const inline = statement.values.map((text) => ({ ...statement, text }));
  const inner = (statement.block ?? []).flatMap((entry) =>
    [entry.keyword, ...entry.values].map((text) => ({ ...entry, text })),
  );
  return [...inline, ...inner];
}
