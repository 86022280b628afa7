/**
 * Wraps the adapter of a hypervisor. Many agents report a suspended guest as off, and a start would resume it with its
 * resources. So a reset starts only a guest that was seen running, and any other is only switched off.
 */
import type { FenceAdapter } from './fence-report.ts';

/** These are the words with which an adapter reports that the hypervisor keeps the guest's memory. */
const marked = <Report extends { readonly detail: string }>(report: Report): Report =>
  /\bguest \S+ has (the lock "|saved memory)/.test(report.detail) ? { ...report, mayResume: true } : report;

export const forGuest = ({ power, ...adapter }: FenceAdapter): FenceAdapter => ({
  ...adapter,
  ...(power && { power: (run, target) => power(run, target).then(marked) }),
  async fence(run, action, target) {
    const restarts = action === 'reset' && (await power?.(run, target))?.power === 'on';
    const report = await adapter.fence(run, restarts ? 'reset' : 'off', target);
    if (report.outcome !== 'confirmed') return marked(report);
    return restarts || action === 'off' ? report : { ...report, detail: 'it was not seen running, so it stays off' };
  },
});
