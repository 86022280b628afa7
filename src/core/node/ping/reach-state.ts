/**
 * The settings and state of ping nodes, as part of `NodeState`. A node's reach is the number of ping nodes (addresses
 * outside the cluster) that reply to it. ipfail moves resources to the node with the greater reach, and the reach also
 * helps to decide which node yields after a split brain.
 */

import type { Microseconds } from '../../base/types.ts';
import type { PingdConfiguration } from '../../config/configuration.ts';
import { createPingNodes, type PingNode, type PingNodeOptions } from './ping-nodes.ts';

/** The settings of ha.cf for ping nodes, ipfail and pingd. */
export interface ReachOptions {
  readonly pingNodes: readonly PingNodeOptions[];
  readonly ipfail: boolean;
  readonly pingd: readonly PingdConfiguration[];
}

/** The settings of a node without ping nodes, ipfail or pingd. */
export const noReach: ReachOptions = { pingNodes: [], ipfail: false, pingd: [] };

export interface ReachState {
  readonly nodes: PingNode[];
  /** Since when this node has reached fewer ping nodes than the peer. */
  lessSinceUs: Microseconds | undefined;
  /** Since when the peer has reached at least as many as this node. */
  peerEvenSinceUs: Microseconds | undefined;
  /** The earliest time for ipfail's next handover request. */
  askAgainUs: Microseconds;
  /** Groups moved here because the peer reached fewer ping nodes. They fail back once that ends. */
  fetched: boolean;
  /**
   * This node's count, frozen when the current split brain was detected so that both nodes compare the same numbers.
   * `disputedAtVersion` is the version of the first keepalive report that carried it; the count is used once the peer
   * has acknowledged that version.
   */
  disputed: number | undefined;
  disputedAtVersion: number;
  /** The count of a Heartbeat 3 peer, as its ipfail last sent it or implied it in a reply. */
  heartbeat3Count: number | undefined;
  /** The count last sent to the ipfail of a Heartbeat 3 peer. */
  heartbeat3CountSent: number | undefined;
}

export function createReach(options: ReachOptions): ReachState {
  return {
    nodes: createPingNodes(options.pingNodes),
    lessSinceUs: undefined,
    peerEvenSinceUs: undefined,
    askAgainUs: 0,
    fetched: false,
    disputed: undefined,
    disputedAtVersion: 0,
    heartbeat3Count: undefined,
    heartbeat3CountSent: undefined,
  };
}
