/**
 * Finds the peer's IP and hardware address on the network of a CLUSTERIP address, by ARP or neighbour probes. Each node
 * serves some shares of that address's clients. The director, the node that answers ARP and so receives all packets,
 * needs the peer's addresses to forward the packets of its shares (see `rules.ts`).
 */
import type { AgentContext, NetworkAddress, NetworkLink } from '../context.ts';
import { bytesOfAddress, isInSubnet, textOfAddress } from '../ipaddr/address-text.ts';

export interface Peer {
  readonly ip: string;
  readonly hardware: string;
}

export interface PeerView {
  peer?: Peer;
  /** The number of consecutive probes without a reply. */
  misses: number;
}

const waitMs = 100;
const pollIntervalMs = 5;
/**
 * The number of missed probes after which the peer counts as absent. A short stall must not count, because this node
 * would then reset the peer's connections.
 */
const missesMax = 3;

/** Probes for the peer, updates `view`, and returns whether the peer's address changed. */
export async function probeForPeer(
  context: AgentContext,
  view: PeerView,
  link: NetworkLink,
  own: NetworkAddress,
): Promise<boolean> {
  const found = await sendProbes(context, link, own);
  const before = view.peer;
  if (found !== undefined) {
    view.peer = found;
    view.misses = 0;
  } else if (++view.misses >= missesMax) delete view.peer;
  return view.peer?.ip !== before?.ip || view.peer?.hardware !== before?.hardware;
}

async function sendProbes(context: AgentContext, link: NetworkLink, own: NetworkAddress): Promise<Peer | undefined> {
  const neighbours = context
    .peerAddresses()
    .flatMap((text) => bytesOfAddress(text) ?? [])
    .filter((address) => isInSubnet(address, own.address, own.prefixLength));
  const watches = neighbours.flatMap((address) => {
    const watch = context.net.probe(link, own.family, address);
    return watch === undefined ? [] : [{ ip: textOfAddress(address), watch }];
  });
  try {
    for (let waitedMs = 0; watches.length > 0 && waitedMs < waitMs; waitedMs += pollIntervalMs) {
      await context.sleep(pollIntervalMs);
      for (const { ip, watch } of watches) {
        const hardware = watch.answeredBy();
        if (hardware !== undefined) return { ip, hardware };
      }
    }
    return undefined;
  } finally {
    // This also runs when another operation on the resource cancels this one.
    for (const { watch } of watches) watch.close();
  }
}
