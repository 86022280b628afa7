/**
 * Speaks the protocol of Heartbeat's ipfail, if the peer runs Heartbeat 3. Two Pairbeat nodes put their ping counts in
 * their keepalives instead.
 *
 * As observed between two Heartbeat nodes (test/support/data/heartbeat-3.0.6), a node sends its count of live ping nodes when
 * it changes. The peer replies `abort_giveup` if the counts are equal, or `you_are_dead` if its own is higher. The
 * receiver of `you_are_dead` hands its resources over after two keepalives.
 *
 * `heartbeat3Count` is the peer's count as far as it is known, which haresources/ipfail.ts compares with ours to decide
 * on a handover. `heartbeat3CountSent` is the count that we last sent; clearing it has the count sent again.
 */

import { type Message, messageOf, textOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';
import { livePingNodes } from './ping-nodes.ts';

/** The fields that address a message to Heartbeat's ipfail client. */
const client = { from_id: 'ipfail', to_id: 'ipfail', client_gen: '0' } as const;

/** Handles an ipfail message of the peer. */
export function ipfailMessage(state: NodeState, message: Message): void {
  if (!isWanted(state)) return;
  const { reach } = state;
  const ours = livePingNodes(reach.nodes);
  switch (textOf(message, 't')) {
    case 'num_ping_nodes': {
      const text = textOf(message, 'num_ping') ?? '';
      if (!/^\d{1,4}$/.test(text)) return;
      reach.heartbeat3Count = Number(text);
      if (reach.heartbeat3Count === ours) sendIpfailMessage(state, 'abort_giveup');
      else if (reach.heartbeat3Count < ours) sendIpfailMessage(state, 'you_are_dead');
      // The peer reaches more. Our count is sent again, to which it replies `you_are_dead`.
      else reach.heartbeat3CountSent = undefined;
      return;
    }
    case 'you_are_dead':
      // The peer does not say its count, only that it is higher.
      reach.heartbeat3Count = ours + 1;
      return;
    case 'abort_giveup':
      reach.heartbeat3Count = ours;
      return;
    case 'hbapi-clstat':
      // The peer's ipfail has joined or left. A new one needs our count again, and the count of a departed one is void.
      if (textOf(message, 'from_id') !== 'ipfail') return;
      if (textOf(message, 'st') === 'leave') reach.heartbeat3Count = undefined;
      reach.heartbeat3CountSent = undefined;
  }
}

/**
 * Sends this node's count if it has changed or the peer has not received it. Called whenever the daemon has applied its
 * rules after an event.
 */
export function publishIpfailCount(state: NodeState): void {
  const { reach } = state;
  if (!isWanted(state) || state.peer.presence !== 'up') {
    reach.heartbeat3CountSent = undefined;
    return;
  }
  const ours = livePingNodes(reach.nodes);
  if (reach.heartbeat3CountSent === ours) return;
  reach.heartbeat3CountSent = ours;
  sendIpfailMessage(state, 'num_ping_nodes', { num_ping: String(ours) });
}

/** The protocol is spoken only if ipfail is configured here and the peer runs Heartbeat 3. */
function isWanted({ options, peer }: NodeState): boolean {
  return options.reach.ipfail && peer.product === 'heartbeat';
}

function sendIpfailMessage(state: NodeState, type: string, fields: Readonly<Record<string, string>> = {}): void {
  const message = messageOf(type, { ...fields, ...client });
  state.effects.push({ type: 'send', message, dest: state.options.peer });
}
