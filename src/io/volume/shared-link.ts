/** Tells a link that only the two hosts use from one on which others may listen. */
import ipaddr from 'ipaddr.js';
import type { VolumeLink } from '../../core/volume/settings.ts';

export const deviceIn = (listing = ''): string | undefined => /^\d+: ([^\s@]+)/.exec(listing)?.[1];

/** Returns why the link is shared, or undefined for a private one. `ip` returns undefined if that command fails. */
export async function whyShared(
  { own, peer }: Pick<VolumeLink, 'own' | 'peer'>,
  serviceAddresses: readonly string[],
  ip: (...args: string[]) => Promise<string | undefined>,
): Promise<string | undefined> {
  const device = deviceIn(await ip('-o', 'address', 'show', 'to', own));
  const routes = device && (await ip('route', 'show', 'table', 'all', 'dev', device));
  const table = routes && (await ip('neighbour', 'show', 'dev', device));
  if (!routes || table === undefined) return `the network of ${own} is unknown`;
  const networks = (routes.match(/(?<=^(local )?)[\da-f]*[.:][\da-f.:/]+/gm) ?? []).map((one) => one.split('/'));
  const isOnLink = (address: string): boolean =>
    networks.some(([base = '', bits = base.includes(':') ? 128 : 32]) => {
      return (
        base.includes(':') === address.includes(':') && ipaddr.parse(address).match(ipaddr.parse(base), Number(bits))
      );
    });
  const served = serviceAddresses.find((address) => ipaddr.isValid(address) && isOnLink(address));
  if (served !== undefined) return `${device} has the service address ${served}`;
  if (/^default | via /m.test(routes) || !isOnLink(peer)) return `${device} has a gateway`;
  const neighbours = [...table.matchAll(/^(\S+) lladdr (\S+)/gm)];
  const peerHardware = neighbours.find(([, address]) => address === peer)?.[2];
  const other = neighbours.find(([, , hardware]) => hardware !== peerHardware)?.[1];
  return other && `${device} has the neighbour ${other}`;
}
