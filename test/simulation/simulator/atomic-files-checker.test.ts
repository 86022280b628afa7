/** Tests the simulator's checker for S14 (atomic files). */
import { beforeEach, expect, it } from 'vitest';
import { AtomicFileChecker } from '../../../src/simulator/checkers/s14-atomic-files.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';

const bytes = (text: string): Uint8Array => Buffer.from(text);
let objections: string[];
let disk: AtomicFileChecker;
beforeEach(() => {
  objections = [];
  const world = { violate: (checker: string) => void objections.push(checker), count: () => undefined };
  disk = new AtomicFileChecker({ name: 'node1', world } as unknown as Machine);
  for (const text of ['one', 'two']) {
    disk.writing('peers.json', bytes(text));
    disk.written('peers.json', bytes(text));
  }
});

it('reports a violation for an older content, and for a missing file', () => {
  disk.read('peers.json', bytes('one'));
  disk.read('peers.json', undefined);
  expect(objections).toEqual(['S14', 'S14']);
});

it('allows the previous copy after a corruption, also during a write', () => {
  disk.writing('peers.json', bytes('three'));
  disk.corrupted('peers.json');
  disk.written('peers.json', bytes('three'));
  disk.read('peers.json', bytes('two'));
  expect(objections).toEqual([]);
});

it('requires the newest content again once a corrupted copy was rewritten', () => {
  disk.corrupted('peers.json');
  disk.writing('peers.json', bytes('three'));
  disk.written('peers.json', bytes('three'));
  disk.read('peers.json', bytes('two'));
  expect(objections).toEqual(['S14']);
});
