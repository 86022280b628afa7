/** When a node leaves the vote to its peer, and when it takes a ceded one at the witness. */
import { expect, it } from 'vitest';
import { mayHoldCession, readCession } from '../../../../src/core/lease/cession.ts';
import type { ServiceFacts } from '../../../../src/core/lease/events.ts';
import { settleSurvivor } from '../../../../src/core/lease/survivor.ts';
import { askWitness, readAnswer, settleVote } from '../../../../src/core/lease/vote.ts';
import { type Change, confirmedOff, holdsCession, leased, message, nowUs, situation, vote } from './situation.ts';

const unable = (more: Partial<ServiceFacts> = {}): Change => ({
  facts: { service: { ...situation().facts.service, obstacle: { reason: 'maintenance' }, ...more } },
});
const named: Change = { witness: { holder: 'self', changes: { kind: 'none', configuration: '' } } };
const forLong: Change = { witness: { unableSinceUs: 0 } };
const withoutPlace = (untilUs: number, placementInput = ''): Change => ({
  witness: { abstention: { reason: 'placement', untilUs, placementInput } },
});

it.each<[string, string, Change[]]>([
  ['check', 'it cannot serve', [unable()]],
  ['claim', 'it has the vote and the obstacle is new', [unable(), named, vote()]],
  ['check', 'the lease of the vote has not ended', [unable(), named, vote(), forLong, leased]],
  ['release', 'that lease has ended', [unable(), named, vote(), forLong]],
  ['claim', 'it has committed alone', [unable({ configuration: 'new' }), named, vote(), forLong]],
  ['claim', 'an earlier daemon has had the vote', [unable(), { witness: { holder: 'self' } }]],
  ['claim', 'the peer has ceded its vote', [unable(), named, holdsCession]],
  ['seize', 'the peer is confirmed off', [unable(), named, confirmedOff]],
  ['check', "the scheduler's last answer still holds", [withoutPlace(nowUs + 1)]],
  ['claim', 'that answer has expired', [withoutPlace(nowUs)]],
  ['claim', "the scheduler's input has changed", [withoutPlace(nowUs + 1, 'former')]],
])('an idle node sends %s if %s', (request, _, changes) => {
  const step = situation(...changes);
  settleVote(step);
  askWitness(step);
  expect(step.state.witness.pending?.request).toBe(request);
});

it('seizes a ceded vote only when that is on disk, and returns it only when the witness has answered', () => {
  const step = situation(holdsCession, { witness: { holder: 'peer' } });
  const { state } = step;
  const ask = () => {
    settleSurvivor(step);
    askWitness(step);
    return state.witness.pending?.request;
  };
  const isKeptAfterRecall = () => {
    readCession(step, message);
    state.disk.stored = state.record;
    return mayHoldCession(step);
  };
  expect(ask()).toBe('claim');
  readAnswer(step, 1, { ok: true, holder: 'peer' });
  state.disk.stored = state.record;
  expect(ask()).toBe('seize');
  readAnswer(step, 2, { ok: false, problem: { code: 'witness-no-answer', fields: {} } });
  expect([isKeptAfterRecall(), ask()]).toEqual([true, 'claim']);
  readAnswer(step, 3, { ok: true, holder: 'self' });
  expect(isKeptAfterRecall()).toBe(false);
});
