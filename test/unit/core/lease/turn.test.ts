/** When it is a node's turn to ask the witness. The three turns come 750, 1000 and 1250 ms after the last grant. */
import { expect, it } from 'vitest';
import type { LeaseFacts } from '../../../../src/core/lease/events.ts';
import {
  claimTimeUs,
  firstClaimTimeUs,
  isActiveNode,
  isTogether,
  resetTurnAtShorterDeadtime,
} from '../../../../src/core/lease/turn.ts';
import {
  type Change,
  fenced,
  holdsCession,
  message,
  nowUs,
  peerFlag,
  situation,
  source,
  together,
  vote,
} from './situation.ts';

const higherName: Change = { facts: { self: 'node3' } };
const serving: Change = { facts: { serves: 1 } };
const busy: Change = { facts: { service: { ...situation().facts.service, isIdle: false } } };
const unmanaged: Change = { facts: { servesUnmanaged: true } };
const sick: Change = { facts: { isSick: true } };
const ended: Change = { facts: { peerIs: 'ended' } };
const granted = (grantedUs: number): Change => ({ exchange: { grantedUs } });
const heard = (afterUs: number, serves: number, flags = message.flags): Change => ({
  exchange: { received: { ...message, generation: 1, atUs: nowUs + afterUs, serves, flags } },
});

it.each<[boolean, string, Change[]]>([
  [true, 'it serves more', [serving, higherName, peerFlag('unmanaged')]],
  [false, 'it serves less', [heard(0, 1), unmanaged]],
  [true, 'only it has unmanaged resources', [unmanaged, higherName]],
  [false, 'only the peer has those', [peerFlag('unmanaged')]],
  [true, 'it has the lower name', []],
  [false, 'it has the higher name', [higherName]],
])('a node is the active one (%s) if %s', (isActive, _why, changes) => {
  expect(isActiveNode(situation(...changes))).toBe(isActive);
});

it.each<[number, string, Change[]]>([
  [750, 'it is active', [{ exchange: { received: undefined } }]],
  [1000, 'it is passive', [higherName]],
  [1100, 'it is passive and has heard the peer since', [heard(100_000, 1)]],
  [1250, 'it is cut off', [{ facts: { isCutOff: true } }]],
  [1250, 'it still hears a serving peer', [serving, heard(312_501, 1)]],
  [750, 'it has only missed one grant of that peer', [serving, heard(312_500, 1)]],
  [750, 'it still hears a sick peer that serves as much', [serving, higherName, heard(312_501, 1, ['sick'])]],
  [1250, 'it still hears a sick peer that serves more', [serving, heard(312_501, 2, ['sick'])]],
  [1000, 'it is sick, and the peer serves as much', [serving, sick, heard(0, 1)]],
  [750, 'it is sick, and serves more', [serving, sick, heard(0, 0)]],
  [1000, 'it is sick, and its idle peer could take over', [serving, sick, heard(0, 0, ['rescues'])]],
  [
    750,
    'it still hears a sick peer from which it could take over',
    [{ facts: { canRescue: true } }, heard(312_501, 2, ['sick'])],
  ],
  [750, 'both are sick, and it has the lower name', [serving, sick, heard(0, 1, ['sick'])]],
  [1000, 'both are sick, and it has the higher name', [serving, sick, higherName, heard(0, 1, ['sick'])]],
  [750, 'it still hears an idle peer', [serving, heard(312_501, 0)]],
])('asks %i ms after the last grant if %s', (ms, _why, changes) => {
  expect(claimTimeUs(situation(together, ...changes))).toBe(nowUs + ms * 1000);
});

it('is together with a live peer from the first grant until its turn', () => {
  const cases = [[granted(nowUs - 749_999)], [granted(nowUs - 750_000)], [together, ended], [{ state: { nowUs: 1 } }]];
  expect(cases.map((changes) => isTogether(situation(...changes)))).toEqual([true, false, false, false]);
});

it.each<[boolean, string, Change]>([
  [true, 'the deadtime becomes shorter', {}],
  [false, 'it stays the same', { facts: { deadtimeMs: 1000 } }],
  [false, 'the peer is absent', { facts: { peerIs: 'absent' } }],
  [false, 'the peer has granted nothing', granted(0)],
])('waits for its turn anew (%s) if %s', (isReset, _why, change) => {
  const step = situation(together, { facts: { deadtimeMs: 999 } }, change);
  resetTurnAtShorterDeadtime(step);
  expect(step.state.turnReset !== undefined).toBe(isReset);
});

/** One second of a 3 s lease has passed. */
const restarted: Change = {
  state: { untilUs: nowUs + 2e6, turnReset: { atUs: nowUs, deadtimeMs: 2000, untilUs: nowUs + 2e6 } },
};
const probed: Change = { facts: { resources: {} as NonNullable<LeaseFacts['resources']> } };

it.each<[number, string, Change[]]>([
  [500, 'it does not know its resources yet', []],
  [750, 'it serves nothing', [probed, busy]],
  [500, 'it may serve', [probed, serving]],
  [500, 'it serves', [probed, serving, busy, source('agreed')]],
  [-250, 'it serves beside a peer of release 1.0.0', [probed, serving, busy]],
  [-250, 'it has unmanaged resources beside such a peer', [probed, unmanaged]],
  [750, 'it is passive and the peer has restarted', [together, higherName]],
])('after a restart, first asks in %i ms if %s', (ms, _why, changes) => {
  expect(firstClaimTimeUs(situation(restarted, ...changes))).toBe(nowUs + ms * 1000);
});

it.each<[string, Change]>([
  ['no daemon has restarted', { state: { turnReset: undefined } }],
  ['the grant has come', granted(nowUs + 1)],
  ['it has the vote', vote()],
  ['the peer has ended', ended],
  ['the peer is fenced', fenced],
  ['the peer has ceded its vote', holdsCession],
])('waits for no first grant if %s', (_why, change) => {
  expect(firstClaimTimeUs(situation(restarted, change))).toBe(0);
});
