/**
 * Computes the short list of changed lines that the configuration store records with each version.
 *
 * Both documents have one XML element per line, so comparing lines needs no parsing. A line that only moved is not a
 * difference. The version numbers in the root element always change, and are left out.
 */
import { maskXmlText } from '../secret.ts';
import { withoutRootVersion } from './root-element.ts';
import { sanitizeText } from './version-file.ts';

const linesMax = 40;
const lineLength = 200;

/**
 * Returns the removed lines (`- `) and then the added lines (`+ `), at most 40 in all. Secrets are masked, because the
 * lines are shown to any user whose commit is refused as stale.
 */
export function lineDifference(before: string, after: string): readonly string[] {
  const [left, right] = differingParts(withoutRootVersion(before), withoutRootVersion(after));
  const old = linesOf(left);
  const current = linesOf(right);
  const removed = without(old, current).map((line) => `- ${line}`);
  const added = without(current, old).map((line) => `+ ${line}`);
  return bounded([...removed, ...added]);
}

/** Cuts off the lines that both documents begin and end with. Usually only a few of many thousand lines remain. */
function differingParts(before: string, after: string): readonly [string, string] {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before.charCodeAt(start) === after.charCodeAt(start)) start++;
  let tail = 0;
  while (tail < shorter - start && matchesFromEnd(before, after, tail)) tail++;
  // Widen the differing range to whole lines.
  const from = start === 0 ? 0 : before.lastIndexOf('\n', start - 1) + 1;
  const lineEnd = before.indexOf('\n', before.length - tail);
  const rest = lineEnd < 0 ? 0 : before.length - lineEnd;
  return [before.slice(from, before.length - rest), after.slice(from, after.length - rest)];
}

function matchesFromEnd(before: string, after: string, tail: number): boolean {
  return before.charCodeAt(before.length - 1 - tail) === after.charCodeAt(after.length - 1 - tail);
}

function linesOf(part: string): readonly string[] {
  return part
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

/** Returns the lines that `others` lacks. A repeated line is returned as often as it is missing there. */
function without(lines: readonly string[], others: readonly string[]): readonly string[] {
  const unmatched = new Map<string, number>();
  for (const line of others) unmatched.set(line, (unmatched.get(line) ?? 0) + 1);
  return lines.filter((line) => {
    const count = unmatched.get(line) ?? 0;
    if (count > 0) unmatched.set(line, count - 1);
    return count === 0;
  });
}

function bounded(lines: readonly string[]): readonly string[] {
  const shown = lines.length <= linesMax ? lines : lines.slice(0, linesMax - 1);
  const more = lines.length - shown.length;
  return [
    // `sanitizeText` replaces control characters with spaces, and cuts the line to `lineLength`.
    ...shown.map((line) => sanitizeText(maskXmlText(line), lineLength)),
    ...(more > 0 ? [`... and ${more} more lines`] : []),
  ];
}
