/**
 * Builds two parts of a group's entry in the status. `monitoring` has the last monitor result of each resource with its
 * age, and the recent failures. `unmanaged` names the node on which an operator has set the group unmanaged.
 *
 * A group is a line of haresources, or one resource or promoted role in crm mode.
 */

import { usPerMs } from '../../core/base/types.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import type { Watch } from '../../core/node/groups/monitor-state.ts';
import { peerStatementOf } from '../../core/node/ownership/facts.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { GroupReport, MonitoringReport } from '../../protocol/status.ts';

export function monitoringReport(node: NodeState, group: GroupState, nowUs: number): Pick<GroupReport, 'monitoring'> {
  if (group.ownership !== 'running') return {};
  // A watch is the monitor state of one resource. `failures` holds the times of the group's failures. If `failuresMax`
  // of them fall within the window, this node stops running the group.
  const { watches, failures, restarts } = group.monitor;
  const { failuresMax, failureWindowMs } = node.options.monitoring;
  const recent = failures.filter((us) => nowUs - us < failureWindowMs * usPerMs);
  // The watches are in the order of the group's resources. `written` is a resource's text in the configuration.
  const resources = watches.map((watch, index) => ({
    resource: group.configuration.resources[index]!.written,
    status: statusOf(watch),
    ...(watch.lastResult === undefined ? {} : { ageMs: Math.round((nowUs - watch.lastResultUs) / usPerMs) }),
  }));
  // `restarts` counts how often this node has restarted a part of the group.
  return { monitoring: { failures: recent.length, failuresMax, restarts, resources } };
}

export function unmanagedReport(node: NodeState, group: GroupState): Pick<GroupReport, 'unmanaged'> {
  const { self, peer } = node.options;
  // `group.unmanaged` says who ran `pairbeat unmanage` on this node, and when. Of the peer, only the fact is shown.
  if (group.unmanaged !== undefined) return { unmanaged: { node: self, ...group.unmanaged } };
  // The peer's statement about the group counts only while its last report is up to date (`fresh`).
  const current = node.peer.presence === 'up' && node.peer.fresh;
  return current && peerStatementOf(node, group)?.unmanaged === true ? { unmanaged: { node: peer } } : {};
}

/**
 * `unreliable`: the status reports "stopped" after a start and has never reported "running". `unasked`: no result yet.
 */
function statusOf(watch: Watch): MonitoringReport['resources'][number]['status'] {
  return watch.unreliable ? 'unreliable' : (watch.lastResult ?? 'unasked');
}
