/**
 * Emits `clusterEvent` effects, in the form of Heartbeat messages, for listeners outside the core: the administrator's
 * hooks in rc.d, and the host cache. Heartbeat runs a hook for every message, including its own, and for every change
 * of a node's or a link's status. No decision depends on these events.
 *
 * Each event carries `formerStatus`, the status of its source node before the event. `published.peerStatus` is the
 * peer's status as the hooks last saw it. The host cache is Heartbeat's file of known nodes.
 */

import type { LinkId, NodeName } from '../base/types.ts';
import { type Message, textOf } from '../transport/codec/message.ts';
import type { ClusterEvent } from './effects.ts';
import type { NodeState } from './state.ts';
import { stageOf } from './state.ts';

/** Emits a message of the peer. Keepalives are left out; only changes of the peer's status are emitted. */
export function emitPeerMessage(state: NodeState, message: Message, from: NodeName): void {
  if (textOf(message, 't') === 'status') return;
  emitClusterEvent(state, { ...textFields(message), src: from }, state.published.peerStatus);
}

/**
 * Emits the messages that this step sends, because hooks also run on the sending node. A step is the handling of one
 * event, and `state.effects` collects the actions that it requests.
 */
export function emitOwnMessages(state: NodeState): void {
  if (state.effects.length === 0) return;
  const status = ownStatus(state);
  // The list is copied, because the loop appends to it.
  for (const effect of [...state.effects]) {
    if (effect.type === 'send' && !isInternalMessage(effect.message))
      emitClusterEvent(state, { ...textFields(effect.message), src: state.options.self }, status);
  }
}

/**
 * Returns true for the request (`pbask`) and the reply (`pbmeaning`) by which Pairbeat nodes compare their
 * configuration files. Hooks do not receive them.
 */
function isInternalMessage(message: Message): boolean {
  return ['pbask', 'pbmeaning'].includes(textOf(message, 't') ?? '');
}

/**
 * Emits one event for each change of the peer's status, whatever caused it. As in Heartbeat, the node's own status is
 * not emitted.
 */
export function emitStatusChanges(state: NodeState): void {
  const { peer, self } = state.options;
  const status = peerStatus(state);
  if (status === state.published.peerStatus) return;
  const former = state.published.peerStatus;
  state.published.peerStatus = status;
  // Heartbeat's fencing results: `unneeded` after a clean shutdown, and `n_stnth` for "no STONITH device".
  const result = state.peer.presence === 'left' ? 'unneeded' : 'n_stnth';
  // Heartbeat emits a `stonith` message before every `dead` status, even if nothing is fenced.
  if (status === 'dead') emitClusterEvent(state, { t: 'stonith', node: peer, result, src: self }, former);
  const { generation, deadtimeMs } = state.peer;
  // Heartbeat's field names: type, status, deadtime and generation.
  const fields = { t: 'status', st: status, dt: deadtimeMs.toString(16), hg: generation.toString(16), src: peer };
  emitClusterEvent(state, fields, former);
}

export function emitLinkChange(state: NodeState, node: NodeName, link: LinkId, up: boolean): void {
  emitClusterEvent(state, { t: 'ifstat', node, ifname: link, st: up ? 'up' : 'dead' }, state.published.peerStatus);
}

/**
 * Emits the event for the `local_giveip` hook, just before a group is stopped for a handover. `key` is the name of the
 * group. The peer is given as the source, because it is the node that receives the group.
 */
export function emitGiveIp(state: NodeState, key: string): void {
  emitClusterEvent(state, { t: 'local_giveip', ipaddr: key, src: state.options.peer }, state.published.peerStatus);
}

/** Emits an event whose fields are those of a Heartbeat message. */
export function emitClusterEvent(state: NodeState, fields: ClusterEvent['fields'], formerStatus: string): void {
  state.effects.push({ type: 'clusterEvent', event: { fields, formerStatus } });
}

function textFields(message: Message): Record<string, string> {
  const fields: Record<string, string> = {};
  for (const { name, value } of message.fields) if (typeof value === 'string') fields[name] ??= value;
  return fields;
}

/**
 * Returns this node's status as Heartbeat names it. It is `up` while the node is not a member yet (`joining`), or must
 * rejoin after its daemon hung for longer than the deadtime (`paused`).
 */
export function ownStatus(state: NodeState): string {
  const stage = stageOf(state);
  return stage === 'joining' || stage === 'paused' ? 'up' : stage === 'left' ? 'dead' : 'active';
}

/**
 * Returns the peer's status as `cl_status nodestatus` prints it. A peer is `dead` if it is silent, has left, or was not
 * heard during the initial wait. It is `init` while that wait lasts. A peer that is in contact has the status that its
 * keepalives state.
 */
export function peerStatus(state: NodeState): string {
  if (state.peer.presence === 'up') return state.peer.status;
  const awaited = state.peer.presence === 'never' && ['joining', 'paused'].includes(stageOf(state));
  return awaited ? 'init' : 'dead';
}
