/**
 * Derives the heartbeat links of ha.cf from the way in which keepalived sent its adverts: `ucast` where it used
 * `unicast_peer`, and otherwise a broadcast on the same device.
 */
import type { MachineFacts } from './commands.ts';
import type { Link } from './instances.ts';
import type { Both, PairedGroup } from './pair.ts';
import type { Report } from './report.ts';

/** Returns the link lines of each node. They differ only if the nodes name their devices differently. */
export function linkLines(
  groups: readonly PairedGroup[],
  nodes: Both<string>,
  machine: MachineFacts,
  report: Report,
): Both<string[]> {
  const serviceIps = new Set(groups.flatMap(({ sides }) => sides[0].addresses.map(({ ip }) => ip)));
  const lines: Both<string[]> = [[], []];
  const devices = new Set<string>();
  const pairs = groups.flatMap(({ sides: [first, second] }) =>
    first.links.map((link, at): Both<Link> => [link, second.links[at] ?? second.links[0]!]),
  );
  // One link on a device is enough. Unicast comes first, because it shows that the network may not carry broadcasts.
  const rank = ([{ peers, isIPv6 }]: Both<Link>): number => (peers.length > 0 ? 0 : 2) + Number(isIPv6);
  for (const pair of pairs.toSorted((left, right) => rank(left) - rank(right))) {
    const { device, isIPv6 } = pair[0];
    const local = nodes[0] === machine.hostName ? machine.addressesOf(device) : [];
    const own = local.filter((ip) => ip.includes(':') === isIPv6 && !serviceIps.has(ip));
    const ends = unicastEnds(pair, own, report);
    if (devices.has(device)) continue;
    devices.add(device);
    if (ends.length === 1) report.remark('keepalived-unicast-unknown', pair[0], { device });
    for (const side of [0, 1] as const) {
      const name = pair[side].device;
      if (ends.length === 2)
        lines[side].push(...ends.map((ip) => `${ip.includes(':') ? 'ucast6' : 'ucast'} ${name} ${ip}`));
      else lines[side].push(isIPv6 ? `mcast6 ${name} ff02::694 694 1 0` : `bcast ${name}`);
    }
  }
  return lines;
}

/** Returns the addresses between which the adverts ran. `own` are this machine's addresses, in case the files name only one. */
function unicastEnds(pair: Both<Link>, own: readonly string[], report: Report): string[] {
  if (pair.every(({ peers }) => peers.length === 0)) return [];
  const ends = new Set(pair.flatMap(({ source }) => source ?? []));
  for (const peer of pair.flatMap(({ peers }) => peers)) {
    ends.add(peer.ip);
    if (ends.size > 2) report.refuse('keepalived-more-nodes', peer, { nodes: [...ends].join(', ') });
  }
  const [peer, another] = pair[0].peers;
  if (
    another !== undefined &&
    pair[0].source === undefined &&
    pair[1].peers.length === 0 &&
    !own.some((ip) => ends.has(ip))
  )
    report.refuse('keepalived-peers-unclear', another, { nodes: [...ends].join(', ') });
  if (peer !== undefined && ends.size === 1 && own[0] !== undefined) ends.add(own[0]);
  return [...ends];
}
