/**
 * Matches the groups of the two keepalived nodes, and decides for each which node is preferred and whether it fails back.
 * If only one node's configuration is known, it derives the peer's.
 */
import { addressResource } from './addresses.ts';
import type { Group } from './instances.ts';
import type { KeepalivedNode } from './node.ts';
import type { Report } from './report.ts';

export type Both<Value> = readonly [Value, Value];

export interface PairedGroup {
  /** The group as each node configures it. */
  readonly sides: Both<Group>;
  /** The resources of its line in haresources. The first is the name of the group. */
  readonly resources: readonly string[];
  readonly priorities: Both<number>;
  readonly preferred: 0 | 1;
  readonly preempts: boolean;
}

/**
 * Returns a peer with the same settings, and a priority that differs by 1, so that every weighted check can move the
 * group. The known node is preferred if it starts as MASTER or has more than the default priority.
 */
export function assumePeer(node: KeepalivedNode, name: string, report: Report): KeepalivedNode {
  const groups = node.groups.map((group) => {
    const isPreferred = (group.startsAsMaster || group.priority > 100) && group.priority > 1;
    const priority = isPreferred ? Math.min(group.priority, 254) - 1 : group.priority + 1;
    const preferred = isPreferred ? node.name : name;
    report.remark('keepalived-peer-assumed', group, { peer: name, name: group.name, priority, preferred });
    return { ...group, priority, links: group.links.map((link) => ({ ...link, source: undefined, peers: [] })) };
  });
  return { ...node, name, groups };
}

export function pairGroups([first, second]: Both<KeepalivedNode>, report: Report): PairedGroup[] {
  const unmatched = new Set(second.groups);
  const paired = first.groups.flatMap((group) => {
    const ips = new Set(group.addresses.map(({ ip }) => ip));
    const candidates = [...unmatched];
    const other =
      candidates.find(({ addresses }) => addresses.some(({ ip }) => ips.has(ip))) ??
      candidates.find(({ name }) => name === group.name);
    if (other === undefined)
      return report.refuse('keepalived-one-sided', group, { name: group.name, peer: second.name }) ?? [];
    unmatched.delete(other);
    return [pairGroup([group, other], [first.name, second.name], report)];
  });
  for (const group of unmatched) report.refuse('keepalived-one-sided', group, { name: group.name, peer: first.name });
  return paired;
}

/** The sum of a group's positive or negative weights. */
const weightsOf = ({ checks }: Group, sign: 1 | -1): number =>
  checks.reduce((sum, { weight }) => (Math.sign(weight) === sign ? sum + weight : sum), 0);

/** 255 marks the owner of an address in VRRP. Effective priorities end at 254, and the owner's must stay the higher. */
const cappedPriority = (own: Group, other: Group): number =>
  Math.min(own.priority, other.priority === 255 && own.priority < 255 ? 253 : 254);

function pairGroup(sides: Both<Group>, nodes: Both<string>, report: Report): PairedGroup {
  const [first, second] = sides;
  const priorities: Both<number> = [cappedPriority(first, second), cappedPriority(second, first)];
  // The preferred node is the one that is master while all checks pass.
  const lead = priorities[0] + weightsOf(first, 1) - priorities[1] - weightsOf(second, 1);
  const preferred = lead < 0 || (lead === 0 && second.startsAsMaster && !first.startsAsMaster) ? 1 : 0;
  const [high, low] = preferred === 0 ? [first, second] : [second, first];
  const weighted = high.checks.filter(({ weight }) => weight !== 0);
  const preempts = high.preempts && !(lead === 0 && weighted.length === 0);
  if (lead === 0) report.remark('keepalived-tie', high, { name: high.name, preferred: nodes[preferred] });
  if (high.preempts && !low.preempts && weighted.length > 0)
    report.remark('keepalived-nopreempt-one', low, { name: low.name });
  const whileFailing = Math.max(1, priorities[preferred] + weightsOf(high, -1));
  const peerAtBest = Math.min(254, priorities[1 - preferred]! + weightsOf(low, 1));
  for (const check of weighted) {
    if (!preempts || whileFailing >= peerAtBest)
      report.remark('keepalived-weight-idle', check, { name: check.name, reason: preempts ? 'small' : 'nopreempt' });
    else if (high.priority === 255) report.remark('keepalived-weight-ignored', check, { where: 'at priority 255' });
  }
  const decisive = high.checks.find(({ weight }) => weight === 0);
  if (decisive !== undefined) report.remark('keepalived-fault', decisive, { name: high.name });
  if (high.preemptDelayMs > 0) report.remark('keepalived-preempt-delay', high, { name: high.name });
  return { sides, resources: resourcesOf(sides, nodes, report), priorities, preferred, preempts };
}

function resourcesOf([first, second]: Both<Group>, nodes: Both<string>, report: Report): string[] {
  const others = new Map(second.addresses.map((address) => [address.ip, address]));
  const addresses = first.addresses.flatMap((address) => {
    const other = others.get(address.ip);
    others.delete(address.ip);
    if (other === undefined)
      return report.refuse('keepalived-one-sided', address, { name: address.ip, peer: nodes[1] }) ?? [];
    // haresources is the same on both nodes, so it can name only a device that both have.
    const resource = addressResource(other.device === address.device ? address : { ...address, device: '' });
    if (addressResource(other) !== addressResource(address))
      report.remark('keepalived-address-differs', other, { resource });
    return [resource];
  });
  for (const other of others.values()) report.refuse('keepalived-one-sided', other, { name: other.ip, peer: nodes[0] });
  const [firstRoutes, secondRoutes] = [first, second].map(
    ({ routes }) => new Set(routes.map(({ resource }) => resource)),
  );
  const routes = [...firstRoutes!].filter((resource) => secondRoutes!.has(resource));
  for (const route of [...first.routes, ...second.routes]) {
    if (!routes.includes(route.resource))
      report.remark('keepalived-route', route, { option: 'no twin on the other node' });
  }
  return [...(addresses.length > 0 ? addresses : [`Dummy::${first.name.replaceAll(':', '_')}`]), ...routes];
}
