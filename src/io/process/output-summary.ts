/** The one line of an agent's output that an administrator should see. */

const maximumLength = 300;
const exitReasonPrefix = 'ocf-exit-reason:';

/** Programs name the grave ones themselves; what they print afterwards is mostly that they end. The first is the cause. */
const severityPatterns = [
  /\b(?:FATAL|PANIC|EMERG)\b|\[emerg\]/,
  /\b(?:CRITICAL|CRIT)\b|\[crit\]/,
  /\bERROR\b|\[error\]/,
];
/** What the functions of init scripts print behind every failure. */
const bareFailurePattern = /^[\s.]*(?:\[\s*)?fail(?:ed|ure)?(?:\s*\])?[\s.!]*$/i;

/**
 * The last `ocf-exit-reason:` of standard error (OCF API 1.1), else the first line that calls itself fatal or an error, else
 * the last line that says something, of standard error before that of output.
 */
export function summarizeOutput(output: string, errorOutput: string): string | undefined {
  const [errors, others] = [errorOutput.split('\n'), output.split('\n')];
  const exitReason = errors.findLast((line) => line.startsWith(exitReasonPrefix))?.slice(exitReasonPrefix.length);
  const summary =
    clean(exitReason ?? '') || mostSevereLine([...errors, ...others]) || lastLine(errors) || lastLine(others);
  return summary === '' ? undefined : summary;
}

function mostSevereLine(lines: readonly string[]): string {
  for (const pattern of severityPatterns) {
    const found = lines.find((line) => pattern.test(line));
    if (found !== undefined) return clean(found);
  }
  return '';
}

function lastLine(lines: readonly string[]): string {
  const nonEmpty = lines.filter((line) => clean(line) !== '');
  return clean(nonEmpty.findLast((line) => !bareFailurePattern.test(line)) ?? nonEmpty.at(-1) ?? '');
}

/** Agents' words end up in logs and on terminals: no control characters, bounded. */
function clean(line: string): string {
  const printable = Array.from(line, (character) => (isControl(character) ? ' ' : character))
    .join('')
    .trim();
  return printable.length > maximumLength ? `${printable.slice(0, maximumLength)}...` : printable;
}

function isControl(character: string): boolean {
  const code = character.codePointAt(0) ?? 0;
  return code < 0x20 || (code >= 0x7f && code < 0xa0);
}
