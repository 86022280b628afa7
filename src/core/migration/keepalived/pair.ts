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
  /** Whether weights may move the group. */
  readonly preempts: boolean;
  /** Whether the group returned to its preferred node under keepalived. */
  readonly failsBack: boolean;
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
  for (const group of paired)
    remarkOnFailback(
      group,
      paired.some(({ failsBack }) => failsBack),
      report,
    );
  return paired;
}

/** The sum of a group's positive or negative weights. */
const weightsOf = ({ checks }: Group, sign: 1 | -1): number =>
  checks.reduce((sum, { weight }) => (Math.sign(weight) === sign ? sum + weight : sum), 0);

/** The priority while all checks pass. Weights end at 254, because 255 marks the owner of an address in VRRP. */
const bestPriority = (group: Group): number =>
  Math.max(group.priority, Math.min(254, group.priority + weightsOf(group, 1)));

const weightedChecks = ({ checks }: Group): Group['checks'] => checks.filter(({ weight }) => weight !== 0);

/** `auto_failback` is one setting for all groups, and `preempt=no` exempts a group only together with its weights. */
function remarkOnFailback(
  { sides, preferred, preempts, failsBack }: PairedGroup,
  isAutomatic: boolean,
  report: Report,
): void {
  const high = sides[preferred];
  if (isAutomatic && preempts && !failsBack) report.remark('keepalived-fails-back', high, { name: high.name });
  for (const side of sides) {
    if (side.idleNopreempt === undefined) continue;
    if (side === high && failsBack) report.remark('keepalived-nopreempt-master', side.idleNopreempt);
    else report.ignore(side.idleNopreempt, 'nopreempt');
  }
}

function pairGroup(sides: Both<Group>, nodes: Both<string>, report: Report): PairedGroup {
  const [first, second] = sides;
  const priorities: Both<number> = [first.priority, second.priority];
  const lead = bestPriority(first) - bestPriority(second);
  const preferred = lead < 0 || (lead === 0 && second.startsAsMaster && !first.startsAsMaster) ? 1 : 0;
  const [high, low] = preferred === 0 ? [first, second] : [second, first];
  const failsBack = high.preempts && lead !== 0;
  // In VRRP the backup decides whether it takes over, so a weight moves the group only to a node that preempts.
  const canFallBelow = (own: Group, other: Group): boolean =>
    own.priority < 255 &&
    weightedChecks(own).length > 0 &&
    Math.max(1, own.priority + weightsOf(own, -1)) < bestPriority(other);
  const preempts = failsBack || (low.preempts && canFallBelow(high, low)) || (high.preempts && canFallBelow(low, high));
  if (lead === 0) report.remark('keepalived-tie', high, { name: high.name, preferred: nodes[preferred] });
  for (const [own, other] of [
    [high, low],
    [low, high],
  ] as const) {
    if (preempts && !own.preempts && canFallBelow(other, own))
      report.remark('keepalived-nopreempt-one', own, { name: own.name });
    if (own.preemptDelayMs > 0) report.remark('keepalived-preempt-delay', own, { name: own.name });
  }
  for (const check of preempts && canFallBelow(high, low) ? [] : weightedChecks(high))
    report.remark('keepalived-weight-idle', check, {
      name: check.name,
      reason: canFallBelow(high, low) ? 'nopreempt' : 'small',
    });
  for (const check of [...high.checks, ...low.checks])
    if (check.weight === 0) report.remark('keepalived-fault', check, { name: high.name });
  const [notification] = [...high.notifications, ...low.notifications];
  if (notification !== undefined) report.remark('keepalived-notify', notification, { name: high.name });
  if (first.routerId !== second.routerId && first.links.length === 1)
    report.remark('keepalived-router-id', second, { name: second.name });
  return { sides, resources: resourcesOf(sides, nodes, report), priorities, preferred, preempts, failsBack };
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
      report.remark('keepalived-route', route, { option: 'no identical route on the other node' });
  }
  return [...(addresses.length > 0 ? addresses : [`Dummy::${first.name.replace(/[^\w.-]/g, '_')}`]), ...routes];
}
