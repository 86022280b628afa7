/** Checks that Pairbeat starts at boot, if systemd runs the daemon. */
import { lstatSync } from 'node:fs';
import { bootItem } from '../../protocol/readiness.ts';
import type { Check } from '../check.ts';
import { propertyOf } from '../unit-properties.ts';
import { loadFault, unitFileFault } from '../units/loading.ts';
import { isRunning, warning } from '../units/unit.ts';
import { expandWildcards } from '../units/unit-files.ts';

/** `UnitFileState` would miss a link that was removed by hand. Only tests pass `folders`. */
export const bootCheck = (folders: readonly string[] = ['/etc/systemd/system', '/usr/lib/systemd/system']): Check => ({
  name: 'boot',
  run({ heartbeatUnit: unit, isAlwaysAccepted }) {
    if (unit === undefined || !isRunning(unit)) return { checked: [], findings: [] };
    const name = propertyOf(unit, 'Id');
    const hasLink = (folder: string): boolean =>
      ['wants', 'requires']
        .flatMap((kind) => expandWildcards(`${folder}/*.${kind}/${name}`))
        .some((link) => lstatSync(link, { throwIfNoEntry: false }));
    const isEnabled = folders.some(hasLink) || propertyOf(unit, 'TriggeredBy').includes('.timer');
    const checked = [{ what: 'start at boot' }];
    const damage = loadFault(unit) ?? unitFileFault(unit);
    if (damage === undefined && isEnabled) return { checked, findings: [] };
    if (damage === undefined && isAlwaysAccepted?.(bootItem))
      return { checked, findings: [{ level: 'note', text: `Accepted: ${name} does not start at boot.` }] };
    const remedy = `Run: systemctl enable ${name}. If it is disabled on purpose, run: pairbeat readiness accept --always ${bootItem}`;
    const fault = damage ?? warning('it is not enabled', remedy);
    const text = `${name} does not start at boot, because ${fault.cause}. After a reboot, the node would not rejoin the pair. ${fault.remedy}`;
    return { checked, findings: [{ level: 'warning', text }] };
  },
});
