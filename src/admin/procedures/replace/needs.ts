/** Lists the software and devices that the pair uses on this host, and finds those that the new host lacks. */
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { Configuration } from '../../../core/config/configuration.ts';
import { findFenceProgram } from '../../../io/fencing/find-device.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import { preparedWatchdog } from '../../../readiness/host/watchdog-check.ts';
import { neededOnBoth } from '../../local/unit-guard/survey.ts';
import { primitivesWithin } from '../../resources.ts';
import { findWatchdog } from '../add-witness/find-watchdog.ts';
import { generated, unitNameOf } from '../init/compose-unit.ts';
import type { NewProject } from '../init/host.ts';
import { type RunProgram, readUnits } from '../init/systemd.ts';

export interface Needs {
  readonly units: readonly string[];
  /** The sockets and timers of these units that do not start at boot here. */
  readonly triggers: readonly string[];
  readonly files: readonly { readonly path: string; readonly label: string }[];
  readonly devices: readonly string[];
  /** The Compose projects whose units Pairbeat has written. A plan of 1.2.0 lacks them, and one of 1.3.0 `isExempt`. */
  readonly projects?: readonly Omit<NewProject, 'former'>[];
  /** The watchdog that Pairbeat has prepared here, and prepares on the new host too. */
  readonly watchdog?: string;
}

/** Ends the title of the step that clears a new host. */
export const watchdogClause = ({ watchdog }: Needs): string =>
  watchdog === undefined ? '' : `; provide ${watchdog}, and take it from systemd`;

const crmPackage = '/var/lib/dpkg/info/pairbeat-crm.list';

async function labelOf(run: RunProgram, path: string): Promise<string> {
  const owner = await run(['dpkg-query', '--search', path]);
  return owner.ok ? `${path} (package ${owner.value.split(':')[0]})` : path;
}

/** A symbolic link is copied as a link, so its target must exist on the new host. */
const linkTargets = (haDir: string): string[] =>
  readdirSync(haDir, { recursive: true, withFileTypes: true })
    .map((entry) => (entry.isSymbolicLink() ? join(entry.parentPath, entry.name) : ''))
    .filter(existsSync)
    .map((link) => realpathSync(link));

export const castDevicesOf = (links: Configuration['links']): string[] => [
  ...new Set(links.flatMap(({ kind, device }) => (/^[bm]cast/.test(kind) ? device : []))),
];

export async function listNeeds(
  run: RunProgram,
  haDir: string,
  { links, watchdog, respawnPrograms, alerting, groups }: Configuration,
  { configuration }: Cib,
): Promise<Result<Needs>> {
  const agents = [...configuration.resources.flatMap(primitivesWithin), ...configuration.templates];
  const typesOf = (...classes: string[]): string[] =>
    agents.flatMap((agent) => (classes.includes(agent.class ?? '') ? (agent.type ?? []) : []));
  // In haresources, a script may be the name of a unit.
  const scripts = groups.flatMap(({ resources }) =>
    resources.flatMap(({ kind, type, args }) => (type === 'systemd' ? (args[0] ?? []) : kind === 'script' ? type : [])),
  );
  const units = await readUnits(run, [...typesOf('systemd', 'service', 'lsb'), ...scripts]);
  if (!units.ok) return units;
  const managed = units.value.filter(({ id, load }) => load === 'loaded' && !neededOnBoth.test(id));
  const triggers = await readUnits(
    run,
    managed.flatMap(({ triggeredBy }) => triggeredBy.match(/\S+/g) ?? []),
  );
  if (!triggers.ok) return triggers;
  const paths = [
    ...agents.flatMap(({ provider, type }) => (provider ? `/usr/lib/ocf/resource.d/${provider}/${type}` : [])),
    ...typesOf('stonith').flatMap((type) => findFenceProgram(type, haDir) ?? []),
    ...respawnPrograms.map(({ file }) => file),
    ...alerting.targets.flatMap((target) => (target.kind === 'agent' ? target.file : [])),
    ...(configuration.alerts?.children ?? []).flatMap(({ attributes }) => attributes['path'] ?? []),
    ...linkTargets(haDir),
  ].filter((path) => existsSync(path) && ![haDir, realpathSync(haDir)].some((own) => path.startsWith(`${own}/`)));
  const files = await Promise.all([...new Set(paths)].map(async (path) => ({ path, label: await labelOf(run, path) })));
  if (existsSync(crmPackage)) files.push({ path: crmPackage, label: 'the package pairbeat-crm' });
  const isPrepared = watchdog !== undefined && watchdog === preparedWatchdog();
  if (watchdog !== undefined && !isPrepared)
    files.push({ path: watchdog, label: `the watchdog ${watchdog} (load its driver, also at boot)` });
  for (const { kind, device } of links) if (kind === 'serial') files.push({ path: device, label: device });
  return success({
    units: [...new Set(managed.map(({ id }) => id))],
    triggers: triggers.value.flatMap(({ id, isEnabled }) => (isEnabled ? [] : id)),
    files,
    ...(isPrepared && { watchdog }),
    projects: managed.flatMap(({ id }) => generated('/etc/systemd/system', id) ?? []),
    devices: castDevicesOf(links),
  });
}

export async function findMissing(run: RunProgram, needs: Needs, hostPid?: number): Promise<Result<string[]>> {
  const { units, files, devices, projects = [] } = needs;
  const isWritten = (unit: string): boolean => projects.some(({ name }) => unitNameOf(name) === unit);
  const found = await readUnits(run, [...new Set(units.map((unit) => (isWritten(unit) ? 'docker.service' : unit)))]);
  if (!found.ok) return found;
  const watchdog = needs.watchdog === undefined ? undefined : await findWatchdog(run, needs.watchdog, hostPid);
  return success([
    ...(watchdog?.ok === false ? [`a watchdog (${describeWithAdvice(watchdog.problem)})`] : []),
    ...found.value.flatMap(({ id, load }) =>
      load === 'loaded' ? [] : `the unit ${id}${load === 'not-found' ? '' : ` (it is ${load})`}`,
    ),
    ...files.flatMap(({ path, label }) => (existsSync(path) ? [] : label)),
    ...devices.flatMap((device) =>
      existsSync(`/proc/sys/net/ipv4/conf/${device}`) ? [] : `the network device ${device}`,
    ),
  ]);
}
