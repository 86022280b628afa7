/** Deletes resources with everything that refers to them, and waits until neither node runs them. */
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { idsOf, removeById } from '../../../core/cib/edit.ts';
import { newId } from '../../../core/cib/ids.ts';
import type { Cib, Constraint, ResourceSet } from '../../../core/cib/model.ts';
import { descendantsOf, findDefinition, parentsOf, primitivesWithin } from '../../resources.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import type { TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { hostSteps } from './host-steps.ts';

const stopTimeoutMs = 300_000;

const namedBy = (constraint: Constraint): (string | undefined)[] => {
  if (constraint.kind === 'colocation') return [constraint.dependent, constraint.primary];
  return constraint.kind === 'order' ? [constraint.first, constraint.then] : [constraint.resource];
};

function remainderOf(constraint: Constraint, gone: ReadonlySet<string>, taken: Set<string>): Constraint[] {
  if (namedBy(constraint).some((id) => gone.has(id ?? ''))) return [];
  if (!constraint.sets.some(({ members }) => members.some((id) => gone.has(id)))) return [constraint];
  const runs: ResourceSet[][] = [[]];
  for (const set of constraint.sets) {
    const members = set.members.filter((id) => !gone.has(id));
    if (members.length > 0 || set.idRef !== undefined) runs.at(-1)?.push({ ...set, members });
    // Two sets that both avoid a deleted resource need not avoid each other.
    else if (constraint.kind === 'colocation' && constraint.score?.startsWith('-')) runs.push([]);
  }
  const least = constraint.kind === 'colocation' || constraint.kind === 'order' ? 2 : 1;
  return runs
    .filter((sets) => sets.flatMap(({ members, idRef }) => idRef ?? members).length >= least)
    .map((sets, at) => {
      const id = at === 0 ? constraint.id : newId(taken, constraint.id);
      taken.add(id);
      return { ...constraint, id, sets };
    });
}

/** `ids` are primitives. A group, clone or tag that becomes empty goes with them. */
export function withoutResources(cib: Cib, ids: readonly string[]): Cib {
  const present = ids.filter((id) => findDefinition(cib, id) !== undefined);
  if (present.length === 0) return cib;
  const emptied = present
    .flatMap((id) => parentsOf(cib, id))
    .filter((parent) => primitivesWithin(parent).every(({ id }) => ids.includes(id)));
  const gone = new Set([...present, ...emptied.flatMap((one) => [one, ...descendantsOf(one)]).map(({ id }) => id)]);
  const rest = [...gone].reduce(removeById, cib);
  const tags = rest.configuration.tags.flatMap((tag) => {
    const references = tag.references.filter((id) => !gone.has(id));
    if (references.length === 0) gone.add(tag.id);
    return references.length === 0 ? [] : [{ ...tag, references }];
  });
  const taken = idsOf(cib);
  const constraints = rest.configuration.constraints.flatMap((constraint) => remainderOf(constraint, gone, taken));
  return { ...rest, configuration: { ...rest.configuration, tags, constraints } };
}

/** Succeeds once the node has stopped the deleted resources, and systemd may start their `units` there. */
export async function checkReleased(
  pair: RunningPair,
  node: string,
  ids: readonly string[],
  units: readonly string[],
): Promise<Result<unknown>> {
  const host = pair.on(node, hostSteps);
  const listed = await host.listedKeys({});
  if (!listed.ok) return listed;
  if (listed.value.some((key) => ids.includes(key.replace(/:.*/, ''))))
    return failure('remove-not-stopped', { node, resources: ids.join(', ') });
  for (const unit of units) {
    const guarded = await host.isGuarded({ unit });
    if (!guarded.ok) return guarded;
    if (guarded.value) return failure('remove-guard-stays', { node, unit });
  }
  return listed;
}

export function awaitDeleted(
  context: TaskContext,
  ids: readonly string[],
  units: readonly string[],
): Promise<Result<unknown>> {
  const { pair } = context;
  return inOrder(
    ...pair.nodes.map((node) => () => waitFor(context, stopTimeoutMs, () => checkReleased(pair, node, ids, units))),
    // A later resource with the same ID would inherit the failures. The daemon refuses an ID that has none.
    async () => success(await Promise.all(ids.map((group) => ask(pair.directories.runDir, 'cleanup', { group })))),
  );
}
