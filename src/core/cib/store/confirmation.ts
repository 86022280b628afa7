/**
 * The part of the configuration store that records which changes await `crm confirm`. Every later version inherits the
 * record, so either node can revert exactly those changes, also after a restart.
 */

import { failure, type Result, success } from '../../base/result.ts';
import { entriesOf, lostFiles, type StoredFiles } from './file-layout.ts';
import type { Candidate, StoreState } from './state.ts';
import { temporaryDigests } from './temporary.ts';
import { compareVersions, type Version, versionText } from './version.ts';
import {
  type Digest,
  sanitizeName,
  type UnconfirmedChange,
  unconfirmedChangesMax,
  type VersionEntry,
} from './version-file.ts';

export const rollbackTool = 'crm configure commit --confirm';
const failedPrefix = 'failed rollback: ';

/**
 * Returns the tool of the version that ends the wait without a change. The tool carries this fact because a coordinator
 * of any release stores it. A client cannot choose a name with a colon.
 */
export const failedRollbackTool = (version: Version): string => failedPrefix + versionText(version);

/** Returns the version that could not be rolled back, until `crm confirm` acknowledges that. */
export const failedRollbackOf = (entry: VersionEntry | undefined): string | undefined =>
  entry?.tool.startsWith(failedPrefix) ? entry.tool.slice(failedPrefix.length) : entry?.failedRollback;

/** Returns whether the cluster made this version by itself, to end the wait for a confirmation. */
export const isRollback = ({ tool, resolvesUnconfirmed }: Pick<Candidate, 'tool' | 'resolvesUnconfirmed'>): boolean =>
  resolvesUnconfirmed === true && (tool === rollbackTool || tool.startsWith(failedPrefix));

type ConfirmationFields = Pick<VersionEntry, 'unconfirmed' | 'resolvesUnconfirmed' | 'failedRollback'>;

/** Returns the fields that a version takes over from its parent. */
export function inheritedConfirmation(files: StoredFiles, parent: VersionEntry): ConfirmationFields {
  const [{ unconfirmed }, changes, failedRollback] = [
    parent,
    unconfirmedChanges(files, parent),
    failedRollbackOf(parent),
  ];
  return {
    ...(unconfirmed && { unconfirmed: { ...unconfirmed, ...(changes && { changes }) } }),
    ...(failedRollback === undefined ? {} : { failedRollback }),
  };
}

/** Returns the fields for a new version. `digestOf` is called only if it needs confirmation. */
export function confirmationFields(
  { files, current }: StoreState,
  candidate: Candidate,
  version: Version,
  digestOf: () => Digest,
): Result<ConfirmationFields> {
  const { confirmWithinMs: withinMs, resolvesUnconfirmed, who } = candidate;
  const inherited = current === undefined ? {} : inheritedConfirmation(files, current.entry);
  const { unconfirmed, ...failed } = inherited;
  if (resolvesUnconfirmed === true) return success({ resolvesUnconfirmed, ...(isRollback(candidate) ? failed : {}) });
  if (withinMs === undefined || current === undefined) return success(inherited);
  const { entry } = current;
  const earlier = unconfirmed ?? { before: entry.digest, beforeVersion: entry.version, changes: [] };
  const changes = withChange(earlier.changes, { from: entry.digest, to: digestOf() });
  if (changes === undefined) return failure('configuration-confirm-first');
  return success({ ...failed, unconfirmed: { ...earlier, changes, version, withinMs, who: sanitizeName(who) } });
}

type Changes = readonly UnconfirmedChange[] | undefined;

/** Returns undefined if the earlier changes are unknown, or too many. */
function withChange(earlier: Changes, { from, to }: UnconfirmedChange): Changes {
  if (earlier === undefined) return undefined;
  const last = earlier.at(-1);
  if (last?.to === from) return earlier.with(-1, { from: last.from, to });
  return earlier.length < unconfirmedChangesMax ? [...earlier, { from, to }] : undefined;
}

/**
 * Returns the changes that a rollback reverts. For a version of an earlier release they are looked up in the history,
 * and are undefined if this node lacks a part of that.
 */
export function unconfirmedChanges(files: StoredFiles, entry: VersionEntry): Changes {
  const { unconfirmed } = entry;
  if (unconfirmed === undefined) return [];
  if (unconfirmed.changes !== undefined) return unconfirmed.changes;
  const older = entriesOf(files, () => true).filter(({ version }) => compareVersions(version, entry.version) < 0);
  const last = [entry, ...older].find(({ version }) => compareVersions(version, unconfirmed.version) === 0);
  if (last === undefined) return undefined;
  const parent = older.find(({ digest }) => digest === last.parent);
  const earlier = last.parent === unconfirmed.before ? [] : parent && unconfirmedChanges(files, parent);
  return withChange(earlier, { from: last.parent, to: last.digest });
}

/** Returns the other versions that a node must keep in order to roll this one back. */
export function rollbackDigests(files: StoredFiles, entry: VersionEntry): Digest[] {
  const before = entry.unconfirmed === undefined ? [] : [entry.unconfirmed.before];
  const ends = (unconfirmedChanges(files, entry) ?? []).flatMap(({ from, to }) => [from, to]);
  const needed = [...new Set([...before, ...ends, ...temporaryDigests(entry)])];
  // Copies go into the `lost` files, which also need room for the loser of a divergence, and one file to replace.
  return needed.filter((digest) => digest !== entry.digest).slice(0, lostFiles.length - 2);
}
