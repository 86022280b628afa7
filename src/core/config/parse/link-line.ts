/**
 * Parses the link lines of ha.cf that have several arguments: `ucast`, `mcast`, `ucast6` and `mcast6`. A link is one
 * path for keepalives between the two nodes. `bcast` and `serial` are in `list-directive.ts`.
 *
 * `checkDevice` reports a network device that this machine lacks. If that is an error, it counts it and returns false.
 * `linkErrors` counts the errors, so that a later check does not also report that there are no links.
 */
import { linkId } from '../../base/types.ts';
import { printIPv6, readIPv6 } from '../syntax/ipv6.ts';
import type { Word } from '../syntax/lexer.ts';
import { isAbbreviatedIPv4, isIPv4Address, isMulticastIPv4Address, readInteger } from '../syntax/values.ts';
import { addLink, checkDevice, currentPort } from './list-directive.ts';
import type { ParserContext } from './parsed-directives.ts';

/** The required arguments of each directive. */
export const linkArguments: Readonly<Record<string, readonly string[]>> = {
  ucast: ['device', 'address'],
  ucast6: ['device', 'address'],
  mcast: ['device', 'group', 'port', 'ttl', 'loop'],
  mcast6: ['device', 'group', 'port', 'hops', 'loop'],
};

/**
 * Parses one line. `words` has at least the arguments that `linkArguments` lists, and `usage` is the correct form of
 * the line, for messages.
 */
export function parseLink(context: ParserContext, name: string, words: readonly Word[], usage: string): void {
  reportIgnored(context, words.slice(linkArguments[name]!.length), usage);
  if (name === 'ucast') parseUnicast(context, words);
  else if (name === 'ucast6') parseUnicast6(context, words);
  else if (name === 'mcast') parseMulticast(context, words);
  else parseMulticast6(context, words);
}

function parseUnicast(context: ParserContext, words: readonly Word[]): void {
  const { host, reporter, result } = context;
  const [device, target] = [words[0]!, words[1]!];
  // A host name is looked up in /etc/hosts.
  const address = isIPv4Address(target.text) ? target.text : host.addressOf?.(target.text);
  if (address === undefined || !isIPv4Address(address)) {
    const code = isAbbreviatedIPv4(target.text) ? 'address-abbreviated' : 'link-address';
    reporter.report(code, target, { address: target.text });
    result.linkErrors += 1;
    return;
  }
  // For `ucast`, a missing device is only a warning: the link is down until the device appears.
  if (!isForPeer(context, address)) checkDevice(context, device, 'device-missing-later');
  addUnicast(context, 'ucast', device, target, address);
}

function parseUnicast6(context: ParserContext, words: readonly Word[]): void {
  const { reporter, result } = context;
  const [device, target] = [words[0]!, words[1]!];
  const address = readAddress6(context, device, target);
  // This excludes multicast groups, and addresses such as `::` and `::1`, whose first seven groups are zero.
  const isHost = address !== undefined && !isMulticast6(address) && !address.slice(0, 7).every((group) => group === 0);
  if (address !== undefined && !isHost) reporter.report('link6-address', target, { address: target.text });
  const validDevice =
    (isHost && isForPeer(context, printIPv6(address))) || checkDevice(context, device, 'device-missing');
  if (isHost && validDevice) addUnicast(context, 'ucast6', device, target, printIPv6(address));
  else if (validDevice) result.linkErrors += 1;
}

/** Both nodes may use the same ha.cf. The line with this node's address is for the peer, and names the peer's device. */
const isForPeer = ({ host }: ParserContext, address: string): boolean => host.addresses?.includes(address) === true;

function addUnicast(
  context: ParserContext,
  kind: 'ucast' | 'ucast6',
  device: Word,
  target: Word,
  address: string,
): void {
  if (isForPeer(context, address)) {
    context.reporter.report('link-own-address', target, { address });
    context.result.ownAddressLinks += 1;
    return;
  }
  // `currentPort` is the `udpport` that applies at this line of the file.
  const id = linkId(`${kind}/${device.text}/${address}`);
  addLink(context, { id, kind, device: device.text, port: currentPort(context), peerAddress: address }, target);
}

