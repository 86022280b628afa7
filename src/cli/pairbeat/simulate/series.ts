/**
 * Determines whether a CIB was written by Pacemaker 2.1 or 3, from its schema and feature set. `pairbeat simulate
 * --json` reports this as `asPacemaker`. It does not affect the scheduler.
 */
import type { Cib } from '../../../core/cib/model.ts';
import { compareVersions } from '../../../core/cib/values.ts';

export type PacemakerSeries = '2.1' | '3';

export function seriesNamed(text: string): PacemakerSeries | undefined {
  return /^2(\.1)?(\.\d+)?$/.test(text) ? '2.1' : /^3(\.\d+)*$/.test(text) ? '3' : undefined;
}

export function seriesOf({ attributes }: Cib): PacemakerSeries {
  const schema = /^pacemaker-(\d+)/.exec(attributes['validate-with'] ?? '')?.[1];
  return Number(schema ?? 0) >= 4 || compareVersions(attributes['crm_feature_set'] ?? '0', '3.20') >= 0 ? '3' : '2.1';
}
