/** Lists the kernel's rules, whichever tool has loaded them. */
import { libc, linux, littleEndian } from '../../io/system/libc.ts';
import { parseIptables } from './firewall/iptables.ts';
import { needsPlainListing, parseNftables } from './firewall/nftables.ts';
import type { Table } from './firewall/rules.ts';
import { hasLegacyTables, savedRules } from './firewall/saved-rules.ts';
import { outputOf } from './system.ts';

const netlinkNetfilter = 12;
/** NFT_MSG_GETGEN and NFT_MSG_NEWGEN. */
const [getGeneration, newGeneration] = [0xa10, 0xa0f];

/** Returns a number that each change of the rules increases. Legacy iptables has none. */
export function firewallGeneration(): number | undefined {
  const system = hasLegacyTables('ip') || hasLegacyTables('ip6') ? undefined : libc();
  const fd = system?.socket(linux.AF_NETLINK, linux.SOCK_RAW | linux.SOCK_CLOEXEC, netlinkNetfilter) ?? -1;
  if (system === undefined || fd < 0) return undefined;
  const [bytes, none] = [new Uint8Array(256), new Uint8Array(4)];
  const message = new DataView(bytes.buffer);
  message.setUint32(0, 20, littleEndian);
  message.setUint16(4, getGeneration, littleEndian);
  message.setUint16(6, 1, littleEndian);
  system.sendto(fd, bytes, 20, 0, none, 0);
  system.recvfrom(fd, bytes, bytes.length, linux.MSG_DONTWAIT, none, none);
  system.close(fd);
  return message.getUint16(4, littleEndian) === newGeneration ? message.getUint32(24) : undefined;
}

export interface Firewall {
  readonly tables: readonly Table[];
  /** An ipset changes without a new generation. */
  readonly usesIpset: boolean;
  readonly listedBytes: number;
}

export async function readFirewall(addresses: readonly string[]): Promise<Firewall> {
  const listing = await outputOf('nft', '--json', 'list', 'ruleset');
  const plain = needsPlainListing(listing) ? await outputOf('nft', '--terse', 'list', 'ruleset') : '';
  let tables = parseNftables(listing, plain);
  let listedBytes = listing.length;
  let sets: string | undefined;
  for (const family of new Set(addresses.map((address) => (address.includes(':') ? 'ip6' : 'ip')))) {
    for (const { tool, isInNft, text } of await savedRules(family, listing, /"xt"/)) {
      listedBytes += text.length;
      if (text.includes('--match-set')) sets ??= await outputOf('ipset', 'save');
      const saved = parseIptables(text, tool, sets);
      if (isInNft) tables = tables.filter(({ name }) => !saved.some((table) => table.name === name));
      tables.push(...saved);
    }
  }
  return { tables, usesIpset: sets !== undefined, listedBytes: listedBytes + (sets?.length ?? 0) };
}
