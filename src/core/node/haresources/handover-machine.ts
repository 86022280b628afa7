/**
 * The state machine of Heartbeat's standby handshake, by which one node hands groups to the other. handover.ts drives
 * it, and docs/diagrams/handover.md is generated from it.
 *
 * The giver sends `me`, the taker replies `other`, the giver stops the groups and sends `done`, and the taker starts
 * them and sends `done`. Between Pairbeat nodes, the group state `offered` in the giver's keepalives permits the start;
 * the handshake ensures that nothing stops before the taker has agreed.
 */
import { setup } from 'xstate';

export type HandoverEvent =
  /** An administrator or an automatic rule wants to hand groups to the peer. */
  | { readonly type: 'ask' }
  /** The peer asks this node to take groups. */
  | { readonly type: 'asked' }
  | { readonly type: 'agreed' }
  | { readonly type: 'refused' }
  /** All groups of the handover have stopped here. */
  | { readonly type: 'released' }
  /** A stop or a start of the handover has failed. */
  | { readonly type: 'failed' }
  /** The taker runs the groups. */
  | { readonly type: 'taken' }
  | { readonly type: 'timeout' }
  | { readonly type: 'peerGone' };

export const handoverMachine = setup({ types: { events: {} as HandoverEvent } }).createMachine({
  id: 'handover',
  initial: 'idle',
  states: {
    idle: { on: { ask: 'asking', asked: 'taking' } },
    asking: { on: { agreed: 'releasing', refused: 'idle', timeout: 'idle', peerGone: 'idle' } },
    releasing: { on: { released: 'handing', failed: 'idle', peerGone: 'idle' } },
    handing: { on: { taken: 'idle', failed: 'idle', timeout: 'idle', peerGone: 'idle' } },
    taking: { on: { taken: 'idle', failed: 'idle', timeout: 'idle', peerGone: 'idle' } },
  },
});
