/**
 * Parses the `ping`, `ping6` and `ping_group` lines of ha.cf. A ping node is an address outside the cluster that shows
 * whether this node can still reach the network. Host names are resolved once, here, and only from /etc/hosts, so that
 * the daemon's start does not depend on a name server.
 */
import type { PingTarget } from '../configuration.ts';
import { isIPv6Address } from '../syntax/ipv6.ts';
import type { Word } from '../syntax/lexer.ts';
import { isAbbreviatedIPv4, isIPv4Address } from '../syntax/values.ts';
import type { ParserContext } from './parsed-directives.ts';

/** Limits the number of addresses, each of which is pinged at every keepalive. */
export const maxPingTargets = 64;

export function parsePing(context: ParserContext, word: Word, family: 4 | 6): void {
  const target = resolve(context, word.text, family);
  if (target !== undefined) {
    checkZone(context, word, target);
    addPingNode(context, word, 'ping', [target]);
  } else if (family === 4 && isAbbreviatedIPv4(word.text))
    context.reporter.report('address-abbreviated', word, { address: word.text });
  else {
    const isOtherFamily = family === 4 ? isIPv6Address(withoutZone(word.text).toLowerCase()) : isIPv4Address(word.text);
    const meant = isOtherFamily ? { directive: family === 4 ? 'ping6' : 'ping' } : {};
    context.reporter.report('ping-name', word, { address: word.text, family, ...meant });
  }
}

/**
 * Parses a `ping_group` line. As in Heartbeat, a member that cannot be resolved is left out, and the group uses the
 * others.
 */
export function parsePingGroup(context: ParserContext, words: readonly Word[]): void {
  const [name, ...members] = words;
  if (name === undefined) return;
  const targets: PingTarget[] = [];
  for (const word of members) {
    const target = resolve(context, word.text, isIPv6Address(withoutZone(word.text)) ? 6 : 4);
    if (target !== undefined) checkZone(context, word, target);
    if (target === undefined) context.reporter.report('ping-member', word, { address: word.text, group: name.text });
    else if (!targets.some((other) => other.address === target.address)) targets.push(target);
  }
  addPingNode(context, name, 'ping_group', targets);
}

function addPingNode(
  { result, reporter }: ParserContext,
  place: Word,
  kind: 'ping' | 'ping_group',
  targets: readonly PingTarget[],
): void {
  const name = place.text;
  const count = result.pingNodes.reduce((sum, node) => sum + node.targets.length, targets.length);
  if (result.pingNodes.some((node) => node.name === name)) reporter.report('ping-twice', place, { name });
  else if (count > maxPingTargets) reporter.report('ping-too-many', place, { limit: maxPingTargets });
  else {
    result.pingNodes.push({ name, kind, targets });
    result.pingPlaces.push({ place, targets });
  }
}

/** Resolves a host from the options of pingd, which may be IPv4 or IPv6. */
export function pingAddress(context: ParserContext, text: string): string | undefined {
  return resolve(context, text, isIPv6Address(withoutZone(text)) ? 6 : 4)?.address;
}

/** Removes the zone, which selects the device of a link-local address, as in `fe80::1%eth0`. */
const withoutZone = (text: string): string => text.replace(/%[\w.@-]{1,15}$/, '');

function checkZone({ reporter, host }: ParserContext, word: Word, { address }: PingTarget): void {
  const isLocal = /^fe[89ab]/.test(address);
  if (isLocal && !address.includes('%')) {
    const device = host.interfaces?.find((name) => name !== 'lo') ?? 'eth0';
    reporter.report('ping-device-missing', word, { address, device });
  }
  if (address.includes('%')) reporter.report('ping-device-unknown-to-heartbeat', word, { address });
}

/**
 * Returns undefined if the text is neither an address nor a name in /etc/hosts. When checking for another machine, any
 * name is accepted.
 */
function resolve({ host }: ParserContext, text: string, family: 4 | 6): PingTarget | undefined {
  if (family === 6) {
    const address = withoutZone(text).toLowerCase();
    return isIPv6Address(address) ? { address: address + text.slice(address.length), family } : undefined;
  }
  if (isIPv4Address(text)) return { address: text, family };
  if (host.addressOf === undefined) return { address: text, family };
  const address = host.addressOf(text);
  return address === undefined || !isIPv4Address(address) ? undefined : { address, family };
}
