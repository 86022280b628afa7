/** When a node counts as the survivor, and when it corrects a witness that names its peer. */
import { expect, it } from 'vitest';
import type { LeaseRecord } from '../../../../src/core/lease/record.ts';
import { readSeizure, seizesCededVote, settleSurvivor } from '../../../../src/core/lease/survivor.ts';
import type { WitnessAnswer, WitnessRequest } from '../../../../src/core/lease/witness-request.ts';
import {
  type Change,
  ceded,
  holdsCession,
  leased,
  nowUs,
  situation,
  source,
  stateless,
  together,
  unreachable,
  vote,
} from './situation.ts';

const survivor: Change = { record: { survivorSinceUs: 5 } };
const outvoted: Change = { witness: { wasOutvoted: true } };
const seizing: Change = { record: { isSeizing: true } };
const wronglyNamed: Change = { ...holdsCession, witness: { holder: 'peer' } };

function recordAfter(changes: Change[]): LeaseRecord {
  const step = situation(...changes);
  settleSurvivor(step);
  return step.state.record;
}

it.each<[string, Change[], number | undefined]>([
  ['begins with a vote and a lease', [vote(), leased], nowUs],
  ['begins with a ceded vote and a lease', [holdsCession, leased], nowUs],
  ['needs a vote', [leased], undefined],
  ['needs a lease', [vote()], undefined],
  ['outlasts both', [survivor], 5],
  ['continues if the vote is won back', [survivor, outvoted, vote(), leased], 5],
  ['ends when the peer has the vote', [survivor, outvoted], undefined],
  ['ends when the nodes are together', [survivor, together], undefined],
  ['ends when the node cedes its vote', [survivor, ceded], undefined],
])('the time as the survivor %s', (_what, changes, sinceUs) => {
  expect(recordAfter(changes).survivorSinceUs).toBe(sinceUs);
});

it.each<[boolean, string, Change[]]>([
  [true, 'the witness names a peer that has ceded its vote', []],
  [false, 'the peer has not ceded it', [{ record: { holdsCession: false } }]],
  [false, 'both have ceded', [ceded]],
  [false, 'the nodes are together', [together]],
  [false, 'the vote is free', [{ witness: { holder: 'nobody' } }]],
  [false, 'the witness has failed since', [unreachable]],
  [false, 'the answer is from another source', [source('agreed')]],
  [false, 'the witness keeps no state', [stateless, seizing]],
])('records a seizure (%s) if %s', (isSeizing, _why, changes) => {
  expect(recordAfter([wronglyNamed, ...changes]).isSeizing === true).toBe(isSeizing);
});

it('seizes the vote only while that is needed, recorded and on disk', () => {
  const seizes = (isStored: boolean, ...changes: Change[]): boolean => {
    const step = situation(...changes);
    step.state.disk.stored = { ...step.state.record, isSeizing: isStored };
    return seizesCededVote(step);
  };
  expect(seizes(true, wronglyNamed, seizing)).toBe(true);
  expect([seizes(false, wronglyNamed, seizing), seizes(true, wronglyNamed), seizes(true, seizing)]).toEqual([
    false,
    false,
    false,
  ]);
});

it.each<[boolean, WitnessRequest, WitnessAnswer]>([
  [true, 'seize', { ok: true, holder: 'self' }],
  [true, 'release', { ok: true, holder: 'peer' }],
  [true, 'create', { ok: true, holder: 'nobody' }],
  [false, 'check', { ok: true, holder: 'peer' }],
  [false, 'release', { ok: false, problem: { code: 'witness-no-answer', fields: {} } }],
])('ends a seizure (%s) if %s is answered with %j', (ends, request, answer) => {
  const { state } = situation(seizing);
  readSeizure(state, request, answer);
  expect(state.record.isSeizing === undefined).toBe(ends);
});
