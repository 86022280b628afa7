/**
 * Wraps the adapter of a hypervisor. Many agents report a suspended guest as off, and a start would resume it with its
 * resources. So a reset starts only a guest that was seen running, and any other is only switched off.
 */
import type { FenceAdapter } from './fence-report.ts';

export const forGuest = (adapter: FenceAdapter): FenceAdapter => ({
  ...adapter,
  async fence(run, action, target) {
    const restarts = action === 'reset' && (await adapter.power?.(run, target))?.power === 'on';
    const report = await adapter.fence(run, restarts ? 'reset' : 'off', target);
    if (report.outcome !== 'confirmed') return report;
    return restarts || action === 'off' ? report : { ...report, detail: 'it was not seen running, so it stays off' };
  },
});
