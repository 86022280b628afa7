/** Finds the name under which an agent reports its replication and its findings, and removes old reports. */

import type { ResourceConfiguration } from '../../config/configuration.ts';
import { findingsAttribute } from '../../findings/report.ts';
import { complaintAttribute } from '../../health/report.ts';
import { replicationAttribute } from '../../replication/report.ts';
import { changeAttribute } from '../attributes/attributes.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';

/** An OCF agent uses its instance name, which a rename does not change. A script uses its entry in haresources. */
export const reportingNameOf = ({ kind, written, args, type }: ResourceConfiguration): string =>
  kind === 'ocf' ? (args[0] ?? type) : written;

/** Called before a start and after a stop, because a report describes one run of a resource. */
export function forgetReplicationReports(state: NodeState, { configuration }: GroupState): void {
  const { hidden } = state.attributes;
  if (hidden.size === 0) return;
  for (const instance of configuration.resources.map(reportingNameOf))
    for (const name of [replicationAttribute(instance), findingsAttribute(instance), complaintAttribute(instance)])
      if (hidden.has(name)) changeAttribute(state, { name });
}
