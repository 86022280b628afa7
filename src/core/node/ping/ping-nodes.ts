/**
 * Tracks the liveness of ping nodes: addresses outside the cluster, such as routers, that show whether this node still
 * has connectivity. reach.ts calls these functions from the daemon's state machine, and has the pings sent.
 *
 * Each ping node is pinged once per interval. A reply from any of its addresses keeps it alive, and it is dead after
 * `deadUs` without one. Time in which this node was stalled and sent no pings does not count.
 */

import { compareText, type Microseconds } from '../../base/types.ts';
import type { PingTarget } from '../../config/configuration.ts';

/** The values of `cl_status nodestatus`. `init`: there has been no reply yet, and `deadUs` has not passed. */
export type PingStatus = 'init' | 'ping' | 'dead';

export interface PingNodeOptions {
  readonly name: string;
  readonly kind: 'ping' | 'ping_group';
  readonly targets: readonly PingTarget[];
  readonly intervalUs: Microseconds;
  readonly deadUs: Microseconds;
  /**
   * True for a ping node of ha.cf, which is listed among the nodes. False for a host that only pingd watches, which
   * turns the number of replying hosts into a node attribute for constraints.
   */
  readonly listed: boolean;
  /** Set if this is not configured, but checks the service network on that device (service-network.ts). */
  readonly device?: string;
}

export interface PingNode {
  readonly options: PingNodeOptions;
  status: PingStatus;
  /** The time of the last reply, or of the first ping. */
  heardUs: Microseconds;
  /** Whether `heardUs` is the time of a reply. */
  answered: boolean;
  /** The time of the next ping. Undefined until `beginAsking`. */
  nextAskUs: Microseconds | undefined;
}

export interface PingChange {
  readonly node: PingNode;
  readonly former: PingStatus;
}

export interface PingStep {
  /** The addresses to ping, sorted and without duplicates. */
  readonly ask: readonly PingTarget[];
  readonly changes: readonly PingChange[];
}

export function createPingNodes(options: readonly PingNodeOptions[]): PingNode[] {
  return options.map((node) => ({ options: node, status: 'init', heardUs: 0, answered: false, nextAskUs: undefined }));
}

/** Starts pinging the nodes. */
export function beginAsking(nodes: readonly PingNode[], nowUs: Microseconds): void {
  for (const node of nodes) {
    node.nextAskUs = nowUs;
    node.heardUs = nowUs;
  }
}

/** Returns when `stepPingNodes` must run next, or undefined if there is nothing to ping. */
export function pingDeadline(nodes: readonly PingNode[]): Microseconds | undefined {
  let first: Microseconds | undefined;
  for (const { nextAskUs, status, heardUs, options } of nodes) {
    if (nextAskUs === undefined) continue;
    const next = status === 'dead' ? nextAskUs : Math.min(nextAskUs, heardUs + options.deadUs);
    if (first === undefined || next < first) first = next;
  }
  return first;
}

/** Returns the addresses to ping now, and marks ping nodes that have been silent for too long as dead. */
export function stepPingNodes(nodes: readonly PingNode[], nowUs: Microseconds): PingStep {
  const ask = new Map<string, PingTarget>();
  const changes: PingChange[] = [];
  for (const node of nodes) {
    if (node.nextAskUs === undefined) continue;
    const lateUs = nowUs - node.nextAskUs;
    const { intervalUs, deadUs, targets } = node.options;
    // A ping that is overdue by more than an interval shows that this daemon was stalled.
    if (lateUs > intervalUs) node.heardUs = heardAfterPause(node, nowUs, lateUs);
    if (lateUs >= 0) {
      for (const target of targets) ask.set(target.address, target);
      // After a stall the schedule starts afresh, so that the missed pings are not sent in a burst.
      node.nextAskUs = lateUs > intervalUs ? nowUs + intervalUs : node.nextAskUs + intervalUs;
    }
    if (node.status !== 'dead' && nowUs - node.heardUs >= deadUs) changes.push(become(node, 'dead'));
  }
  return { ask: [...ask.values()].sort((left, right) => compareText(left.address, right.address)), changes };
}

/**
 * Moves the last reply forward after a stall, during which no pings were sent and replies may have queued up. A ping
 * node gets at least one interval to reply.
 */
function heardAfterPause({ heardUs, options }: PingNode, nowUs: Microseconds, lateUs: Microseconds): Microseconds {
  const { deadUs, intervalUs } = options;
  return Math.min(nowUs, Math.max(heardUs + lateUs, nowUs - deadUs + intervalUs));
}

/** Notes a reply to one of this node's pings, and returns the status changes. */
export function pingAnswered(nodes: readonly PingNode[], address: string, nowUs: Microseconds): PingChange[] {
  const changes: PingChange[] = [];
  for (const node of nodes) {
    if (!node.options.targets.some((target) => target.address === address)) continue;
    node.heardUs = nowUs;
    node.answered = true;
    if (node.status !== 'ping') changes.push(become(node, 'ping'));
  }
  return changes;
}

/** Returns the number of live ping nodes of ha.cf, which the two nodes compare. */
export function livePingNodes(nodes: readonly PingNode[]): number {
  let live = 0;
  for (const { options, status } of nodes) if (options.listed && status === 'ping') live++;
  return live;
}

function become(node: PingNode, status: PingStatus): PingChange {
  const former = node.status;
  node.status = status;
  return { node, former };
}
