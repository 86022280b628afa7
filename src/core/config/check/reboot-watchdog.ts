/**
 * Warns if systemd would take over a watchdog on which the peer relies. Late in a reboot it kills all processes, opens
 * the free device and sets its own timeout, so a reboot that hangs keeps its mounts and addresses for that long.
 */
import { usesSbd } from '../fencing/sbd.ts';
import { type Reporter, wholeFile } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';

export function checkRebootWatchdog(
  haCf: ParsedDirectives,
  tuning: ParsedDirectives,
  host: HostFacts,
  reporter: Reporter,
): void {
  const byWitness = tuning.witness && haCf.firstPlaces.get('watchdog');
  const bySbd = haCf.fenceLines.find(({ type }) => usesSbd(type))?.place;
  const place = byWitness ?? bySbd ?? (host.sbdDevicesInCib?.[0] && wholeFile('ha.cf'));
  if (place === undefined) return;
  const value = host.rebootWatchdog?.();
  if (value !== undefined) reporter.report('watchdog-taken-at-reboot', place, { value });
}
