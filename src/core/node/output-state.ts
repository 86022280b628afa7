/**
 * Two parts of `NodeState` that remember the node's last output: what it has published to the peer and to hooks, and
 * what it has written to disk. The end of each step compares the present state with them, and sends or writes only what
 * has changed.
 *
 * A report holds the group states that a node sends in every keepalive. A step is the handling of one event.
 */
import type { Report } from './ownership/report-state.ts';

export interface LastPublished {
  /** The ownership report, without its version and acknowledgement. */
  report: Report | undefined;
  /** The same report as text, by which two reports are compared. */
  reportContent: string;
  /**
   * The digest of which resources each group has here. By it the peer notices that a reload has moved a resource to
   * another group.
   */
  listsDigest: string;
  /**
   * The version of the first report that carried `listsDigest`. Once the peer has acknowledged it, the peer knows the
   * current lists.
   */
  listsVersion: number;
  /** The version of the peer's report that this node has acknowledged. */
  ack: number;
  /** The keepalive field `pbdig`: the digest of this node's configuration, which the peer compares with its own. */
  configurationDigest: string;
  /**
   * The content of Heartbeat's `resource` message: whether this node holds its own groups, the peer's, both or none,
   * and whether that is stable.
   */
  heldClasses: string;
  /** This node's status, as Heartbeat names it: `up`, `active` or `dead`. */
  status: string;
  /**
   * The keepalive field `pbaddr`: this node's addresses for use when the heartbeat links fail. It is absent until this
   * node has advertised an address.
   */
  addresses?: string;
  /** The keepalive field `pbattr`: this node's transient attributes. */
  attributes: string;
  /**
   * The peer's status, as last reported to the hooks. It is `init` before the first report to them. Hooks are the
   * scripts that run on cluster events.
   */
  peerStatus: string;
}

export interface LastPersisted {
  /** The keys of the groups that were taken over without fencing, joined by spaces. `undefined` forces a new write. */
  takenUnfenced: string | undefined;
  /** The keys of the groups whose stop failed on the peer, in the same form. */
  stopFailedAtPeer: string | undefined;
  /** The keys of the groups that wait for their failback, joined by spaces. It is absent if there have been none. */
  awaitingFailback?: string;
  /** `unknown` follows a failed write. */
  standby?: boolean | 'unknown';
  /** The JSON record of the unmanaged groups. */
  unmanaged: string;
}

export function nothingPublished(): LastPublished {
  return {
    report: undefined,
    reportContent: '',
    listsDigest: '',
    listsVersion: 0,
    ack: 0,
    configurationDigest: '',
    heldClasses: '',
    status: '',
    attributes: '',
    peerStatus: 'init',
  };
}

export function nothingPersisted(): LastPersisted {
  return { takenUnfenced: '', stopFailedAtPeer: '', unmanaged: '{"unmanaged":[]}' };
}
