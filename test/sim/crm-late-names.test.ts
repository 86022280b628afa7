import { expect, it } from 'vitest';
import { lateNamesPlan, runLateNames } from './crm-late-names.ts';

it.each([1, 2, 3, 4, 24, 73])('life %i with late names: nothing runs twice, and in the end everything runs', (seed) => {
  expect(runLateNames(lateNamesPlan(seed)).violation).toBeUndefined();
});
