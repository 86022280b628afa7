/**
 * Both nodes may use one ha.cf, and the parser skips the `ucast` line with this node's own address. If that address
 * arrives after the file was read, as from DHCP, the line has become a link that can never work.
 */
import type { LinkConfiguration } from '../../core/config/configuration.ts';
import type { NetworkView } from '../../core/network/view.ts';

/**
 * Returns the loaded links that do not lead to this machine. A link returns when its address has left, because somebody
 * may have added the peer's address here by mistake. The list is never emptied.
 */
export function linksToPeer(
  loaded: readonly LinkConfiguration[],
  { addresses }: Pick<NetworkView, 'addresses'>,
): readonly LinkConfiguration[] {
  const others = loaded.filter(
    (link) => !('peerAddress' in link && addresses.some(({ address }) => address === link.peerAddress)),
  );
  return others.length === 0 ? loaded : others;
}
