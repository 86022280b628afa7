/**
 * What the planner tells the daemon for the status alone, in crm mode. The outline follows from the configuration. The
 * outlook is the scheduler's opinion on the present state and on the loss of each node. Neither reaches the daemon's
 * core or its journal, so they never influence what runs where.
 *
 * Both list resources by key: the primitive's ID, with `:N` for an instance of a unique clone.
 */

export interface Outline {
  readonly resources: Readonly<Record<string, ResourceOutline>>;
  /** The nodes whose permanent attribute `standby` is on. */
  readonly standby: readonly string[];
  /** The configured resources that Pairbeat cannot run. */
  readonly leftOut: readonly { readonly resource: string; readonly why: string }[];
}

export interface ResourceOutline {
  readonly group?: string;
  readonly clone?: string;
  /** The highest role that `target-role` leaves it, also that of a resource on which it depends. */
  readonly wanted: 'stopped' | 'started' | 'promoted';
  /** `migration-threshold`, if it sets a limit. */
  readonly failureThreshold?: number;
  /** A failed monitor leads to something else than a restart. */
  readonly hasOtherOnFail?: true;
  /** The command that ends its own maintenance or `is-managed=false`, or that of its group or clone. */
  readonly commandToManage?: string;
}

/** Why a resource does not serve. `text` is a clause without a full stop. */
export interface Obstacle {
  readonly text: string;
  readonly advice?: string;
}

export interface Outlook {
  /** The nodes in standby for any reason, including `on-fail=standby`. */
  readonly standby: readonly string[];
  /** The resources that should serve and that the scheduler cannot make serve now. */
  readonly idle: Readonly<Record<string, Obstacle>>;
  /** By node name, the resources that would not serve after the loss of that node. */
  readonly lostWith: Readonly<Record<string, Readonly<Record<string, Obstacle>>>>;
  /** The resources that would move without the holds of the arbiter. It is absent if there is no hold. */
  readonly heldBack?: readonly string[];
  /** The time after which a date rule or a timeout may change the answer. */
  readonly recheckInMs?: number;
}
