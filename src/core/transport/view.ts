/**
 * A read-only summary of the transport's state: the peer, the links and the packet counters. The daemon builds
 * `pairbeat status` and `cl_status` replies from it. It changes nothing and is cheap enough for every request.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. A stall means that
 * the daemon did not run for longer than the deadtime. A status is a keepalive message.
 */
import type { Problem } from '../base/result.ts';
import type { LinkId, Microseconds, NodeName } from '../base/types.ts';
import type { CounterName } from './accounts-state.ts';
import { type PeerKeysView, peerKeysView } from './auth/peer-keys.ts';
import type { TransportState } from './state.ts';

export interface TransportView {
  readonly generation: number;
  /** The sequence number of the last message that this node sent. */
  readonly sequence: number;
  /** The daemon has stalled, and has not rejoined yet. */
  readonly paused: boolean;
  /** Grows whenever the peer or a link goes up or down. */
  readonly linkViewVersion: number;
  readonly peer: PeerView | undefined;
  readonly links: readonly LinkView[];
  readonly counters: Readonly<Partial<Record<CounterName, number>>>;
}

/** The logged problems with packets that can keep the nodes from connecting. The status shows them while they recur. */
const obstacleCodes: ReadonlySet<string> = new Set([
  ...['packet-refused', 'unknown-node', 'cloned-machine', 'peer-does-not-hear-us'],
  ...['peer-cannot-read-us', 'peer-generation-not-durable', 'replaced-host'],
]);

/**
 * Returns those problems that have occurred since `sinceUs`. `suppressed` counts the occurrences that the log's rate
 * limit left out.
 */
export function obstaclesSince({ accounts }: TransportState, sinceUs: Microseconds): Problem[] {
  return [...accounts.logged.values()]
    .filter(({ seenUs, problem }) => seenUs >= sinceUs && obstacleCodes.has(problem.code))
    .map(({ problem, suppressed }) => ({ ...problem, fields: { ...problem.fields, suppressed } }));
}

export interface PeerView {
  readonly node: NodeName;
  /** Empty until known. */
  readonly uuid: string;
  readonly generation: number;
  /** `never` means not since this node's incarnation began. `silent` means heard before, but not for a deadtime. */
  readonly heard: 'never' | 'up' | 'silent';
  /** The state that the peer last announced, such as `up` or `active`. */
  readonly status: string;
  readonly product: 'pairbeat' | 'heartbeat' | 'unknown';
  readonly deadtimeMs: number;
  readonly lastStatusUs: Microseconds | undefined;
  /**
   * The time of the last status that did not acknowledge our current incarnation (a one-way link). Such a peer is
   * alive, but does not hear this node. The field cannot be renamed, because journal files contain it.
   */
  readonly lastDeafStatusUs: Microseconds | undefined;
  /** The number of the peer's messages that were skipped and whose retransmission is still awaited. */
  readonly missingMessages: number;
  /**
   * Absent until a status of the peer has been accepted. It says which key the peer signs with, and which of its keys
   * match ours.
   */
  readonly keys?: PeerKeysView;
}

export interface LinkView {
  readonly link: LinkId;
  readonly up: boolean;
  readonly lastHeardUs: Microseconds | undefined;
}

export function transportView(state: TransportState): TransportView {
  const { generation, sequence, paused, linkViewVersion, peer, options, accounts } = state;
  const links = options.links.map((link): LinkView => {
    const known = peer?.links.get(link);
    // A time of 0 means that nothing has arrived on the link yet.
    return { link, up: known?.up ?? false, lastHeardUs: known?.lastHeardUs || undefined };
  });
  return {
    generation,
    sequence,
    paused,
    linkViewVersion,
    peer: viewPeer(state),
    links,
    counters: { ...accounts.counters },
  };
}

function viewPeer(state: TransportState): PeerView | undefined {
  const { peer, accounts } = state;
  if (peer === undefined) return undefined;
  const product = peer.accepted ? (peer.pairbeat ? 'pairbeat' : 'heartbeat') : 'unknown';
  const keys = peerKeysView(state);
  return {
    node: peer.name,
    uuid: peer.uuid ?? '',
    generation: peer.generation,
    heard: peer.heard,
    status: peer.status,
    product,
    deadtimeMs: peer.deadtimeMs,
    lastStatusUs: peer.accepted ? peer.lastStatusUs : undefined,
    lastDeafStatusUs: accounts.oneWayStatus.atUs,
    missingMessages: peer.window.missing.size,
    ...(keys === undefined ? {} : { keys }),
  };
}
