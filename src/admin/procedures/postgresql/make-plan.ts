/** Examines both nodes, and returns the plan or the reason against it. Nothing is changed here. */
import { dirname, join } from 'node:path';
import ipaddr from 'ipaddr.js';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { idsOf } from '../../../core/cib/edit.ts';
import { newId } from '../../../core/cib/ids.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { infinity, parseScore } from '../../../core/cib/values.ts';
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { Both, HostNetworks } from '../init/host.ts';
import { findLinks, type Link, placeAddress, readAddress } from '../init/networks.ts';
import { chooseConversion, chooseData } from './choose-data.ts';
import { type Database, followsPrimary, rulesOnFormerAttributes } from './configured.ts';
import type { Access, Description, Survey } from './node/steps.ts';
import { onBoth, type Pair } from './pair.ts';
import type { AddPlan, AddRequest, AddressPlan, DataPlan } from './plan.ts';
import { addedIds } from './resources.ts';

export interface Situation {
  readonly request: AddRequest;
  readonly status: StatusReport;
  readonly cib: Cib;
  readonly surveys: Both<Survey>;
  /** The configured database that the request means. */
  readonly database: Database | undefined;
}

const newClusterBytes = 24 << 20;

export const resourceWithAddress = ({ cluster }: StatusReport, ip: string): ClusterResource | undefined =>
  cluster?.resources.find(({ address = '' }) => readAddress(address)?.ip === ip);

