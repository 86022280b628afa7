/**
 * Evaluates and formats the result of `pairbeat link-test`. Each link gets a verdict from its loss, delay and largest
 * packet size. The output is a table of measurements, followed by an explanation and advice for each link that has a
 * problem.
 *
 * For each link, the report counts the probes that this node `sent`, those that `reached` the peer, and those that were
 * `answered`. Separately, it counts the peer's messages that were `heard` here, out of the number `expected`.
 * `sidePort` is the UDP port of a test without the daemon.
 */
import { fallsBackAtSilence, shortestDeadtimeForFallbackMs } from '../../../core/config/runtime/small-packets.ts';
import { wireLimits } from '../../../core/transport/codec/limits.ts';
import type { LinkTestLink, LinkTestReport } from '../../../protocol/link-test.ts';
import type { Terminal } from '../../common/terminal.ts';
import { type Cell, span, type Tone, table, wrap } from '../../common/text.ts';

export interface LinkVerdict {
  readonly link: string;
  /** The link alone is good enough to keep the nodes from declaring each other dead. */
  readonly carries: boolean;
  /** The verdict as the table shows it. */
  readonly word: 'good' | 'dead' | 'one way out' | 'one way in' | 'slow' | 'lossy' | 'unprobed' | 'low MTU';
  readonly meaning: string;
  readonly advice: string;
}

/** The highest acceptable probability that all keepalives within one deadtime are lost. */
const tolerableChance = 1e-9;

export function judgeLinks(report: LinkTestReport): LinkVerdict[] {
  return report.links.map((link) => ({ link: link.link, ...judge(link, report) }));
}

type Judgement = Omit<LinkVerdict, 'link'>;

function judge(link: LinkTestLink, report: LinkTestReport): Judgement {
  const { peer, node } = report;
  const receives = link.heard > 0 || link.answered > 0;
  // `product` is the software on the peer. It is unknown if no packet from the peer arrived at all.
  if (report.product === 'unknown' || (link.sent === 0 && !receives)) return dead(link, report);
  if (link.sent === 0) return judgeUnprobed(link, report);
  if (!receives && link.reached === 0) return dead(link, report);
  if (link.reached === 0)
    return oneWay(
      'one way in',
      `Packets from ${peer} arrive, but packets from ${node} do not reach it.`,
      `Check the firewall of ${peer} (${portText(link, report)}), and the address in this link's line of ha.cf.`,
    );
  if (link.answered === 0)
    return oneWay(
      'one way out',
      `Packets from ${node} reach ${peer}, but none come back.`,
      `Check the firewall of ${node} (${portText(link, report)}), and this link's line in the ha.cf of ${peer}.`,
    );
  const byLoss = judgeLoss(link, report);
  if (link.sizeLimit === undefined) return byLoss;
  const bySize = judgeSize(link, link.sizeLimit, report);
  return {
    carries: byLoss.carries && bySize.carries,
    // The table has room for one word, and a link that is too slow or lossy matters more than its MTU.
    word: !byLoss.carries || bySize.word === 'good' ? byLoss.word : bySize.word,
    meaning: `${byLoss.meaning} ${bySize.meaning}`.trim(),
    advice: `${byLoss.advice} ${bySize.advice}`.trim(),
  };
}

/**
 * Judges a link that drops large packets. `passesBytes` is the largest UDP payload that arrived (0: none), and
 * `dropsBytes` the next size tried.
 */
