/**
 * Finds the lines in which the two nodes' configuration files differ, for the log and the status. When the digests in
 * the keepalives differ, each node fetches the peer's normalized lines in parts (request `pbask`, reply `pbmeaning`)
 * and compares them with its own. No decision depends on the result: a group that only one node has is not started
 * while the other is up.
 *
 * The receiver drives the transfer, and both sides are bounded. So a faulty peer can neither make this node store more
 * than one configuration nor exceed a fixed rate of replies.
 *
 * `configurationMeaning` holds this node's normalized lines. In `state.exchange`, `digest` and `own` are the peer's
 * digest and ours when the transfer began, `theirs` holds the peer's lines once all parts have arrived, and `answers`
 * counts our replies for the rate limit.
 */

import { usPerSecond } from '../../base/types.ts';
import { crcOf } from '../../transport/auth/mac.ts';
import { parseDecimalNumber } from '../../transport/codec/bytes.ts';
import { type Message, messageOf, textOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';
import type { ConfigurationDifference, ConfigurationExchange } from './exchange-state.ts';
import { createConfigurationExchange } from './exchange-state.ts';

/** The entry in `pbcaps`, the keepalive's list of capabilities, of a node that answers `pbask`. */
export const configurationCapability = 'configuration';

/** The number of leading digits of the digest by which a request names the configuration that it wants. */
export const digestDigits = 16;
const partLength = 1024;
const partsMax = 128;
const answersPerSecond = 32;
/** The first requests are repeated quickly. A peer that never replies is then asked once a minute. */
const quickAsks = 10;
const quickAskUs = usPerSecond;
const slowAskUs = 60 * usPerSecond;
/** The number of differing lines of each node that are logged. */
const linesLogged = 8;

/**
 * Starts or repeats the transfer if necessary. Called for every status of the peer, with the digest that it carries. A
 * status is a keepalive, and `differs` says that its digest is not ours.
 */
export function followDifference(state: NodeState, digest: string, differs: boolean, status: Message): void {
  const { exchange } = state;
  if (!differs) return forget(exchange);
  const own = state.options.configurationDigest;
  if (exchange.digest !== digest || exchange.own !== own) {
    forget(exchange);
    exchange.digest = digest;
    exchange.own = own;
    exchange.nextAskUs = state.nowUs;
  }
  const answers = (textOf(status, 'pbcaps') ?? '').split(',').includes(configurationCapability);
  if (!answers || exchange.theirs !== undefined || state.nowUs < exchange.nextAskUs) return;
  exchange.received = [];
  exchange.nextAskUs = state.nowUs + (exchange.asked < quickAsks ? quickAskUs : slowAskUs);
  exchange.asked++;
  // Parts are accepted only from now until the last one has arrived.
  exchange.isOpen = true;
  ask(state);
}

/** Compares the peer's lines with this node's new ones after a reload. */
export function ownConfigurationChanged({ exchange, options }: NodeState): void {
  if (exchange.theirs === undefined) return;
  exchange.difference = differenceOf(options.configurationMeaning, exchange.theirs);
}

/** Resets the transfer. The count of replies is kept, so that a changing digest cannot evade the rate limit. */
function forget(exchange: ConfigurationExchange): void {
  const { answers } = exchange;
  Object.assign(exchange, createConfigurationExchange(), { answers });
}

function ask(state: NodeState): void {
  const { exchange, options } = state;
  const part = String(exchange.received.length + 1);
  state.effects.push({
    type: 'send',
    message: messageOf('pbask', { digest: exchange.digest, part }),
    dest: options.peer,
  });
}

/** Handles a `pbask` message: sends the requested part of this node's configuration. */
export function answerConfigurationRequest(state: NodeState, message: Message): void {
  const { exchange, options, nowUs } = state;
  if (nowUs - exchange.answers.sinceUs >= usPerSecond) exchange.answers = { sinceUs: nowUs, count: 0 };
  const digest = options.configurationDigest.slice(0, digestDigits);
  const part = parseDecimalNumber(textOf(message, 'part')) ?? 0;
  const text = options.configurationMeaning.join('\n');
  const parts = Math.max(1, Math.ceil(text.length / partLength));
  // A configuration with more than `partsMax` parts is too long to compare.
  if (textOf(message, 'digest') !== digest || part < 1 || part > parts || parts > partsMax) return;
  if (exchange.answers.count >= answersPerSecond) return;
  exchange.answers.count++;
  const lines = text.slice((part - 1) * partLength, part * partLength);
  const fields = { digest, part: String(part), parts: String(parts), sum: sumOf(text), lines };
  state.effects.push({ type: 'send', message: messageOf('pbmeaning', fields), dest: options.peer });
}

/** Handles a `pbmeaning` message, which carries one part of the peer's configuration. */
export function receiveConfigurationPart(state: NodeState, message: Message): void {
  const { exchange } = state;
  if (!exchange.isOpen || textOf(message, 'digest') !== exchange.digest) return;
  const part = parseDecimalNumber(textOf(message, 'part')) ?? 0;
  const parts = parseDecimalNumber(textOf(message, 'parts')) ?? 0;
  const lines = textOf(message, 'lines');
  if (part !== exchange.received.length + 1 || part > parts || parts > partsMax) return;
  if (lines === undefined || lines.length > partLength) return;
  exchange.received.push(lines);
  if (part < parts) return ask(state);
  const text = exchange.received.join('');
  // If the checksum is wrong, the parts were mixed or invalid, and the next request starts over.
  exchange.received = [];
  exchange.isOpen = false;
  if (textOf(message, 'sum') !== sumOf(text)) return;
  exchange.theirs = text.split('\n');
  exchange.difference = differenceOf(state.options.configurationMeaning, exchange.theirs);
  logDifference(state, exchange.difference);
}

function sumOf(text: string): string {
  return crcOf(new TextEncoder().encode(text)).toString(16);
}

/**
 * Returns the lines that one side has more often than the other. If both have the same lines in a different order,
 * returns the displaced lines, because the order of groups matters.
 */
export function differenceOf(here: readonly string[], there: readonly string[]): ConfigurationDifference {
  const onlyHere = without(here, there);
  const onlyThere = without(there, here);
  if (onlyHere.length > 0 || onlyThere.length > 0) return { onlyHere, onlyThere };
  const moved = (lines: readonly string[], others: readonly string[]) =>
    lines.filter((line, position) => others[position] !== line);
  return { onlyHere: moved(here, there), onlyThere: moved(there, here) };
}

function without(lines: readonly string[], others: readonly string[]): string[] {
  const left = new Map<string, number>();
  for (const line of others) left.set(line, (left.get(line) ?? 0) + 1);
  return lines.filter((line) => {
    const count = left.get(line) ?? 0;
    if (count > 0) left.set(line, count - 1);
    return count === 0;
  });
}

function logDifference(state: NodeState, { onlyHere, onlyThere }: ConfigurationDifference): void {
  const shown = (lines: readonly string[]) =>
    lines.length === 0
      ? 'nothing'
      : lines.slice(0, linesLogged).join('; ') + (lines.length > linesLogged ? '; ...' : '');
  const fields = { peer: state.options.peer, here: shown(onlyHere), there: shown(onlyThere) };
  state.effects.push({ type: 'log', level: 'error', message: { code: 'configuration-difference', fields } });
}
