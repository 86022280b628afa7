/**
 * Dispatches a verified message of the peer by its type, in the first phase of a step (step.ts). A message of a fenced
 * or unknown incarnation is dropped. Any other message updates the membership, is passed to the hooks unless it is
 * private, and goes to the handler of its type, or else to the resource manager. Handlers return nothing, and leave
 * decisions to the rules that run afterwards.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. A manager holds the
 * rules of one mode, haresources or crm. Hooks are the administrator's scripts that run on cluster events.
 */

import { type Message, textOf } from '../transport/codec/message.ts';
import {
  receiveAttributeAcknowledgement,
  receiveChangeRequest,
  receiveUpdates,
} from './attributes/attribute-exchange.ts';
import { readAttributes } from './attributes/attributes.ts';
import { answerClientQuery, receiveClientStatus } from './clients/client-queries.ts';
import { dopdMessage } from './clients/dopd.ts';
import { noteNodeList } from './clients/node-list-messages.ts';
import { emitPeerMessage } from './cluster-events.ts';
import type { NodeEvent } from './events.ts';
import { receiveFenceRequest } from './fencing/order.ts';
import { readFencingReport } from './fencing/pair-rule.ts';
import { heardFencedPeer, isOfFencedIncarnation, namesUsAsFenced } from './fencing/proof.ts';
import { receiveResetRequest } from './fencing/self-reset.ts';
import { receiveCommand } from './forwarded-commands.ts';
import { handlePeerGone } from './groups/settle.ts';
import { handoverMessage, readHeartbeat3Message, receiveTakeoverRequest } from './heartbeat-protocol.ts';
import { fencedAlive } from './host-events.ts';
import type { Manager } from './manager.ts';
import { answerConfigurationRequest, receiveConfigurationPart } from './membership/configuration-difference.ts';
import { peerLeft, peerMessage } from './membership/membership.ts';
import { ipfailMessage } from './ping/ipfail-messages.ts';
import { isHeartbeat3Peer, type NodeState } from './state.ts';

type MessageEvent = Extract<NodeEvent, { type: 'message' }>;
type MessageHandler = (state: NodeState, message: Message, event: MessageEvent) => void;

/** Types that begin with `pb` are Pairbeat's own, and the rest are Heartbeat's. `status` is the keepalive. */
const handlers = new Map<string, MessageHandler>([
  ['status', receiveStatus],
  ['shutdone', receiveShutdone],
  // The handover of groups, and the peer's request for one.
  ['ask_resources', (state, _, event) => handoverMessage(state, event)],
  ['hb_takeover', receiveTakeoverRequest],
  // A pair has a fixed node list, so an attempt to add a third node or to delete this one is only reported.
  ['addnode', noteNodeList],
  ['delnode', noteNodeList],
  // `cl_status clientstatus`.
  ['query-cstatus', answerClientQuery],
  ['respond-cstatus', receiveClientStatus],
  // The protocol of Heartbeat's ipfail.
  ['num_ping_nodes', ipfailMessage],
  ['you_are_dead', ipfailMessage],
  ['abort_giveup', ipfailMessage],
  ['hbapi-clstat', ipfailMessage],
  // The protocol of DRBD's dopd.
  ['start_outdate', dopdMessage],
  ['outdate_rc', dopdMessage],
  // The request for the peer's configuration lines, and its reply.
  ['pbask', answerConfigurationRequest],
  ['pbmeaning', receiveConfigurationPart],
  // Node attributes: updates, their acknowledgement, and a request to change one of ours.
  ['pbattrs', receiveUpdates],
  ['pbattrsheard', receiveAttributeAcknowledgement],
  ['pbattrset', receiveChangeRequest],
  // The peer asks to be fenced, or says why it could not fence this node.
  ['pbfence', receiveFenceRequest],
  // The peer has no fence device, and asks this node to reset itself.
  ['pbreset', receiveResetRequest],
  ['pbcommand', receiveCommand],
]);

/**
 * Pairbeat's own message types, which the administrator's hooks do not receive. The last two set fail counts and
 * forward a cleanup, and go to the manager of crm mode.
 */
const privateTypes: ReadonlySet<string> = new Set([
  'pbask',
  'pbmeaning',
  'pbattrs',
  'pbattrsheard',
  'pbattrset',
  'pbfence',
  'pbreset',
  'pbcommand',
  'pbfailures',
  'pbcleanup',
]);

export function handlePeerMessage(state: NodeState, event: MessageEvent, manager: Manager): void {
  const { message } = event;
  // The peer believes that it has fenced this node, so this node releases everything and rejoins. `fencedAlive` returns
  // false if it is already leaving or paused after a hang, and the message is then handled as usual.
  if (namesUsAsFenced(state, message) && fencedAlive(state)) return;
  // A message from a peer that was confirmed to be off only raises an alarm.
  if (isOfFencedIncarnation(state, event.generation)) return heardFencedPeer(state);
  // Updates the peer's liveness and group states. It returns false if nothing else in the message may be used.
  if (!peerMessage(state, event)) return;
  // Heartbeat 3 reports no group states. Its joining and its resources are followed from its own message types.
  if (isHeartbeat3Peer(state)) readHeartbeat3Message(state, event);

  const type = textOf(message, 't') ?? '';
  if (!privateTypes.has(type)) emitPeerMessage(state, message, event.from);
  const handler = handlers.get(type);
  if (handler === undefined) manager.message(state, message);
  else handler(state, message, event);
}

/** Stores the peer's node attributes, and its statement of whether it could fence this node. */
function receiveStatus(state: NodeState, status: Message): void {
  readAttributes(state, status);
  readFencingReport(state, status);
}

/**
 * Handles the peer's last message of a graceful stop. As the only node left, this one then retries the groups that it
 * had failed to start.
 */
function receiveShutdone(state: NodeState, shutdone: Message): void {
  if (peerLeft(state, shutdone)) handlePeerGone(state);
}
