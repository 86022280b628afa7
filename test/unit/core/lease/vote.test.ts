/** What a node asks the witness and concludes from the answer, one situation at a time. */
import { describe, expect, it } from 'vitest';
import type { LeaseStep } from '../../../../src/core/lease/state.ts';
import { askWitness, readAnswer, settleVote } from '../../../../src/core/lease/vote.ts';
import type { WitnessAnswer, WitnessRequest } from '../../../../src/core/lease/witness-request.ts';
import {
  type Change,
  ceded,
  confirmedOff,
  fenced,
  holdsCession,
  leased,
  logged,
  nowUs,
  peerFlag,
  situation,
  source,
  stateless,
  together,
  unbound,
  unknownExemption,
  unreachable,
  vote,
  weakened,
} from './situation.ts';

function applied(rule: (step: LeaseStep) => void, ...changes: Change[]): LeaseStep {
  const step = situation(...changes);
  rule(step);
  return step;
}

const outvoted: Change = { witness: { wasOutvoted: true } };
const free: Change = { record: { awayWitness: 'w', bound: undefined } };
const noWitness: Change = { facts: { witness: undefined } };
const observed = { id: 'a', conflicts: 0 };
const peerObserves: Change = { received: { source: { choice: { kind: 'none' }, observed } } };

it('drops its vote when the peer is back, the vote is ceded or the witness changes', () => {
  const settled = (...changes: Change[]) => applied(settleVote, ...changes).state.witness;
  expect(settled(vote(), outvoted)).toMatchObject({ vote: { sinceUs: 0 }, wasOutvoted: true });
  for (const reason of [together, ceded, unbound])
    expect(settled(vote(), reason)).toMatchObject({ vote: undefined, droppedUs: nowUs });
  expect(settled(vote(), { witness: { id: 'former' } })).toMatchObject({ id: 'w', vote: undefined });
  expect(settled(vote(), noWitness, { witness: { id: '' } }).vote).toBeUndefined();
  expect(settled(together, outvoted)).toMatchObject({ droppedUs: 0, wasOutvoted: false });
});

it('drops its vote when it abstains', () => {
  const service = { ...situation().facts.service, obstacle: { reason: 'carrier' } } as const;
  const unable: Change = {
    facts: { service },
    witness: { unableSinceUs: 0, changes: { kind: 'none', configuration: '' } },
  };
  expect(applied(settleVote, vote(), unable).state.witness.vote).toBeUndefined();
});

