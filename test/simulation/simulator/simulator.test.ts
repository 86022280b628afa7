/**
 * Tests the simulator itself: it is deterministic, it does not depend on the MAC, and the plans of the bugs that it
 * once found still pass.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodeHashes as realHashes } from '../../../src/io/system/hashes.ts';
import { loadPlan, type Plan } from '../../../src/simulator/plan.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { EventQueue } from '../../../src/simulator/world/queue.ts';
import { ledger } from './ledger.ts';
import { skipWithoutEarlierCores } from './previous/skip.ts';
import { runPlan } from './run-seed.ts';
import { drawPlan } from './swarm.ts';

/** Returns the first part of a seed's plan. */
function beginningOf(seed: number): Plan {
  const plan = drawPlan(seed);
  return { ...plan, faultsForMs: Math.min(plan.faultsForMs, 60 * plan.setup.deadtimeMs) };
}

describe('a run', () => {
  it('is the same for the same seed, and differs for another seed', (context) => {
    skipWithoutEarlierCores(context);
    const first = runPlan(beginningOf(1));
    expect(runPlan(beginningOf(1))).toEqual(first);
    expect(runPlan(beginningOf(2)).hash).not.toBe(first.hash);
  });

  it('does not depend on which MAC is used (S23)', (context) => {
    skipWithoutEarlierCores(context);
    const fast = runPlan(beginningOf(3));
    const real = runPlan(beginningOf(3), { hashes: realHashes });
    expect([real.hash, real.steps]).toEqual([fast.hash, fast.steps]);
  });

  it('writes a trace only when asked, and is not changed by it', () => {
    const lines: string[] = [];
    const traced = runPlan(beginningOf(4), { onTrace: (line) => lines.push(line), traceAll: true });
    expect(lines.length).toBeGreaterThan(100);
    expect(traced.hash).toBe(runPlan(beginningOf(4)).hash);
  });
});

describe('the ledger', () => {
  it.each(ledger.filter((entry) => entry.seed !== undefined))('$what (seed $seed)', ({ seed }) => {
    expect(runPlan(loadPlan(join(import.meta.dirname, `ledger/${seed}.json`))).violation).toBeUndefined();
  });

  it('names scenarios that exist', () => {
    const scenarios = ledger.flatMap(({ scenario }) => scenario ?? []);
    const missing = scenarios.filter((name) => !existsSync(join(import.meta.dirname, '../scenarios', `${name}.txt`)));
    expect(missing).toEqual([]);
  });
});

describe('the event queue', () => {
  it('returns events by time and then by tie-breaker, and omits cancelled ones', () => {
    const ties = [3, 1, 2, 9, 9];
    const queue = new EventQueue(() => ties.shift() ?? 0);
    const seen: string[] = [];
    queue.schedule(20, () => seen.push('a'));
    queue.schedule(20, () => seen.push('b'));
    queue.schedule(20, () => seen.push('c')).cancelled = true;
    queue.schedule(10, () => seen.push('first'));
    queue.schedule(30, () => seen.push('late'));
    for (let next = queue.take(25); next !== undefined; next = queue.take(25)) next.run();
    expect(seen).toEqual(['first', 'b', 'a']);
    expect(queue.take(29)).toBeUndefined();
    expect(queue.take(30)?.atUs).toBe(30);
  });

  it('sorts any times', () => {
    const draw = new Draw(5, 'test');
    const queue = new EventQueue(() => draw.uint32());
    const times = Array.from({ length: 500 }, () => draw.between(0, 100));
    for (const time of times) queue.schedule(time, () => {});
    const out: number[] = [];
    for (let next = queue.take(1000); next !== undefined; next = queue.take(1000)) out.push(next.atUs);
    expect(out).toEqual(times.toSorted((left, right) => left - right));
  });
});
