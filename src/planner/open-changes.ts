/**
 * Lists the temporary changes that have not ended. The active version records them, unless a peer of release 1.0.0 or
 * older creates the versions. The planner then remembers those of its own node.
 */
import { activeVersion, type Candidate, type Committed, type StoreState } from '../core/cib/store/state.ts';
import { abandonedChangeTool, temporaryFields } from '../core/cib/store/temporary.ts';
import type { TemporaryChange, VersionEntry } from '../core/cib/store/version-file.ts';

export class OpenChanges {
  #unrecorded: readonly TemporaryChange[] = [];
  #active: VersionEntry | undefined;

  /** Oldest first. */
  list(state: StoreState): readonly TemporaryChange[] {
    return [...this.#unrecorded, ...recordedIn(state)];
  }

  /**
   * Call this whenever a version becomes active. A change ends only with a commit of its own node (`noteCommit`) or with
   * the cluster's revert. If another successor lacks the record, an old coordinator has dropped it.
   */
  noteVersion(state: StoreState): void {
    const [former, active] = [this.#active, activeVersion(state)?.entry];
    this.#active = active;
    if (former === undefined || active?.parent !== former.digest || active.tool === abandonedChangeTool) return;
    const listed = this.list(state).map(({ id }) => id);
    const dropped = (former.temporary ?? []).filter(
      ({ id, node }) => node === state.options.node && !listed.includes(id),
    );
    this.#unrecorded = [...this.#unrecorded, ...dropped];
  }

  /** Call this for each successful commit that was requested on this node. */
  noteCommit(state: StoreState, { parent, temporaryStep }: Candidate, { digest }: Committed): void {
    const before = { digest: parent, temporary: this.#unrecorded };
    const after = temporaryFields(before, temporaryStep, state.options.node, () => digest);
    if (!after.ok) return;
    const recorded = recordedIn(state).map(({ id }) => id);
    this.#unrecorded = (after.value.temporary ?? []).filter(
      ({ id, from, to }) => from !== to && !recorded.includes(id),
    );
  }
}

const recordedIn = (state: StoreState): readonly TemporaryChange[] => activeVersion(state)?.entry.temporary ?? [];
