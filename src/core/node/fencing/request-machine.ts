/**
 * The state machine of a request to fence the peer. workflow.ts drives it, and docs/diagrams/fencing.md is generated
 * from it. Only the `confirmed` state permits a takeover. A failed attempt leads to another one, until the peer returns
 * or an administrator confirms that it is off: L6 (fencing is retried).
 */
import { setup } from 'xstate';

export type FenceRequestEvent =
  /** The peer is lost, and must be confirmed off before its groups are started. */
  | { readonly type: 'needed' }
  /** The delay before the next attempt is over. */
  | { readonly type: 'due' }
  | { readonly type: 'succeeded' }
  /** The attempt failed, timed out, or has an unknown or partial outcome. None of these permits a start. */
  | { readonly type: 'failed' }
  /** The confirmation is on disk, or the wait for the disk has timed out. */
  | { readonly type: 'recorded' }
  | { readonly type: 'operatorConfirmed' }
  /** The peer is heard again, or this node is no longer a member. */
  | { readonly type: 'notNeeded' };

export const fenceRequestMachine = setup({ types: { events: {} as FenceRequestEvent } }).createMachine({
  id: 'fencing',
  initial: 'idle',
  states: {
    idle: { on: { needed: 'waiting', operatorConfirmed: 'recording' } },
    waiting: { on: { due: 'attempting', operatorConfirmed: 'recording', notNeeded: 'idle' } },
    attempting: {
      on: { succeeded: 'recording', failed: 'waiting', operatorConfirmed: 'recording', notNeeded: 'idle' },
    },
    recording: { on: { recorded: 'confirmed', notNeeded: 'idle' } },
    confirmed: { on: { notNeeded: 'idle' } },
  },
});
