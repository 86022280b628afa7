/** When a node cedes its vote and gets it back, one situation at a time. */
import { expect, it } from 'vitest';
import { canCede, isOffering, mayHoldCession, readCession, settleCession } from '../../../../src/core/lease/cession.ts';
import type { LeaseMessage } from '../../../../src/core/lease/message.ts';
import { emptyRecord } from '../../../../src/core/lease/record.ts';
import {
  type Change,
  ceded,
  confirmedOff,
  fenced,
  holdsCession,
  logged,
  message,
  peerFlag,
  situation,
  together,
  unknownExemption,
  unreachable,
  weakened,
} from './situation.ts';

const offered: Change = { ...ceded, state: { cession: { isOffered: true, sinceUs: 0 } } };
const leaving: Change = { facts: { isLeaving: true } };
const obstacles: Change[] = [
  { facts: { peerIs: 'absent' } },
  { facts: { isPeerLeaving: true } },
  { exchange: { grantedUs: 0 } },
  { exchange: { terms: undefined } },
];

function settled(...changes: Change[]) {
  const step = situation(together, ...changes);
  settleCession(step);
  return [step.state.record.hasCeded, ...logged(step)];
}

function read(received: Partial<LeaseMessage>, ...changes: Change[]) {
  const step = situation(...changes);
  readCession(step, { ...message, ...received });
  return step.state.record;
}

it('offers a vote only if memory and disk agree, and may hold one if either says so', () => {
  const step = situation(offered, holdsCession);
  const { state } = step;
  const states = [
    state,
    { ...state, record: emptyRecord },
    { ...state, disk: { ...state.disk, stored: emptyRecord } },
    situation(ceded).state,
  ];
  expect(states.map(isOffering)).toEqual([true, false, false, false]);
  expect(states.map((one) => mayHoldCession({ ...step, state: one }))).toEqual([true, true, true, false]);
});

it('returns the vote of a restarted peer without the disk, unless that peer has ceded it again', () => {
  const step = situation(holdsCession);
  const { peerGeneration } = step.facts;
  const earlier = { record: { holdsCession: true, cededBy: peerGeneration - 1 } };
  expect(read({ flags: ['cedes'] }).cededBy).toBe(peerGeneration);
  expect(read({ flags: ['cedes'] }, earlier).cededBy).toBe(peerGeneration - 1);
  expect(read({ flags: ['cedes', 'noWitness'] }, earlier).cededBy).toBe(peerGeneration);
  step.state.record = emptyRecord;
  const mayHold = [peerGeneration, peerGeneration - 1].map((cededBy) => {
    step.state.disk.stored = { ...emptyRecord, holdsCession: true, cededBy };
    return mayHoldCession(step);
  });
  expect(mayHold).toEqual([true, false]);
});

it('cedes once when it leaves, after its resources have stopped, to a peer that stays', () => {
  expect(settled(leaving)).toEqual([true, 'witness-vote-ceded']);
  expect(settled(leaving, offered)).toEqual([true]);
  for (const obstacle of [...obstacles, { facts: { serves: 1 } }]) expect(settled(leaving, obstacle)).toEqual([false]);
});

it('cedes only as the standby, and only if neither node reaches the witness', () => {
  const all = [unreachable, peerFlag('noWitness'), { received: { serves: 1 } }];
  expect(settled(...all)).toEqual([true, 'witness-vote-ceded']);
  for (const missing of all) expect(settled(...all.filter((change) => change !== missing))).toEqual([false]);
});

it('keeps its promise after a recall, unless an operator confirms that the peer is off', () => {
  expect(settled(offered)).toEqual([true, 'witness-vote-recalled']);
  expect(settled(ceded, fenced)).toEqual([true]);
  expect(settled(offered, confirmedOff)).toEqual([false]);
});

it('has its vote back once the peer has read the recall and no longer holds it', () => {
  expect(read({ echoUs: 1 }, ceded).hasCeded).toBe(false);
  expect(read({ echoUs: 0 }, ceded).hasCeded).toBe(true);
  expect(read({ flags: ['holdsCession'] }, ceded).hasCeded).toBe(true);
  expect(read({}, offered).hasCeded).toBe(true);
  expect(read({ echoUs: 0 }).hasCeded).toBe(false);
});

it("takes the peer's vote, and returns it unless the peer could then take over too early", () => {
  expect(read({ flags: ['cedes'] }).holdsCession).toBe(true);
  expect(read({}, holdsCession).holdsCession).toBe(false);
  for (const danger of [weakened, unknownExemption])
    expect([read({}, holdsCession, danger).holdsCession, read({}, danger).holdsCession]).toEqual([true, false]);
});

it('can cede until the peer has the only vote', () => {
  const can = (...changes: Change[]) => canCede(situation(together, ...changes));
  const taken = peerFlag('holdsCession');
  expect([can(offered), can(taken), can(offered, taken, holdsCession)]).toEqual([true, true, true]);
  expect(can(offered, taken)).toBe(false);
  for (const obstacle of obstacles) expect(can(obstacle)).toBe(false);
});

it("does not return the peer's vote while it is seizing it at the witness", () => {
  const seizing: Change = { record: { isSeizing: true } };
  expect(mayHoldCession(situation(seizing))).toBe(true);
  expect(read({}, holdsCession, seizing).holdsCession).toBe(true);
});

it('cedes a vote that it cannot release, once the outvoted peer knows what outlives the lease', () => {
  const blocking = [unreachable, peerFlag('outvoted'), { received: { serves: 1 } }];
  expect(settled(...blocking)).toEqual([true, 'witness-vote-ceded']);
  expect(settled(...blocking, unknownExemption)).toEqual([false]);
});

it('leaves its vote with the peer during a fallback, until the peer is free', () => {
  const fallingBack: Change = { record: { awayWitness: 'w' }, exchange: { terms: undefined } };
  const withPeer = (...flags: LeaseMessage['flags']) =>
    settled(offered, unreachable, fallingBack, { received: { serves: 1, flags } });
  expect(withPeer('noWitness')).toEqual([true]);
  expect(withPeer('noWitness', 'free')).toEqual([true, 'witness-vote-recalled']);
});
