/** A ping node is to say whether this node reaches the world. One of the two nodes says something else. */
import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';

export function checkPingNodes(haCf: ParsedDirectives, host: HostFacts, reporter: Reporter): void {
  for (const { place, targets } of haCf.pingPlaces) {
    for (const target of targets) {
      const address = target.address.split('%')[0]!;
      const node = ownerOf(address, haCf, host);
      if (node === host.nodeName) reporter.report('ping-is-this-node', place, { address });
      else if (node !== undefined) reporter.report('ping-is-the-other-node', place, { address, node });
    }
  }
}

/** By loopback, the addresses of this machine, the links of ha.cf, and /etc/hosts. */
function ownerOf(address: string, { nodes, links }: ParsedDirectives, host: HostFacts): string | undefined {
  if (/^127\.|^::1$/.test(address) || host.addresses?.includes(address)) return host.nodeName;
  const other = nodes.find(({ name }) => name !== host.nodeName)?.name;
  const isLinked = links.some(({ link }) => 'peerAddress' in link && link.peerAddress === address);
  if (isLinked) return other;
  return nodes.find(({ name }) => host.addressOf?.(name) === address)?.name;
}
