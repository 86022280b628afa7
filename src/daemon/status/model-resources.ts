/**
 * Lists the nodes and resources of the cluster's model (protocol/cluster-model.ts) as the user has configured them. The
 * daemon itself tracks only groups: a haresources line, or in crm mode one resource or one promoted role. So a line is
 * split into its resources here, and a role is merged into its clone instance.
 */

import { isIP } from 'node:net';
import { infinity, parseBoolean } from '../../core/cib/values.ts';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';
import { type CrmResource, crmResource, instanceOf, promotedSuffix } from '../../core/config/crm-configuration.ts';
import { situationNow } from '../../core/node/crm/question.ts';
import type { CrmNode } from '../../core/node/crm-plan.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { resourceId } from '../../core/node/groups/resource-lists.ts';
import { withWithheld } from '../../core/node/groups/withheld.ts';
import { peerStatementOf } from '../../core/node/ownership/facts.ts';
import { isInStandby, isPeerInStandby } from '../../core/node/standby-state.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { Outline, Outlook, ResourceOutline } from '../../ports/outlook.ts';
import type { ClusterNode, ClusterResource, ResourceOnNode } from '../../protocol/cluster-model.ts';
import type { GroupReport } from '../../protocol/status.ts';

export type ListedResource = Omit<ClusterResource, 'survivesLossOf'>;

export function modelNodes(node: NodeState, outline: Outline | undefined, outlook: Outlook | undefined): ClusterNode[] {
  const { options, peer } = node;
  return [options.self, options.peer].map((name) => ({
    name,
    online: name === options.self || peer.presence === 'up',
    standby: isSetToStandby(node, outline, name) || outlook?.standby.includes(name) === true,
    maintenance: options.crm?.maintenance?.nodes.includes(name) === true,
    ...(node.crm?.coordinator === name ? { coordinator: true } : {}),
  }));
}

/** In crm mode, the transient attribute overrides the permanent one. */
export function isSetToStandby(node: NodeState, outline: Outline | undefined, name: string): boolean {
  const { options, attributes, crm } = node;
  if (crm === undefined) return name === options.self ? isInStandby(node) : isPeerInStandby(node);
  const transient = (name === options.self ? attributes.own : attributes.peer).get('standby');
  return parseBoolean(transient) ?? outline?.standby.includes(name) === true;
}

/** Without an outline, as in haresources mode, only the resource's own `target-role` is known. */
export function wantedRoleOf(
  { options }: NodeState,
  outline: Outline | undefined,
  key: string,
): ResourceOutline['wanted'] {
  const [instance, role] = [key, `${key}${promotedSuffix}`].map((id) => crmResource(options.crm, id));
  const promotion = role === undefined || role.isDisabled === true ? 'started' : 'promoted';
  return outline?.resources[key]?.wanted ?? (instance?.isDisabled === true ? 'stopped' : promotion);
}

/**
 * Returns a function that lists a resource and those that can serve in its place. A clone needs one instance, so these
 * are the other instances of a unique clone, unless each serves its own share of the clients of a cloned address.
 */
export function alternativesOf(
  { options }: NodeState,
  resources: readonly ListedResource[],
): (resource: ListedResource) => readonly ListedResource[] {
  const primitiveOf = ({ key }: ListedResource): string => key.replace(/:\d+$/, '');
  const instances = resources.filter(({ clone }) => clone !== undefined);
  return (resource) =>
    resource.clone === undefined ||
    primitiveOf(resource) === resource.key ||
    crmResource(options.crm, resource.key)?.clusterAddress !== undefined
      ? [resource]
      : [resource, ...instances.filter((other) => other !== resource && primitiveOf(other) === primitiveOf(resource))];
}

export function modelResources(
  node: NodeState,
  groups: readonly GroupReport[],
  outline: Outline | undefined,
): ListedResource[] {
  const reports = new Map(groups.map((group) => [group.key, group]));
  const nodes = situationNow(node)?.nodes;
  if (nodes === undefined)
    return node.groups.flatMap((line) =>
      ((line.partial && line.wanted?.resources) ?? withWithheld(node, line)).map((resource) =>
        lineResource(node, resource, reports.get(line.key)!, runsWithoutOn(node, line, resource)),
      ),
    );
  return (node.options.crm?.resources ?? [])
    .filter(({ roleOf }) => roleOf === undefined)
    .map((resource) => cibResource(resource, { node, nodes, reports, outline }));
}

/** Returns the node that runs the line without this resource, because neither node can start it. */
function runsWithoutOn(node: NodeState, line: GroupState, resource: ResourceConfiguration): string | undefined {
  const id = resourceId(resource);
  if (line.partial !== undefined)
    return line.configuration.resources.some((one) => resourceId(one) === id) ? undefined : node.options.self;
  const atPeer = line.ownership === 'startFailed' ? peerStatementOf(node, line)?.resources : undefined;
  return atPeer?.every((one) => one.id !== id || one.reserved) ? node.options.peer : undefined;
}

