/**
 * Finds stars in the place of a secret, as in a file that was copied from a support report or a finding. A node starts
 * with them, as it did in earlier releases, but a running daemon does not give up a real secret for them.
 */
import type { Configuration } from '../configuration.ts';
import type { ConfigurationFile, Reporter } from '../findings.ts';
import { splitLines, withoutComment } from '../syntax/lexer.ts';

/** Six or eight stars as a whole argument, value or part of a URL, or after an option such as `-p`. */
const mask = /(?<=^|[\s=:,/"']|[\s:]-\w)(?:\*{6}|\*{8})(?=$|[\s:,;&@/"'\\])/g;

/** Returns the number of masks in the file. */
export function checkMaskedSecrets(file: ConfigurationFile, text: string | undefined, reporter: Reporter): number {
  let count = 0;
  for (const line of splitLines(file, text ?? '')) {
    const found = withoutComment(line).text.match(mask);
    if (found === null) continue;
    count += found.length;
    // The rest of the line is not shown, because it may have a real secret too.
    const place = { file, line: line.number, column: 5, length: found[0].length, source: `... ${found[0]} ...` };
    reporter.report('masked-secret', place);
  }
  return count;
}

export const addsMasks = (active: Configuration, loaded: Configuration): boolean =>
  (loaded.maskedSecrets ?? 0) > (active.maskedSecrets ?? 0);
