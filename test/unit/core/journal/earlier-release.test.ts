/**
 * Replays journals that release 0373321f wrote in its simulator (test/support/data/release-0373321f). In each mode a pair with a fence
 * device starts, moves its resources to node2, and fences node2 after a crash. Every journal has a checkpoint in mid-run.
 */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { digestOfCheckpoint, restoreNode } from '../../../../src/core/journal/recording/checkpoint.ts';
import { createReplay, type ReplayOptions } from '../../../../src/core/journal/recording/replay.ts';
import type { JournalRecord } from '../../../../src/core/journal/records.ts';
import { createNode } from '../../../../src/core/node/state.ts';
import { stepNode } from '../../../../src/core/node/step.ts';
import { readJournal } from '../../../../src/io/journal/read.ts';

/** The counts are those that release 0373321f reports when it replays the journal itself. */
const journals = [
  { name: 'haresources/node1', segments: 2, events: 85, decisions: 10 },
  { name: 'haresources/node2', segments: 2, events: 73, decisions: 6 },
  { name: 'crm/node1', segments: 3, events: 117, decisions: 10 },
  { name: 'crm/node2', segments: 2, events: 103, decisions: 3 },
];

async function recordsOf(name: string): Promise<JournalRecord[]> {
  const records: JournalRecord[] = [];
  for await (const entry of readJournal(
    join(import.meta.dirname, '../../../support/data/release-0373321f', name, 'journal'),
  )) {
    if (entry.type === 'damage') throw new Error(`segment ${entry.segment} is ${entry.what}`);
    records.push(entry.record);
  }
  return records;
}

function replay(records: readonly JournalRecord[], options: ReplayOptions = {}) {
  const run = createReplay(options);
  for (const record of records) run.take(record);
  return run.report();
}

describe.each(journals)('the journal $name of release 0373321f', ({ name, ...counts }) => {
  it('opens whole, and every checkpoint restores to a state without leftover former names', async () => {
    const checkpoints = (await recordsOf(name)).filter((record) => record.kind === 'checkpoint');
    expect(checkpoints).toHaveLength(counts.segments);
    for (const { state, digest } of checkpoints) {
      const { node } = state as { node: unknown };
      expect(digestOfCheckpoint(node)).toBe(digest);
      const restored = restoreNode(node);
      expect(Object.keys(restored)).toEqual(Object.keys(createNode(restored.options, restored.generation)));
    }
  });

  it('replays to its end with the recorded effects', async () => {
    expect(replay(await recordsOf(name))).toMatchObject({
      otherRelease: true,
      ...counts,
      stepsCompared: counts.events,
      gaps: [],
      divergence: undefined,
    });
  });

  it('still reports a decision that differs', async () => {
    const withoutOperations: typeof stepNode = (state, event) =>
      stepNode(state, event).filter((effect) => effect.type !== 'operation');
    expect(replay(await recordsOf(name), { step: withoutOperations }).divergence).toBeDefined();
  });
});
