/** Names the folders in which a unit has written data that would not follow it to the peer. */
import { setTimeout as delay } from 'node:timers/promises';
import { isWithin } from '../../core/kept-files/entries.ts';
import type { Acceptance, ReadinessFinding } from '../../protocol/readiness.ts';
import type { Check, CheckContext, Service } from '../check.ts';
import { containerMountsOf } from '../containers/check.ts';
import { propertyOf } from '../unit-properties.ts';
import { choicesText, localDisks, namedFoldersMax, outermost } from './choices.ts';
import type { ClosedFile, ClosedFiles } from './closed-files.ts';
import { entryAt, type IsLocal, mountedData, withFolder } from './data-files.ts';
import type { ObservedUnit } from './ended-writers.ts';
import { hasData, presentData, processesOf, stateFoldersOf, usersOf } from './present-data.ts';
import { type DataFolder, isDataJudged, judgeData, readDataFolders, writeDataFolders } from './record.ts';

const foldersMax = 64;
/** A proxy writes an answer to a file, and then moves that into its cache. */
const temporaryMs = 2000;
const judged = 'judged';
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

/** A folder stays known while it exists, because a service may write only once a day. */
async function update(
  { services, directories }: CheckContext,
  closed: readonly ClosedFile[],
  isLocal: IsLocal,
): Promise<DataFolder[]> {
  const stored = readDataFolders(directories.stateDir);
  const holds = ({ file, folder, isTentative }: DataFolder): boolean =>
    isTentative ? entryAt(file) !== undefined || hasData(folder, isLocal) : entryAt(folder) !== undefined;
  const known = stored.filter((one) => isLocal(one.file) && holds(one));
  const seen = (await Promise.all(services.map((service) => foldersOf(service, closed, isLocal)))).flat();
  const isNew = ({ folder, isTentative }: DataFolder): boolean =>
    isTentative === true && !known.some((one) => isWithin(one.folder, folder));
  if (seen.some(isNew)) await delay(temporaryMs);
  const found = seen.filter((one) => !isNew(one) || entryAt(one.file) !== undefined);
  const all = [...known, ...found].sort((one, other) => Number(one.isTentative ?? 0) - Number(other.isTentative ?? 0));
  // A unit that is stopped on purpose is not listed, but keeps its folders.
  const folders = [...new Set(all.map(({ unit }) => unit))]
    .flatMap((name) => outermost(all.filter(({ unit }) => unit === name)))
    .slice(-foldersMax);
  try {
    if (JSON.stringify(folders) !== JSON.stringify(stored)) writeDataFolders(directories.stateDir, folders);
  } catch {
    // A full disk has its own finding, and the folders are still reported.
  }
  return folders;
}

/** Without the observer, the check misses the files that a unit closes at once. */
export const dataCheck = (
  acceptance: Acceptance | undefined,
  observer?: Pick<ClosedFiles, 'observe' | 'take'>,
): Check => ({
  name: 'data',
  async run(context) {
    const { services, directories, fromPeer } = context;
    if (fromPeer === judged && !isDataJudged(directories.stateDir)) judgeData(directories.stateDir);
    const isJudged = isDataJudged(directories.stateDir);
    const forPeer = isJudged ? judged : '';
    if (services.length === 0) return { checked: [], findings: [], forPeer };
    const { mountPoints, isLocal } = localDisks(context, acceptance);
    observer?.observe(services.map(observedUnit), mountPoints);
    const folders = await update(context, observer?.take() ?? [], isLocal);
    const hint = isJudged ? '' : ' After "pairbeat readiness --judge-data", this makes the status DEGRADED.';
    const findings = folders.flatMap(({ unit, folder }): ReadinessFinding[] => {
      const { id: resource, kind } = services.find((service) => nameOf(service) === unit) ?? {};
      const text = choicesText(unit, folder) + (kind === 'call' ? '' : needsCrm) + hint;
      return resource === undefined ? [] : [{ resource, level: isJudged ? 'warning' : 'note', text, folder }];
    });
    return {
      checked: [...new Set(services.map(({ id }) => id))].map((resource) => ({ resource, what: 'written data' })),
      findings: findings.slice(0, namedFoldersMax),
      forPeer,
    };
  },
});
