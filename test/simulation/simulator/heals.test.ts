/** Runs a few of the plans of `heals.ts`, in which a daemon stalls while a partition ends. */
import { expect, it } from 'vitest';
import { runHeals } from './heals.ts';
import { lives } from './modes.ts';

it.each(['haresources', 'crm'] as const)(
  'the former owner keeps its resources when a daemon stalls while a split brain heals (%s)',
  (manager) => {
    let yields = 0;
    for (let at = 0; at < 8; at++) {
      const seed = lives[manager].firstSeed + at;
      const { violation, sometimes } = runHeals(lives[manager], seed);
      expect(violation, `seed ${seed}`).toBeUndefined();
      yields += sometimes.counts.get('split yielded') ?? 0;
    }
    expect(yields).toBeGreaterThan(20);
  },
);
