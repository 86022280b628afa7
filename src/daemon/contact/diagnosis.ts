/** Names the most likely reason why the nodes have not met. Direct observations come before inferences. */
import type { Problem } from '../../core/base/result.ts';
import type { DatagramLink } from '../../core/config/configuration.ts';
import type { Arrival, ContactEvidence } from './evidence.ts';

export interface ContactFacts {
  readonly node: string;
  readonly peer: string;
  readonly links: readonly DatagramLink[];
  /** The peer's keepalives reach the daemon, so only the other direction fails. */
  readonly hearsPeer: boolean;
  /** The reasons for which the daemon has recently rejected packets. */
  readonly rejections: readonly Problem[];
  readonly evidence: ContactEvidence | undefined;
}

const cause = (code: string, fields: Problem['fields'] = {}): Problem => ({ code, fields });

export function diagnoseContact(facts: ContactFacts): Problem {
  const { node, peer, links, hearsPeer } = facts;
  const found = hearsPeer
    ? (wrongAddress(facts) ?? blockedOnTheWay(facts) ?? cause('contact-one-way'))
    : (rejectedPackets(facts) ?? faultHere(facts) ?? wrongAddress(facts) ?? blockedOnTheWay(facts) ?? silence(facts));
  return cause(found.code, { node, peer, port: links[0]?.port ?? '', ...found.fields });
}

function rejectedPackets({ rejections, evidence }: ContactFacts): Problem | undefined {
  // If the peer is not running, the packets are those of another cluster.
  if (evidence?.arrivals.length === 0 && evidence.targets.some(({ udp }) => udp === 'closed')) return undefined;
  const stranger = rejections.find(({ code }) => code === 'unknown-node');
  if (stranger !== undefined) return cause('contact-other-name', { name: stranger.fields['node'] ?? '' });
  if (rejections.some(({ code }) => code === 'cloned-machine')) return cause('contact-same-identity');
  const unsigned = rejections.find(({ fields }) => ['bad-mac', 'unknown-key'].includes(String(fields['reason'])));
  return unsigned && cause('contact-other-key', { source: String(unsigned.fields['source']).replace(/:\d+$/, '') });
}

function faultHere({ links, evidence, rejections }: ContactFacts): Problem | undefined {
  if (evidence === undefined) return undefined;
  const { arrivals, devicesDown, firewall: block } = evidence;
  if (links.every(({ device }) => devicesDown.includes(device)))
    return cause('contact-device-down', { devices: devicesDown.join(', ') });
  if (block !== undefined) {
    const { firewall, zone, port, command } = block;
    return cause('contact-firewall', { firewall, zone, port, command });
  }
  const expected = arrivals.find((arrival) => links.some((link) => receives(link, arrival)));
  if (expected !== undefined)
    return rejections.length > 0
      ? cause('contact-packets-rejected')
      : cause('contact-dropped-here', { device: expected.device, port: expected.port });
  const [other] = arrivals;
  if (other === undefined) return undefined;
  return links.some(({ port }) => port === other.port)
    ? cause('contact-other-link', { device: other.device, destination: other.destination })
    : cause('contact-other-port', { theirs: other.port });
}

function receives(link: DatagramLink, { device, port, destination }: Arrival): boolean {
  if (link.device !== device || link.port !== port || link.kind.endsWith('6')) return false;
  const isMulticast = /^2(2[4-9]|3\d)\./.test(destination);
  return link.kind === 'mcast' ? link.group === destination : !isMulticast;
}

/** Finds a unicast link on a device on which the peer has shown another address, and none of the configured ones. */
function wrongAddress({ links, evidence }: ContactFacts): Problem | undefined {
  const { arrivals = [], targets = [] } = evidence ?? {};
  const unicast = links.filter((link) => 'peerAddress' in link);
  for (const { device, peerAddress: address, kind } of unicast) {
    const shown = [
      ...arrivals.filter((arrival) => arrival.device === device).map(({ source }) => source),
      ...targets
        .filter((target) => target.device === device && target.answersPing && target.udp !== 'closed')
        .map((target) => target.address),
    ].filter((candidate) => candidate.includes(':') === (kind === 'ucast6'));
    const [actual] = shown;
    if (actual !== undefined && !unicast.some(({ peerAddress }) => shown.includes(peerAddress)))
      return cause('contact-wrong-address', { kind, device, address, actual });
  }
  return undefined;
}

function blockedOnTheWay({ evidence }: ContactFacts): Problem | undefined {
  for (const { udp, answersPing, address, port } of evidence?.targets ?? []) {
    if (udp === 'not-sent') return cause('contact-not-sent', { address, port });
    // Without an answer to the ping, the same error means that no machine has the address.
    if (udp === 'rejected' && answersPing) return cause('contact-rejected-there', { address, port });
  }
  return undefined;
}

function silence({ links, evidence }: ContactFacts): Problem {
  if (links.length === 0) return cause('contact-serial-silent');
  const targets = evidence?.targets ?? [];
  const closed = targets.find(({ udp }) => udp === 'closed');
  if (closed !== undefined) return cause('contact-not-running', { address: closed.address, port: closed.port });
  const hasUnicast = links.some((link) => 'peerAddress' in link);
  const traffic = hasUnicast ? '' : links.some(({ kind }) => kind === 'bcast') ? 'broadcasts' : 'multicast';
  const alive = targets.find(({ answersPing }) => answersPing);
  if (alive === undefined) {
    const addresses = [...new Set(targets.map(({ address }) => address))].join(', ');
    return cause(targets.length === 0 ? 'contact-nothing-arrives' : 'contact-unreachable', { addresses, traffic });
  }
  const { address, device, ownAddress } = alive;
  if (hasUnicast) return cause('contact-port-blocked', { address });
  const kind = address.includes(':') ? 'ucast6' : 'ucast';
  return cause('contact-no-broadcast', { traffic, kind, device, address, ownAddress });
}
