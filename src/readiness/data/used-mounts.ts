/** Finds the cluster's file systems that a unit uses, and names those that can be on another host than the unit. */
import { isWithin } from '../../core/kept-files/entries.ts';
import type { ReadinessFinding } from '../../protocol/readiness.ts';
import type { Check } from '../check.ts';
import { containerMountsOf } from '../containers/check.ts';
import { afterLinks } from '../links.ts';
import { mountsOf } from '../survey.ts';
import type { UnitProperties } from '../unit-properties.ts';
import { presentData, stateFoldersOf } from './present-data.ts';

const pathSettings = /^(Exec\w+|Environment\w*|\w+Directory|RequiresMountsFor|(ReadWrite|Bind\w*)Paths)$/;

/**
 * `paths` are further files and folders of the unit. Of `readPaths`, only those on a mount count, because a monitoring
 * container reads all of `/`. It misses a file that only the program's own settings name, unless that is open for writing.
 */
export function usedMounts(
  properties: UnitProperties,
  paths: readonly string[],
  mounts: readonly string[],
  readPaths: readonly string[] = [],
): string[] {
  const settings = [...properties].flatMap(([name, values]) => (pathSettings.test(name) ? values : []));
  const tops = mounts.map((mount) => `${afterLinks(mount, [])}/`);
  const real = (path: string): string => afterLinks(path, tops);
  const folders = [...stateFoldersOf(properties), ...paths].map(real);
  const used = [
    ...folders,
    ...[...readPaths, ...(settings.join(' ').match(/(?<![\w./])\/[^\s:;,"']+/g) ?? [])].map(real),
  ];
  return mounts.filter((mount) => {
    const isOnIt = (path: string): boolean => isWithin(real(mount), path);
    return (
      used.some(isOnIt) ||
      folders.some((one) => isWithin(one, real(mount))) ||
      presentData(properties, isOnIt).length > 0
    );
  });
}

export const untiedMountsCheck: Check = {
  name: 'untied-mounts',
  async run({ services, resources, directories }) {
    const findings: ReadinessFinding[] = [];
    for (const service of services.filter(({ isActive }) => isActive))
      for (const other of resources.filter(({ untied }) => untied?.includes(service.id))) {
        const mounts = mountsOf({ resources: [other], directories });
        const [written, read] = [
          await containerMountsOf(service, 'writable'),
          await containerMountsOf(service, 'readOnly'),
        ];
        for (const mount of usedMounts(service.properties, written, mounts, read)) {
          const text = `${service.unit} uses ${mount}, but is not tied to the resource ${other.id}, which mounts it. They can run on different hosts, and the unit would then lack its data. Put it into the group that has the mount, or run: pairbeat readiness accept`;
          findings.push({ resource: service.id, level: 'warning', text });
        }
      }
    return { checked: [], findings };
  },
};
