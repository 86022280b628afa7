import { expect, it } from 'vitest';
import type { InstanceFacts, PairFacts } from '../../../../src/core/agent-kit/resident.ts';
import { peerKnowledge } from '../../../../src/postgresql/manager/peer-message.ts';

const message = (generation: number, heldAtVersion: number): string =>
  JSON.stringify({
    generation,
    heldAtVersion,
    isPromoted: false,
    isGranted: true,
    isOff: false,
    copy: { kind: 'empty' },
  });

it.each([
  ['a running peer', 'up', undefined, message(7, 5), 'heard'],
  ['a message that has overtaken the report of its start', 'up', 4, message(7, 5), 'heard'],
  ['a message that a stopped instance has left', 'up', 6, message(7, 5), 'ended'],
  ['a message that a restarted daemon has inherited', 'up', undefined, message(6, 5), 'unknown'],
  ['a message that cannot be read', 'up', 6, '{}', 'unknown'],
  ['a silent peer', 'lost', undefined, undefined, 'unknown'],
  ['a fenced peer', 'ended', undefined, message(7, 5), 'ended'],
  ['a fenced peer that has returned', 'ended', undefined, message(8, 1), 'unknown'],
] as const)('judges %s', (_name, peerIs, peerStoppedAtVersion, attribute, expected) => {
  const known = peerKnowledge(
    { peerIs, peerGeneration: 7 } as PairFacts,
    { peerStoppedAtVersion } as InstanceFacts,
    attribute,
  );
  expect([known.message !== undefined, known.hasEnded]).toEqual([expected === 'heard', expected === 'ended']);
});
