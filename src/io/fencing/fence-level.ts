/**
 * The fence adapter for a fencing level: several devices that must all succeed, for example the two power supplies of
 * one machine. The devices are powered off one after the other, and power is restored only after the last. Rebooting
 * each outlet in turn would never leave the machine without power, so in a reset every device must be verified as OFF.
 *
 * In a device's report, `confirmed` means that it reported success, and `verified` that its status was OFF afterwards.
 * `restorePower` switches it on again, and the caller runs that after it has reported the result. A probe tests a
 * device without switching anything.
 */
import { exitCodeOf, type FenceAdapter, type FenceReport, type ProbeReport } from './fence-report.ts';
import type { FenceRun } from './fence-run.ts';

export function createFenceLevel(
  parts: readonly { readonly name: string; readonly adapter: FenceAdapter }[],
): FenceAdapter {
  async function fence(run: FenceRun, action: 'reset' | 'off', target: string): Promise<FenceReport> {
    const restoreSteps: NonNullable<FenceReport['restorePower']>[] = [];
    // A failure carries these steps too, so that devices that are already off are switched on again. `later` is the run
    // that the caller provides for that.
    const withRestoreSteps = (report: Omit<FenceReport, 'restorePower'>): FenceReport =>
      restoreSteps.length === 0 ? report : { ...report, restorePower: (later) => restoreAll(later, restoreSteps) };
    let verified = true;
    for (const { name, adapter } of parts) {
      const { restorePower, ...report } = await adapter.fence(run, action, target);
      if (restorePower !== undefined) restoreSteps.push(restorePower);
      const detail = `${name}: ${report.detail}`;
      if (report.outcome !== 'confirmed') return withRestoreSteps({ ...report, detail });
      if (action === 'reset' && !report.verified)
        return withRestoreSteps({
          outcome: 'failed',
          verified: false,
          detail: `${name}: rebooted, but not verified as off`,
        });
      // The action `off` needs no verification, because the power is not restored.
      verified &&= report.verified;
    }
    return withRestoreSteps({
      outcome: 'confirmed',
      verified,
      detail: `powered off by ${parts.map(({ name }) => name).join(', ')}`,
    });
  }

  /** Runs the query on each device in sequence, and prefixes each report with the device's name. */
  async function queryAll(query: (adapter: FenceAdapter) => Promise<ProbeReport>): Promise<ProbeReport[]> {
    const reports: ProbeReport[] = [];
    for (const { name, adapter } of parts) {
      const report = await query(adapter);
      reports.push({ ...report, detail: `${name}: ${report.detail}` });
    }
    return reports;
  }

  return {
    fence,
    // This and `switchOn` return the first failure. If all devices succeed, the first report stands for the level.
    async probe(run, target) {
      const reports = await queryAll((adapter) => adapter.probe(run, target));
      return reports.find(({ ok }) => !ok) ?? reports[0]!;
    },
    async switchOn(run, target) {
      const reports = await queryAll((adapter) => adapter.switchOn(run, target));
      return reports.find(({ ok }) => !ok) ?? reports[0]!;
    },
    async power(run, target) {
      // A device that cannot report power is only probed. Its report has no `power`, so it never counts as OFF.
      const reports = await queryAll((adapter) => adapter.power?.(run, target) ?? adapter.probe(run, target));
      // The target has power if any device is ON. It is off only if all of them report OFF.
      const on = reports.find(({ power }) => power === 'on');
      return on ?? reports.find(({ ok, power }) => !ok || power !== 'off') ?? reports[0]!;
    },
  };
}

async function restoreAll(run: FenceRun, restoreSteps: readonly NonNullable<FenceReport['restorePower']>[]) {
  const results = [];
  for (const restoreStep of restoreSteps) results.push(await restoreStep(run));
  return results.find((end) => exitCodeOf(end) !== 0) ?? results[0]!;
}
