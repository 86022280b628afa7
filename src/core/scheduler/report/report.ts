/**
 * The result of a simulation as plain data. `pairbeat simulate --json` prints it, so the field names are fixed. The
 * tests convert the output of Pacemaker's `crm_simulate` to the same form, in order to compare the two schedulers.
 */

export interface SimulationReport {
  /** The state of each node before the transition: `online` or `offline`, followed by flags, as in `online+standby`. */
  nodesBefore: Record<string, string>;
  /** The same after the transition. */
  nodes: Record<string, string>;
  actions: ActionEntry[];
  /** The resources before the transition. */
  current: ResourceTable;
  /** The resources after the transition. */
  revised: ResourceTable;
  /** The actions, in an order in which they can be executed. */
  transition: TransitionEntry[];
}

/** One line of the transition summary: what happens to one instance, or to a node (`fence`, with `op` and `node`). */
export interface ActionEntry {
  /** One of start, stop, move, migrate, restart, recover, reload, promote, demote, re-promote and fence. */
  action: string;
  op?: string;
  node?: string;
  /** The configured name. For an anonymous clone, only `instance` has the instance number. */
  resource?: string;
  instance?: string;
  from?: string | null;
  to?: string | null;
  /** The roles are given only for members of promotable clones. */
  fromRole?: string;
  toRole?: string;
  reason?: string;
  /** The action is needed, but cannot be executed. */
  blocked?: boolean;
}

export interface ResourceTable {
  /** The role on each node where a resource is active, by configured name. A stopped resource has no nodes. */
  resources: Record<string, Record<string, string>>;
  /** The flags of each resource: failed, blocked, unmanaged or orphan. */
  flags: Record<string, string[]>;
}

export type TransitionEntry =
  | { pseudo: string }
  | {
      op: string;
      resource?: string;
      instance?: string;
      node?: string;
      /** The interval of a recurring operation, in milliseconds. */
      interval?: number;
      /** The fencing action: `off`, `reboot`, or `on` for unfencing. */
      how?: string;
    };
