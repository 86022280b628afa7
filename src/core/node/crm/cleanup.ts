/**
 * Forwards a cleanup to the peer in crm mode. Each node counts its own failures, but the administrator may clean up on
 * either node, so the command is sent on as the message `pbcleanup`. Its field `looks` marks a refresh, which also
 * probes the resource and ends its shutdown lock.
 *
 * In crm mode, a group is one resource or Promoted role. A shutdown lock keeps a resource stopped until the cleanly
 * shut down node on which it ran has returned. `state.crm` is `undefined` in haresources mode, where nothing is
 * forwarded.
 */

import { crmResource } from '../../config/crm-configuration.ts';
import { type Message, messageOf, textOf } from '../../transport/codec/message.ts';
import type { NodeCommand } from '../events.ts';
import { resolveName } from '../groups/renaming/identity.ts';
import type { NodeState } from '../state.ts';

const messageType = 'pbcleanup';

/** The wire name of `reprobe`. */
const reprobeField = 'looks';

type Cleanup = Extract<NodeCommand, { verb: 'cleanup' }>;

/**
 * Sends the cleanup to the peer if it concerns the peer. The command's `group` and `node` limit it to one resource and
 * one node; without them it applies to all. Returns true if it was meant for the peer alone.
 */
export function forwardCleanup(state: NodeState, { group, node, reprobe }: Cleanup): boolean {
  const { self, peer, crm } = state.options;
  const isForUs = node === self;
  // A refresh for this node is sent too if `shutdown-lock` is on, because the peer also remembers this node's locks.
  if (state.crm === undefined || (isForUs && (reprobe !== true || crm?.locksOnShutdown !== true))) return false;
  // An absent peer needs no message, because its fail counts end with it.
  if (state.peer.presence === 'up') {
    const message = messageOf(messageType, {
      ...(group === undefined ? {} : { group }),
      ...(reprobe === true ? { [reprobeField]: '1' } : {}),
      ...(isForUs ? { node } : {}),
    });
    state.effects.push({ type: 'send', message, dest: peer });
  }
  return node === peer;
}

/**
 * Decodes a forwarded cleanup, or returns `undefined` for any other message. `node` is set only if the refresh was for
 * the sender. The receiver then ends the shutdown locks, but keeps its own fail counts.
 */
export function readCleanupRequest(
  { crm }: NodeState,
  message: Message,
): Pick<Cleanup, 'group' | 'reprobe' | 'node'> | undefined {
  if (textOf(message, 't') !== messageType || crm === undefined) return undefined;
  const [group, node] = [textOf(message, 'group'), textOf(message, 'node')];
  return {
    ...(group === undefined ? {} : { group }),
    ...(node === undefined ? {} : { node }),
    reprobe: textOf(message, reprobeField) === '1',
  };
}

/**
 * Returns whether a command that names `requestedName` applies to the group `key`: the resource itself, its role, or a
 * member of that group or clone. A resource whose stop failed before a rename still has its former key here, and is
 * found by the new name too.
 */
export function matchesResourceName(state: NodeState, key: string, requestedName: string): boolean {
  const name = resolveName(state, key);
  if (key === requestedName || name === requestedName) return true;
  const resource = crmResource(state.options.crm, name);
  // `roleOf` names the instance of a Promoted role, and `within` lists the enclosing group and clone.
  return resource?.roleOf === requestedName || resource?.within?.includes(requestedName) === true;
}
