/** Refuses a file that was copied from a support report or a finding, and so has stars in the place of a secret. */
import type { ConfigurationFile, Reporter } from '../findings.ts';
import { splitLines, withoutComment } from '../syntax/lexer.ts';

/** Six or eight stars as a whole argument, value or part of a URL, or after an option such as `-p`. */
const mask = /(?<=^|[\s=:,/"']|[\s:]-\w)(?:\*{6}|\*{8})(?=$|[\s:,;&@/"'\\])/;

export function checkMaskedSecrets(file: ConfigurationFile, text: string | undefined, reporter: Reporter): void {
  for (const line of splitLines(file, text ?? '')) {
    const found = mask.exec(withoutComment(line).text);
    if (found === null) continue;
    // The rest of the line is not shown, because it may have a real secret too.
    const place = { file, line: line.number, column: 5, length: found[0].length, source: `... ${found[0]} ...` };
    reporter.report('masked-secret', place);
  }
}
