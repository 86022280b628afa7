/** Runs a few seeds of the simulator in crm mode, and tests how their plans are drawn. */
import { expect, it } from 'vitest';
import { crmPlan, runCrm } from './crm-runs.ts';
import { isSure } from './draw-faults.ts';

it.each([
  2, 3, 4, 6, 8, 17, 20, 6082, 6115, 7173, 8134, 6051, 6187, 8125, 8148, 20017907, 20025398, 20035181, 20037249,
  20040069, 20056202, 20052716, 20053118, 20059628, 20111737, 20113785,
])('run %i in crm mode: nothing runs twice, and in the end everything runs', (seed) => {
  const { violation, faults } = runCrm(crmPlan(seed));
  expect(violation).toBeUndefined();
  expect(faults).toBeGreaterThan(0);
});

it('a run whose reloads were partly removed by shrinking uses the configurations of the remaining ones', () => {
  const plan = crmPlan(20017907);
  const reloads = plan.faults.filter(({ kind }) => kind === 'reload');
  expect(reloads.length).toBeGreaterThan(2);
  expect(runCrm({ ...plan, faults: reloads.slice(-1) }).violation).toBeUndefined();
});

it('every run has at least one fault a minute even without its reloads', () => {
  for (let seed = 20044000; seed < 20050000; seed++) {
    const { faults, faultsForMs } = crmPlan(seed);
    expect(faults.filter(isSure).length, `life ${seed}`).toBeGreaterThanOrEqual(faultsForMs / 60_000);
  }
});
