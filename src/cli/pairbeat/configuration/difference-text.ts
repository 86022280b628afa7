/**
 * Formats the configuration lines that only one of the two nodes has, for `pairbeat status` and `pairbeat check
 * --peer`. The peer's lines are untrusted text, so they pass through `wrap`, which removes control characters.
 */
import type { ConfigurationDifferenceReport } from '../../../protocol/status.ts';
import type { Terminal } from '../../common/terminal.ts';
import { wrap } from '../../common/text.ts';

export function differenceText(
  terminal: Terminal,
  names: { readonly here: string; readonly there: string },
  { onlyHere, onlyThere, omitted }: ConfigurationDifferenceReport,
): string {
  const width = Math.max(names.here.length, names.there.length);
  const row = (name: string) => (line: string) =>
    wrap(line, terminal.columns, ' '.repeat(width + 6), `  only ${name.padEnd(width)}: `);
  const rows = [...onlyHere.map(row(names.here)), ...onlyThere.map(row(names.there))];
  return rows.join('') + (omitted > 0 ? `  and ${omitted} more lines\n` : '');
}
