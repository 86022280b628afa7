/** Attributes of both nodes, as plain data (attributes.ts, attribute-exchange.ts). */
import type { Microseconds } from '../../base/types.ts';

/** In crm mode its node is fenced: an order, which takes the rights of one. */
export const fencingAttribute = 'terminate';

export interface AttributeStore {
  /** What counts: for the policy, for reports, for both nodes. */
  readonly own: Map<string, string>;
  /** Changes that have not lasted long enough yet. */
  readonly pending: Map<string, PendingValue>;
  /** Only for those who ask for them by name: never part of the cluster's status. */
  readonly hidden: Map<string, string>;
  /** How long a change of the attribute waits unless its writer says otherwise. */
  readonly delaysUs: Map<string, Microseconds>;
  readonly outgoing: OutgoingChanges;
  /** As the peer last said. */
  peer: ReadonlyMap<string, string>;
  peerPending: ReadonlyMap<string, string | undefined>;
  peerHidden: ReadonlyMap<string, string>;
  /** How far the peer's changes are known here, and of which of its incarnations. */
  incoming: { readonly generation: number; readonly upTo: number };
}

/** How somebody wants an attribute to be. */
export interface AttributeChange {
  readonly name: string;
  /** Absent: it is to go. `value++` and `value+=5` count on from what is there. */
  readonly value?: string;
  /** How long the change waits; absent: as long as this attribute always does. */
  readonly delayMs?: number;
  /** From now on its changes wait as long as `delayMs` says. */
  readonly keepsDelay?: boolean;
  /** Only for those who ask for it by name. */
  readonly isHidden?: boolean;
}

/** `undefined`: it is to go. */
export interface PendingValue {
  value: string | undefined;
  readonly dueUs: Microseconds;
}

/** What the peer has been told. Changes are numbered from 1; it says up to which it has them. */
export interface OutgoingChanges {
  /** Whether the peer is a member, as tools were last told. */
  isPeerMember: boolean;
  isQuorate: boolean;
  lastChange: number;
  /** The number of the last change of each name; of one that is gone until the peer knows that. */
  readonly changes: Map<string, number>;
  /** The incarnation of the peer that `confirmed` is about. */
  generation: number;
  confirmed: number;
  /** Up to here it was said, and not yet confirmed. */
  sent: number;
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
