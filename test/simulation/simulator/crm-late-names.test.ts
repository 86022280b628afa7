/** Runs a few seeds of `crm-late-names.ts`, in which resources are renamed during faults. */
import { expect, it } from 'vitest';
import { lateNamesPlan, runLateNames } from './crm-late-names.ts';

it.each([1, 2, 3, 4, 24, 73])(
  'run %i with renames during faults: nothing runs twice, and in the end everything runs',
  (seed) => {
    expect(runLateNames(lateNamesPlan(seed)).violation).toBeUndefined();
  },
);
