/** Words of the haresources manager that commands, records and the journal use too. */
/** Who has said so, and the wall clock in words: nothing is decided by it. */
export interface Unmanaged {
  readonly who: string;
  readonly at: string;
}

/** What the record on disk holds and a restarted daemon brings back. */
export interface UnmanagedGroup extends Unmanaged {
  readonly group: string;
}

export type StandbyScope = 'all' | 'local' | 'foreign';

/** A request to give groups to the peer. `requestId` is that of the operator's command, if one waits for the result. */
export interface StandbyRequest {
  readonly scope: StandbyScope;
  readonly requestId: number | undefined;
  readonly only: readonly string[] | undefined;
}
