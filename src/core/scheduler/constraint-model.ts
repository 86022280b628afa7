/**
 * The constraints as the scheduler's later stages see them, as part of `ClusterState`. `cluster-state/constraints.ts`
 * has already expanded resource sets, tags and patterns and evaluated rules, so each constraint here refers directly to
 * resources and nodes.
 */
import type { Node, Resource, Role } from './model.ts';

/** The scores that one location constraint gives one resource. */
export interface Location {
  readonly id: string;
  readonly resource: Resource;
  /** The scores count only for the promoted role. */
  readonly promotedOnly: boolean;
  readonly scores: ReadonlyMap<Node, number>;
  /** `resource-discovery`: `exclusive` allows probes only on the nodes in `scores`, and `never` forbids them there. */
  readonly discovery: 'always' | 'never' | 'exclusive';
}

/** Places `dependent` with `primary` if the score is positive, or away from it if the score is negative. */
export interface Colocation {
  readonly id: string;
  readonly dependent: Resource;
  readonly primary: Resource;
  /** The roles to which the colocation is limited. Undefined means any role. */
  readonly dependentRole?: Role;
  readonly primaryRole?: Role;
  readonly score: number;
  /** `node-attribute`: nodes with the same value of this attribute count as one location. */
  readonly attribute: string;
  /** Whether the dependent's scores affect a primary that is already running. */
  readonly influence: boolean;
}

export type OrderedAction = 'start' | 'stop' | 'promote' | 'demote';

/**
 * Orders an action of `then` after an action of `first`. A symmetrical constraint gives two orders, the second with
 * `reverse` set.
 */
export interface Order {
  readonly id: string;
  readonly first: readonly Resource[];
  /** Any one of `first` is enough (`require-all=false`), or `cloneMin` instances of a clone are. */
  readonly anyOf: boolean;
  /** The `clone-min` of `first`, if it applies. */
  readonly cloneMin?: number;
  readonly firstAction: OrderedAction;
  readonly then: Resource;
  readonly thenAction: OrderedAction;
  /**
   * An `optional` or `serialize` order only sets the sequence if both actions happen. A `mandatory` one can also block
   * `then`.
   */
  readonly kind: 'mandatory' | 'optional' | 'serialize';
  /** This is the reverse half of a symmetrical constraint, which orders the opposite actions, such as the stops. */
  readonly reverse: boolean;
}

/** An `rsc_ticket` constraint for one resource, with the ticket's current state. `onLoss` is its `loss-policy`. */
export interface TicketDependency {
  readonly id: string;
  readonly ticket: string;
  readonly resource: Resource;
  readonly role?: Role;
  readonly granted: boolean;
  readonly standby: boolean;
  readonly onLoss: 'stop' | 'demote' | 'fence' | 'freeze';
}
