/** The steps that `pairbeat add service` and `add address` share. */

import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { certificateFindings } from '../../../readiness/host/web-check.ts';
import { checkReadiness } from '../../readiness.ts';
import { findDefinition, outermostParentOf } from '../../resources.ts';
import { waitingNotes } from '../init/data-choices.ts';
import { followsPrimary } from '../postgresql/configured.ts';
import { readModel } from '../rolling/ready.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { Summary, TaskContext, TaskStep } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { awaitDeleted, withoutResources } from './delete.ts';
import { type Addition, type PlaceRequest, placeText, withFollower, withMember } from './place.ts';
import { findNamed, type Situation, stateOf } from './situation.ts';

const startTimeoutMs = 150_000;

/** Returns the node of the anchor, which may have changed since the plan. */
export const awaitAnchor = (context: TaskContext, { place: { anchor } }: Addition): Promise<Result<string>> =>
  waitFor(context, startTimeoutMs, async () => {
    const cluster = await readModel(context.pair);
    const node = cluster.ok ? stateOf(cluster.value, anchor)?.servingOn[0] : undefined;
    return node === undefined ? failure('service-anchor-stopped', { name: anchor }) : success(node);
  });

async function awaitRunning(context: TaskContext, { primitive: { id }, place }: Addition): Promise<Result<unknown>> {
  const outcome = await waitFor(context, startTimeoutMs, async (): Promise<Result<Result<unknown>>> => {
    const status = await context.pair.status();
    if (!status.ok) return status;
    const { cluster, groups } = status.value;
    const [own, anchor] = [id, place.anchor].map((name) => cluster && stateOf(cluster, name));
    const reason = groups.find(({ key }) => key === id)?.lastFailure ?? cluster?.verdict.reasons[0]?.text;
    const stopped = failure('service-not-running', { id, ...(reason !== undefined && { reason }) });
    const states = Object.values(own?.on ?? {});
    if (states.some(({ state, failCount }) => state === 'failed' || failCount > 0)) return success(stopped);
    const isSettled = states.length > 0 && states.every(({ state }) => state === 'running' || state === 'stopped');
    const isBeside = own?.servingOn.length === 1 && own.servingOn[0] === anchor?.servingOn[0];
    return isSettled && isBeside ? success(status) : stopped;
  });
  return outcome.ok ? outcome.value : outcome;
}

export function followStep(
  context: TaskContext,
  addition: Addition,
  title: string,
  units: readonly string[] = [],
  { note, edit } = { note: 'added', edit: (cib: Cib): Cib => withFollower(cib, addition) },
): TaskStep {
  const { id } = addition.primitive;
  return {
    title,
    perform: (notes) =>
      inOrder(
        () =>
          context.pair.changeCib((cib) => {
            // The undo must not delete a resource that someone else has given this ID since the plan.
            if (findDefinition(cib, id) !== undefined)
              return notes.get(note) === id ? success(cib) : failure('service-id-taken', { id });
            notes.set(note, id);
            return success(edit(cib));
          }),
        () => awaitRunning(context, addition),
      ),
    undo: async (notes) =>
      notes.get(note) === id
        ? inOrder(
            () => context.pair.changeCib((cib) => success(withoutResources(cib, [id]))),
            () => awaitDeleted(context, [id], units),
          )
        : success(undefined),
  };
}

export function joinStep(context: TaskContext, addition: Addition): TaskStep {
  const { primitive, place } = addition;
  return {
    title:
      place.kind === 'group'
        ? `Put ${primitive.id} into the group ${place.name}`
        : `Let ${primitive.id} and ${place.name} fail over together`,
    perform: () =>
      inOrder(
        () => awaitRunning(context, addition),
        () => context.pair.changeCib((cib) => withMember(cib, addition)),
        () => awaitRunning(context, addition),
      ),
  };
}

/** A request for another place is refused, because a success would claim that the resource is there. */
export function alreadyAdded(situation: Situation, id: string, name: string, request: PlaceRequest): Result<Summary> {
  const { cib } = situation;
  const topOf = (member: string) => outermostParentOf(cib, member) ?? findDefinition(cib, member);
  const named = request.with ?? request.before;
  const [own, wanted] = [topOf(id), topOf(findNamed(situation, named ?? id)?.id ?? '')];
  const isColocated = cib.configuration.constraints.some(
    (one) => one.kind === 'colocation' && one.dependent === id && topOf(one.primary ?? '') === wanted,
  );
  const follows = wanted?.kind === 'clone' && followsPrimary(cib, id, { clone: wanted });
  if (own !== wanted && !isColocated && !follows) return failure('service-elsewhere', { name, id, with: named ?? '' });
  if (request.isBeside && own?.kind === 'group') return failure('service-in-group', { name, id, group: own.id });
  const members = own?.kind === 'group' ? own.members.map((member) => member.id) : [];
  const next = request.before === undefined ? -1 : members.indexOf(findNamed(situation, request.before)?.id ?? '');
  if (next >= 0 && next < members.indexOf(id))
    return failure('service-starts-later', { name, id, before: members[next]! });
  const group = own?.kind === 'group' ? ` of the group ${own.id}` : '';
  return success({ lines: [`${name} is already the resource ${id}${group}. Nothing was changed.`], data: { id } });
}

/** Names the faults that would keep the resource from running on the other node. */
export async function additionReport({ pair }: TaskContext, addition: Addition, name: string): Promise<Summary> {
  await checkReadiness(pair.directories.runDir);
  const [cluster, status] = [await readModel(pair), await pair.status()];
  const { id } = addition.primitive;
  const node = (cluster.ok && stateOf(cluster.value, id)?.servingOn[0]) || 'no node';
  const warnings = (cluster.ok ? cluster.value.verdict.reasons : [])
    .filter(({ code }) => /^(readiness-|survival-not-ready$)/.test(code))
    .map(({ text, advice }) => `${text} ${advice}`.trim());
  const addresses = cluster.ok ? cluster.value.resources.flatMap(({ address }) => address ?? []) : [];
  warnings.push(...certificateFindings(pair.directories.haDir, addresses).map(({ text }) => text));
  return {
    lines: [
      `${name} runs as the resource ${id} ${placeText(addition, node)}.`,
      ...warnings.slice(0, 5).map((warning) => `Warning: ${warning}`),
      ...waitingNotes(status.ok ? status.value : undefined),
      ...(cluster.ok && stateOf(cluster.value, id)?.data
        ? []
        : ['To test it on the other node too, run "pairbeat drill".']),
    ],
    data: { node, warnings },
  };
}