describe('the next request', () => {
  const asked = (...changes: Change[]) =>
    applied(askWitness, ...changes).effects.find((effect) => effect.type === 'askWitness');
  const unrecorded: Change = { ...together, witness: { holder: 'unrecorded' } };
  const unresponsive: Change = { facts: { peerIs: 'up', isPeerUnresponsive: true } };
  const booted: Change = { facts: { hasSeenPeer: false } };
  const waiting: Change = { facts: { hasSeenPeer: false, hasWaitedForPeer: false } };

  it.each<[WitnessRequest, string, Change[]]>([
    ['check', 'the witness is not agreed', [unbound]],
    ['release', 'the nodes are together', [together]],
    ['check', 'the peer still uses its vote', [together, peerFlag('votes')]],
    ['check', 'the peer does not know what outlives the lease', [together, unknownExemption]],
    ['create', 'the record is missing', [unrecorded]],
    ['release', 'the record was missing before a failure', [unrecorded, { witness: { failures: 1 } }]],
    ['check', 'the record is missing and the peer claims', [unrecorded, peerFlag('claims')]],
    ['seize', 'the peer is confirmed off', [confirmedOff]],
    ['claim', 'the vote has been seized', [confirmedOff, vote()]],
    ['claim', 'the peer is lost', [stateless]],
    ['claim', 'the watchdog is weakened and the vote lasts', [weakened]],
    ['check', 'the watchdog is weakened and the vote does not last', [weakened, stateless]],
    ['check', 'the vote is ceded', [ceded]],
    ['check', 'no source is agreed', [source('proposed')]],
    ['check', 'a node without a lease hears its peer', [{ facts: { peerIs: 'up' } }]],
    ['claim', 'a node with a lease hears its peer', [{ facts: { peerIs: 'up' } }, leased]],
    [
      'claim',
      'a peer that has granted a lease is unresponsive',
      [waiting, unresponsive, { exchange: { grantedUs: 1 } }],
    ],
    ['check', 'a new daemon has only heard an unresponsive peer', [waiting, unresponsive]],
    ['claim', 'a new daemon follows one that served alone', [waiting, { record: { survivorSinceUs: 1 } }]],
    ['check', 'a new daemon waits for its peer', [waiting]],
    ['claim', 'a new daemon has fenced its peer', [waiting, fenced]],
    ['claim', 'a new daemon has inherited a lease', [waiting, leased]],
    ['claim', 'a node boots alone and the witness has state', [booted]],
    ['check', 'a node boots alone and the witness has none', [booted, stateless]],
    ['claim', 'a node boots alone without wait_for_all', [booted, stateless, { facts: { waitsForAll: false } }]],
    ['check', 'a free node has only lost its peer', [free]],
    ['claim', 'a free node has fenced its peer', [free, fenced]],
    ['claim', 'the peer of a free node has ended', [free, { facts: { peerIs: 'ended' } }]],
    ['check', 'the witness cannot remember a free survivor', [free, fenced, stateless]],
    ['check', 'a free survivor has ceded its vote', [free, fenced, ceded]],
    ['check', 'a free survivor has no agreed source', [free, fenced, source('proposed')]],
  ])('is %s if %s', (request, _, changes) => expect(asked(...changes)?.request).toBe(request));

  it('needs a witness, and a renewal since the vote was dropped or the record was found missing', () => {
    expect(asked(noWitness)).toBeUndefined();
    expect(asked(together, { witness: { droppedUs: nowUs } })).toBeUndefined();
    expect(
      asked(unrecorded, { witness: { last: { request: 'release', askedUs: nowUs - 5 }, answerUs: 5 } }),
    ).toBeUndefined();
  });

  it('waits for its turn after a restart only if it is a claim', () => {
    const untilUs = nowUs + 1_500_000;
    const restarted: Change = { state: { untilUs, turnReset: { atUs: nowUs, untilUs, deadtimeMs: 1000 } } };
    expect([asked(restarted), asked(restarted, ceded)?.request]).toEqual([undefined, 'check']);
  });

  it('waits for the pending one until that counts as failed', () => {
    const pending = (ageUs: number): Change => ({
      witness: { pending: { id: 0, request: 'claim', askedUs: nowUs - ageUs } },
    });
    expect(asked(pending(1_499_999))).toBeUndefined();
    expect(applied(askWitness, pending(1_500_000)).state.witness).toMatchObject({ failures: 1, pending: { id: 1 } });
  });

  it.each<[WitnessRequest, number, string, Change[]]>([
    ['claim', 250, 'with the vote', [vote()]],
    ['claim', 100, 'while the lease depends on it', [leased]],
    ['claim', 1000, "with the peer's vote", [leased, holdsCession]],
    ['claim', 1000, 'without a lease', []],
    ['release', 2000, 'while the peer observes nothing', [together, { witness: { observedByPeer: observed } }]],
    ['release', 100, 'after a first failure', [together, { witness: { failures: 1 } }]],
    ['release', 2000, 'while the witness is unreachable', [together, unreachable]],
    ['release', 100, 'for a new observation of the peer', [together, peerObserves]],
    ['release', 2000, 'for a known one', [together, peerObserves, { witness: { observedByPeer: observed } }]],
  ])('repeats %s after %i ms %s', (request, intervalMs, _, changes) => {
    const at = (ageUs: number) =>
      asked(...changes, { witness: { last: { request, askedUs: nowUs - ageUs } } })?.request;
    expect([at(intervalMs * 1000 - 1), at(intervalMs * 1000)]).toEqual([undefined, request]);
  });

  it('gives up a vote that does not last, unless it is a claim', () => {
    const keeps = (...changes: Change[]) => applied(askWitness, ...changes).state.witness.vote !== undefined;
    const brief = vote({ isLasting: false });
    expect([keeps(brief, ceded), keeps(brief), keeps(vote(), ceded)]).toEqual([false, true, true]);
  });

  it('names the agreed source, and notes what the peer had observed', () => {
    expect(asked(source('agreed'))?.agreedId).toBe('a');
    expect(applied(askWitness, together, peerObserves).state.witness.observedByPeer).toEqual(observed);
  });
});

