/**
 * Reports directives that Pairbeat recognises but does not implement: a note if the directive has no effect, and an
 * error if ignoring it would be unsafe. The parsers call it for every valid directive.
 */
import type { Directive } from '../directives.ts';
import type { Reporter } from '../findings.ts';
import type { Word } from '../syntax/lexer.ts';

/** Reports the directive unless it is active, or `value` is one of its harmless values. */
export function reportDirectiveStatus(reporter: Reporter, directive: Directive, place: Word, value = ''): void {
  if (directive.status === 'active' || directive.harmless?.includes(value.toLowerCase())) return;
  // These directives depend on other lines, so `check/resource-manager.ts` reports them.
  if (['crm', 'pacemaker', 'autojoin'].includes(directive.name)) return;
  const fields = { directive: directive.name, value, reason: directive.reason ?? '' };
  if (directive.status === 'no-effect') reporter.report('directive-no-effect', place, fields);
  else reporter.report('directive-refused', place, fields);
}
