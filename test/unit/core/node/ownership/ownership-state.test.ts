import { describe, expect, it } from 'vitest';
import { ownershipOfMachineState } from '../../../../../src/core/node/groups/group-machine.ts';
import { isHeld, isOffered, ownershipStates } from '../../../../../src/core/node/ownership/ownership-state.ts';
import { decodeOwnership, encodeOwnership } from '../../../../../src/core/node/ownership/state-letters.ts';

describe('ownership states', () => {
  it('are either held or offered, except for stopped', () => {
    const held = ['starting', 'running', 'stopping', 'stopFailed', 'unknown', 'migrating', 'migrated'];
    expect(ownershipStates.filter(isHeld)).toEqual(held);
    expect(ownershipStates.filter(isOffered)).toEqual(['offered', 'startFailed']);
    expect(ownershipStates.filter((ownership) => !isHeld(ownership) && !isOffered(ownership))).toEqual(['stopped']);
  });

  it('keep the letters that released versions send', () => {
    expect(ownershipStates.map(encodeOwnership).join('')).toBe('-oxsrpfuma');
    expect([...'-oxsrpfuma'].map(decodeOwnership)).toEqual(ownershipStates);
  });

  it('are not decoded from any other text, including the names of built-in properties', () => {
    for (const text of ['', 'R', 'rr', ' ', 'running', 'constructor', '__proto__', 'toString'])
      expect(decodeOwnership(text)).toBeUndefined();
  });

  it('count as held in every machine state in which a resource may run', () => {
    const notHeld = Object.entries(ownershipOfMachineState).filter(([, ownership]) => !isHeld(ownership));
    expect(notHeld).toEqual([
      ['stopped', 'stopped'],
      ['offered', 'offered'],
      ['failed', 'startFailed'],
    ]);
    expect(new Set(Object.values(ownershipOfMachineState))).toEqual(new Set(ownershipStates));
  });
});
