/**
 * Picks the one line of an agent's or hook's output that best explains its result. The line becomes the reason of the
 * operation in the log and the status.
 */
import { maskText } from '../../core/base/secret.ts';

const maximumLength = 300;
const exitReasonPrefix = 'ocf-exit-reason:';

/**
 * Severity labels, the most severe first. The first line with such a label is usually the cause; later lines mostly
 * report the exit.
 */
const severityPatterns = [
  /\b(?:FATAL|PANIC|EMERG)\b|\[emerg\]/,
  /\b(?:CRITICAL|CRIT)\b|\[crit\]/,
  /\bERROR\b|\[error\]/,
];
/** The bare "failed" that init script functions print after every failure. It explains nothing. */
const bareFailurePattern = /^[\s.]*(?:\[\s*)?fail(?:ed|ure)?(?:\s*\])?[\s.!]*$/i;

/**
 * Returns the first of these that exists: the last `ocf-exit-reason:` on standard error (OCF API 1.1), the first line
 * of the highest severity, the last informative line of standard error, or that of standard output.
 */
export function summarizeOutput(
  output: string,
  errorOutput: string,
  secrets: readonly string[] = [],
): string | undefined {
  // Secrets are masked first, because a line that has been cut may hold only a part of one.
  const [errors, others] = [maskText(errorOutput, secrets).split('\n'), maskText(output, secrets).split('\n')];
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

/** Removes control characters and limits the length, because the line ends up in logs and on terminals. */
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