function judgeSize(
  { link, device }: LinkTestLink,
  limit: NonNullable<LinkTestLink['sizeLimit']>,
  report: LinkTestReport,
): Judgement {
  const { passesBytes, dropsBytes } = limit;
  // The IP and UDP headers take 48 bytes on an IPv6 link (`ucast6/...`), and 28 with IPv4.
  const headerBytes = /^\w+6\//.test(link) ? 48 : 28;
  const passes = passesBytes === 0 ? '' : `; ${passesBytes} bytes pass (MTU ${passesBytes + headerBytes})`;
  const found = `UDP packets of ${dropsBytes} bytes do not reach ${report.peer}${passes}. The path drops IP fragments, or its MTU is lower than that of ${device}.`;
  const repair = `Let IP fragments pass the firewalls on the way, and give ${device} the MTU of the path on both nodes.`;
  // The flag is set if both nodes split large messages into small packets themselves.
  if (report.avoidsFragments !== true)
    return {
      carries: false,
      word: 'low MTU',
      meaning: `${found} ${report.peer} runs an earlier release, which needs large packets for commits and for keepalives with many resources.`,
      advice: `${repair} Or upgrade ${report.peer}.`,
    };
  if (passesBytes >= wireLimits.datagramBytes)
    return {
      carries: true,
      word: 'good',
      meaning: `${found} This does no harm: the nodes send at most ${wireLimits.datagramBytes} bytes per packet.`,
      advice: '',
    };
  const { carries, effect } = judgeFallback(passesBytes, report.deadtimeMs);
  return {
    carries,
    word: 'low MTU',
    meaning: `${found} ${effect}`,
    advice: `Raise the MTU of the path to 1280 or more. ${repair}`,
  };
}

/** Judges whether the nodes stay in contact over a link that passes only small packets. */
function judgeFallback(passesBytes: number, deadtimeMs: number): { carries: boolean; effect: string } {
  const { smallDatagramBytes } = wireLimits;
  if (passesBytes < smallDatagramBytes)
    return { carries: false, effect: `The nodes need packets of at least ${smallDatagramBytes} bytes.` };
  if (!fallsBackAtSilence(deadtimeMs))
    return {
      carries: false,
      effect: `With a deadtime below ${shortestDeadtimeForFallbackMs} ms, the nodes do not fall back to smaller keepalives, so they can declare each other dead.`,
    };
  return {
    carries: true,
    effect: `The nodes fall back to packets of ${smallDatagramBytes} bytes, after a delay of up to half a deadtime.`,
  };
}

function judgeLoss(link: LinkTestLink, report: LinkTestReport): Judgement {
  // `reached` is absent if the peer's count never arrived here. All loss is then attributed to the way out.
  const reached = link.reached ?? link.answered;
  const out = 1 - reached / link.sent;
  const back = Math.max(0, 1 - link.answered / Math.max(1, reached));
  const loss = Math.max(out, back);
  const most = link.roundTripMs?.most ?? 0;
  // `late` counts the replies that took longer than one keepalive interval.
  if (link.late > 0 && most > report.deadtimeMs / 2)
    return {
      carries: false,
      word: 'slow',
      meaning: `A message and its answer took up to ${most.toFixed(0)} ms; the deadtime is ${report.deadtimeMs} ms.`,
      advice: 'Check for congestion on the path, such as a backup over the same cable, or raise the deadtime.',
    };
  const carries = loss === 0 || loss ** keepalivesPerDeadtime(report) < tolerableChance;
  if (loss === 0) return { carries, word: 'good', meaning: '', advice: '' };
  return {
    carries,
    word: carries ? 'good' : 'lossy',
    meaning: `${percent(out)} of outgoing and ${percent(back)} of incoming packets are lost${carries ? '. The deadtime is long enough for that.' : `. Occasionally all ${keepalivesPerDeadtime(report)} keepalives within a deadtime would be lost, and the peer declared dead.`}`,
    advice: carries
      ? ''
      : 'Check the cable, the switch port (duplex, errors: "ip -s link show DEVICE") and the load, or send more keepalives per deadtime.',
  };
}

/** A Heartbeat 3 peer answers no probes, so only its incoming keepalives can be counted. */
function judgeUnprobed(link: LinkTestLink, report: LinkTestReport): Judgement {
  const loss = link.expected === 0 ? 1 : Math.max(0, 1 - link.heard / link.expected);
  const carries = loss === 0 || loss ** keepalivesPerDeadtime(report) < tolerableChance;
  return {
    carries,
    word: carries ? 'unprobed' : 'lossy',
    meaning: `${report.peer} does not answer probes, so only incoming packets were counted: ${percent(loss)} of them are lost.`,
    advice: carries ? '' : 'Check the cable, the switch port and the load.',
  };
}

