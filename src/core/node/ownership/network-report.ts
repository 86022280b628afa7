/** Encodes and decodes `pbnet`, the part of a report with the sender's checks of the service networks. */

const statuses = ['init', 'ping', 'dead'] as const;

export interface NetworkStatement {
  /** A service address on the network. Device names may differ between the nodes. */
  readonly name: string;
  /** The status of the network's gateway or ping nodes, as for a ping group. */
  readonly status: (typeof statuses)[number];
  /** Whether the sender receives heartbeats on that network. If not, the receiver checks it too. */
  readonly hasLink: boolean;
}

export const networksMax = 16;

export const encodeNetworks = (networks: readonly NetworkStatement[] = []): string =>
  networks.map(({ name, status, hasLink }) => `${name},${status},${hasLink ? 'y' : 'n'}`).join(' ');

/** Skips a malformed entry, because the rest of the report does not depend on it. */
export function decodeNetworks(text: string | undefined): { readonly networks?: readonly NetworkStatement[] } {
  if (text === undefined) return {};
  const networks = text.split(' ', networksMax).flatMap((entry) => {
    const [name = '', written, link] = entry.split(',');
    const status = statuses.find((known) => known === written);
    return status === undefined || (link !== 'y' && link !== 'n') ? [] : [{ name, status, hasLink: link === 'y' }];
  });
  return { networks };
}
