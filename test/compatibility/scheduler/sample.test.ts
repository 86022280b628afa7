/**
 * Compares the scheduler with stored results of `crm_simulate` (make-sample.ts), which needs no Pacemaker installation.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { compare } from './compare.ts';
import { askProduct } from './product.ts';
import { nowS } from './random-cib/world.ts';
import type { SimulationReport } from './report-types.ts';

const folder = fileURLToPath(new URL('sample', import.meta.url));
const names = readdirSync(folder).filter((file) => file.endsWith('.xml'));

it('there is a sample', () => {
  expect(names.length).toBeGreaterThanOrEqual(50);
});

it.each(names)('%s is decided as Pacemaker decides it', (name) => {
  const expected = JSON.parse(readFileSync(join(folder, name.replace('.xml', '.json')), 'utf8')) as SimulationReport;
  const actual = askProduct(readFileSync(join(folder, name), 'utf8'), nowS);
  if (typeof actual === 'string') throw new Error(actual);
  const { differences, transitionDifferences } = compare(expected, actual);
  expect(differences).toEqual([]);
  // Everyday situations must also agree in every operation.
  if (name.startsWith('everyday')) expect(transitionDifferences).toEqual([]);
});