describe('an answer', () => {
  const won = { ok: true, holder: 'self' } as const;
  const lost = { ok: true, holder: 'peer' } as const;
  const failed = { ok: false, problem: { code: 'witness-no-answer', fields: {} } } as const;
  const foreign = { ...won, source: { id: 'b' } };
  const askedUs = nowUs - 5;
  const answered = (request: WitnessRequest, answer: WitnessAnswer, ...changes: Change[]) =>
    applied((step) => readAnswer(step, 1, answer), { witness: { pending: { id: 1, request, askedUs } } }, ...changes);
  const claimed = (answer: WitnessAnswer, ...changes: Change[]) => answered('claim', answer, ...changes).state.witness;

  it('gives no vote to a node that has begun to abstain', () => {
    expect(claimed(won, { witness: { abstention: { reason: 'carrier', placementInput: '' } } }).vote).toBeUndefined();
  });

  it("does not outvote a node that holds the peer's vote", () => {
    expect([claimed(lost).wasOutvoted, claimed(lost, holdsCession).wasOutvoted]).toEqual([true, false]);
  });

  it('is not logged as a vote won or lost by a free node, which needs none', () => {
    for (const answer of [won, lost]) expect(logged(answered('claim', answer, free))).toEqual([]);
  });

  it('gives a vote only for the pending claim', () => {
    expect(claimed(won)).toMatchObject({
      holder: 'self',
      answerUs: 5,
      vote: { confirmedUs: askedUs, isLasting: true },
    });
    expect(claimed(won, { witness: { pending: { id: 2, request: 'claim', askedUs } } }).vote).toBeUndefined();
    expect(answered('check', won).state.witness.vote).toBeUndefined();
    expect(claimed(lost, vote()).vote).toBeUndefined();
  });

  it('gives an uncontested vote only if the peer cannot have had it', () => {
    const early: Change = { state: { promisedUntilUs: nowUs + 1 } };
    expect(claimed(won, early).vote?.isContested).toBe(false);
    for (const doubt of [stateless, outvoted, { state: { promisedUntilUs: nowUs } }])
      expect(claimed(won, early, doubt).vote?.isContested).toBe(true);
  });

  it('continues a vote only if it lasts or is unbroken', () => {
    expect(claimed(won, vote()).vote?.sinceUs).toBe(0);
    expect(claimed({ ...won, isUnbroken: true }, vote(), stateless).vote?.sinceUs).toBe(0);
    expect(claimed(won, vote(), stateless).vote?.sinceUs).toBe(nowUs);
    for (const answer of [failed, { ok: true, holder: 'unrecorded' }] as const) {
      expect(claimed(answer, vote()).vote?.confirmedUs).toBe(0);
      expect(claimed(answer, vote(), stateless).vote).toBeUndefined();
    }
  });

  it("from another source gives no vote, but the peer's vote counts", () => {
    expect(claimed(foreign, source('agreed'))).toMatchObject({ holder: 'unrecorded', vote: undefined });
    expect(claimed({ ...foreign, ...lost }, source('agreed')).holder).toBe('peer');
    expect(answered('check', { ...foreign, holder: 'nobody' }, source('agreed')).state.witness.holder).toBe('nobody');
  });

  it("changes the source only if the vote was seized on an operator's confirmation", () => {
    const steps = [
      answered('seize', foreign, source('agreed'), confirmedOff),
      answered('seize', foreign, source('agreed')),
      answered('seize', won, source('agreed'), confirmedOff),
      answered('claim', foreign, source('agreed'), confirmedOff),
    ];
    expect(steps.map(({ state }) => state.record.source)).toMatchObject([
      { id: 'b' },
      { id: 'a' },
      { id: 'a' },
      { id: 'a' },
    ]);
  });

  it('counts as a failure if it is one, or if the nodes reach different servers', () => {
    const disputed = { id: 'a', conflicts: 2 };
    expect(claimed(failed, source('agreed'), { witness: { holder: 'nobody' } })).toMatchObject({
      failures: 1,
      holder: 'nobody',
    });
    expect(claimed(foreign, { witness: { observed: disputed, observedByPeer: disputed } })).toMatchObject({
      failures: 1,
      vote: undefined,
    });
  });

  it.each<[string[], WitnessAnswer, Change]>([
    [['witness-vote-won'], won, {}],
    [[], won, vote()],
    [['witness-vote-lost'], lost, {}],
    [[], lost, outvoted],
    [[], failed, { witness: { failures: 1 } }],
    [['witness-lost', 'witness-no-answer'], failed, { witness: { failures: 2 } }],
    [[], failed, unreachable],
    [['witness-back', 'witness-vote-won'], won, unreachable],
  ])('logs %j for %j after %j', (codes, answer, before) =>
    expect(logged(answered('claim', answer, before))).toEqual(codes),
  );
});
