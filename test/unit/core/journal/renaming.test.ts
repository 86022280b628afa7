import { describe, expect, it } from 'vitest';
import { applyRenames, type Rename, revertRenames } from '../../../../src/core/journal/recording/renaming.ts';

const renames: readonly Rename[] = [
  { in: '', from: 'a', to: 'part.a' },
  { in: '', from: 'absent', to: 'other.absent' },
  { in: '', from: 'list', to: 'items' },
  { in: 'items.*', from: 'x', to: 'y' },
  { in: 'map.*', property: 'phase', from: 'old', to: 'new' },
];
const former = () => ({
  a: 1,
  list: [{ x: 2 }, undefined],
  map: new Map([
    [1, { phase: 'old' }],
    [2, { phase: 'same' }],
  ]),
});
const present = () => ({
  part: { a: 1 },
  items: [{ y: 2 }, undefined],
  map: new Map([
    [1, { phase: 'new' }],
    [2, { phase: 'same' }],
  ]),
});

describe('a list of renames', () => {
  it('renames, moves and translates in the order of the list', () => {
    const data = former();
    applyRenames(data, renames);
    expect(data).toStrictEqual(present());
  });

  it('is reverted exactly, without leaving empty sub-objects', () => {
    const data = present();
    revertRenames(data, renames);
    expect(data).toStrictEqual(former());
  });
});
