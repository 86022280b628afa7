/**
 * Parses the directives of ha.cf that take a list, to which every line adds: `node`, `bcast` (formerly `udp`),
 * `serial`, `env`, `ping` and `ping6`. It also has the functions that all link parsers use to check a device and add a
 * link.
 */

import { maskedValue } from '../../base/secret.ts';
import { linkId, nodeName } from '../../base/types.ts';
import type { LinkConfiguration } from '../configuration.ts';
import { maxSerialLines } from '../directives/links.ts';
import type { Directive } from '../directives.ts';
import type { Word } from '../syntax/lexer.ts';
import { nearestWord } from '../syntax/nearest.ts';
import { numberValue } from './directive-value.ts';
import type { ParserContext } from './parsed-directives.ts';
import { parsePing } from './ping-line.ts';

export const defaultPort = 694;

export function parseListItem(context: ParserContext, directive: Directive, word: Word): void {
  switch (directive.name) {
    case 'node':
      parseNode(context, word);
      return;
    case 'udp':
      context.reporter.report('link-old-name', word);
      parseBroadcast(context, word);
      return;
    case 'bcast':
      parseBroadcast(context, word);
      return;
    case 'env':
      parseEnvironment(context, word);
      return;
    case 'ping':
    case 'ping6':
      parsePing(context, word, directive.name === 'ping' ? 4 : 6);
      return;
    case 'serial':
      parseSerial(context, word);
      return;
    default:
  }
}

function parseNode({ result, reporter }: ParserContext, word: Word): void {
  // `nodeName` converts the name to lower case.
  const name = nodeName(word.text);
  if (!/^[a-z0-9._-]{1,100}$/.test(name)) {
    reporter.report('node-name', word, { node: word.text.slice(0, 120) });
  } else if (result.nodes.some((node) => node.name === name)) {
    reporter.report('node-twice', word, { node: name });
  } else {
    result.nodes.push({ name, place: word });
  }
}

function parseBroadcast(context: ParserContext, word: Word): void {
  const device = word.text;
  if (!checkDevice(context, word, 'device-missing')) return;
  addLink(context, { id: linkId(`bcast/${device}`), kind: 'bcast', device, port: currentPort(context) }, word);
}

export function addLink({ result, reporter }: ParserContext, link: LinkConfiguration, place: Word): void {
  if (result.links.some((other) => other.link.id === link.id)) {
    reporter.report('link-twice', place, { link: link.id });
  } else {
    result.links.push({ link, place });
  }
}

/**
 * Reports a device that this machine does not have. Returns false if that is an error, so that the link is dropped.
 * @param code - `device-missing-later` if this type of link may always wait for its device to appear.
 */
export function checkDevice(
  context: ParserContext,
  word: Word,
  code: 'device-missing' | 'device-missing-later',
): boolean {
  const { interfaces } = context.host;
  // The devices are unknown if the files are checked for another node.
  if (interfaces === undefined || interfaces.includes(word.text)) return true;
  const fields = {
    device: word.text,
    devices: interfaces.join(', '),
    nearest: nearestWord(word.text, interfaces) ?? '',
  };
  const mayAppear = code === 'device-missing-later' || (isDeviceName(word.text) && isAwaited(context, word.text));
  context.reporter.report(mayAppear ? 'device-missing-later' : 'device-missing', word, fields);
  if (!mayAppear) context.result.linkErrors += 1;
  return mayAppear;
}

/** Linux allows 15 characters, without a slash. A name made of digits and dots is an address written by mistake. */
const isDeviceName = (text: string): boolean => /^[^/]{1,15}$/.test(text) && !/^[\d.]+$/.test(text);

/**
 * Returns whether a missing device may still appear, so that its absence is only a warning. The daemon allows that for
 * any device at its start, and for the devices already configured at a reload.
 */
function isAwaited({ host: { awaitedDevices = [] } }: ParserContext, device: string): boolean {
  return awaitedDevices === 'any' || awaitedDevices.includes(device);
}

/** Returns the port for a link at this point of the file, because `udpport` applies only to the lines below it. */
export function currentPort({ result, host }: ParserContext): number {
  const written = result.scalars.get('udpport')?.value;
  // `servicePort` is the port of ha-cluster/udp in /etc/services.
  return typeof written === 'number' ? written : (host.servicePort ?? defaultPort);
}

/** Parses one serial device. As in Heartbeat, it uses the speed of the `baud` line above it. */
function parseSerial(context: ParserContext, word: Word): void {
  const { result, reporter, host } = context;
  const device = word.text;
  const kind = host.fileKind?.(device) ?? 'device';
  if (kind === 'missing' && isAwaited(context, device)) {
    reporter.report('serial-device-later', word, { device });
  } else if (kind !== 'device') {
    reporter.report('serial-device', word, { device, kind });
    result.linkErrors += 1;
    return;
  }
  if (result.links.filter(({ link }) => link.kind === 'serial').length === maxSerialLines) {
    reporter.report('serial-too-many', word, { limit: maxSerialLines });
    return;
  }
  const baud = numberValue(result, 'baud');
  addLink(context, { id: linkId(`serial${device}`), kind: 'serial', device, baud }, word);
}

function parseEnvironment({ result, reporter }: ParserContext, word: Word): void {
  const equals = word.text.indexOf('=');
  const name = word.text.slice(0, equals);
  // A word that the quoted line hides may be a part of a password.
  const value = word.source.includes(word.text) ? word.text : maskedValue;
  if (equals < 0) reporter.report('env-without-value', word, { value });
  else if (equals === 0) reporter.report('env-invalid', word, { value });
  else if (!/^[A-Za-z_][A-Za-z0-9_-]*$/.test(name)) reporter.report('env-name', word, { name });
  else result.environment.set(name, word.text.slice(equals + 1));
}
