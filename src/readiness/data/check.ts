/** Names the folders in which a unit has written data that would not follow it to the peer. */
import { lstatSync, readdirSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { isWithin } from '../../core/kept-files/entries.ts';
import { orElse } from '../../io/health/kernel-files.ts';
import { listenersCommand, parseListeners, unitListeners } from '../../io/system/listening-ports.ts';
import {
  type Acceptance,
  findingCodes,
  type ReadinessFinding,
  type UnitObservation,
} from '../../protocol/readiness.ts';
import type { Check, CheckContext, Service } from '../check.ts';
import { containerMountsOf, containersOfService } from '../containers/check.ts';
import { outputOf } from '../ports/system.ts';
import { propertyOf } from '../unit-properties.ts';
import { listOf } from '../units/unit-files.ts';
import { choicesText, type LocalDisks, localDisks, namedFoldersMax, outermost } from './choices.ts';
import type { ClosedFile, ClosedFiles } from './closed-files.ts';
import { entryAt, type IsLocal, mountedData, withFolder } from './data-files.ts';
import type { ObservedUnit } from './ended-writers.ts';
import { hasData, hasUnixListener, presentData, processesOf, stateFoldersOf, usersOf } from './present-data.ts';
import { type DataFolder, readDataFolders, writeDataFolders } from './record.ts';

const foldersMax = 256;
/** A proxy writes an answer to a file, and then moves that into its cache. */
const temporaryMs = 2000;
const needsCrm = ' The "add" commands need crm mode, to which "pairbeat import haresources" leads.';

const nameOf = ({ properties, unit }: Service): string => propertyOf(properties, 'Id') || unit;

function observedUnit(service: Service): ObservedUnit {
  const pid = propertyOf(service.properties, 'MainPID');
  return { name: nameOf(service), ...(Number(pid) > 0 && usersOf([pid]).length === 0 && { rootPid: pid }) };
}

async function foldersOf(service: Service, closed: readonly ClosedFile[], isLocal: IsLocal): Promise<DataFolder[]> {
  const { properties, isActive } = service;
  const users = closed.length === 0 ? [] : usersOf(processesOf(properties));
  // The file of a process that has ended is recognized by its owner or its place.
  const isOwn = ({ unit, uid, path }: ClosedFile): boolean =>
    unit === undefined
      ? isActive && (users.includes(uid) || stateFoldersOf(properties).some((folder) => isWithin(folder, path)))
      : unit === nameOf(service);
  const written = closed.filter((file) => isOwn(file) && isLocal(file.path)).map(({ path }) => withFolder(path));
  // The engine, and not the unit, has the processes of a container.
  const mounted = (isActive ? await containerMountsOf(service, 'writable') : [])
    .flatMap((source) => (isLocal(source) ? mountedData(source) : []))
    .filter(({ file }) => isLocal(file));
  const present = (isActive ? presentData(properties, isLocal) : []).map((one) => ({
    ...one,
    isTentative: true as const,
  }));
  return [...present, ...mounted, ...written].map((one) => ({ ...one, unit: nameOf(service) }));
}

/**
 * A folder stays known while it exists, because a service may write only once a day. A disk that has failed or is not
 * mounted must not free the unit to start on the peer, so only a running unit loses a folder that seems to be gone.
 */
async function update(
  { services, directories }: CheckContext,
  closed: readonly ClosedFile[],
  stored: readonly DataFolder[],
  { isLocal, isSettled }: LocalDisks,
): Promise<DataFolder[]> {
  const isGone = ({ unit, file, folder, isTentative }: DataFolder): boolean =>
    services.some((service) => service.isActive && nameOf(service) === unit) &&
    isLocal(file) &&
    (isTentative ? !isStillData(file) && !hasData(folder, isLocal, file === folder) : isMissing(folder));
  const known = stored.filter((one) => !isSettled(one.file) && !isGone(one));
  const seen = (await Promise.all(services.map((service) => foldersOf(service, closed, isLocal)))).flat();
  const isNew = ({ folder, isTentative }: DataFolder): boolean =>
    isTentative === true && !known.some((one) => isWithin(one.folder, folder));
  if (seen.some(isNew)) await delay(temporaryMs);
  const found = seen.filter((one) => !isNew(one) || entryAt(one.file) !== undefined);
  const all = [...known, ...found].sort((one, other) => Number(one.isTentative ?? 0) - Number(other.isTentative ?? 0));
  // A unit that is stopped on purpose is not listed, but keeps its folders.
  const folders = [...new Set(all.map(({ unit }) => unit))]
    .flatMap((name) => outermost(all.filter(({ unit }) => unit === name)).slice(0, 2 * namedFoldersMax))
    .slice(-foldersMax);
  try {
    if (JSON.stringify(folders) !== JSON.stringify(stored)) writeDataFolders(directories.stateDir, folders);
  } catch {
    // A full disk has its own finding, and the folders are still reported.
  }
  return folders;
}

/** The file may lack a folder that the daemon knows, for example after a full disk. That must not free the unit. */
function withRecorded(stored: readonly DataFolder[], services: readonly Service[]): DataFolder[] {
  const all = [...stored];
  for (const { dataFolder: folder, ...service } of services)
    if (folder !== undefined && !all.some((one) => isWithin(one.folder, folder)))
      all.push({ unit: nameOf(service), folder, file: folder, isTentative: true });
  return all;
}

/** A file that cannot be examined may still be there. */
const isMissing = (path: string): boolean =>
  orElse(false, () => lstatSync(path, { throwIfNoEntry: false }) === undefined);

/** A folder that was empty counts only until it holds anything, such as a cache. */
const isStillData = (file: string): boolean =>
  entryAt(file)?.isDirectory() ? orElse(true, () => readdirSync(file).length === 0) : !isMissing(file);

/** A worker, which listens nowhere, finds its work by itself. So it would also work on a host that is cut off. */
async function isServer(service: Service): Promise<boolean> {
  const { properties } = service;
  if (hasUnixListener(processesOf(properties)) || properties.has('Listen')) return true;
  if ((await containersOfService(service)).some(({ published }) => published.length > 0)) return true;
  return unitListeners(parseListeners(await outputOf(...listenersCommand)), properties).length > 0;
}

/** Returns the units of a resource, and the other listed units that systemd starts with them. */
function neededUnits(own: readonly Service[], services: readonly Service[]): Set<string> {
  const names = new Set(own.map(nameOf));
  for (const name of names)
    for (const { properties } of services.filter((service) => nameOf(service) === name))
      for (const needed of ['Requires', 'Requisite', 'BindsTo'].flatMap((key) => listOf(properties, key)))
        names.add(needed);
  return names;
}

/** Without the observer, the check misses the files that a unit closes at once. */
export const dataCheck = (
  acceptance: Acceptance | undefined,
  observer?: Pick<ClosedFiles, 'observe' | 'take' | 'settlingMs'>,
): Check => ({
  name: findingCodes.data,
  async run(context) {
    const { services, directories } = context;
    if (services.length === 0) return { checked: [], findings: [] };
    const disks = localDisks(context, acceptance);
    observer?.observe(services.map(observedUnit), disks.mountPoints);
    const settlingMs = context.isRequested ? observer?.settlingMs() : 0;
    if (settlingMs) await delay(settlingMs);
    const stored = withRecorded(readDataFolders(directories.stateDir), services);
    const all = await update(context, observer?.take() ?? [], stored, disks);
    const staying = all.filter(({ file }) => !disks.isCopied(file));
    // The list is limited, but it has one folder of each unit.
    const firsts = staying.filter((one) => one === staying.find(({ unit }) => unit === one.unit));
    const named = [...new Set([...firsts, ...staying])].slice(0, Math.max(namedFoldersMax, firsts.length));
    const findings = named.flatMap(({ unit, folder }): ReadinessFinding[] => {
      const { id: resource, kind } = services.find((service) => nameOf(service) === unit) ?? {};
      const text = choicesText(unit, folder, disks.isLocal) + (kind === 'call' ? '' : needsCrm);
      return resource === undefined ? [] : [{ resource, level: 'warning', text, folder }];
    });
    const resources = [...new Set(services.map(({ id }) => id))];
    const units = resources.map(async (resource): Promise<UnitObservation[]> => {
      const own = services.filter(({ id }) => id === resource);
      const names = neededUnits(own, services);
      const isUsed = ({ unit }: DataFolder): boolean => names.has(unit);
      if (!own[0]!.isActive && !stored.some(isUsed)) return [];
      const asked = own.filter(({ isActive, awaitsProtection }) => isActive && awaitsProtection);
      return [
        {
          resource,
          folder: staying.find(isUsed)?.folder,
          hasCopiedData: all.some((one) => isUsed(one) && !staying.includes(one)),
          isServer: (await Promise.all(asked.map(isServer))).includes(true),
        },
      ];
    });
    return {
      checked: resources.map((resource) => ({ resource, what: 'written data' })),
      findings,
      units: (await Promise.all(units)).flat(),
    };
  },
});
