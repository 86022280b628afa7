/** Who manages resources: haresources, or crm mode, which this version recognises and cannot run. */
import type { Configuration } from '../configuration.ts';
import type { Reporter } from '../findings.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';
import { readBoolean } from '../syntax/values.ts';

/** Everything but a spelling of "no" switches crm mode on, as in Heartbeat: `respawn`, `manual`, `minimal`, ... */
export function resourceManagerOf({ scalars }: ParsedDirectives): Configuration['resourceManager'] {
  const written = scalars.get('crm');
  return written === undefined || readBoolean(String(written.value)) === false ? 'haresources' : 'crm';
}

/** With haresources a stranger that joins would be asked to take resources; in crm mode it is only not let in. */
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

/** With crm mode 3.0.6 writes the rules of these itself, and takes the second one for a mistake (tried out). */
const managerClients = ['cib', 'crmd', 'attrd', 'stonithd', 'stonith-ng'];

function checkManagerClients({ firstPlaces: seen }: ParsedDirectives, reporter: Reporter): void {
  for (const client of managerClients) {
    const place = seen.get(`apiauth ${client}`);
    if (place !== undefined) reporter.report('apiauth-of-manager', place, { client });
  }
}
