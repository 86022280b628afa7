/** Translates the entries of keepalived's `virtual_ipaddress` and `virtual_routes` into resources of haresources. */
import { printIPv6, readIPv6 } from '../../config/syntax/ipv6.ts';
import { isIPv4Address } from '../../config/syntax/values.ts';
import type { Place, Report } from './report.ts';
import { deviceOf, integerOf, refuseValue, type Statement } from './statements.ts';

export interface Address extends Place {
  readonly ip: string;
  readonly prefix: number;
  /** Empty if the instance names no device. */
  readonly device: string;
  /** The part of the label after the device's name and the colon. */
  readonly label: string;
  readonly broadcast: string;
}

export interface Route extends Place {
  readonly resource: string;
  /** The arguments that select this route for `ip route`. */
  readonly selector: string;
}

/** Returns an IP address in its canonical form. */
export function ipOf(text: string, place: Place, report: Report): string {
  const groups = readIPv6(text);
  if (groups !== undefined) return printIPv6(groups);
  if (!isIPv4Address(text)) refuseValue(report, place, text, 'an IP address');
  return text;
}

const optionsWithValue = ['dev', 'label', 'brd', 'broadcast', 'scope', 'peer', 'preferred_lft', 'track_group'];

export function addressOf(entry: Statement, instanceDevice: string, report: Report): Address {
  const [written = '', ...mask] = entry.keyword.split('/');
  const ip = ipOf(written, entry, report);
  // Without a prefix, keepalived adds a host address, whereas Pairbeat would take the prefix of the network.
  const bits = ip.includes(':') ? 128 : 32;
  const prefix = mask.length === 0 ? bits : integerOf(mask.join('/'), [0, bits], entry, report);
  const address = { file: entry.file, line: entry.line, ip, prefix, device: instanceDevice, label: '', broadcast: '' };
  const leaveOut = (option: string): void => report.remark('keepalived-address-option', entry, { ip, option });
  let label: string | undefined;
  for (let at = 0; at < entry.values.length; at++) {
    const option = entry.values[at]!;
    const value = optionsWithValue.includes(option) ? (entry.values[++at] ?? '') : '';
    if (option === 'dev') address.device = deviceOf(value, entry, report);
    else if (option === 'label') label = value;
    else if (/^(brd|broadcast)$/.test(option) && isIPv4Address(value)) address.broadcast = value;
    // Both of these are what Pairbeat does anyway.
    else if (!/^(scope global|(brd|broadcast) \+)$/.test(`${option} ${value}`)) leaveOut(`${option} ${value}`.trim());
  }
  if (label !== undefined) {
    const suffix = label.startsWith(`${address.device}:`) ? label.slice(address.device.length + 1) : '';
    if (bits === 32 && /^[\w.-]+$/.test(suffix) && label.length <= 15) address.label = suffix;
    else leaveOut(`label ${label}`);
  }
  return address;
}

/** Returns the address as haresources writes it. Without a device, Pairbeat finds it in the routing table. */
export function addressResource({ ip, prefix, device, label, broadcast }: Address): string {
  const place = device !== '' && label !== '' ? `${device}:${label}` : device;
  const text = [ip, prefix, place, broadcast].filter((part) => part !== '').join('/');
  return ip.includes(':') ? `IPv6addr::${text}` : text;
}

/** Returns undefined for a route that the arguments of the agent `Route` cannot express. */
export function routeOf(entry: Statement, report: Report): Route | undefined {
  const words = [entry.keyword, ...entry.values];
  const parts = { to: '', via: '', dev: '', src: '' };
  const leaveOut = (option: string): undefined => void report.remark('keepalived-route', entry, { option });
  for (let at = 0; at < words.length; at++) {
    const word = words[at] === 'gw' ? 'via' : words[at]!;
    if (word === 'to' || word === 'via' || word === 'dev' || word === 'src') parts[word] = words[++at] ?? '';
    else if (parts.to === '' && /^(default$|\d|.*:)/.test(word)) parts.to = word;
    else return leaveOut(word);
  }
  // `::` separates the arguments in haresources.
  if (words.some((word) => word.includes(':'))) return leaveOut('an IPv6 address');
  if (parts.via === '' && parts.dev === '') return leaveOut('neither a gateway nor a device');
  const [network = '', prefix = '32'] = /^(default)?$/.test(parts.to) ? ['0.0.0.0', '0'] : parts.to.split('/');
  const destination = `${ipOf(network, entry, report)}/${integerOf(prefix, [0, 32], entry, report)}`;
  for (const ip of [parts.via, parts.src]) if (ip !== '') ipOf(ip, entry, report);
  if (parts.dev !== '') deviceOf(parts.dev, entry, report);
  const resource = ['Route', destination, parts.dev, parts.via, parts.src].join('::').replace(/(::)+$/, '');
  const selector = [destination, parts.via && `via ${parts.via}`, parts.dev && `dev ${parts.dev}`];
  return { file: entry.file, line: entry.line, resource, selector: selector.filter((part) => part !== '').join(' ') };
}
