import { expect, it } from 'vitest';
import { crmPlan, runCrm } from './crm-lives.ts';

it.each([
  2, 3, 4, 6, 8, 17, 20, 6082, 6115, 7173, 8134, 6051, 6187, 8125, 8148, 20017907, 20025398, 20035181, 20037249,
  20040069, 20056202,
])('life %i in crm mode: nothing runs twice, and in the end everything runs', (seed) => {
  const { violation, faults } = runCrm(crmPlan(seed));
  expect(violation).toBeUndefined();
  expect(faults).toBeGreaterThan(0);
});

it('a life from which reloads were taken out, as shrinking does, is planned by the configuration of those that are left', () => {
  const plan = crmPlan(20017907);
  const reloads = plan.faults.filter(({ kind }) => kind === 'reload');
  expect(reloads.length).toBeGreaterThan(2);
  expect(runCrm({ ...plan, faults: reloads.slice(-1) }).violation).toBeUndefined();
});
