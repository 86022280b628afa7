/** Failures are forgotten where they are counted: in crm mode, where nobody has to know on which node, that may be either. */

import { crmResource } from '../../config/crm-configuration.ts';
import { type Message, messageOf, textOf } from '../../transport/codec/message.ts';
import type { NodeCommand } from '../events.ts';
import { resolveName } from '../groups/renaming/identity.ts';
import type { NodeState } from '../state.ts';

const messageType = 'pbcleanup';

type Cleanup = Extract<NodeCommand, { verb: 'cleanup' }>;

/** True: this was for the other node alone. */
export function forwardCleanup(state: NodeState, { group, node, looks }: Cleanup): boolean {
  const { self, peer, crm } = state.options;
  const isForUs = node === self;
  // What waits for this node to come back the other one remembers, too.
  if (state.crm === undefined || (isForUs && (looks !== true || crm?.locksOnShutdown !== true))) return false;
  // What a node has counted ends with it.
  if (state.peer.presence === 'up') {
    const message = messageOf(messageType, {
      ...(group === undefined ? {} : { group }),
      ...(looks === true ? { looks: '1' } : {}),
      ...(isForUs ? { node } : {}),
    });
    state.effects.push({ type: 'send', message, dest: peer });
  }
  return node === peer;
}

/** `undefined`: another message. `node`: what is counted here is none of its business. */
export function readCleanupRequest(
  { crm }: NodeState,
  message: Message,
): Pick<Cleanup, 'group' | 'looks' | 'node'> | undefined {
  if (textOf(message, 't') !== messageType || crm === undefined) return undefined;
  const [group, node] = [textOf(message, 'group'), textOf(message, 'node')];
  return {
    ...(group === undefined ? {} : { group }),
    ...(node === undefined ? {} : { node }),
    looks: textOf(message, 'looks') === '1',
  };
}

/**
 * Whether `key` is what somebody means by `wanted`: the resource itself, its role, or the group or clone that it belongs to. What
 * could not be stopped before it was renamed has its former name here, which nobody finds in the configuration any more.
 */
export function matchesResourceName(state: NodeState, key: string, requestedName: string): boolean {
  const name = resolveName(state, key);
  if (key === requestedName || name === requestedName) return true;
  const resource = crmResource(state.options.crm, name);
  return resource?.roleOf === requestedName || resource?.within?.includes(requestedName) === true;
}
