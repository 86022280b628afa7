/**
 * Determines from ha.cf whether resources come from haresources or from a CIB (crm mode), and checks the directives
 * whose meaning depends on that choice: `autojoin` and some `apiauth` lines.
 */
import type { Configuration } from '../configuration.ts';
import type { Reporter } from '../findings.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';
import { readBoolean } from '../syntax/values.ts';

/**
 * Returns the resource manager. As in Heartbeat, every value of `crm` other than a form of "no" enables crm mode,
 * including `respawn`, `manual` and `minimal`.
 */
export function resourceManagerOf({ scalars }: ParsedDirectives): Configuration['resourceManager'] {
  const written = scalars.get('crm');
  return written === undefined || readBoolean(String(written.value)) === false ? 'haresources' : 'crm';
}

/**
 * Reports crm mode, and checks `autojoin`. In haresources mode `autojoin` is an error, because an unknown node that
 * joined would be asked to run resources. In crm mode it is a warning, and unknown nodes are still not admitted.
 */
export function checkManager(haCf: ParsedDirectives, reporter: Reporter): void {
  const manager = resourceManagerOf(haCf);
  const crm = haCf.scalars.get('crm');
  if (manager === 'crm' && crm !== undefined) reporter.report('crm-mode', crm.place, { written: crm.written });
  if (manager === 'crm') checkManagerClients(haCf, reporter);
  const autojoin = haCf.scalars.get('autojoin');
  if (autojoin === undefined || autojoin.value === 'none') return;
  const code = manager === 'crm' ? 'autojoin-named-only' : 'autojoin-with-haresources';
  reporter.report(code, autojoin.place, { value: autojoin.written });
}

/**
 * In crm mode, Heartbeat 3.0.6 adds `apiauth` rules for these clients itself, and was observed to reject a second rule
 * in ha.cf.
 */
const managerClients = ['cib', 'crmd', 'attrd', 'stonithd', 'stonith-ng'];

function checkManagerClients({ firstPlaces }: ParsedDirectives, reporter: Reporter): void {
  for (const client of managerClients) {
    const place = firstPlaces.get(`apiauth ${client}`);
    if (place !== undefined) reporter.report('apiauth-of-manager', place, { client });
  }
}
