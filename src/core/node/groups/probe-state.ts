/** Reads and ends the probe of a group. probe.ts describes probes and their terms. */

import type { ResourceConfiguration } from '../../config/configuration.ts';
import { endAlarm } from '../alarms.ts';
import type { CopyRank } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';
import type { GroupState, Probe } from './group-state.ts';
import { isAddress } from './is-address.ts';
import { isUnmanaged } from './maintenance.ts';

/** Ends the probe. If the group is still `unknown` afterwards, it is stopped like any group that may run. */
export function endProbe(state: NodeState, group: GroupState): void {
  group.probe = undefined;
  endAlarm(state, 'found-running-kept', group.configuration.key);
}

export const isProbedAsUnmanaged = (state: NodeState, group: GroupState): boolean =>
  group.probe?.wasUnmanaged === true || isUnmanaged(state, group);

export const hasAddress = ({ running }: Probe, resources: readonly ResourceConfiguration[]): boolean =>
  running.some((index) => isAddress(resources[index]!));

/** Returns the indexes of the resources that their agents have reported as running. */
export const confirmedIndexes = ({ running, unconfirmed = [] }: Probe): readonly number[] =>
  running.filter((index) => !unconfirmed.includes(index));

/** Returns the rank of the copy that a probe has found. A copy whose probe has ended is being stopped. */
export function copyRankOf(probe: Probe | undefined): CopyRank {
  if (probe === undefined || confirmedIndexes(probe).length + probe.unproven.length === 0) return 'failed';
  return probe.isClusterCopy === true ? 'cluster' : 'stray';
}
