/** The checker's own verdict on a settlement, on prepared disks. */
import { describe, expect, it } from 'vitest';
import type { StoreEffect } from '../../../src/core/cib/store/state.ts';
import { StoreChecker } from './checker.ts';
import type { StoreNode, StoreWorld } from './node.ts';

const document = new Uint8Array();

function file(digest: string, epoch: number, parent: string, fields: object = {}) {
  const version = { adminEpoch: 0, epoch, numUpdates: 0 };
  return { name: `cib-0${epoch}.xml`, document, entry: { digest, version, parent, node: 'node1', ...fields } };
}
type File = ReturnType<typeof file>;

const common = file('common', 1, '');
const weak = file('weak', 2, 'common', { alone: { fenced: false, quorum: true, held: 1 } });
const strong = file('strong', 3, 'common', { alone: { fenced: true, quorum: true, held: 0 } });

function settlement(epoch: number, { entry: winner }: File, { entry: lost }: File): File {
  const settled = {
    winner: winner.digest,
    winnerVersion: winner.version,
    lost: lost.digest,
    lostVersion: lost.version,
  };
  return file(`settlement ${epoch}`, epoch, winner.digest, { settled });
}

function nodeWith(name: string, current: File, others: readonly File[]): StoreNode {
  const versions = () => new Map([current, ...others].map((each) => [each.entry.digest, each]));
  return { name, state: { job: {}, current }, versions, file() {} } as unknown as StoreNode;
}

describe.each([
  ['at the first attempt', []],
  ['after a failed attempt has left its file', [settlement(4, strong, weak)]],
])('S13 (no silent merge) %s', (_, leftovers) => {
  it.each([
    ['accepts that the node which has fenced wins', settlement(6, strong, weak), false],
    ['objects if that node loses', settlement(6, weak, strong), true],
  ])('%s', (_name, settled, objects) => {
    const [node, peer] = [nodeWith('node1', weak, [common, ...leftovers]), nodeWith('node2', strong, [common])];
    const world = { nowUs: 0, nodes: [node, peer], peerOf: () => peer, count() {} };
    const checker = new StoreChecker(world as unknown as StoreWorld);
    checker.settles(node);
    Object.assign(node, nodeWith('node1', settled, [common, weak]));
    checker.effect(node, { type: 'changed', ...settled.entry, document } as StoreEffect);
    expect(checker.objections.some(({ rule }) => rule === 'S13 right side')).toBe(objects);
  });
});
