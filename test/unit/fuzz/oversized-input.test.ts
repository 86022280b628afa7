/** `npm run bench -- limits` prints the times of the same cases. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { measureRefusals } from '../../support/limits/measure.ts';

it('refuses input beyond each limit of the manual, with a heap of 256 MB', { timeout: 600_000 }, async () => {
  const manual = readFileSync(join(import.meta.dirname, '../../../docs/reference/limits.md'), 'utf8');
  const measurements = await measureRefusals();
  expect(measurements.length).toBeGreaterThan(40);
  for (const { name, stated, refusal, answer } of measurements) {
    expect.soft(answer, name).toContain(refusal);
    expect.soft(manual.includes(stated), `the manual states the limit of "${name}"`).toBe(true);
  }
});
