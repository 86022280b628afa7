/**
 * Implements `auto_failback legacy` with a Heartbeat 3 peer, the protocol of Heartbeat before 1.2. The nodes do not
 * announce what they hold. A node requests each of its own groups (`ip-request`), and the other stops the group if
 * necessary and replies `ip-request-resp`. Our groups count as running on the peer until its reply, and the peer's
 * groups do after our reply.
 *
 * The daemon settles after each event: it applies its rules in rounds until nothing changes.
 */

import { arm } from '../../../base/timers.ts';
import { usPerSecond } from '../../../base/types.ts';
import { messageOf, textOf } from '../../../transport/codec/message.ts';
import { emitGiveIp } from '../../cluster-events.ts';
import type { NodeEvent } from '../../events.ts';
import { findGroup } from '../../groups/find-group.ts';
import { stopGroup } from '../../groups/group-driver.ts';
import type { GroupState } from '../../groups/group-state.ts';
import { isHeld } from '../../ownership/ownership-state.ts';
import { isHeartbeat3Peer, isOwnerOf, type NodeState, stageOf } from '../../state.ts';

type MessageEvent = Extract<NodeEvent, { type: 'message' }>;

const askAgainUs = 2 * usPerSecond;

const isLegacy = (state: NodeState): boolean => isHeartbeat3Peer(state) && state.options.legacyFailback === true;

/** Handles `ip-request` and its reply. They are ignored unless legacy failback is configured here. */
export function readLegacyMessage(state: NodeState, { message }: MessageEvent): void {
  if (!isLegacy(state)) return;
  const { heartbeat3 } = state.peer;
  const type = textOf(message, 't');
  const group = findGroup(state, textOf(message, 'ipaddr'));
  if (group === undefined) return;
  const { key } = group.configuration;
  // `wanted` holds the peer's open requests, and `released` our groups that the peer has confirmed not to run. Each
  // request is stored with whether the group ran or may have run here (`isHeld`) when it arrived.
  if (type === 'ip-request') heartbeat3.wanted = new Map(heartbeat3.wanted).set(key, isHeld(group.ownership));
  if (type === 'ip-request-resp' && textOf(message, 'ok') === 'OK' && !isHeld(group.ownership))
    heartbeat3.released = new Set([...heartbeat3.released, key]);
}

/** Releases the requested groups and requests our own. Called in every settle round. */
export function settleLegacyFailback(state: NodeState): void {
  // `fresh` means here that the peer has proved that it receives the current run of this daemon.
  if (!isLegacy(state) || state.peer.presence !== 'up' || !state.peer.fresh) return;
  for (const [key, wasHeld] of state.peer.heartbeat3.wanted) {
    const group = findGroup(state, key);
    if (group !== undefined) releaseRequested(state, group, wasHeld);
  }
  askForOwn(state);
}

/**
 * Replies only once the group has stopped: S9 (a failed stop blocks every start). It stops the group first if
 * necessary. `wasHeld` says whether the group ran here when the request arrived, which the reply reports as `weown`.
 */
function releaseRequested(state: NodeState, group: GroupState, wasHeld: boolean): void {
  // An unmanaged group is not stopped. The request is answered once it is managed again.
  if (group.unmanaged !== undefined) return;
  const ownership = group.ownership;
  // The `local_giveip` hook runs before the stop, as under Heartbeat.
  if (ownership === 'running' || ownership === 'starting') emitGiveIp(state, group.configuration.key);
  if (ownership === 'running' || ownership === 'starting') stopGroup(state, group, 'stopped');
  if (isHeld(group.ownership)) return;
  const { heartbeat3 } = state.peer;
  const { key } = group.configuration;
  const rest = new Map(heartbeat3.wanted);
  rest.delete(key);
  heartbeat3.wanted = rest;
  // Our reply lets the peer start the group, so its earlier confirmation that it does not run it is void.
  heartbeat3.released = new Set([...heartbeat3.released].filter((released) => released !== key));
  const fields = { ipaddr: key, weown: wasHeld ? 'yes' : 'no', ok: 'OK' };
  state.effects.push({ type: 'send', message: messageOf('ip-request-resp', fields), dest: state.options.peer });
}

/**
 * Requests, every two seconds, each stopped group that haresources assigns to this node and that the peer has not
 * released yet. `hostReady` means that this node can run agents.
 */
function askForOwn(state: NodeState): void {
  const { heartbeat3 } = state.peer;
  if (stageOf(state) !== 'member' || !state.hostReady) return;
  if (heartbeat3.requestedUs !== undefined && state.nowUs - heartbeat3.requestedUs < askAgainUs) return;
  const missing = state.groups.filter(
    (group) =>
      isOwnerOf(state, group) && group.ownership === 'stopped' && !heartbeat3.released.has(group.configuration.key),
  );
  if (missing.length === 0) return;
  heartbeat3.requestedUs = state.nowUs;
  // The timer only makes the rules run again.
  arm(state.timers, 'classic request', state.nowUs + askAgainUs);
  for (const group of missing) {
    state.effects.push({ type: 'send', message: messageOf('ip-request', { ipaddr: group.configuration.key }) });
  }
}
