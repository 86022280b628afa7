/** Asks the rule that lets only one node act about one statement of the peer. */
import { expect, it } from 'vitest';
import { answerTo, type IntentAnswer, noStatement } from '../../../../../src/core/node/fencing/intent-state.ts';
import { acts, actsLate, type Statement, wants } from './intent-changes.ts';

it.each<[string, IntentAnswer, IntentAnswer, Statement]>([
  ['has read only an earlier version', 'unanswered', 'unanswered', { ack: 2 }],
  ['has no intent', 'proceed', 'proceed', {}],
  ['has read a repetition', 'proceed', 'proceed', { ack: 4 }],
  ['acts', 'wait', 'wait', acts],
  ['has an attempt that may still take effect', 'wait', 'wait', actsLate],
  ['has failed less often', 'wait', 'wait', wants(0)],
  ['has failed as often', 'proceed', 'wait', wants(1)],
  ['has failed more often', 'proceed', 'proceed', wants(2)],
])('a peer that %s means "%s" for the lower name and "%s" for the higher', (_what, lower, higher, theirs) => {
  const answer = (hasLowerName: boolean): IntentAnswer =>
    answerTo({ version: 3, attempts: 1 }, { ...noStatement, ack: 3, ...theirs }, hasLowerName);
  expect([answer(true), answer(false)]).toEqual([lower, higher]);
});