function dead(link: LinkTestLink, report: LinkTestReport): Judgement {
  const [kind] = link.link.split('/');
  const common = `Is the cable connected, and is this link in the ha.cf of ${report.peer}? Does a firewall on either node block ${portText(link, report)}?`;
  const special: Readonly<Record<string, string>> = {
    bcast: ` Do both devices have the same network and broadcast address ("ip address show ${link.device}")? A network without broadcasts needs ucast lines.`,
    mcast:
      ' Does the switch pass multicast (IGMP snooping without a querier blocks it)? Are group, port and ttl the same on both nodes? A network without multicast needs ucast lines.',
    mcast6:
      ' Does the switch pass multicast (MLD snooping without a querier blocks it)? Are group and port the same on both nodes? A network without multicast needs ucast6 lines.',
    ucast: ` Is the address that of ${report.peer} on that network?`,
    ucast6: ` Is the address that of ${report.peer} on that network, and present there ("ip -6 address")?`,
    serial: ' Is it a null-modem cable with RTS and CTS crossed, and `baud` the same on both nodes?',
  };
  return {
    carries: false,
    word: 'dead',
    meaning: 'Nothing passes in either direction.',
    advice: `${common}${special[kind ?? ''] ?? ''}`,
  };
}

function oneWay(word: LinkVerdict['word'], meaning: string, advice: string): Judgement {
  return { carries: false, word, meaning, advice };
}

function portText({ link }: LinkTestLink, { sidePort }: LinkTestReport): string {
  if (link.startsWith('serial')) return 'not applicable to a serial link';
  return sidePort === undefined ? "the cluster's UDP port, 694 unless udpport is set" : `UDP port ${sidePort}`;
}

const keepalivesPerDeadtime = ({ keepaliveMs, deadtimeMs }: LinkTestReport): number =>
  Math.max(1, Math.floor(deadtimeMs / keepaliveMs));

const percent = (share: number): string => `${(share * 100).toFixed(share > 0 && share < 0.1 ? 1 : 0)} %`;

const legend =
  "there: probes that reached the peer; back: replies received; late: replies that took longer than a keepalive interval; heard: the peer's messages received on this link, out of those sent; trip, worst: median and longest round trip.";

export function linkTestText(terminal: Terminal, report: LinkTestReport): string {
  const verdicts = judgeLinks(report);
  const head: Cell[] = ['link', '', 'there', 'back', 'late', 'heard', 'trip', 'worst'].map((text) => ({
    text,
    tone: 'quiet',
  }));
  const rows = report.links.map((link, index) => rowOf(link, verdicts[index]!));
  const lines = [
    `${report.node} to ${report.peer} (${report.product === 'unknown' ? 'no contact' : report.product}), ${(report.durationMs / 1000).toFixed(0)} s${report.sidePort === undefined ? '' : `, on port ${report.sidePort}`}\n\n`,
    table(terminal, [head, ...rows]),
    `\n${wrap(legend, terminal.columns, '')}`,
  ];
  for (const { link, meaning, advice } of verdicts) {
    if (meaning === '') continue;
    lines.push(`\n${wrap(`${link}: ${meaning}`, terminal.columns, '  ', '')}`);
    if (advice !== '') lines.push(wrap(`-> ${advice}`, terminal.columns, '     ', '  '));
  }
  return `${lines.join('')}\n${wrap(conclusion(verdicts), terminal.columns, '')}`;
}

function conclusion(verdicts: readonly LinkVerdict[]): string {
  const weak = verdicts.filter(({ carries }) => !carries).map(({ link }) => link);
  if (weak.length === 0)
    return verdicts.length === 1
      ? 'The only link is reliable. Add a second one over another network, in case it fails.'
      : 'Each link is reliable enough on its own.';
  if (weak.length === verdicts.length) return 'No link is reliable enough to keep the pair connected.';
  return `The pair depends on the other links. Not reliable enough alone: ${weak.join(', ')}.`;
}

function rowOf(link: LinkTestLink, verdict: LinkVerdict): Cell[] {
  const tone: Tone = verdict.carries ? 'good' : 'bad';
  const probed = link.sent > 0;
  const trip = link.roundTripMs;
  return [
    { text: link.link },
    { text: verdict.word, tone },
    { text: probed ? `${link.reached ?? '?'}/${link.sent}` : '-' },
    { text: probed ? String(link.answered) : '-' },
    { text: probed ? String(link.late) : '-' },
    { text: `${link.heard}/${link.expected}` },
    { text: trip === undefined ? '-' : span(trip.median) },
    { text: trip === undefined ? '-' : span(trip.most) },
  ];
}
