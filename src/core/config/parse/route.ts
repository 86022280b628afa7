/** Warns about the routes of one haresources line that the built-in agent could not add on this machine. */
import type { ResourceConfiguration } from '../configuration.ts';
import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { Word } from '../syntax/lexer.ts';

export function checkRoutes(
  words: readonly Word[],
  resources: readonly ResourceConfiguration[],
  host: HostFacts,
  reporter: Reporter,
): void {
  for (const [resource, reason] of host.routeRefusals?.(resources) ?? []) {
    // A script of that name takes precedence, and invalid arguments have a finding of their own.
    if (host.scriptExists?.(resource.type) === true || host.fallbackAgent?.(resource)?.refusal !== undefined) continue;
    const word = words.find(({ text }) => text === resource.written);
    if (word !== undefined) reporter.report('route-cannot-start', word, { reason });
  }
}
