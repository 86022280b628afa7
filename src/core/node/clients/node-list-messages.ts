/**
 * Logs a warning for the `addnode` and `delnode` messages that `hb_addnode` and `hb_delnode` send on a Heartbeat 3
 * peer. Pairbeat always has the two nodes of ha.cf and changes nothing, but the peer does. After adding a third node it
 * treats that node's silence as a death and loses track of its resources. After removing this node it ignores our
 * messages.
 */

import { type Message, textOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';

export function noteNodeList(state: NodeState, message: Message): void {
  const { self, peer } = state.options;
  const names = (textOf(message, 'nodelist') ?? '').toLowerCase().split(' ');
  const strangers = names.filter((name) => name !== '' && name !== self && name !== peer);
  if (textOf(message, 't') === 'addnode' && strangers.length > 0) {
    const fields = { peer, nodes: strangers.join(' ') };
    state.effects.push({ type: 'log', level: 'error', message: { code: 'peer-adds-node', fields } });
  }
  if (textOf(message, 't') === 'delnode' && names.includes(self)) {
    state.effects.push({
      type: 'log',
      level: 'critical',
      message: { code: 'peer-removes-us', fields: { peer, self } },
    });
  }
}
