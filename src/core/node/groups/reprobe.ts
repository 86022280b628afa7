/**
 * Probes unmanaged resources again in crm mode, because the administrator may have stopped, started or moved them
 * manually. While a probe is open the resource is `unknown`, which counts as held. probe.ts decides what follows, and
 * calls no agent action except the probe. A cleanup probes in the same way.
 *
 * In crm mode, a group is one resource or Promoted role. A node holds a group that runs or may run there. The gate is
 * the check that every start passes; it demands evidence that the peer does not run the group.
 *
 * Terms:
 * - `group.unmanaged` is set by the command `pairbeat unmanage`, whereas `isUnmanaged` tests whether the CIB leaves the
 *   resource unmanaged.
 * - A group's `wanted` is its latest configuration, and is `undefined` once it has been removed.
 * - A statement is what the peer's last keepalive reported about one group.
 * - The peer's report is `fresh` if it was written for the current run of this daemon, and received since the last
 *   silence.
 * - A group with `isShared` is a clone instance, which may run on both nodes at once.
 * - `hostReady` means that the agent host, the separate process that runs resource agents, is connected.
 */

import { type CrmConfiguration, isUnmanagedIn } from '../../config/crm-configuration.ts';
import { factsFor, peerStatementOf } from '../ownership/facts.ts';
import { evidenceForFound } from '../ownership/gate.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { isFoundRunning } from '../ownership/report-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { traitsOf } from '../traits.ts';
import type { GroupState } from './group-state.ts';
import { isKeptAfterRemoval, isUnmanaged, staysRunning } from './maintenance.ts';
import { checkAllNow } from './monitor.ts';
import { startProbe } from './probe.ts';
import { isReloading } from './reload-parameters.ts';
import { peerCopyOf } from './second-copy.ts';

/**
 * Probes a running or stopped group. The `entries` tell the probe what is believed to run. A resource is `proven` if
 * its agent's "stopped" can be trusted, for example because it has reported "running" before. In any other state, or if
 * a probe is open already, nothing is done.
 */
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
  // A resource that the probe finds running, and that may stay here, is then adopted without a start. This holds even
  // if the CIB has just made it managed again.
  const wasUnmanaged = true;
  startProbe(state, group, entries, wasUnmanaged);
}

/**
 * Probes each resource that was unmanaged in the configuration `before` and is managed in the current one, before the
 * scheduler may act on it.
 */
export function reprobeManagedAgain(state: NodeState, before: CrmConfiguration | undefined): void {
  if (before === undefined) return;
  for (const group of state.groups) {
    // A removed resource is not managed again, and neither is one that `pairbeat unmanage` still covers.
    if (group.wanted === undefined || group.unmanaged !== undefined) continue;
    if (!isUnmanagedIn(before, group.key) || isUnmanaged(state, group)) continue;
    // Keeping a probed resource needs the gate's permission, which may be refused while the peer is absent. So only its
    // monitor runs then.
    if (group.ownership === 'running' && state.peer.presence !== 'up') checkAllNow(state, group);
    else reprobe(state, group);
  }
}

/**
 * Probes a running unmanaged resource that the peer's probe has found running too (its result is `address` for an IP
 * address, or `service` for anything else), since it may have been moved there manually.
 */
export function reprobeFoundByPeer(state: NodeState, group: GroupState): void {
  if (group.ownership !== 'running' || group.isShared || state.peer.presence !== 'up' || !state.peer.fresh) return;
  const theirs = peerCopyOf(state, group);
  const isFound = theirs?.ownership === 'unknown' && isFoundRunning(theirs.probeResult);
  if (isFound && state.hostReady && staysRunning(state, group)) reprobe(state, group);
}

/** Probes a group after a cleanup or a refresh. Where a probe could disturb a running group, its monitors run instead. */
export function probeAfterCleanup(state: NodeState, group: GroupState): void {
  if (group.ownership === 'running') {
    if (staysIfFound(state, group)) reprobe(state, group);
    else checkAllNow(state, group);
  } else if (group.ownership === 'stopped' && isSteadyAtPeer(state, group)) startProbe(state, group, []);
}

/** Returns whether a running group would be adopted at once if a probe found it running. */
function staysIfFound(state: NodeState, group: GroupState): boolean {
  if (!traitsOf(state).probesOnCleanup(state) || stageOf(state) !== 'member' || !state.hostReady) return false;
  // A removed resource has no monitor, so only a probe can show that it was stopped by hand.
  if (isKeptAfterRemoval(state, group) && group.unmanaged === undefined) return true;
  if (group.wanted === undefined || group.unmanaged !== undefined || isReloading(group)) return false;
  // A promotable instance and its role depend on each other's state, and their monitors tell the role too.
  const isPromotable = state.groups.some(({ configuration }) => configuration.roleOf === group.key);
  if (isPromotable || group.configuration.roleOf !== undefined) return false;
  // The peer has received the same cleanup. The gate refuses only until its probe has ended.
  if (state.peer.presence === 'up' && peerStatementOf(state, group)?.probeResult === 'probing') return true;
  const peerReadsReports = true;
  return evidenceForFound({ ...factsFor(state, group), ownState: 'unknown' }, peerReadsReports).ok;
}

/**
 * Returns whether the peer leaves a stopped group alone for the time of a probe. A migration, for example, needs it
 * `stopped` here. In haresources mode a script's status is too unreliable to be set against a peer that runs the group.
 */
function isSteadyAtPeer(state: NodeState, group: GroupState): boolean {
  const theirs = peerStatementOf(state, group);
  if (theirs === undefined || !isHeld(theirs.ownership)) return true;
  return traitsOf(state).probesOnCleanup(state) && (theirs.ownership === 'running' || theirs.probeResult !== undefined);
}
