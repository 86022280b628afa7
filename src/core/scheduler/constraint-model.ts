/** Constraints as rows about two resources, or about one and the nodes: part of the facts. */
import type { Node, Resource, Role } from './model.ts';

/** One resource on the nodes that a constraint names; rules and patterns are worked out already. */
export interface Location {
  readonly id: string;
  readonly resource: Resource;
  /** Counts only for promotion. */
  readonly promotedOnly: boolean;
  readonly scores: ReadonlyMap<Node, number>;
  /** Whether it may be probed: `exclusive` only on the nodes named, `never` not on them. */
  readonly discovery: 'always' | 'never' | 'exclusive';
}

/** `dependent` wants to be where `primary` is (points above 0) or is not (below). Sets are pairs here. */
export interface Colocation {
  readonly id: string;
  readonly dependent: Resource;
  readonly primary: Resource;
  /** Counts only when the end has this role; undefined: any. */
  readonly dependentRole?: Role;
  readonly primaryRole?: Role;
  readonly score: number;
  /** Nodes with the same value of this attribute count as the same place. */
  readonly attribute: string;
  /** Whether the dependent has a say in where the primary goes. */
  readonly influence: boolean;
}

export type OrderedAction = 'start' | 'stop' | 'promote' | 'demote';

/** `then` after `first`. The reverse of a symmetrical order is a row of its own. */
export interface Order {
  readonly id: string;
  readonly first: readonly Resource[];
  /** Any of `first` is enough (require-all=false), or so many instances of a clone (clone-min). */
  readonly anyOf: boolean;
  /** The clone-min that counts, if any. */
  readonly cloneMin?: number;
  readonly firstAction: OrderedAction;
  readonly then: Resource;
  readonly thenAction: OrderedAction;
  /** optional: only if both happen; serialize: never at the same time, in any order. */
  readonly kind: 'mandatory' | 'optional' | 'serialize';
  /** The row is the reverse that a symmetrical constraint brings: stops in the opposite order. */
  readonly reverse: boolean;
}

export interface TicketDependency {
  readonly id: string;
  readonly ticket: string;
  readonly resource: Resource;
  readonly role?: Role;
  readonly granted: boolean;
  readonly standby: boolean;
  readonly onLoss: 'stop' | 'demote' | 'fence' | 'freeze';
}