function lineResource(
  node: NodeState,
  resource: ResourceConfiguration,
  group: GroupReport,
  missingOn: string | undefined,
): ListedResource {
  const { failuresMax } = node.options.monitoring;
  const on = Object.entries(group.holdings).map(([name, holding]): [string, ResourceOnNode] => [
    name,
    {
      state: name === missingOn && holding === 'running' ? 'failed' : stateOf(holding),
      failCount: name === node.options.self ? (group.monitoring?.failures ?? 0) : 0,
      failureThreshold: failuresMax,
    },
  ]);
  return {
    id: resource.written,
    key: group.key,
    agent: resource.type,
    group: group.key,
    ...addressIn(resource.args[0]),
    shouldRun: true,
    managed: group.unmanaged === undefined,
    servingOn: on.filter(([, { state }]) => state === 'running').map(([name]) => name),
    on: Object.fromEntries(on),
  };
}

interface CibFacts {
  readonly node: NodeState;
  /** Both nodes, with their failures. */
  readonly nodes: readonly CrmNode[];
  readonly reports: ReadonlyMap<string, GroupReport>;
  readonly outline: Outline | undefined;
}

function cibResource(resource: CrmResource, facts: CibFacts): ListedResource {
  const { node, nodes, reports, outline } = facts;
  const { id, agent } = resource;
  const { group, clone } = outline?.resources[id] ?? {};
  const wanted = wantedRoleOf(node, outline, id);
  const on = nodes.map((there) => [there.name, stateOnNode(id, there, facts)] as const);
  const managed = isManaged(resource, facts);
  const serving = on.filter(
    ([, { state, role }]) => state === 'running' && (wanted !== 'promoted' || role === 'promoted'),
  );
  return {
    id,
    key: id,
    agent,
    ...(group === undefined ? {} : { group }),
    ...(clone === undefined ? {} : { clone }),
    ...(reports.has(`${id}${promotedSuffix}`) ? { promotable: true } : {}),
    ...addressIn(resource.address ?? resource.watchedAddress ?? resource.clusterAddress),
    shouldRun: wanted !== 'stopped',
    managed,
    ...(!managed && wanted !== 'stopped' && serving.length > 0 && !isMonitored(resource, facts)
      ? { unchecked: true }
      : {}),
    servingOn: serving.map(([name]) => name),
    on: Object.fromEntries(on),
  };
}

function stateOnNode(id: string, { name, failures }: CrmNode, { reports, outline }: CibFacts): ResourceOnNode {
  const [instance, role] = [id, `${id}${promotedSuffix}`].map((key) => reports.get(key)?.holdings[name]);
  const own = failures.filter(({ resource }) => instanceOf(resource) === id);
  const isDead = own.some(
    ({ resource, task, isPresent }) =>
      task === 'monitor' && isPresent === true && (resource === id ? instance : role) === 'running',
  );
  const { failureThreshold } = outline?.resources[id] ?? {};
  return {
    ...(isDead ? { state: 'failed', isActive: true } : { state: stateOf(instance) }),
    ...(role !== undefined && instance === 'running' ? { role: role === 'running' ? 'promoted' : 'unpromoted' } : {}),
    failCount: Math.min(
      infinity,
      own.reduce((sum, { count }) => sum + count, 0),
    ),
    ...(failureThreshold === undefined ? {} : { failureThreshold }),
  };
}

/** A node in maintenance marks all resources as unmanaged (`onlyHere`), but that holds only for those that run there. */
function isManaged({ id, isUnmanaged }: CrmResource, { node, reports }: CibFacts): boolean {
  const { nodes = [], onlyHere = [] } = node.options.crm?.maintenance ?? {};
  const { holdings = {}, unmanaged } = reports.get(id) ?? {};
  if (unmanaged !== undefined || (isUnmanaged === true && !onlyHere.includes(id))) return false;
  return nodes.every((name) => holdings[name] !== 'running');
}

/** Monitors go on under `is-managed=false`, but not in maintenance or after `pairbeat unmanage`. */
function isMonitored({ id }: CrmResource, { node, reports }: CibFacts): boolean {
  const { crm } = node.options;
  const { holdings = {}, unmanaged } = reports.get(id) ?? {};
  if (unmanaged !== undefined || crm?.maintenance?.nodes.some((name) => holdings[name] === 'running')) return false;
  return [id, `${id}${promotedSuffix}`].some((key) => (crmResource(crm, key)?.monitors?.length ?? 0) > 0);
}

function stateOf(holding = 'unknown'): ResourceOnNode['state'] {
  if (holding.endsWith('-failed')) return 'failed';
  return (['running', 'starting', 'stopping', 'stopped'] as const).find((state) => state === holding) ?? 'unknown';
}

/** Returns the IP address at the start of `ADDRESS/PREFIX/DEVICE`, if there is one. */
function addressIn(text = ''): Pick<ClusterResource, 'address'> {
  const [address = ''] = text.split('/');
  return isIP(address) === 0 ? {} : { address };
}
