/**
 * The types for `pairbeat unmanage` and for standby requests. They are in a file of their own because the node's
 * events, the state files and the journal use them too.
 */
/** The user who made a group unmanaged, and the wall-clock time as text. Both are for display only. */
export interface Unmanaged {
  readonly who: string;
  readonly at: string;
}

/** An entry of unmanaged.json, from which a restarted daemon restores the flag. */
export interface UnmanagedGroup extends Unmanaged {
  readonly group: string;
}

/** The argument of `hb_standby`: all groups, those that haresources assigns to this node, or the peer's. */
export type StandbyScope = 'all' | 'local' | 'foreign';

/**
 * A request to give groups to the peer. `requestId` is that of the administrator's command, if one waits for the
 * result.
 */
export interface StandbyRequest {
  readonly scope: StandbyScope;
  readonly requestId: number | undefined;
  /** The names of the groups, if the request is narrowed to some of the scope. */
  readonly only: readonly string[] | undefined;
}
