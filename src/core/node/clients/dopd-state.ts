/**
 * The state of the built-in dopd (dopd.ts), as part of `NodeState`: the requests to mark a DRBD resource as outdated
 * that this node has sent to the peer, and those that it is running for the peer.
 */
import type { Microseconds } from '../../base/types.ts';

export interface DopdState {
  nextId: number;
  /** Requests of local commands that await the peer's reply. */
  readonly asked: OutdateQuestion[];
  /** The DRBD resources that the agent host is outdating for the peer, by operation ID. */
  readonly running: Map<number, string>;
}

export interface OutdateQuestion {
  readonly resource: string;
  readonly requestId: number;
  readonly askedUs: Microseconds;
  readonly dueUs: Microseconds;
}

export const createDopd = (): DopdState => ({ nextId: 1, asked: [], running: new Map() });
