import { beforeEach, expect, it } from 'vitest';
import { AtomicFileChecker } from '../../src/simulator/checkers/s14-atomic-files.ts';
import type { Machine } from '../../src/simulator/world/machine.ts';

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

it('objects to an older content, and to none', () => {
  disk.read('peers.json', bytes('one'));
  disk.read('peers.json', undefined);
  expect(objections).toEqual(['S14', 'S14']);
});

it('lets the older copy stand in for one that was spoilt, also while it was being written', () => {
  disk.writing('peers.json', bytes('three'));
  disk.corrupted('peers.json');
  disk.written('peers.json', bytes('three'));
  disk.read('peers.json', bytes('two'));
  expect(objections).toEqual([]);
});

it('wants the newest again once a spoilt copy was written anew', () => {
  disk.corrupted('peers.json');
  disk.writing('peers.json', bytes('three'));
  disk.written('peers.json', bytes('three'));
  disk.read('peers.json', bytes('two'));
  expect(objections).toEqual(['S14']);
});
