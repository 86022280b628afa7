/** Collects what all checks need to know about this host, with as few calls of systemctl as possible. */

import { mountPointOf, traitsOf } from '../core/agent-kit/traits.ts';
import { readOcfParameters } from '../io/agents/ocf-parameters.ts';
import { markerOf } from '../io/agents/start-markers.ts';
import { parseUnitDefinition } from '../io/agents/unit-definition.ts';
import { hasSystemd } from '../io/agents/unit-drop-in.ts';
import { unitOf } from '../io/agents/unit-lookup.ts';
import type { CheckRequest } from '../protocol/readiness.ts';
import type { Host, Service } from './check.ts';
import { afterLinks, isBelow } from './links.ts';
import { propertyOf, showUnits } from './unit-properties.ts';

const subunitDepthMax = 3;

export async function surveyHost(request: CheckRequest): Promise<Host> {
  const { self, peer, directories, resources, localAddresses, clusterAddresses } = request;
  const units = hasSystemd(directories.runDir) ? await readUnits(request) : { services: [], heartbeatUnit: undefined };
  const mounts = mountsOf(request).map((mount) => `${afterLinks(mount, [])}/`);
  const isOnClusterMount = (path: string): boolean => mounts.length > 0 && isBelow(afterLinks(path, mounts), mounts);
  return { self, peer, directories, resources, localAddresses, clusterAddresses, isOnClusterMount, ...units };
}

export function mountsOf({ resources, directories }: Pick<Host, 'resources' | 'directories'>): string[] {
  return resources.flatMap(({ agent, kind, instance, parameters, args }) => {
    const stored =
      kind === 'ocf' && traitsOf(agent).mounts ? readOcfParameters(directories.haDir, agent, instance) : undefined;
    return mountPointOf({ kind, type: agent, args }, stored?.ok ? stored.value : parameters) ?? [];
  });
}

async function readUnits({ resources, directories }: CheckRequest): Promise<Pick<Host, 'services' | 'heartbeatUnit'>> {
  const places = { haDir: directories.haDir, initDir: '/etc/init.d', ocfRoot: '/usr/lib/ocf' };
  const own = resources.flatMap((resource) => {
    const entry = { ...resource, written: resource.instance, type: resource.agent };
    const found = markerOf(entry) === undefined ? undefined : unitOf(entry, places);
    return found === undefined ? [] : [{ ...resource, ...found }];
  });
  const [heartbeatUnit, ...shown] = await showUnits(['heartbeat.service', ...own.map(({ unit }) => unit)]);
  // An init script also works without a unit.
  const services: Service[] = own
    .map((resource, at) => ({ ...resource, properties: shown[at]! }))
    .filter(({ usesInitScript, properties }) => !usesInitScript || propertyOf(properties, 'LoadState') !== 'not-found');
  for (let depth = 0; depth < subunitDepthMax; depth += 1) {
    const owners = new Map(services.flatMap((service) => subunitsOf(service).map((unit) => [unit, service] as const)));
    const added = [...owners].filter(
      ([unit]) => !services.some(({ properties }) => propertyOf(properties, 'Id') === unit),
    );
    const properties = await showUnits(added.map(([unit]) => unit));
    services.push(...added.map(([unit, owner], at) => ({ ...owner, unit, properties: properties[at]! })));
  }
  return { services, heartbeatUnit };
}

function subunitsOf({ unit, properties }: Service): readonly string[] {
  const text = [...properties].map(([name, [value]]) => `${name}=${value}`).join('\n');
  const { subunits, instancePrefix } = parseUnitDefinition(unit, text);
  return instancePrefix === undefined ? subunits : [];
}
