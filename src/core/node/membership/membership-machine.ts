/**
 * The state machine of this node's membership in the cluster: joining, member, paused (after a stall), leaving and
 * left. Groups may be started only in the `member` state. stage.ts and leave.ts send its events, and
 * docs/diagrams/node.md is generated from it.
 *
 * A stall means that the daemon did not run for longer than the deadtime. A generation is the increasing number of one
 * run of a daemon.
 */
import { setup } from 'xstate';

export type MembershipEvent =
  /** The peer has sent its current resource states, or the wait for the peer is over. */
  | { readonly type: 'joined' }
  /** This node has sent no keepalive for longer than its deadtime. */
  | { readonly type: 'paused' }
  /** The resources are released, and a new generation is on disk. */
  | { readonly type: 'rejoined' }
  | { readonly type: 'stopRequested' }
  /** The node no longer holds any group. */
  | { readonly type: 'emptied' };

export const membershipMachine = setup({ types: { events: {} as MembershipEvent } }).createMachine({
  id: 'node',
  initial: 'joining',
  states: {
    joining: { on: { joined: 'member', paused: 'paused', stopRequested: 'leaving' } },
    member: { on: { paused: 'paused', stopRequested: 'leaving' } },
    paused: { on: { rejoined: 'joining', stopRequested: 'leaving' } },
    leaving: { on: { emptied: 'left' } },
    left: { type: 'final' },
  },
});
