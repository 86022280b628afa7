/**
 * The transient attributes of both nodes, as part of `NodeState`. attributes.ts changes them, and attribute-exchange.ts
 * replicates them. A dampened change is pending until it has lasted for its delay; only then does the scheduler see it.
 *
 * A generation is the increasing number of one run of a daemon.
 */
import type { Microseconds } from '../../base/types.ts';

/** In crm mode, setting this attribute fences the node. So it requires the same rights as a fencing order. */
export const fencingAttribute = 'terminate';

/**
 * Returns whether only root may set or delete this node attribute. Besides `terminate`, these are the ones by which the
 * scheduler learns the state of a node: `shutdown`, and all that begin with `#`. In the others, agents report which
 * copy of the data is current and whether a failover is safe.
 */
export const isRootAttribute = (name: string): boolean =>
  name === fencingAttribute ||
  name === 'shutdown' ||
  /^(#|pairbeat-(postgresql|replication|findings|complaint|backup-units)-)/.test(name);

/** Returns the resource whose promotion score this attribute is. The scheduler accepts any instance number. */
export const scoredResourceOf = (name: string): string | undefined => /^master-([^:]+)/.exec(name)?.[1];

export interface AttributeStore {
  /** This node's effective attributes, which the scheduler and the status use. */
  readonly own: Map<string, string>;
  /** Dampened changes whose delay has not passed yet. */
  readonly pending: Map<string, PendingValue>;
  /** Private attributes. They are returned only when queried by name, and never appear in the cluster status. */
  readonly hidden: Map<string, string>;
  /** The default dampening delay of each attribute. */
  readonly delaysUs: Map<string, Microseconds>;
  readonly outgoing: OutgoingChanges;
  /** The peer's attributes, as it last reported them. */
  peer: ReadonlyMap<string, string>;
  /** The peer's counterparts of `pending` and `hidden`. An `undefined` value is a pending deletion. */
  peerPending: ReadonlyMap<string, string | undefined>;
  peerHidden: ReadonlyMap<string, string>;
  /** The number of the last change received from the peer, and the peer generation that it belongs to. */
  incoming: { readonly generation: number; readonly upTo: number };
}

/** A requested change of an attribute. */
export interface AttributeChange {
  readonly name: string;
  /** If absent, the attribute is deleted. `value++` and `value+=5` increment the current value. */
  readonly value?: string;
  /** The dampening delay. If absent, the attribute's default delay applies. */
  readonly delayMs?: number;
  /** Makes `delayMs` the attribute's default delay. */
  readonly keepsDelay?: boolean;
  /** The former value returns after this time, unless the change is repeated. A change without a lifetime stays. */
  readonly lifetimeMs?: number;
  /** The change applies only if the present value still has a lifetime. */
  readonly endsLifetime?: boolean;
  /** Makes the attribute private: it is returned only when queried by name. */
  readonly isHidden?: boolean;
}

/** A dampened change. An `undefined` value is a deletion. */
export interface PendingValue {
  value: string | undefined;
  readonly dueUs: Microseconds;
}

/**
 * Tracks which changes the peer has received. Changes are numbered from 1, and the peer acknowledges the highest number
 * that it has.
 */
export interface OutgoingChanges {
  /**
   * Whether the peer is a member, as last published to local commands in the pseudo-attribute `#member`. It is kept so
   * that only a change is published.
   */
  isPeerMember: boolean;
  /** Whether this node has quorum, as last published in the pseudo-attribute `#quorum`. */
  isQuorate: boolean;
  lastChange: number;
  /**
   * The number of each attribute's last change. A deleted attribute stays until the peer has acknowledged the deletion.
   */
  readonly changes: Map<string, number>;
  /** The peer generation that `confirmed` refers to. */
  generation: number;
  /** The highest change number that the peer has acknowledged. */
  confirmed: number;
  /** The highest change number that has been sent. */
  sent: number;
  /**
   * How often the changes up to `sent` have been sent without an acknowledgement. The pause before the next repetition
   * grows with it.
   */
  attempts: number;
}

export const createAttributes = (): AttributeStore => ({
  own: new Map(),
  pending: new Map(),
  hidden: new Map(),
  delaysUs: new Map(),
  outgoing: {
    isPeerMember: false,
    isQuorate: false,
    lastChange: 0,
    changes: new Map(),
    generation: 0,
    confirmed: 0,
    sent: 0,
    attempts: 0,
  },
  peer: new Map(),
  peerPending: new Map(),
  peerHidden: new Map(),
  incoming: { generation: 0, upTo: 0 },
});
