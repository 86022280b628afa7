/**
 * Checks that ha.cf has what the built-in versions of ipfail and pingd need: ping nodes, and for ipfail an
 * `auto_failback` other than `legacy`. It runs after ha.cf has been parsed.
 */
import type { Configuration } from '../configuration.ts';
import type { Reporter } from '../findings.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';

export function checkBuiltInPrograms(
  haCf: ParsedDirectives,
  failback: Configuration['autoFailback'],
  reporter: Reporter,
): void {
  for (const { helper: program, place } of haCf.builtInPrograms) {
    if (program.kind === 'ipfail' && failback === 'legacy') reporter.report('ipfail-legacy', place);
    const needsPingNodes = program.kind === 'ipfail' || (program.kind === 'pingd' && program.hosts.length === 0);
    if (needsPingNodes && haCf.pingNodes.length === 0)
      reporter.report('helper-without-ping', place, { helper: program.kind });
  }
}
