import { expect, it } from 'vitest';
import type { FenceProof } from '../../../../src/core/node/evidence.ts';
import { absenceProof } from '../../../../src/daemon/status/fencing-report.ts';
import { fencing } from '../../core/node/fencing/fenced-pair.ts';
import { LoneNode } from '../../core/node/lone-node.ts';

function proofAfter(presence: 'silent' | 'left', proof?: Partial<FenceProof>): string | undefined {
  const devices = [...fencing.devices, { ...fencing.devices[0]!, name: 'disks', cutsOnlyStorage: true as const }];
  const { state } = new LoneNode({ fencing: { ...fencing, devices } }).boot();
  state.peer.presence = presence;
  state.fencing.proof = proof as FenceProof | undefined;
  return absenceProof(state).proof;
}

it('names what proves that the peer runs nothing', () => {
  expect(proofAfter('left')).toBe('shutdown');
  expect(proofAfter('silent', { by: 'device', name: fencing.devices[0]!.name, action: 'off' })).toBe('device');
  expect(proofAfter('silent', { by: 'operator', name: 'root', action: 'word' })).toBe('operator');
  expect(proofAfter('silent', { by: 'witness', action: 'watchdog' })).toBe('witness');
});

it('has no proof for a peer that left after a failed stop', () => {
  const { state } = LoneNode.settled();
  state.peer.presence = 'left';
  state.groups[0]!.stopFailedAtPeer = true;
  expect(absenceProof(state)).toEqual({});
});

it('takes neither silence, storage fencing nor an unenforced lease for a proof', () => {
  expect(proofAfter('silent')).toBeUndefined();
  expect(proofAfter('silent', { by: 'device', name: 'disks', action: 'off' })).toBeUndefined();
  expect(proofAfter('silent', { by: 'witness', action: 'none' })).toBeUndefined();
});
