/** Translates the entries of keepalived's `virtual_ipaddress` into resources of haresources. */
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
  /** Such as `preferred_lft=0`. */
  readonly options: readonly string[];
}

/** Returns an IP address in its canonical form. */
export function ipOf(text: string, place: Place, report: Report): string {
  const groups = readIPv6(text);
  if (groups !== undefined) return printIPv6(groups);
  if (!isIPv4Address(text)) refuseValue(report, place, text, 'an IP address');
  return text;
}

/** Where keepalived expects one host, it ignores a prefix, a netmask or the end of a range after the address. */
export function withoutSuffix(text: string): string {
  const bare = text.replace(/[/-][\da-f.]*$/i, '');
  return isIPv4Address(bare) || readIPv6(bare) !== undefined ? bare : text;
}

export const hostIpOf = (text: string, place: Place, report: Report): string =>
  ipOf(withoutSuffix(text), place, report);

/** haresources separates arguments with `::`, so an IPv6 address must neither begin nor end with it. */
export const asArgument = (ip: string): string => ip.replace(/^::/, '0::').replace(/::$/, '::0');

const optionsWithValue = ['dev', 'label', 'brd', 'broadcast', 'scope', 'peer', 'preferred_lft', 'track_group'];

export function addressOf(entry: Statement, instanceDevice: string, report: Report): Address {
  const [written = '', ...mask] = entry.keyword.split('/');
  const ip = ipOf(written, entry, report);
  // Without a prefix, keepalived adds a host address, whereas Pairbeat would take the prefix of the network.
  const bits = ip.includes(':') ? 128 : 32;
  const isDotted = isIPv4Address(mask.join('/'));
  if (isDotted) report.remark('keepalived-netmask', entry, { ip });
  const prefix = mask.length === 0 || isDotted ? bits : integerOf(mask.join('/'), [0, bits], entry, report);
  const address = { file: entry.file, line: entry.line, ip, prefix, device: instanceDevice, label: '', broadcast: '' };
  const leaveOut = (option: string): void => report.remark('keepalived-address-option', entry, { ip, option });
  let label: string | undefined;
  // keepalived deprecates a /128, so that outgoing connections do not use it.
  let lifetime = prefix === 128 ? '0' : 'forever';
  const options = new Set<string>();
  for (let at = 0; at < entry.values.length; at++) {
    const option = entry.values[at]!;
    const value = optionsWithValue.includes(option) ? (entry.values[++at] ?? '') : '';
    if (option === 'dev') address.device = deviceOf(value, entry, report);
    else if (option === 'label') label = value;
    else if (option === 'noprefixroute') options.add('noprefixroute=yes');
    else if (option === 'preferred_lft' && bits === 128 && /^(\d{1,9}|forever)$/.test(value)) lifetime = value;
    else if (/^(brd|broadcast)$/.test(option) && isIPv4Address(value)) address.broadcast = value;
    // Both of these are what Pairbeat does anyway.
    else if (!/^(scope global|(brd|broadcast) \+)$/.test(`${option} ${value}`)) leaveOut(`${option} ${value}`.trim());
  }
  if (label !== undefined) {
    const suffix = label.startsWith(`${address.device}:`) ? label.slice(address.device.length + 1) : '';
    if (bits === 32 && /^[\w.-]+$/.test(suffix) && label.length <= 15) address.label = suffix;
    else leaveOut(`label ${label}`);
  }
  if (lifetime !== 'forever') options.add(`preferred_lft=${lifetime}`);
  return { ...address, options: [...options] };
}

/** Returns the address as haresources writes it. Without a device, Pairbeat finds it in the routing table. */
export function addressResource({ ip, prefix, device, label, broadcast, options }: Address): string {
  const place = device !== '' && label !== '' ? `${device}:${label}` : device;
  const text = [asArgument(ip), prefix, place, broadcast, ...options].filter((part) => part !== '').join('/');
  return ip.includes(':') ? `IPv6addr::${text}` : text;
}
