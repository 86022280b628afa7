/** Checks that the ports which the services use are free on this host, and that its firewall admits their clients. */

import { resolve } from 'node:path';
import { traitsOf } from '../../core/agent-kit/traits.ts';
import {
  declaredListeners,
  type ListeningSocket,
  listenersCommand,
  parseListeners,
  unitListeners,
} from '../../io/system/listening-ports.ts';
import type { CheckedResource } from '../../protocol/readiness.ts';
import type { Check, CheckContext, CheckResult, Service } from '../check.ts';
import { propertyOf } from '../unit-properties.ts';
import { abandonedEndpoints, abandonedFindings, foreignAddress, missingNetwork } from './addresses.ts';
import { distinct, endpointsOf, portsText, type Server } from './endpoints.ts';
import { type FilterFacts, filteredPorts } from './filtered.ts';
import { missingSettings, networkSettings } from './network-settings.ts';
import { firewallGeneration, readFirewall } from './read-firewall.ts';
import {
  type FilterMemory,
  formatReport,
  type PortsMemory,
  parseMemory,
  parseReport,
  type UsedPort,
} from './records.ts';
import { redirectFindings, redirectsIn } from './redirects.ts';
import { checkSavedRules, rulesAtBoot } from './saved-firewall.ts';
import { namesIn, outputOf, textOf } from './system.ts';
import { collide, takenPorts, unitOf } from './taken.ts';

const listenersMax = 32;
const endpointsMax = 64;
/** A firewall with long lists of banned addresses is read less often. */
const listedBytesPerRun = 200_000;
const skippedRunsMax = 20;
const databaseSockets = '/run/postgresql';

/** The lock file of the server's socket has its data directory and port, and reading it needs no disk. */
function databaseServer({ id, addresses, parameters }: CheckedResource, sockets: readonly ListeningSocket[]): Server {
  const lock = namesIn(databaseSockets)
    .filter((name) => /^\.s\.PGSQL\.\d+\.lock$/.test(name))
    .slice(0, listenersMax)
    .map((name) => textOf(`${databaseSockets}/${name}`).split('\n'))
    .find(([, directory = '']) => directory === resolve(parameters['pgdata'] ?? directory));
  const listeners = sockets.filter(({ protocol, port }) => protocol === 'tcp' && port === Number(lock?.[3] ?? 5432));
  return { resource: id, name: id, addresses, listeners };
}

function usedPorts({ properties }: Service, sockets: readonly ListeningSocket[]): UsedPort[] {
  return unitListeners(sockets, properties)
    .filter(({ address }) => !address.startsWith('fe80:'))
    .slice(0, listenersMax)
    .map((listener) => {
      const units = distinct(sockets.filter((socket) => collide(socket, listener)).map(unitOf));
      return units.length > 1 ? { ...listener, isShared: true } : listener;
    });
}

async function checkFirewall(
  given: Omit<FilterFacts, 'earlier'>,
  last: FilterMemory | undefined,
  { isRequested }: CheckContext,
): Promise<FilterMemory | undefined> {
  if (given.endpoints.length === 0) return last && { ...last, facts: '', findings: [], admitted: {} };
  const [facts, generation] = [JSON.stringify(given), firewallGeneration()];
  if (!isRequested && last?.facts === facts) {
    if (last.runsToSkip > 0) return { ...last, runsToSkip: last.runsToSkip - 1 };
    if (generation !== undefined && generation === last.generation) return last;
  }
  const { tables, usesIpset, listedBytes } = await readFirewall(given.endpoints.map(({ address }) => address));
  return {
    ...filteredPorts(tables, { ...given, earlier: last?.earlier ?? {} }),
    redirects: redirectsIn(tables, given),
    facts,
    generation: usesIpset ? undefined : generation,
    runsToSkip: Math.min(skippedRunsMax, Math.floor(listedBytes / listedBytesPerRun)),
  };
}

/** A second copy of a unit has its own alarm. */
const isStopped = ({ isActive, properties }: Service): boolean =>
  !isActive && ['inactive', 'failed'].includes(propertyOf(properties, 'ActiveState'));

