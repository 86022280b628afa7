/**
 * Tests journal recording and replay under the simulator's faults. A node restored from its checkpoint must behave like
 * the original.
 */
import { describe, expect, it } from 'vitest';
import { createReplay, type ReplayOptions, type ReplayReport } from '../../../src/core/journal/recording/replay.ts';
import type { JournalRecord } from '../../../src/core/journal/records.ts';
import type { NodeEffect } from '../../../src/core/node/effects.ts';
import { stepNode } from '../../../src/core/node/step.ts';
import { recordedRun } from './recorded-run.ts';

const seeds = [7104, 7111];
/** A timeout that is long enough for a busy machine. */
const timeoutMs = 60_000;

function replayed(journal: readonly JournalRecord[], options: ReplayOptions = {}): ReplayReport {
  const replay = createReplay(options);
  for (const record of journal) replay.take(record);
  return replay.report();
}

describe('a run', () => {
  it.each(seeds)('continues unchanged from restored checkpoints (seed %i)', { timeout: timeoutMs }, (seed) => {
    const whole = recordedRun(seed, { restoreChance: 0 });
    const patched = recordedRun(seed, { restoreChance: 0.05 });
    expect(patched.restored).toBeGreaterThan(20);
    expect(patched.trace).toEqual(whole.trace);
    expect([patched.hash, patched.steps]).toEqual([whole.hash, whole.steps]);
  });

  it.each(seeds)('is replayed from its journal step by step (seed %i)', { timeout: timeoutMs }, (seed) => {
    const recorded = recordedRun(seed, { record: true, segmentRecords: 200 });
    const reports = recorded.journals.map((journal) => replayed(journal));
    expect(reports.map(({ divergence, gaps }) => ({ divergence, gaps }))).toEqual(
      recorded.journals.map(() => ({ divergence: undefined, gaps: [] })),
    );
    const events = reports.reduce((sum, report) => sum + report.events, 0);
    expect(events).toBeGreaterThan(recorded.steps / 20);
    expect(reports.some(({ statesCompared }) => statesCompared > 5)).toBe(true);
  });
});

const { journals } = recordedRun(7104, { record: true, segmentRecords: 200 });

describe('a replay with a changed core', () => {
  const journal = journals.find((records) => replayed(records).decisions > 5)!;

  it('detects one omitted start, and reports what is missing', () => {
    const { divergence, decisions } = replayed(journal, { step: withoutStart(1) });
    expect(divergence).toMatchObject({ what: 'effects', event: expect.objectContaining({ nowUs: divergence?.us }) });
    expect(decisions).toBeLessThan(replayed(journal).decisions);
    const types = (effects: readonly unknown[]) => effects.map((effect) => (effect as NodeEffect).type);
    expect(types(divergence?.recorded ?? [])).toContain('operation');
    expect(types(divergence?.recorded ?? []).length).toBe(types(divergence?.replayed ?? []).length + 1);
  });

  it('detects a different state before it affects a decision', () => {
    const forgetful: typeof stepNode = (state, event) => {
      const effects = stepNode(state, event);
      if (event.type === 'message') state.peer.lastHeardUs -= 1;
      return effects;
    };
    expect(replayed(journal, { step: forgetful }).divergence).toMatchObject({ what: 'state', event: undefined });
  });

  it('detects an exception', () => {
    const brittle: typeof stepNode = (state, event) => {
      if (event.type === 'operationResult') throw new Error('no such operation');
      return stepNode(state, event);
    };
    expect(replayed(journal, { step: brittle }).divergence).toMatchObject({
      what: 'fault',
      fault: 'no such operation',
    });
  });

  it('finds no difference while the behaviour is the same', () => {
    expect(replayed(journal, { step: withoutStart(Number.POSITIVE_INFINITY) }).divergence).toBeUndefined();
  });
});

describe('a journal with gaps', () => {
  const journal = journals.reduce((longest, one) => (one.length > longest.length ? one : longest));
  const second = journal.findIndex(({ kind }, at) => kind === 'segment' && at > 0);

  it('is replayed from the next checkpoint on, and the gap is reported', () => {
    const torn = [...journal.slice(0, second - 20), ...journal.slice(second)];
    const report = replayed(torn);
    expect(report.divergence).toBeUndefined();
    expect(report.events).toBeLessThan(replayed(journal).events);
    expect(replayed([...journal.slice(0, 40), ...journal.slice(42)]).gaps).toMatchObject([{ what: 'lost' }, {}]);
  });

  it('skips the steps from a record with a masked secret to the next checkpoint', () => {
    const at = journal.findIndex((record, index) => index > 40 && 'said' in record && record.kind === 'event');
    const report = replayed(journal.with(at, { ...journal[at]!, isMasked: true } as (typeof journal)[number]));
    expect(report.divergence).toBeUndefined();
    expect(report.gaps).toMatchObject([{ what: 'masked' }]);
  });

  it('reports that it has no checkpoint if its beginning is missing', () => {
    const report = replayed(journal.slice(2, second));
    expect(report.events).toBe(0);
    expect(report.gaps).toMatchObject([{ what: 'headless' }]);
  });
});

/** Returns a step function that omits the n-th start and is otherwise unchanged. */
function withoutStart(which: number): typeof stepNode {
  let starts = 0;
  return (state, event) =>
    stepNode(state, event).filter((effect) => {
      if (effect.type !== 'operation' || effect.operation.action !== 'start') return true;
      starts += 1;
      return starts !== which;
    });
}
