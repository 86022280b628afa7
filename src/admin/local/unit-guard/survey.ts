/** Finds the units behind the configured resources, and the subunits that start and stop with them. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { ResourceConfiguration } from '../../../core/config/configuration.ts';
import type { GuardResult, UnitResource } from '../../../daemon/units/guard-request.ts';
import { builtInAgentFor } from '../../../io/agents/built-in/lookup.ts';
import { type AgentDirectories, findAgentFile, findCalledAgent } from '../../../io/agents/script-lookup.ts';
import { markerOfUnit } from '../../../io/agents/start-markers.ts';
import { unitName } from '../../../io/agents/systemctl.ts';
import type { UnitDefinition } from '../../../ports/service-manager.ts';

type ReadDefinition = (unit: string) => Promise<UnitDefinition>;

interface ManagedUnit extends UnitResource {
  readonly definition: UnitDefinition;
  readonly usesInitScript: boolean;
}

export interface UnitSurvey extends Omit<GuardResult, 'setting'> {
  /** The units that the agent host controls with systemctl. */
  readonly controlled: readonly UnitDefinition[];
}

/** Without these, the cluster or its administrator could not reach the passive node. */
export const neededOnBoth: RegExp =
  /^(heartbeat|pacemaker|corosync|sshd?|dbus|networking|NetworkManager|systemd-(networkd|journald))\./;

/** An init script that loads one of these files passes its actions to systemctl. */
const redirectsToSystemd = /\/lsb\/init-functions|\/init\/init-d-script|\/init\.d\/functions/;

export async function surveyUnits(
  resources: readonly UnitResource[],
  places: AgentDirectories,
  read: ReadDefinition,
): Promise<UnitSurvey> {
  const managed: ManagedUnit[] = [];
  for (const configured of resources) {
    const found = unitOf(configured.resource, places);
    if (found !== undefined) managed.push({ ...configured, ...found, definition: await read(found.unit) });
  }
  const byId = new Map(managed.map((one) => [one.definition.id, one]));
  const startsBefore = startOrder(resources);
  const markers = new Map<string, Set<string>>();
  const shared = new Set<string>();
  for (const owner of managed) {
    const mayStart = (unit: string): boolean => {
      const other = byId.get(unit);
      // A subunit that is a resource of its own may be running on the peer, unless it waits for this one.
      return other === undefined || (!owner.isShared && startsBefore(owner, other));
    };
    for (const unit of await withSubunits(owner.definition, mayStart, read))
      if (owner.isShared || neededOnBoth.test(unit)) shared.add(unit);
      else markers.set(unit, (markers.get(unit) ?? new Set([markerOfUnit(unit)])).add(owner.marker));
  }
  for (const unit of shared) markers.delete(unit);
  const unordered = managed.flatMap((owner) =>
    owner.definition.requires.flatMap((required) => {
      const accepted = markers.get(required);
      const startsIt = (other: ManagedUnit): boolean =>
        accepted?.has(other.marker) === true && (other === owner || startsBefore(other, owner));
      return accepted === undefined || managed.some(startsIt) ? [] : [{ unit: owner.definition.id, required }];
    }),
  );
  return {
    units: [...markers].map(([unit, accepted]) => ({ unit, markers: [...accepted].sort() })),
    unordered,
    controlled: managed.filter(({ usesInitScript }) => !usesInitScript).map(({ definition }) => definition),
  };
}

function unitOf(
  resource: ResourceConfiguration,
  places: AgentDirectories,
): { readonly unit: string; readonly usesInitScript: boolean } | undefined {
  const [standard = '', ...type] = resource.type.split(':');
  const call = { resource: resource.written, class: standard, type: type.join(':'), parameters: {} };
  if (resource.kind !== 'call' && builtInAgentFor(resource, places) !== undefined) return undefined;
  const found = resource.kind === 'call' ? findCalledAgent(resource, call, places) : findAgentFile(resource, places);
  if (!found.ok) return undefined;
  const { convention, file } = found.value;
  const usesInitScript = convention === 'lsb' && redirectsToSystemd.test(readFileSync(file, 'latin1'));
  if (!usesInitScript && convention !== 'unit') return undefined;
  const unit = unitName(usesInitScript ? basename(file, '.sh') : file);
  return unit === undefined ? undefined : { unit, usesInitScript };
}

/** The instances that a socket starts for its connections are left out, because nothing else can start them. */
async function withSubunits(
  root: UnitDefinition,
  isWanted: (unit: string) => boolean,
  read: ReadDefinition,
): Promise<Set<string>> {
  const units = new Set([root.id]);
  for (const unit of units) {
    const { subunits, instancePrefix } = unit === root.id ? root : await read(unit);
    if (instancePrefix === undefined) for (const subunit of subunits.filter(isWanted)) units.add(subunit);
  }
  return units;
}

function startOrder(resources: readonly UnitResource[]): (first: UnitResource, then: UnitResource) => boolean {
  const next = new Map<string, readonly string[]>();
  for (const { marker, before } of resources) next.set(marker, [...(next.get(marker) ?? []), ...before]);
  return (first, then) => {
    const later = new Set(next.get(first.marker));
    for (const marker of later) for (const following of next.get(marker) ?? []) later.add(following);
    return later.has(then.marker);
  };
}