/** The rules that a unit adds at its start are neither saved nor on the passive host. */
export const changesFirewall = ({ properties }: Service): boolean =>
  [...properties].some(
    ([name, values]) => name.startsWith('ExecStart') && /\b(ip6?tables|nft|firewall-cmd)\b/.test(values.join()),
  );

async function run(context: CheckContext): Promise<CheckResult> {
  const { services, resources, clusterAddresses } = context;
  const [report, kept] = [parseReport(context.fromPeer ?? ''), parseMemory(context.memory ?? '')];
  const [peer, last] = [report.ok ? report.value : undefined, kept.ok && !context.isAccepted ? kept.value : undefined];
  const peerAddresses = peer?.addresses ?? last?.peerAddresses ?? [];
  const local = context.localAddresses;
  const own = local.flatMap(({ device, address }) =>
    device === 'lo' || clusterAddresses.includes(address) ? [] : address,
  );
  const databases = resources.filter(({ agent }) => traitsOf(agent).feature === 'postgresql');
  const sockets = services.length + databases.length === 0 ? [] : parseListeners(await outputOf(...listenersCommand));
  const running = Object.fromEntries(
    services
      .filter(({ isActive }) => isActive)
      .map((service) => [service.unit, usedPorts(service, sockets)] as const)
      // A service that has just started may not have bound its ports yet.
      .filter(([, ports]) => ports.length > 0),
  );
  // During a move, neither node has the listeners.
  const portsOf = ({ unit, properties }: Service): readonly UsedPort[] =>
    running[unit] ?? peer?.listeners[unit] ?? last?.listeners[unit] ?? declaredListeners(properties);
  const serverOf = (service: Service): Server => {
    return { resource: service.id, name: service.unit, addresses: service.addresses, listeners: portsOf(service) };
  };
  const servers = [...services.map(serverOf), ...databases.map((database) => databaseServer(database, sockets))];
  const endpoints = servers.flatMap(endpointsOf).slice(0, endpointsMax);
  const remembered = [...endpoints];

  const findings = resources.flatMap((resource) => missingNetwork(resource, local));
  for (const service of services) {
    const server = serverOf(service);
    const abandoned = abandonedEndpoints(server, last?.endpoints ?? [], endpoints);
    remembered.push(...abandoned);
    const here = abandoned.filter((endpoint) => local.some(({ address }) => address === endpoint.address));
    if (service.isActive) findings.push(...abandonedFindings(server, here, sockets));
    if (!isStopped(service)) continue;
    const needed = portsOf(service).filter(({ isShared }) => !isShared);
    const foreign = peerAddresses.filter((one) => !own.includes(one) && needed.some(({ address }) => address === one));
    findings.push(...(await takenPorts(service, needed, sockets, services)));
    findings.push(...(await foreignAddress(service, foreign, own)));
  }
  const facts = {
    endpoints,
    local,
    nodeAddresses: [...peerAddresses, ...clusterAddresses],
    atPeer: peer?.admitted ?? {},
  };
  const filter = await checkFirewall(facts, last?.filter, context);
  const { admitted = {}, redirects = {} } = filter ?? {};
  const fixed = services.some(changesFirewall) ? [] : endpoints;
  const saved = await checkSavedRules(
    rulesAtBoot(),
    { ...facts, endpoints: fixed, atPeer: {}, earlier: admitted },
    context.isRequested ? undefined : last?.saved,
  );
  const atPeer = fixed.filter((endpoint) => !local.some(({ address }) => address === endpoint.address));
  const settings = networkSettings(context);
  findings.push(...(filter?.findings ?? []), ...(saved?.findings ?? []));
  findings.push(...redirectFindings(atPeer, redirects, peer?.redirects ?? {}));
  findings.push(...(await missingSettings(context, settings, peer)));

  const listeners = Object.fromEntries(services.map((service) => [service.unit, portsOf(service)]));
  return {
    checked: servers
      .map((server) => ({ resource: server.resource, what: portsText(server.listeners) }))
      .filter(({ what }) => what !== ''),
    findings,
    memory: JSON.stringify({
      listeners,
      endpoints: distinct(remembered),
      peerAddresses,
      filter,
      saved,
    } satisfies PortsMemory),
    forPeer: formatReport({ addresses: own, listeners: running, admitted, redirects, settings }),
  };
}

export const portsCheck: Check = { name: 'ports', run };
