/**
 * Probes unmanaged resources again in crm mode, because the administrator may have stopped, started or moved them
 * manually. While a probe is open the resource is `unknown`, which counts as held. probe.ts decides what follows, and
 * calls no agent action except the probe.
 *
 * In crm mode, a group is one resource or Promoted role. A node holds a group that runs or may run there. The gate is
 * the check that every start passes; it demands evidence that the peer does not run the group.
 */
import { type CrmConfiguration, isUnmanagedIn } from '../../config/crm-configuration.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';
import { checkAllNow } from './monitor.ts';
import { startProbe } from './probe.ts';

/** Probes a running or stopped group. `proven` tells the probe whether the agent's "stopped" can be trusted. */
export function reprobe(state: NodeState, group: GroupState): void {
  const { ownership, configuration, monitor } = group;
  if (group.probe !== undefined || (ownership !== 'running' && ownership !== 'stopped')) return;
  const entries = (ownership === 'running' ? configuration.resources : []).map((resource, index) => ({
    group: configuration.key,
    index,
    resource,
    state: 'running' as const,
    statusSeenRunning: monitor.watches[index]?.proven === true,
  }));
  startProbe(state, group, entries, true);
}

/**
 * Called after a new configuration. Each resource that it manages again is probed before the scheduler may act on it.
 */
export function reprobeManagedAgain(state: NodeState, before: CrmConfiguration | undefined): void {
  if (before === undefined) return;
  for (const group of state.groups) {
    if (group.wanted === undefined || group.unmanaged !== undefined) continue;
    if (!isUnmanagedIn(before, group.key) || isUnmanaged(state, group)) continue;
    // Without the peer the gate might not give the resource back after a probe, so only its monitor runs.
    if (group.ownership === 'running' && state.peer.presence !== 'up') checkAllNow(state, group);
    else reprobe(state, group);
  }
}

/**
 * Probes a running unmanaged resource that the peer's probe has found running too (its result is `address` or
 * `service`), since it may have been moved there manually.
 */
export function reprobeFoundByPeer(state: NodeState, group: GroupState): void {
  if (group.ownership !== 'running' || group.isShared || state.peer.presence !== 'up' || !state.peer.fresh) return;
  const theirs = peerStatementOf(state, group);
  const isFound =
    theirs?.ownership === 'unknown' && (theirs.probeResult === 'address' || theirs.probeResult === 'service');
  if (isFound && state.hostReady && isUnmanaged(state, group)) reprobe(state, group);
}
