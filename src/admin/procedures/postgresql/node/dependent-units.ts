/** Lists the units that rely on the distribution's unit of a server, for the plan. */
import type { Installation } from '../../../../postgresql/server/types.ts';
import { backupUnitsOf, enabledFor } from '../../../../postgresql/units/backup-units.ts';
import { realSystemd, showUnit } from '../../../../postgresql/units/systemctl.ts';
import { unitOf } from './service.ts';
import type { DependentUnits } from './steps.ts';

export async function dependentUnits(installation: Installation): Promise<DependentUnits | undefined> {
  const server = await unitOf(installation);
  if (server === undefined) return undefined;
  const backups = backupUnitsOf(realSystemd, server);
  const shown = await showUnit(realSystemd, server, 'RequiredBy', 'RequisiteOf', 'BoundBy', 'ConsistsOf', 'WantedBy');
  const related = [...enabledFor(realSystemd, server), ...(Object.values(shown).join(' ').match(/\S+/g) ?? [])];
  const isAffected = (unit: string): boolean =>
    !backups.includes(unit) && !/^postgresql\.service$|^pg_(dump|basebackup)@|\.target$/.test(unit);
  return { server, backups, others: [...new Set(related)].filter(isAffected).sort() };
}
