/**
 * Reads the rule listings of firewalld and ufw, for firewall.ts. A rule that may accept the peer's packets counts as
 * accepting them, so that a working firewall is not reported as a fault.
 */
import { BlockList, isIP } from 'node:net';

/** The packets that a link or a server receives. */
export interface Incoming {
  readonly device: string;
  readonly port: number;
  /** Default: udp. */
  readonly protocol?: 'udp' | 'tcp' | 'esp';
  /** The peer's address, if it is known. */
  readonly from?: string;
}

/** An encrypted packet passes the firewall twice: as ESP, which has no port, and after its decryption. */
export const withEsp = (link: Incoming, isEncrypted = false): Incoming[] =>
  isEncrypted ? [link, { ...link, protocol: 'esp', port: 0 }] : [link];

export interface Zone {
  readonly name: string;
  readonly acceptsAll: boolean;
  readonly protocols: readonly string[];
  readonly interfaces: readonly string[];
  readonly sources: readonly string[];
  /** The services that the zone or one of its rich rules accepts. */
  readonly services: readonly string[];
  readonly ports: readonly string[];
  readonly acceptRules: readonly string[];
}

/** Parses the output of `firewall-cmd --list-all-zones`. */
export function zonesOf(listing: string): Zone[] {
  return listing
    .split(/\n(?=\S)/)
    .map((text) => {
      const field = (name: string): string[] =>
        new RegExp(`^ +${name}:(.*)$`, 'm').exec(text)?.[1]?.match(/\S+/g) ?? [];
      const acceptRules: string[] = text.match(/\brule .* accept\b/g) ?? [];
      return {
        name: /^\S*/.exec(text)?.[0] ?? '',
        acceptsAll: field('target').includes('ACCEPT'),
        protocols: field('protocols'),
        interfaces: field('interfaces'),
        sources: field('sources'),
        services: [
          ...field('services'),
          ...acceptRules.flatMap((rule) => /service name="(.*?)"/.exec(rule)?.[1] ?? []),
        ],
        ports: field('ports'),
        acceptRules,
      };
    })
    .filter(({ name }) => name !== '');
}

/** Returns the zone that handles a link. It is undefined if that depends on an address which is not known. */
export function zoneFor({ device, from }: Incoming, zones: readonly Zone[], defaultZone: string): Zone | undefined {
  const bySource = zones.find(({ sources }) => sources.some((source) => contains(source, from) === true));
  if (bySource !== undefined) return bySource;
  if (zones.some(({ sources }) => sources.some((source) => contains(source, from) === undefined))) return undefined;
  return zones.find(({ interfaces }) => interfaces.includes(device)) ?? zones.find(({ name }) => name === defaultZone);
}

/** Returns whether a zone accepts a link by other means than a service. */
export function zoneAccepts(
  { acceptsAll, protocols, ports, acceptRules }: Zone,
  { port, from, protocol = 'udp' }: Incoming,
): boolean {
  const matches = (rule: string): boolean => {
    if (contains(/source address="(.*?)"/.exec(rule)?.[1] ?? '', from) === false) return false;
    const ruled = /port="(.*?)" protocol="(.*?)"/.exec(rule);
    return ruled === null
      ? !new RegExp(` service | icmp-| protocol value="(?!${protocol})`).test(rule)
      : listsPort(`${ruled[1]}/${ruled[2]}`, port, protocol);
  };
  return (
    acceptsAll ||
    protocols.includes(protocol) ||
    ports.some((entry) => listsPort(entry, port, protocol)) ||
    acceptRules.some(matches)
  );
}

/** Applies the output of `ufw status verbose` to a link. */
export function ufwVerdict(status: string, link: Incoming): 'accepted' | 'denied-by-rule' | 'denied-by-default' {
  const { port, protocol = 'udp' } = link;
  if (!/^Status: active/m.test(status)) return 'accepted';
  for (const [, to = '', action, source = ''] of status.matchAll(/^(.*?) +(ALLOW|LIMIT|DENY|REJECT) IN +(\S+)/gm)) {
    if (to.includes('(v6)') && isIP(link.from ?? '') !== 6) continue;
    if ((/ on (\S+)/.exec(to)?.[1] ?? link.device) !== link.device) continue;
    const words = to.replace(/ (\(|on ).*/, '').split(' ');
    const ports = words.find((word) => /^\d[\d,:]*(\/[a-z]+)?$/.test(word) && isIP(word) === 0);
    if (ports === undefined ? new RegExp(`/(?!${protocol})[a-z]`).test(to) : !listsPort(ports, port, protocol))
      continue;
    const isPeer = source.startsWith('Anywhere') || contains(source.replace(`/${protocol}`, ''), link.from);
    const allows = action === 'ALLOW' || action === 'LIMIT';
    if (isPeer ?? allows) return allows ? 'accepted' : 'denied-by-rule';
  }
  return /^Default: allow \(incoming\)/m.test(status) ? 'accepted' : 'denied-by-default';
}

/** Returns whether an entry such as `694`, `690-699/udp` or `53,690:699/udp` includes a port. */
export function listsPort(entry: string, port: number, protocol = 'udp'): boolean {
  const [ranges = '', listed = protocol] = entry.split('/');
  const includes = (range: string): boolean => {
    const [first = 0, last = first] = range.split(/[-:]/).map(Number);
    return first <= port && port <= last;
  };
  return listed === protocol && ranges.split(',').some(includes);
}

/** Returns whether a network contains an address, or undefined if either is not an IP address. */
export function contains(network: string, address = ''): boolean | undefined {
  const [base = '', length] = network.split('/');
  if (isIP(base) === 0 || isIP(address) === 0) return undefined;
  if (isIP(base) !== isIP(address)) return false;
  const [family, bits] = isIP(base) === 4 ? (['ipv4', 32] as const) : (['ipv6', 128] as const);
  const prefix = Number(length ?? bits);
  if (!Number.isInteger(prefix) || prefix > bits) return undefined;
  const list = new BlockList();
  list.addSubnet(base, prefix, family);
  return list.check(address, family);
}
