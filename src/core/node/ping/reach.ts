/**
 * Connects the ping nodes (ping-nodes.ts) to the node machine: it emits the pings, reports status changes, and compares
 * this node's reach, the number of live ping nodes, with the peer's. A Pairbeat peer includes its count in every
 * report. A Heartbeat 3 peer sends ipfail messages (ipfail-messages.ts).
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. A report holds the group
 * states that a node sends in every keepalive; the peer's is `fresh` if it was written for the current run of this
 * daemon.
 */
import type { NodeEvent } from '../events.ts';
import { unpublished } from '../ownership/ownership-record.ts';
import type { PingReport } from '../ownership/report-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { reportPingChange } from './ping-events.ts';
import {
  beginAsking,
  createPingNodes,
  livePingNodes,
  type PingChange,
  pingAnswered,
  stepPingNodes,
} from './ping-nodes.ts';
import type { ReachOptions } from './reach-state.ts';

/** Sends the first pings. Called when the daemon starts. */
export function beginReach(state: NodeState): void {
  beginAsking(state.reach.nodes, state.nowUs);
  askPingNodes(state);
}

/** Applies a reload. Unchanged ping nodes keep their state, and new ones are pinged from now on. */
export function changePingNodes(state: NodeState, { pingNodes }: ReachOptions): void {
  const { nodes } = state.reach;
  const known = new Map(nodes.map((node) => [JSON.stringify(node.options), node]));
  const wanted = createPingNodes(pingNodes).map((node) => known.get(JSON.stringify(node.options)) ?? node);
  // `begun`: pinging has already started, so new ping nodes must be started here. Without a former ping node to show
  // that, it is assumed once this node has finished joining the cluster.
  const begun = nodes.length === 0 ? stageOf(state) !== 'joining' : nodes.some((node) => node.nextAskUs !== undefined);
  if (begun)
    beginAsking(
      wanted.filter((node) => !nodes.includes(node)),
      state.nowUs,
    );
  nodes.splice(0, nodes.length, ...wanted, ...nodes.filter(({ options }) => options.device !== undefined));
}

/** Sends the pings that are due and detects dead ping nodes. Called in every step. */
export function askPingNodes(state: NodeState): void {
  const { nodes } = state.reach;
  if (nodes.length === 0) return;
  const { ask, changes } = stepPingNodes(nodes, state.nowUs);
  if (ask.length > 0) state.effects.push({ type: 'ping', targets: ask });
  reportChanges(state, changes);
}

export function pingNodeAnswered(state: NodeState, event: Extract<NodeEvent, { type: 'pingAnswer' }>): void {
  reportChanges(state, pingAnswered(state.reach.nodes, event.address, state.nowUs));
}

/**
 * Returns the counts for the report, or `undefined` if ha.cf has no ping node. `listed` marks those of ha.cf, and
 * `disputed` is the count that `freezeReach` has frozen.
 */
export function reachReport({ reach }: NodeState): PingReport | undefined {
  if (!reach.nodes.some((node) => node.options.listed)) return undefined;
  const live = livePingNodes(reach.nodes);
  return reach.disputed === undefined ? { live } : { live, disputed: reach.disputed };
}

/**
 * Returns the number of ping nodes that the peer reaches, or `undefined` without current information. That includes a
 * peer that does not receive our packets (`notReceivingSinceUs`).
 */
export function peerReach({ peer, reach }: NodeState): number | undefined {
  if (peer.presence !== 'up' || peer.notReceivingSinceUs !== undefined) return undefined;
  if (peer.product === 'heartbeat') return reach.heartbeat3Count;
  return peer.fresh ? peer.report?.pings?.live : undefined;
}

/**
 * Freezes this node's count while a split brain is resolved, so that both nodes compare the same numbers. It takes
 * effect once the peer has acknowledged it.
 */
export function freezeReach({ reach }: NodeState): void {
  if (reach.disputed !== undefined) return;
  reach.disputed = livePingNodes(reach.nodes);
  // This placeholder becomes the version of the next report. The peer's `ack` must reach that version.
  reach.disputedAtVersion = unpublished;
}

/** Discards the frozen count. Called when no group is held by both nodes any more. */
export function thawReach({ reach }: NodeState): void {
  reach.disputed = undefined;
  reach.disputedAtVersion = 0;
}

/**
 * Returns which node reached more ping nodes when the split brain was detected. It is `undecided` until both frozen
 * counts have been exchanged, and `nobody` if they are equal or a node has no ping nodes.
 */
export function betterReach(state: NodeState): 'ours' | 'theirs' | 'nobody' | 'undecided' {
  const { reach, peer } = state;
  const theirs = peer.report?.pings;
  if (theirs === undefined || reachReport(state) === undefined) return 'nobody';
  if (reach.disputed === undefined || theirs.disputed === undefined) return 'undecided';
  if ((peer.report?.ack ?? 0) < reach.disputedAtVersion) return 'undecided';
  if (reach.disputed === theirs.disputed) return 'nobody';
  return reach.disputed > theirs.disputed ? 'ours' : 'theirs';
}

/** Logs each change. For a ping node of ha.cf, the administrator's event scripts are notified too. */
function reportChanges(state: NodeState, changes: readonly PingChange[]): void {
  for (const change of changes) reportPingChange(state, change);
}
