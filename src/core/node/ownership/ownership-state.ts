/**
 * The ownership states of a resource group on one node. Every keepalive reports the state of each group to the peer,
 * and the ownership gate (gate.ts) decides from both nodes' states whether a start is safe. A report carries the
 * current state and not a change, so a lost message loses nothing: the next keepalive repeats it.
 * docs/internals/safety.md has the safety argument.
 *
 * A group is a line of haresources, or one resource or Promoted role in crm mode.
 */

export const ownershipStates = [
  /**
   * The group does not run here. This state alone does not permit the peer to start a group that this node owns
   * (haresources names this node for it, or this node runs the plan in crm mode).
   */
  'stopped',
  /**
   * The peer may start the group. This node does not start it again until the peer has acknowledged that the offer is
   * withdrawn.
   */
  'offered',
  /**
   * A start failed here and everything was stopped cleanly. This counts as an offer until a cleanup clears the failure.
   */
  'startFailed',
  'starting',
  'running',
  'stopping',
  /** A stop failed, so the group may still run. S9 (a failed stop blocks every start) applies. */
  'stopFailed',
  /** The group may run: it is being probed, or the result of an operation was lost. */
  'unknown',
  /**
   * A live migration to the peer is announced or under way. From now on the peer either runs or stops whatever part of
   * the resource arrives there, even if the migration fails.
   */
  'migrating',
  /**
   * `migrate_to` has succeeded. This state permits the peer to run `migrate_from`, after which the group is stopped
   * here.
   */
  'migrated',
] as const;

export type OwnershipState = (typeof ownershipStates)[number];

const heldStates: ReadonlySet<OwnershipState> = new Set([
  'starting',
  'running',
  'stopping',
  'stopFailed',
  'unknown',
  'migrating',
  'migrated',
]);
const offeringStates: ReadonlySet<OwnershipState> = new Set(['offered', 'startFailed']);

/** Returns whether a node in this state holds the group, which means that the group runs there or may run there. */
export const isHeld = (ownership: OwnershipState): boolean => heldStates.has(ownership);

/** Returns whether a node in this state permits the other node to start the group. */
export const isOffered = (ownership: OwnershipState): boolean => offeringStates.has(ownership);

/** Returns whether a node in this state is the source of a live migration. */
export const isMigrating = (ownership: OwnershipState | undefined): boolean =>
  ownership === 'migrating' || ownership === 'migrated';

/** Returns whether the group is being started or stopped, or waits for a probe or a stop to settle its state. */
export const isInTransition = (ownership: OwnershipState): boolean =>
  ownership === 'starting' || ownership === 'stopping' || ownership === 'unknown';
