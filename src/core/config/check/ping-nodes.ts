/**
 * Warns about ping nodes that are really one of the two cluster nodes. A ping node is an outside address, such as a
 * router, that shows whether this node can still reach the network; a cluster node cannot show that.
 */
import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';

export function checkPingNodes(haCf: ParsedDirectives, host: HostFacts, reporter: Reporter): void {
  for (const { place, targets } of haCf.pingPlaces) {
    for (const target of targets) {
      const address = target.address.split('%')[0]!;
      const node = nodeWithAddress(address, haCf, host);
      if (node === host.nodeName) reporter.report('ping-is-this-node', place, { address });
      else if (node !== undefined) reporter.report('ping-is-the-other-node', place, { address, node });
    }
  }
}

/**
 * Returns the cluster node that has this address, judging by loopback addresses, this machine's addresses, the links in
 * ha.cf and /etc/hosts.
 */
export function nodeWithAddress(
  address: string,
  { nodes, links }: ParsedDirectives,
  host: HostFacts,
): string | undefined {
  if (/^127\.|^::1$/.test(address) || host.addresses?.includes(address)) return host.nodeName;
  const other = nodes.find(({ name }) => name !== host.nodeName)?.name;
  const isLinked = links.some(({ link }) => 'peerAddress' in link && link.peerAddress === address);
  if (isLinked) return other;
  return nodes.find(({ name }) => host.addressOf?.(name) === address)?.name;
}
