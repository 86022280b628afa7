/**
 * The commands that only the affected node can carry out, and that an administrator may give on its peer. They travel
 * as the message `pbcommand`, which has no reply: the next report shows the effect. Releases up to 1.0.0 ignore it.
 */
import type { Problem } from '../base/result.ts';
import { type Message, messageOf, textOf } from '../transport/codec/message.ts';
import type { NodeCommand } from './events.ts';
import { manage, unmanage } from './groups/unmanage.ts';
import { setLastingStandby } from './haresources/standby.ts';
import { isHeartbeat3Peer, type NodeState } from './state.ts';

type Forwardable = Extract<NodeCommand, { verb: 'setStandby' | 'unmanage' | 'manage' }>;

export function runOrForward(state: NodeState, command: Forwardable, who: string): Problem | undefined {
  if (command.onPeer === true) return forward(state, command, who);
  if (command.verb === 'setStandby') return setLastingStandby(state, command.isOn, who);
  if (command.verb === 'manage') return manage(state, command.group, who);
  return unmanage(state, command.group, { who, at: command.at });
}

function forward(state: NodeState, command: Forwardable, who: string): Problem | undefined {
  const { peer } = state.options;
  if (state.peer.presence !== 'up') return { code: 'peer-unreachable-for-command', fields: { peer } };
  if (isHeartbeat3Peer(state)) return { code: 'peer-lacks-standby', fields: { peer } };
  const fields =
    command.verb === 'setStandby'
      ? { verb: command.isOn ? 'standby' : 'online' }
      : { verb: command.verb, group: command.group, ...(command.verb === 'unmanage' && { at: command.at }) };
  state.effects.push({ type: 'send', message: messageOf('pbcommand', { ...fields, who }) });
  return undefined;
}

export function receiveCommand(state: NodeState, message: Message): void {
  const command = commandIn(message);
  const problem = command && runOrForward(state, command, `${textOf(message, 'who') ?? ''} on ${state.options.peer}`);
  if (problem !== undefined) state.effects.push({ type: 'log', level: 'warning', message: problem });
}

function commandIn(message: Message): Forwardable | undefined {
  const [verb, group = '', at = ''] = ['verb', 'group', 'at'].map((name) => textOf(message, name));
  if (verb === 'standby' || verb === 'online') return { verb: 'setStandby', isOn: verb === 'standby' };
  if (verb === 'unmanage') return { verb, group, at };
  return verb === 'manage' ? { verb, group } : undefined;
}
