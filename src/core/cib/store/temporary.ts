/**
 * The part of the configuration store that records temporary changes. Every later version inherits the record, so either
 * node can revert such a change if its command does not survive to do that.
 */
import { failure, type Result, success } from '../../base/result.ts';
import {
  type Digest,
  fitInEntry,
  type TemporaryChange,
  type TemporaryStep,
  temporaryChangesMax,
  type VersionEntry,
} from './version-file.ts';

/** The tool of a version in which the cluster reverts such changes. A client cannot choose a name with a colon. */
export const abandonedChangeTool = 'rollback: unfinished command';

type TemporaryFields = Pick<VersionEntry, 'temporary'>;

/** Returns the record for a new version. `digestOf` is called only if it begins a temporary change. */
export function temporaryFields(
  parent: Pick<VersionEntry, 'digest' | 'temporary'> | undefined,
  step: TemporaryStep | undefined,
  node: string,
  digestOf: () => Digest,
): Result<TemporaryFields> {
  const open = (parent?.temporary ?? [])
    .filter((change) => !isEndedBy(step, change))
    .map((change) => withKept(step, change));
  if (!fitInEntry(open.flatMap(({ kept = [] }) => kept))) return failure('temporary-change-crowded');
  if (parent !== undefined && step !== undefined && 'begins' in step)
    open.push({ id: step.begins, node, from: parent.digest, to: digestOf() });
  if (open.length > temporaryChangesMax) return failure('configuration-busy', { waiting: temporaryChangesMax });
  return success(open.length === 0 ? {} : { temporary: open });
}

function withKept(step: TemporaryStep | undefined, change: TemporaryChange): TemporaryChange {
  const { kept = [] } = change;
  const added = step !== undefined && 'keeps' in step ? step.keeps.filter((id) => !kept.includes(id)) : [];
  return added.length === 0 ? change : { ...change, kept: [...kept, ...new Set(added)] };
}

export const isAlteredBy = (step: TemporaryStep | undefined, change: TemporaryChange): boolean =>
  isEndedBy(step, change) || withKept(step, change) !== change;

const isEndedBy = (step: TemporaryStep | undefined, { id }: TemporaryChange): boolean =>
  step !== undefined && 'ends' in step && step.ends.includes(id);

/** Returns the other versions that a node needs in order to revert the temporary changes in this one. */
export const temporaryDigests = ({ temporary = [], digest }: VersionEntry): Digest[] =>
  temporary.flatMap(({ from, to }) => [from, to]).filter((needed) => needed !== digest);
