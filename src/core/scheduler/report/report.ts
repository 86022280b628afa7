/**
 * What the policy answers about a CIB, as plain data: the form of `pairbeat simulate --json`, in which different schedulers
 * can be compared too.
 */

export interface SimulationReport {
  /** By node: `online` or `offline`, then what else is true of it: `online+standby`. */
  nodesBefore: Record<string, string>;
  nodes: Record<string, string>;
  actions: ActionEntry[];
  current: ResourceTable;
  /** As it would be when all is done. */
  revised: ResourceTable;
  /** In an order in which it can be done. */
  transition: TransitionEntry[];
}

/** What becomes of one instance, or of a node (`fence`, with `op` and `node`). */
export interface ActionEntry {
  /** start, stop, move, migrate, restart, recover, reload, promote, demote, re-promote; fence */
  action: string;
  op?: string;
  node?: string;
  /** The configured name; an instance of an anonymous clone has its number in `instance` only. */
  resource?: string;
  instance?: string;
  from?: string | null;
  to?: string | null;
  /** Of members of promotable clones only. */
  fromRole?: string;
  toRole?: string;
  reason?: string;
  /** It would be done if something did not stand in its way. */
  blocked?: boolean;
}

export interface ResourceTable {
  /** By configured name: the role on each node where it is active; nothing for what is stopped. */
  resources: Record<string, Record<string, string>>;
  /** failed, blocked, unmanaged, orphan */
  flags: Record<string, string[]>;
}

export type TransitionEntry =
  | { pseudo: string }
  | {
      op: string;
      resource?: string;
      instance?: string;
      node?: string;
      /** Milliseconds, of recurring operations. */
      interval?: number;
      /** `off` or `reboot`, of fencing. */
      how?: string;
    };
