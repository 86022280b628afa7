/** Translates the entries of keepalived's `virtual_routes` into `Route` resources of haresources. */
import { isIPv4Address } from '../../config/syntax/values.ts';
import { asArgument, ipOf } from './addresses.ts';
import type { Place, Report } from './report.ts';
import { deviceOf, integerOf, refuseValue, type Statement } from './statements.ts';
import { isPlaceholder } from './words.ts';

export interface Route extends Place {
  readonly resource: string;
  /** The arguments for `ip route` that select keepalived's route, and no similar one of the host. */
  readonly selector: string;
}

const valued = ['to', 'via', 'dev', 'src', 'metric', 'table', 'scope', 'proto'] as const;
type Parts = Partial<Record<(typeof valued)[number] | 'onlink' | 'inet6', string>>;

const synonyms = new Map([
  ['gw', 'via'],
  ['oif', 'dev'],
  ['priority', 'metric'],
  ['preference', 'metric'],
  ['protocol', 'proto'],
]);
/** RTPROT_KEEPALIVED. */
const keepalivedProtocol = '18';

/** Returns undefined for a route that keepalived did not add, or that the agent `Route` cannot express. */
export function routeOf(entry: Statement, report: Report): Route | undefined {
  const leaveOut = (option: string): undefined => void report.remark('keepalived-route', entry, { option });
  const placeholder = [entry.keyword, ...entry.values].find(isPlaceholder);
  if (placeholder !== undefined) return refuseValue(report, entry, placeholder, 'a route');
  const parts = partsOf(entry);
  if (typeof parts === 'string') return leaveOut(parts);
  const { to, via, dev, src, metric, scope, onlink, proto = keepalivedProtocol } = parts;
  const table = parts.table === 'main' ? undefined : parts.table;
  if (to === undefined || (via === undefined && dev === undefined)) return report.ignore(entry, 'route-incomplete');
  if (!/^\d{0,10}$/.test(table ?? '')) return leaveOut('the name of a table instead of its number');
  if (scope !== undefined && scope !== 'global' && (scope !== 'link' || via !== undefined))
    return leaveOut(`scope ${scope}`);
  if (!/^\w+$/.test(proto)) return refuseValue(report, entry, proto, 'a protocol');

  const isIPv6 = to === 'default6' || parts.inet6 !== undefined || [to, via, src].join().includes(':');
  const bits = isIPv6 ? 128 : 32;
  const [written = '', length = `${bits}`] = to.startsWith('default')
    ? [isIPv6 ? '::' : '0.0.0.0', '0']
    : to.split('/');
  const [network = '', gateway, source] = [written, via, src].map((ip) =>
    ip === undefined ? ip : ipOf(ip, entry, report),
  );
  const prefix = integerOf(length, [0, bits], entry, report);
  if ([network, gateway, source].some((ip) => ip?.includes(':') === !isIPv6))
    return leaveOut('addresses of both IP versions');
  if (!isIPv6 && hasHostBits(network, prefix)) return report.ignore(entry, 'route-host-bits');
  const words = [entry.keyword, ...entry.values];
  if (to === 'default' && words.slice(0, words.indexOf(to)).some(isIPv4Address))
    return report.ignore(entry, 'route-default-late');
  if (dev !== undefined) deviceOf(dev, entry, report);
  if (isIPv6) report.remark('keepalived-route-shared', entry);
  if (proto !== keepalivedProtocol)
    report.remark('keepalived-address-option', entry, { ip: to, option: `proto ${proto}` });

  const destination = `${network}/${prefix}`;
  const shared = {
    metric: metric === undefined ? metric : `${integerOf(metric, [0, 999_999_999], entry, report)}`,
    table,
  };
  const parameters = {
    device: dev,
    gateway: gateway && asArgument(gateway),
    source: source && asArgument(source),
    ...shared,
    onlink,
  };
  // keepalived adds its route in front of the host's own route to that destination.
  const resource = [
    'Route',
    isIPv6 ? `destination=${destination}` : destination,
    ...pairsOf(parameters, '='),
    'prepend=yes',
  ];
  const selector = [destination, ...pairsOf({ via: gateway, dev, ...shared, proto }, ' ')];
  return { file: entry.file, line: entry.line, resource: resource.join('::'), selector: selector.join(' ') };
}

/** Returns the parts of the route, or the first word that has no equivalent. */
function partsOf({ keyword, values }: Statement): Parts | string {
  const parts: Parts = {};
  const words = [keyword, ...values].filter((word) => !/^(inet6?|unicast|no_track)$/.test(word));
  if ([keyword, ...values].includes('inet6')) parts.inet6 = 'yes';
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const meant = synonyms.get(word) ?? word;
    const name = valued.find((known) => known === meant);
    if (name !== undefined && parts[name] !== undefined) return `${word} twice`;
    if (name !== undefined) parts[name] = words.shift() ?? '';
    else if (word === 'onlink') parts.onlink = 'yes';
    else if (parts.to === undefined && /^(default6?$|\d|.*:)/.test(word)) parts.to = word;
    else return `"${word}"`;
  }
  return parts;
}

const pairsOf = (values: Readonly<Record<string, string | undefined>>, sign: string): string[] =>
  Object.entries(values).flatMap(([name, value]) => (value ? [`${name}${sign}${value}`] : []));

const hasHostBits = (ip: string, prefix: number): boolean =>
  ip.split('.').reduce((sum, part) => sum * 256 + Number(part), 0) % 2 ** (32 - prefix) !== 0;
