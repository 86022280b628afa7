/**
 * Sends a selection of the metrics in `metrics.ts` to Ganglia, by running its `gmetric` program once for each value.
 * Ganglia has no labels, so label values become part of the name, as in `pairbeat_protection_PROTECTED`. `gmetric`
 * finds the collector through its own configuration.
 */

import { execa } from 'execa';
import { ask } from '../client/connection.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import { infinity } from '../core/cib/values.ts';
import type { MetricSettings } from '../protocol/serve-options.ts';
import type { Family } from './metric-family.ts';
import { metricFamilies } from './metrics.ts';

export interface GangliaOptions extends MetricSettings {
  readonly runDir: string;
  readonly program: string;
  /** The path of gmond.conf, if it is not the default. */
  readonly conf?: string;
  /** The interval between updates. Ganglia drops a metric after three intervals without one. */
  readonly everySeconds: number;
}

export interface GangliaMetric {
  readonly name: string;
  readonly value: number;
  readonly units: string;
}

/**
 * The exported families. `labels` go into the name, series that then have the same name are summed, and `only` filters
 * the series.
 */
const families: Readonly<
  Record<string, { readonly labels: readonly string[]; readonly only?: Readonly<Record<string, string>> }>
> = {
  pairbeat_up: { labels: [] },
  pairbeat_health: { labels: ['state'] },
  pairbeat_can_fail_over: { labels: [] },
  pairbeat_protection: { labels: ['state'] },
  pairbeat_alarms: { labels: [] },
  pairbeat_last_heard_seconds: { labels: ['node', 'link'] },
  pairbeat_last_failover_seconds: { labels: [] },
  ha_cluster_pacemaker_nodes: { labels: ['node'], only: { status: 'online' } },
  ha_cluster_pacemaker_resources: { labels: ['resource', 'node'], only: { status: 'active' } },
  ha_cluster_pacemaker_fail_count: { labels: ['resource'] },
  ha_cluster_corosync_quorate: { labels: [] },
  ha_cluster_corosync_ring_errors: { labels: [] },
};

export function gangliaMetrics(all: readonly Family[]): GangliaMetric[] {
  return all.flatMap(({ name, rows }) => {
    const exported = families[name];
    if (exported === undefined) return [];
    const { labels, only = {} } = exported;
    const units = name.endsWith('_seconds') ? 's' : '';
    const sums = new Map<string, number>();
    // Zero alarms must be sent too, or Ganglia would keep showing the previous count.
    if (name === 'pairbeat_alarms') sums.set(name, 0);
    for (const [values, value] of rows) {
      if (Object.entries(only).some(([label, wanted]) => values[label] !== wanted)) continue;
      const fullName = [name, ...labels.map((label) => sanitizeName(values[label] ?? ''))].join('_');
      // Ganglia cannot store an infinite fail count, so it gets the number that Pacemaker means by INFINITY.
      sums.set(fullName, (sums.get(fullName) ?? 0) + (value === Infinity ? infinity : value));
    }
    return [...sums].map(([fullName, value]) => ({ name: fullName, value, units }));
  });
}

const sanitizeName = (text: string): string => text.replace(/[^A-Za-z0-9.-]+/g, '_').replace(/^_+|_+$/g, '');

const statusTimeoutMs = 3000;
const gmetricTimeoutMs = 5000;

/** Sends the current values once, and returns their number. Problem codes: gmetric-missing, gmetric-failed. */
export async function sendToGanglia(options: GangliaOptions): Promise<Result<number>> {
  const { runDir, program, conf, everySeconds } = options;
  const status = await ask(runDir, 'status', {}, { timeoutMs: statusTimeoutMs });
  const metrics = gangliaMetrics(metricFamilies(status.ok ? status.value : undefined, 0, options));
  for (const { name, value, units } of metrics) {
    const named = { name, value, type: 'double', units, group: 'pairbeat', tmax: everySeconds, dmax: 3 * everySeconds };
    const args = Object.entries({ ...(conf === undefined ? {} : { conf }), ...named }).map(
      ([option, optionValue]) => `--${option}=${optionValue}`,
    );
    const { failed, exitCode, stderr, shortMessage, code } = await execa(program, args, {
      reject: false,
      stdin: 'ignore',
      timeout: gmetricTimeoutMs,
    });
    if (code === 'ENOENT') return failure('gmetric-missing', { program });
    if (failed)
      return failure('gmetric-failed', { program, reason: stderr.trim() || `exit ${exitCode ?? shortMessage}` });
  }
  return success(metrics.length);
}
