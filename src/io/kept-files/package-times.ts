/** Recognizes the files that dpkg has installed. It gives them the time of the package's build, as a restore would. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { byName, type DatedEntry } from '../../core/kept-files/entries.ts';
import { orElse, textAt } from '../health/kernel-files.ts';
import { shownName } from './walk.ts';

/** dpkg writes a package's list after it has unpacked the files. */
const unpackMsMax = 120_000;

const timeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/** Returns the entries with the time of their installation, if their package was installed after the agreement. */
export function withPackageTimes(
  path: string,
  agreed: readonly DatedEntry[],
  present: readonly DatedEntry[],
  database = '/var/lib/dpkg',
): DatedEntry[] {
  const former = byName(agreed);
  const agreedMs = Math.max(...agreed.map(({ ctimeMs }) => ctimeMs));
  const endedMs = Math.max(timeOf(join(database, 'status')), timeOf(join(database, 'updates')));
  const unpacked = new Map<string, number>();
  for (const name of orElse([], () => readdirSync(join(database, 'info')))) {
    const list = join(database, 'info', name);
    const listedMs = name.endsWith('.list') ? timeOf(list) : 0;
    if (listedMs > agreedMs) for (const file of textAt(list).split('\n')) unpacked.set(file, listedMs - unpackMsMax);
  }
  return present.map((entry) => {
    const { name, ctimeMs } = entry;
    const beganMs = unpacked.get(shownName(path, name)) ?? Number.POSITIVE_INFINITY;
    const isInstalled = ctimeMs !== former.get(name)?.ctimeMs && beganMs <= ctimeMs && ctimeMs <= endedMs;
    return isInstalled ? { ...entry, mtimeMs: ctimeMs } : entry;
  });
}
