/** Computes the document that results from reverting the unconfirmed commits or temporary changes in a version. */
import { failure, type Result, success } from '../core/base/result.ts';
import { checkNoNewMasks } from '../core/cib/masked-secrets.ts';
import type { Cib } from '../core/cib/model.ts';
import { type CibChange, haveSameConfiguration, revertChanges } from '../core/cib/revert/revert-changes.ts';
import { documentText } from '../core/cib/store/commit.ts';
import { unconfirmedChanges } from '../core/cib/store/confirmation.ts';
import type { LoadedVersion } from '../core/cib/store/load.ts';
import { versionText } from '../core/cib/store/version.ts';
import type { Digest, UnconfirmedChange } from '../core/cib/store/version-file.ts';
import { parseCib } from '../core/cib/xml.ts';
import type { ConfigurationStore } from '../io/files/configuration-store.ts';
import { committedText, readDocument } from './configuration-file.ts';

export interface Rollback {
  readonly document: string;
  /** Later commits have already reverted everything. */
  readonly changesNothing: boolean;
}

export async function rollbackOf(
  store: Pick<ConfigurationStore, 'state' | 'read'>,
  active: LoadedVersion,
): Promise<Result<Rollback>> {
  const recorded = unconfirmedChanges(store.state.files, active.entry);
  if (recorded === undefined)
    return failure('configuration-version-unknown', { version: versionText(active.entry.unconfirmed?.version) });
  return withoutChanges(store, active, recorded);
}

type Store = Pick<ConfigurationStore, 'state' | 'read'>;
type RecordedChange = UnconfirmedChange & Pick<CibChange, 'kept'>;

async function cibOf(store: Store, active: LoadedVersion, digest: Digest): Promise<Result<Cib>> {
  // A node that cannot write has the peer's versions only in memory.
  const held = [active, ...(store.state.unwritten?.versionsToKeep ?? [])].find(({ entry }) => entry.digest === digest);
  const file = held === undefined ? await store.read(digest) : success(held);
  const parsed = file.ok ? parseCib(new TextDecoder().decode(file.value.document)) : file;
  return parsed.ok ? success(parsed.value.cib) : parsed;
}

export async function loadChange(
  store: Store,
  active: LoadedVersion,
  { from, to, kept = [] }: RecordedChange,
): Promise<Result<CibChange>> {
  const [before, after] = [await cibOf(store, active, from), await cibOf(store, active, to)];
  if (!before.ok) return before;
  return after.ok ? success({ before: before.value, after: after.value, kept }) : after;
}

/** Reverts the recorded changes, which are oldest first, and keeps all others. */
export async function withoutChanges(
  store: Store,
  active: LoadedVersion,
  recorded: readonly RecordedChange[],
): Promise<Result<Rollback>> {
  const changes: CibChange[] = [];
  for (const record of recorded) {
    const change = await loadChange(store, active, record);
    if (!change.ok) return change;
    changes.push(change.value);
  }
  const current = await cibOf(store, active, active.entry.digest);
  if (!current.ok) return current;
  const reverted = revertChanges(current.value, changes);
  if (!reverted.ok) return reverted;
  const document = committedText(changes.reduceRight(withFormerSchema, reverted.value));
  const runnable = readDocument(document);
  const checked = runnable.ok ? checkNoNewMasks(document, () => documentText(active)) : runnable;
  return checked.ok
    ? success({ document, changesNothing: haveSameConfiguration(reverted.value, current.value) })
    : checked;
}

/** An option that a schema upgrade has converted has its effect only under the former schema. */
function withFormerSchema(cib: Cib, { before, after }: CibChange): Cib {
  const [former, written, now] = [before, after, cib].map(({ attributes }) => attributes['validate-with']);
  return former === undefined || now !== written
    ? cib
    : { ...cib, attributes: { ...cib.attributes, 'validate-with': former } };
}
