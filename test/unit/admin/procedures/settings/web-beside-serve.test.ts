import { expect, it, vi } from 'vitest';
import { readSettings, type WebSurvey } from '../../../../../src/admin/procedures/web/node-steps.ts';
import { isOnNetwork } from '../../../../../src/admin/procedures/web/plan.ts';

vi.mock('../../../../../src/readiness/unit-properties.ts', async (original) => ({
  ...(await original<object>()),
  showUnits: async () => [],
}));
vi.mock('../../../../../src/readiness/units/commands.ts', async (original) => ({
  ...(await original<object>()),
  environmentOf: () => ({ PAIRBEAT_LISTEN: '0.0.0.0:8443', PAIRBEAT_WEB_OPTIONS: '--actions' }),
}));

it('keeps the settings of a disabled page, and does not take them for those of pairbeat-serve', async () => {
  const units = {
    web: { isEnabled: false, isActive: false },
    serve: { isEnabled: true, isActive: true },
    hasDropIn: true,
  };
  const { options } = await readSettings('/etc/ha.d', units);
  expect(options).toEqual({ listen: '0.0.0.0:8443', actions: true });
  expect(isOnNetwork({ units, options, files: { 'web.env': {} } } as unknown as WebSurvey)).toBe(false);
});
