/**
 * The simulator's checker for the traffic part of S18 (bounded resources). It verifies that the send rate is bounded,
 * that no exchange of messages continues forever, and that retransmission requests back off. It also verifies that
 * every datagram to a peer of this release fits an MTU of 1280.
 */
import { usPerMs, usPerSecond } from '../../core/base/types.ts';
import type { EngineEffect } from '../../core/engine.ts';
import { textOf } from '../../core/transport/codec/message.ts';
import type { Daemon } from '../world/daemon.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';
import { isExcused } from './exceptions.ts';
import { WholePackets } from './whole-packets.ts';

/**
 * The MTU minus the IPv6 and UDP headers. The limits are repeated here on purpose, so that a change of the transport's
 * limits is noticed.
 */
const datagramBytesMax = 1280 - 40 - 8;
const windowUs = 2 * usPerSecond;
/**
 * The transport limits four classes of messages with a token bucket (a budget) each. This is the sum of their bursts,
 * plus two seconds of their rates.
 */
const budgetedPerWindow = 850 + 2 * 500;
/** No simulated configuration needs the whole budget for this long, so longer means a message storm. */
const stormUs = 3 * usPerSecond;
/** Requests to retransmit one message must be 50 ms apart, and 100 ms after this many of them. */
const quickRequests = 10;
/** The largest number of requests for one message. By then the transport must have given the message up. */
const requestsMax = 40;

interface Traffic {
  windowStartUs: number;
  transmittedBefore: number;
  /** The shortest keepalive interval that was active in this window. */
  keepaliveMs: number;
  requestsSeen: number;
  /**
   * The retransmission requests, by both generations (the run numbers of the two daemons) and the sequence number of
   * the missing message.
   */
  readonly requests: Map<string, { readonly count: number; readonly lastUs: number }>;
}

export function createTrafficChecker(): Checker {
  const all = new WeakMap<Daemon, Traffic>();
  return {
    stepped(world, daemon, _event, effects) {
      // A daemon that runs an earlier release is not checked, and neither is one whose process has `ended`.
      if (
        effects.length === 0 ||
        isExcused('S18: the node runs an earlier release', daemon.core !== world.coreOf('present')) ||
        daemon.ended
      )
        return;
      let traffic = all.get(daemon);
      if (traffic === undefined) {
        const windowStartUs = daemon.engine.transport.nowUs;
        traffic = { windowStartUs, transmittedBefore: 0, keepaliveMs: Infinity, requestsSeen: 0, requests: new Map() };
        all.set(daemon, traffic);
      }
      checkRate(world, daemon, traffic);
      checkSizes(world, daemon, effects);
      checkBackOff(world, daemon, traffic, effects);
    },
  };
}

function checkRate(world: World, { engine: { transport }, machine }: Daemon, traffic: Traffic): void {
  const { nowUs, options, accounts, outbox, ownDeadtime } = transport;
  // `delayed` is the period for which messages have been waiting for a budget.
  if (outbox.delayed !== undefined && outbox.delayed.lastUs - outbox.delayed.sinceUs > stormUs)
    world.violate('S18', `${machine.name}: a storm: it has been sending as fast as it may for 3 s`);
  const transmitted = accounts.counters.transmitted ?? 0;
  if (nowUs - traffic.windowStartUs >= windowUs)
    Object.assign(traffic, { windowStartUs: nowUs, transmittedBefore: transmitted, keepaliveMs: Infinity });
  // The transport shortens its interval so that three keepalives fit into the deadtime that the peer applies to this
  // node (`ownDeadtime`).
  traffic.keepaliveMs = Math.min(traffic.keepaliveMs, options.timing.keepaliveMs, ownDeadtime.deadtimeMs / 3);
  // Each keepalive interval allows two keepalives, a short and a full one. Per link, it also allows a request to send
  // smaller datagrams, and a packet of the link test.
  const scheduled = (1 + windowUs / usPerMs / traffic.keepaliveMs) * (2 + 2 * options.links.length);
  const sent = transmitted - traffic.transmittedBefore;
  if (sent > scheduled + budgetedPerWindow) world.violate('S18', `${machine.name}: ${sent} messages within 2 s`);
}

function checkSizes(world: World, { engine: { transport }, machine }: Daemon, effects: readonly EngineEffect[]): void {
  for (const effect of effects) {
    if (effect.type !== 'transmit' || effect.bytes.length <= datagramBytesMax) continue;
    const { peer, nowUs, startedUs, options } = transport;
    // A peer that has not been heard within initdead may be an older release, which cannot join a message that is split
    // into parts. The sender may then use large datagrams.
    // `readsParts` says whether the peer can join parts, and is `undefined` until the first contact.
    const mayBeOlder = peer?.readsParts === undefined && nowUs - startedUs >= options.timing.initdeadMs * usPerMs;
    // `hasOnlySmallDatagrams` is false once either node has run the oldest release.
    if (!isExcused('S18: the peer may be unable to join parts', mayBeOlder || !world.network.hasOnlySmallDatagrams))
      world.violate('S18', `${machine.name}: a datagram of ${effect.bytes.length} bytes, at most ${datagramBytesMax}`);
  }
}

function checkBackOff(world: World, daemon: Daemon, traffic: Traffic, effects: readonly EngineEffect[]): void {
  const { transport } = daemon.engine;
  const requested = transport.accounts.counters['retransmit-requests'] ?? 0;
  if (requested === traffic.requestsSeen) return;
  traffic.requestsSeen = requested;
  const packets = new WholePackets();
  for (const effect of effects) {
    if (effect.type !== 'transmit' || effect.link !== transport.options.links[0]) continue;
    const packet = packets.read(transport, effect.bytes);
    // `NS_rexmit` is Heartbeat's request to retransmit the messages from `firstseq` to `lastseq`.
    if (packet?.type !== 'NS_rexmit') continue;
    const [first, last] = [Number(textOf(packet.message, 'firstseq')), Number(textOf(packet.message, 'lastseq'))];
    for (let number = first; number <= last; number++) checkAndCountRequest(world, daemon, traffic, number);
  }
}

function checkAndCountRequest(
  world: World,
  { engine: { transport }, machine }: Daemon,
  { requests }: Traffic,
  number: number,
): void {
  const key = `${transport.generation} ${transport.peer?.generation} ${number}`;
  const { count, lastUs } = requests.get(key) ?? { count: 0, lastUs: -Infinity };
  const pauseMs = (transport.nowUs - lastUs) / usPerMs;
  if (count >= requestsMax || pauseMs < (count > quickRequests ? 100 : 50))
    world.violate('S18', `${machine.name}: request ${count + 1} for message ${number} comes after ${pauseMs} ms`);
  requests.set(key, { count: count + 1, lastUs: transport.nowUs });
  if (requests.size > 1000) requests.delete(requests.keys().next().value!);
}
