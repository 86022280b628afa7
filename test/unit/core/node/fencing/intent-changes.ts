/** Builds the intents of both nodes for `nodeWith`. */
import {
  type IntentState,
  type IntentStatement,
  noStatement,
} from '../../../../../src/core/node/fencing/intent-state.ts';
import { uuids } from '../lone-node.ts';
import type { Change } from '../node-changes.ts';

export type Statement = Partial<IntentStatement>;

export const acts: Statement = { intent: { kind: 'acts' } };
export const actsLate: Statement = { mayActLate: true };
export const wants = (attempts = 0): Statement => ({ intent: { kind: 'wants', attempts } });

/** Unchanged, the peer can announce an intent, and neither node has had one. */
export const intents = (theirs: Statement = {}, ours: Partial<IntentState> = {}): Change => ({
  fencing: {
    intents: {
      own: { kind: 'idle' },
      published: noStatement,
      actsLateUntilUs: 0,
      peer: { uuid: uuids.node2, generation: 50, statement: { ...noStatement, ...theirs } },
      peerActsLateUntilUs: 0,
      ...ours,
    },
  },
});
