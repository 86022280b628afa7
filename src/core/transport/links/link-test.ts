/**
 * Implements `pairbeat link-test`, which measures the loss and round-trip time of each link of a running pair. It sends
 * small probes on one link at a time, and the peer echoes them on the same link. Probes are signed but have no sequence
 * number, and affect no decision. They are sent only if the peer lists the capability `probe`; keepalives per link are
 * counted for any peer.
 *
 *  NS_pbprobe  probe: the test's ID, link: the sender's name of the link, number
 *  NS_pbecho   the same, and got: the number of probes received on each link
 */

import { type LinkId, type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { parseDecimalNumber } from '../codec/bytes.ts';
import { type Field, textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { maySend } from '../reliability/send-rate.ts';
import { sendControl, sendPadded } from '../send.ts';
import type { StepContext, TransportPeer, TransportState } from '../state.ts';
import {
  createSizeProbes,
  nextSizeProbes,
  noteSizeEcho,
  type SizeLimit,
  sizeLimitOf,
  sizeSuffix,
} from './link-test-sizes.ts';
import type { LinkTest, ProbedLink } from './link-test-state.ts';

/** How long replies are awaited after the last probe. */
export const answerTimeoutUs = usPerSecond;
const probeEveryUs = 100 * usPerMs;
const longestTestUs = 120 * usPerSecond;
const linkNameMax = 200;
const linksMax = 64;

export function beginLinkTest(context: StepContext, durationMs: number): void {
  const { state, nowUs } = context;
  const { peer, options } = state;
  if (peer === undefined) return;
  const untilUs = nowUs + Math.min(durationMs * usPerMs, longestTestUs);
  const newProbedLink = (): ProbedLink => ({
    nextProbeUs: nowUs,
    sentUs: [],
    roundTripsUs: [],
    answered: new Set(),
    reached: undefined,
    heard: 0,
    sizes: createSizeProbes(),
  });
  state.linkTest = {
    id: `${state.generation.toString(16)}.${nowUs}`,
    beganUs: nowUs,
    untilUs,
    // `window.last` is the peer's highest sequence number so far. Its growth tells how many messages each link should
    // deliver.
    sequenceAtStart: peer.window.last,
    peerGeneration: peer.generation,
    links: new Map(options.links.map((link) => [link, newProbedLink()])),
  };
}

export function answersProbes(peer: TransportPeer | undefined): boolean {
  return peer?.heard === 'up' && peer.capabilities.split(',').includes('probe');
}

export function nextProbeUs({ linkTest, peer }: Pick<TransportState, 'linkTest' | 'peer'>): Microseconds | undefined {
  if (linkTest === undefined || !answersProbes(peer)) return undefined;
  let earliest: Microseconds | undefined;
  for (const { nextProbeUs: due } of linkTest.links.values()) {
    if (due < linkTest.untilUs && (earliest === undefined || due < earliest)) earliest = due;
  }
  return earliest;
}

export function sendDueProbes(context: StepContext): void {
  const { state, nowUs } = context;
  const { linkTest, peer, options } = state;
  if (linkTest === undefined || peer === undefined || !answersProbes(peer)) return;
  for (const [link, probed] of linkTest.links) {
    if (probed.nextProbeUs > nowUs || probed.nextProbeUs >= linkTest.untilUs) continue;
    // Probes must leave enough bandwidth for keepalives on a serial line.
    const isSerial = options.serialLinks?.includes(link) === true;
    probed.nextProbeUs = nowUs + (isSerial ? 2 * options.timing.keepaliveMs * usPerMs : probeEveryUs);
    const number = probed.sentUs.push(nowUs) - 1;
    sendControl(context, 'NS_pbprobe', peer.name, probeFields(linkTest.id, link, number), [link]);
    // Size probes are pointless on a link without any reply. They are padded probes that find the largest packet that
    // the link carries.
    if (isSerial || probed.answered.size === 0) continue;
    for (const { number, bytes } of nextSizeProbes(probed.sizes))
      sendPadded(context, 'NS_pbprobe', peer.name, probeFields(linkTest.id, link + sizeSuffix, number), link, bytes);
  }
}

function probeFields(id: string, link: string, number: number): Field[] {
  return [
    { name: 'probe', value: id },
    { name: 'link', value: link },
    { name: 'number', value: String(number) },
  ];
}

/** Echoes a probe. Each number is answered once per link, so a replay gets no reply. */
export function answerProbe(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  const id = textOf(packet.message, 'probe') ?? '';
  const link = textOf(packet.message, 'link') ?? '';
  const number = parseDecimalNumber(textOf(packet.message, 'number'));
  if (id === '' || id.length > 40 || link === '' || link.length > linkNameMax || number === undefined) return;
  if (!context.state.options.links.includes(packet.link)) return;
  const known = peer.probes?.id === id ? peer.probes : undefined;
  const probes = known ?? { id, links: new Map<string, { got: number; last: number }>() };
  peer.probes = probes;
  const counted = probes.links.get(link) ?? { got: 0, last: -1 };
  if (number <= counted.last || (!probes.links.has(link) && probes.links.size === linksMax)) return;
  probes.links.set(link, { got: counted.got + 1, last: number });
  // Replies are rate-limited. The probe has been counted, so a later reply still reports it.
  if (!maySend(context, 'answers')) return;
  const got = [...probes.links]
    .filter(([name]) => !name.endsWith(sizeSuffix))
    .map(([name, count]) => `${count.got}:${name}`)
    .join(' ');
  sendControl(
    context,
    'NS_pbecho',
    peer.name,
    [...probeFields(id, link, number), { name: 'got', value: got }],
    [packet.link],
  );
}

export function noteEcho(context: StepContext, packet: VerifiedPacket): void {
  const { linkTest } = context.state;
  if (linkTest === undefined || textOf(packet.message, 'probe') !== linkTest.id) return;
  noteReached(linkTest, textOf(packet.message, 'got') ?? '');
  const name = textOf(packet.message, 'link') ?? '';
  const number = parseDecimalNumber(textOf(packet.message, 'number'));
  // A size probe carries its link's name with a suffix, so that it is counted apart from the ordinary probes.
  const padded = name.endsWith(sizeSuffix)
    ? linkTest.links.get(name.slice(0, -sizeSuffix.length) as LinkId)
    : undefined;
  if (padded !== undefined && number !== undefined) return noteSizeEcho(padded.sizes, number);
  const probed = linkTest.links.get(name as LinkId);
  const sentUs = number === undefined ? undefined : probed?.sentUs[number];
  if (probed === undefined || sentUs === undefined || probed.answered.has(number!)) return;
  probed.answered.add(number!);
  probed.roundTripsUs.push(context.nowUs - sentUs);
}

/** A reply on one link lists the probes received on all links, which reveals loss in one direction. */
function noteReached({ links }: LinkTest, got: string): void {
  for (const entry of got.split(' ')) {
    const colon = entry.indexOf(':');
    const count = parseDecimalNumber(entry.slice(0, Math.max(colon, 0)));
    const probed = links.get(entry.slice(colon + 1) as LinkId);
    if (count === undefined || probed === undefined) continue;
    probed.reached = Math.min(Math.max(count, probed.reached ?? 0), probed.sentUs.length);
  }
}

/** Counts a message of the peer that is new for this link. */
export function noteHeardInTest({ linkTest }: TransportState, link: LinkId): void {
  const probed = linkTest?.links.get(link);
  if (probed !== undefined) probed.heard += 1;
}

export interface LinkTestView {
  readonly durationMs: number;
  /** Whether any probe could be sent. */
  readonly probed: boolean;
  readonly links: readonly TestedLink[];
}

export interface TestedLink {
  readonly link: LinkId;
  readonly sent: number;
  /** The number of probes that reached the peer. It is unknown if no link delivered a reply. */
  readonly reached: number | undefined;
  readonly answered: number;
  /** The number of replies that took longer than the keepalive interval. */
  readonly late: number;
  readonly roundTripsUs: { readonly least: number; readonly median: number; readonly most: number } | undefined;
  /** The number of the peer's messages that arrived on this link, and (`expected`) that it sent. */
  readonly heard: number;
  readonly expected: number;
  /** Set if the link drops large packets on their way to the peer. */
  readonly sizeLimit?: SizeLimit;
}

export function linkTestView({ linkTest, peer, options }: TransportState): LinkTestView | undefined {
  if (linkTest === undefined || peer === undefined) return undefined;
  const isSameGeneration = peer.generation === linkTest.peerGeneration;
  // Sequence numbers restart with the peer's daemon. After a restart, the best link gives the expected count.
  const passed = isSameGeneration ? peer.window.last - linkTest.sequenceAtStart : 0;
  const expected = Math.max(0, passed, ...[...linkTest.links.values()].map(({ heard }) => heard));
  // Every reply lists all links on which a probe arrived, so an unlisted link delivered none.
  const known = [...linkTest.links.values()].some(({ reached }) => reached !== undefined);
  const links = [...linkTest.links].map(([link, probed]): TestedLink => {
    const sorted = [...probed.roundTripsUs].sort((left, right) => left - right);
    const [least, median, most] = [sorted[0], sorted[Math.floor(sorted.length / 2)], sorted.at(-1)];
    // The loss rate of the small probes is passed in, so that random loss is not mistaken for a size limit.
    const sizeLimit = sizeLimitOf(probed.sizes, 1 - sorted.length / Math.max(1, probed.sentUs.length));
    return {
      link,
      ...(sizeLimit === undefined ? {} : { sizeLimit }),
      sent: probed.sentUs.length,
      reached: probed.reached ?? (known ? 0 : undefined),
      answered: sorted.length,
      late: sorted.filter((us) => us > options.timing.keepaliveMs * usPerMs).length,
      roundTripsUs:
        least === undefined || median === undefined || most === undefined ? undefined : { least, median, most },
      heard: probed.heard,
      expected,
    };
  });
  return {
    durationMs: (linkTest.untilUs - linkTest.beganUs) / usPerMs,
    probed: links.some(({ sent }) => sent > 0),
    links,
  };
}
