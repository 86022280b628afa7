/** How a witness changes the fencing rules, one situation at a time. */
import { expect, it } from 'vitest';
import { acceptsUnenforced, isLeftToWitness, proofByWitness } from '../../../../../src/core/node/fencing/witness.ts';
import {
  asking,
  attempting,
  departed,
  insisting,
  leased,
  leftDbRunning,
  noDevices,
  nodeWith,
  ordered,
  silent,
  witnessOnly,
} from '../node-changes.ts';

const proof = asking(proofByWitness, silent, leased({ peerEndedBy: 'watchdog' }));

it('leaves a lost peer to the witness without the vote or a device, unless an administrator demands otherwise', () => {
  const isLeft = asking(isLeftToWitness, leased({ hasVote: false }));
  expect([isLeft(silent), isLeft(silent, leased(), noDevices)]).toEqual([true, true]);
  expect([isLeft(), isLeft(silent, leased()), isLeft(silent, ordered), isLeft(silent, insisting)]).toEqual([
    false,
    false,
    false,
    false,
  ]);
});

it('accepts an unenforced end of the lease only in a pair without devices', () => {
  const unenforced = leased({ peerEndedBy: 'none' });
  expect([proof(unenforced, witnessOnly)?.action, proof(unenforced)]).toEqual(['none', undefined]);
});

it('proves nothing about a peer that is up or has left resources running', () => {
  expect([proof({ peer: { presence: 'up' } }), proof(departed, leftDbRunning)]).toEqual([undefined, undefined]);
});

it('lets the first attempt of a device finish if the peer has unmanaged resources', () => {
  expect(proof(leftDbRunning, attempting())).toBeUndefined();
  expect(proof(leftDbRunning, attempting(), { fencing: { lastFailure: 'failed' } })?.by).toBe('witness');
  expect([proof(leftDbRunning)?.by, proof(attempting())?.by]).toEqual(['witness', 'witness']);
});

it('dates the request from the start of the silence', () => {
  expect(proof({ peer: { silentSinceUs: 5 } })?.requestedUs).toBe(5);
});

it('still demands enforcement after the devices were removed', () => {
  expect(
    acceptsUnenforced(nodeWith(witnessOnly, { fencing: { pairRule: { kind: 'proof', needsEnforcement: true } } })),
  ).toBe(false);
});