function parseMulticast(context: ParserContext, words: readonly Word[]): void {
  const [device, group] = [words[0]!, words[1]!];
  const numbers = readNumbers(context, words, 'mcast');
  const validGroup = isMulticastIPv4Address(group.text);
  if (!validGroup) context.reporter.report('mcast-group', group, { address: group.text });
  const validDevice = checkDevice(context, device, 'device-missing');
  if (numbers === undefined || !validGroup || !validDevice) {
    context.result.linkErrors += 1;
    return;
  }
  const { port, reach: ttl, loop } = numbers;
  const id = linkId(`mcast/${device.text}/${group.text}`);
  addLink(context, { id, kind: 'mcast', device: device.text, port, group: group.text, ttl, loop }, device);
}

/** Parses an `mcast6` line. A group of scope 0 or 1 is rejected, because its packets never leave this machine. */
function parseMulticast6(context: ParserContext, words: readonly Word[]): void {
  const [device, target] = [words[0]!, words[1]!];
  const numbers = readNumbers(context, words, 'mcast6');
  const address = readAddress6(context, device, target);
  const validGroup = address !== undefined && isMulticast6(address) && (address[0]! & 0x0f) > 1;
  if (address !== undefined && !validGroup) context.reporter.report('link6-group', target, { address: target.text });
  const validDevice = checkDevice(context, device, 'device-missing');
  if (numbers === undefined || !validGroup || !validDevice) {
    context.result.linkErrors += 1;
    return;
  }
  const { port, reach: hops, loop } = numbers;
  const group = printIPv6(address);
  const id = linkId(`mcast6/${device.text}/${group}`);
  addLink(context, { id, kind: 'mcast6', device: device.text, port, group, hops, loop }, device);
}

const isMulticast6 = (address: readonly number[]): boolean => address[0]! >> 8 === 0xff;

/**
 * Parses an IPv6 address, or reports a finding and returns undefined. A zone after `%` must be the device of the line.
 */
function readAddress6({ reporter }: ParserContext, device: Word, word: Word): readonly number[] | undefined {
  const [text, ...scopes] = word.text.split('%');
  const address = readIPv6(text!);
  if (address === undefined) {
    reporter.report('link6-address', word, { address: word.text });
    return undefined;
  }
  const scope = scopes.join('%');
  if (scopes.length === 0 || scope === device.text) return address;
  reporter.report('link6-scope', word, { scope, device: device.text });
  return undefined;
}

/** Parses the three numbers of a multicast line. `reach` is the `ttl` of IPv4 or the `hops` of IPv6. */
function readNumbers(
  context: ParserContext,
  words: readonly Word[],
  directive: 'mcast' | 'mcast6',
): { port: number; reach: number; loop: boolean } | undefined {
  const port = readNumber(context, words[2]!, 'port', 1, 65_535, directive);
  const reach = readNumber(context, words[3]!, directive === 'mcast' ? 'ttl' : 'hops', 0, 4, directive);
  const loop = readNumber(context, words[4]!, 'loop', 0, 1, directive);
  if (port === undefined || reach === undefined || loop === undefined) return undefined;
  return { port, reach, loop: loop === 1 };
}

function readNumber(
  { reporter }: ParserContext,
  word: Word,
  what: string,
  minimum: number,
  maximum: number,
  directive: 'mcast' | 'mcast6',
): number | undefined {
  const reading = readInteger(word.text, minimum, maximum);
  if (!reading.ok && what === 'port' && /^\d{5,}$/.test(word.text))
    reporter.report('value-port', word, { value: word.text });
  else if (!reading.ok) reporter.report('mcast-number', word, { directive, what, value: word.text, minimum, maximum });
  // A malformed number such as `1x` is read as Heartbeat reads it, and reported.
  else if (reading.isIrregular)
    reporter.report('value-odd', word, { directive: what, value: word.text, readAs: reading.value });
  return reading.ok ? reading.value : undefined;
}

function reportIgnored({ reporter }: ParserContext, words: readonly Word[], usage: string): void {
  const first = words[0];
  if (first !== undefined)
    reporter.report('words-ignored', first, { words: words.map((word) => word.text).join(' '), usage });
}