export async function makePlan(pair: Pair, situation: Situation): Promise<Result<AddPlan>> {
  const { request, cib, surveys, database } = situation;
  // An earlier release would leave its server without TLS, which the other replica then refuses.
  const [build, otherBuild = build] = Object.values(situation.status.upgrade?.builds ?? {});
  if (build !== otherBuild) return failure('upgrade-releases-differ', { node: surveys[1].networks.name });
  const data = database === undefined ? chooseData(cib, surveys, request.cluster) : chooseConversion(database, surveys);
  if (!data.ok) return data;
  const constraints = database === undefined ? '' : rulesOnFormerAttributes(cib, database).join(', ');
  if (constraints !== '') return failure('postgresql-former-attributes', { constraints });
  const taken = idsOf(cib);
  const byDefault = taken.has('postgresql')
    ? newId(taken, `postgresql-${data.value.cluster.debianCluster ?? '2'}`)
    : 'postgresql';
  const resource = database?.primitive.id ?? request.name ?? byDefault;
  const [description, address] = [await checkData(pair, data.value), await planAddress(pair, situation, resource)];
  if (!description.ok) return description;
  const { unloggedTable, hbaFile, listenAddresses, openRules = [], localSlots = [] } = description.value;
  const isClosed = listenAddresses.split(/[\s,"]+/).every((entry) => /^(|localhost|127\..*|::1)$/.test(entry));
  // With --yes, a warning would come too late.
  const dormant = isClosed ? openRules.find(({ isForNetwork }) => isForNetwork) : undefined;
  if (dormant !== undefined) return failure('postgresql-open-rule', { file: hbaFile, rule: dormant.text });
  if (unloggedTable !== undefined && !request.discardsUnlogged)
    return failure('postgresql-unlogged-tables', { table: unloggedTable });
  if (!address.ok) return address;
  const links = await workingLinks(pair, situation, data.value.cluster.port);
  if (!links.ok) return links;
  const plan: AddPlan = {
    ...data.value,
    nodes: [surveys[0].networks.name, surveys[1].networks.name],
    resource,
    clone: database?.clone.id ?? `${resource}-clone`,
    address: address.value,
    hosts: [links.value.map(([near]) => near.ip), links.value.map(([, far]) => far.ip)],
    access: accessOf(situation, description.value, links.value),
    unloggedTable,
    units: description.value.units,
    hbaFile,
    openRules: openRules.map(({ text }) => text),
    localSlots,
    bytes: description.value.needs.bytes,
    isStrict: request.isStrict,
    stamp: new Date().toISOString().replace(/[-:]|\..*/g, ''),
  };
  const id = addedIds(cib, plan).findLast((added) => taken.has(added));
  return id === undefined ? success(plan) : failure('postgresql-id-taken', { id });
}

async function checkData(
  { nodes: [here, there] }: Pair,
  { cluster: location, origin, setAside }: DataPlan,
): Promise<Result<Description>> {
  const fresh: Description = {
    needs: { bytes: newClusterBytes, files: [], locales: [], tablespaces: [] },
    listenAddresses: 'localhost',
    hbaFile: join(dirname(location.config), 'pg_hba.conf'),
    admitsRemoteClients: false,
  };
  const description = origin.kind === 'new' ? success(fresh) : await here('describe', { location });
  if (!description.ok || (origin.kind === 'converted' && setAside.length === 0)) return description;
  // Under the former agent, each node has had its own files.
  const needs = { ...description.value.needs, ...(origin.kind === 'converted' && { files: [] }) };
  const own =
    origin.kind === 'new'
      ? await here('checkReplica', { location, needs, setAside: [] })
      : await here('readSettings', { location });
  const checked = own.ok ? await there('checkReplica', { location, needs, setAside }) : own;
  return checked.ok ? description : checked;
}

async function planAddress(
  pair: Pair,
  { request, status, cib, surveys, database }: Situation,
  id: string,
): Promise<Result<AddressPlan>> {
  const { ip } = request.address;
  const existing = resourceWithAddress(status, ip);
  if (existing !== undefined) {
    const isBanned = cib.configuration.constraints.some(
      (constraint) =>
        constraint.kind === 'location' &&
        [existing.id, existing.group].includes(constraint.resource ?? '') &&
        parseScore(constraint.score) === -infinity,
    );
    if (isBanned || existing.clone !== undefined || !existing.shouldRun || !existing.managed)
      return failure('postgresql-address-unsuitable', { address: ip, resource: existing.id });
    const isAttached = database !== undefined && followsPrimary(cib, existing.id, database);
    return success({ ip, resource: existing.group ?? existing.id, state: isAttached ? 'attached' : 'existing' });
  }
  const placed = placeAddress([surveys[0].networks, surveys[1].networks], request.address);
  if (!placed.ok) return placed;
  const free = await pair.nodes[0]('checkAddress', { ip, device: placed.value.devices[0] });
  return free.ok ? success({ ...placed.value.address, resource: `${id}-address`, state: 'new' }) : free;
}

async function workingLinks(
  pair: Pair,
  { status, surveys }: Situation,
  port: number,
): Promise<Result<readonly Link[]>> {
  const fixed = ({ networks }: Survey): HostNetworks => ({
    ...networks,
    addresses: networks.addresses.filter(({ ip }) => resourceWithAddress(status, ip) === undefined),
  });
  const hosts = [fixed(surveys[0]), fixed(surveys[1])] as const;
  const devices = [...new Set(status.nodes.flatMap(({ links }) => links.map(({ device }) => device)))];
  // Replication uses the networks of the keepalives, unless those have no addresses.
  const preferred = findLinks(hosts, devices);
  const links = preferred.ok ? preferred : findLinks(hosts, []);
  if (!links.ok) return failure('postgresql-no-network', links.problem.fields);
  const tests = await onBoth(pair, (node, side) =>
    node('testPort', {
      port,
      links: links.value.map((link) => ({ own: link[side].ip, peer: link[side === 0 ? 1 : 0].ip })),
    }),
  );
  if (!tests.ok) return tests;
  for (const side of [0, 1] as const)
    if (
      tests.value[side].isInUse &&
      !surveys[side].clusters.some((cluster) => cluster.isRunning && cluster.port === port)
    )
      return failure('postgresql-port-in-use', { node: hosts[side].name, port });
  const working = links.value.filter((_, at) => tests.value.every(({ reached }) => reached[at]));
  if (working.length > 0) return success(working);
  const [from, to] = tests.value[0].reached.includes(true) ? [hosts[1], hosts[0]] : hosts;
  return failure('postgresql-port-blocked', { from: from.name, node: to.name, port });
}

function accessOf({ request, surveys }: Situation, description: Description, links: readonly Link[]): Access {
  const { ip } = request.address;
  const address = ipaddr.parse(ip);
  const network = surveys[0].networks.routes.find((route) => {
    const base = ipaddr.parse(route.ip);
    const isNetwork = !route.viaGateway && route.prefix > 0 && route.ip !== ip;
    return isNetwork && base.kind() === address.kind() && address.match(base, route.prefix);
  });
  const byDefault = description.admitsRemoteClients || network === undefined ? [] : [`${network.ip}/${network.prefix}`];
  const linkAddresses = links.flat().map((end) => end.ip);
  // IPv6 has no primary address, so the kernel may choose any address of the network as the source.
  const ipv6Networks = links
    .flat()
    .filter((end) => end.ip.includes(':'))
    .map((end) => `${ipaddr.IPv6.networkAddressFromCIDR(`${end.ip}/${end.prefix}`)}/${end.prefix}`);
  const listens = description.listenAddresses.split(/[\s,]+/);
  const isCovered = (own: string): boolean =>
    listens.includes('*') || listens.includes(own.includes(':') ? '::' : '0.0.0.0');
  return {
    nodeAddresses: [...new Set([...linkAddresses, ...ipv6Networks])],
    clientNetworks: request.allow.length > 0 ? request.allow : byDefault,
    setsListenAddresses: ![ip, ...linkAddresses].every(isCovered),
  };
}
