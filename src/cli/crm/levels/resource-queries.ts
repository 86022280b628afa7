/**
 * The read-only commands of `crm resource`: `status`, `locate`, `scores`, `operations` and `constraints`. They run the
 * scheduler on the current CIB and print parts of its result. Scripts parse the output of `locate`, so its wording is
 * that of Pacemaker.
 */

import { requireNode } from '../../../admin/nodes.ts';
import { type Preview, previewCluster } from '../../../admin/preview/preview.ts';
import { instancesOf, locationsOf } from '../../../admin/resource-locations.ts';
import { expandTags, findDefinition, primitivesWithin, withoutInstanceNumber } from '../../../admin/resources.ts';
import { statusView } from '../../../admin/status-view.ts';
import type { Cib, Constraint } from '../../../core/cib/model.ts';
import { printScore } from '../../../core/cib/values.ts';
import type { Resource } from '../../../core/scheduler/model.ts';
import { Outline } from '../../common/pacemaker/outline.ts';
import { writeResources } from '../../common/pacemaker/status-text.ts';
import type { Call } from '../context/command.ts';

interface Query {
  readonly cib: Cib;
  /**
   * A run of the scheduler that changes nothing. Its `decision` has the current state (`cluster`) and the scores
   * (`placement`).
   */
  readonly preview: Preview;
  /** The named resources, with tags expanded. */
  readonly ids: readonly string[];
}

/** Reads the CIB and resolves the names. If that fails, it reports the problem and returns the exit code. */
async function prepareQuery(call: Call, names: readonly string[]): Promise<Query | number> {
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const { cib } = snapshot.value;
  const ids = expandTags(cib, names);
  if (!ids.ok) return call.refuse(ids.problem);
  const preview = previewCluster(cib);
  return preview.ok ? { cib, preview: preview.value, ids: ids.value } : call.refuse(preview.problem);
}

/** Implements `status`. With arguments it is the same as `locate`. */
export async function list(call: Call): Promise<number> {
  if (call.words.length > 0) return locate(call);
  const query = await prepareQuery(call, []);
  if (typeof query === 'number') return query;
  const { cluster } = query.preview.simulation.decision;
  const view = statusView(cluster);
  // An `Outline` builds the nested `* item` lists of Pacemaker's text output.
  const outline = new Outline();
  outline.list('Full List of Resources', () => writeResources(outline, view));
  return call.answer({ resources: view.resources }, outline.text());
}

export async function locate(call: Call): Promise<number> {
  const query = await prepareQuery(call, call.words);
  if (typeof query === 'number') return query;
  const { cluster } = query.preview.simulation.decision;
  const ids = call.words.length > 0 ? query.ids : cluster.resources.map(({ id }) => id);
  const found = ids.map((resource) => ({ resource, nodes: locationsOf(cluster, resource) }));
  const lines = found.flatMap(({ resource, nodes }) =>
    nodes.length === 0
      ? [`resource ${resource} is NOT running`]
      : nodes.map(
          ({ node, isPromoted }) => `resource ${resource} is running on: ${node}${isPromoted ? ' Promoted' : ''}`,
        ),
  );
  return call.answer({ resources: found }, lines.map((line) => `${line}\n`).join(''));
}

export async function scores(call: Call): Promise<number> {
  const query = await prepareQuery(call, call.words);
  if (typeof query === 'number') return query;
  const { cluster, placement } = query.preview.simulation.decision;
  // The scheduler scores each instance of a cloned resource separately, so its ID stands for all of them.
  const wanted = call.words.length === 0 ? cluster.resources : query.ids.flatMap((id) => instancesOf(cluster, id));
  const rows = wanted.flatMap((resource: Resource) =>
    cluster.nodes.map((node) => {
      const score = placement.scores.get(resource)?.get(node);
      return { resource: resource.id, node: node.name, score: score === undefined ? undefined : printScore(score) };
    }),
  );
  const lines = rows.map(({ resource, node, score }) => `${resource} on ${node}: ${score ?? 'not considered'}\n`);
  return call.answer({ scores: rows }, lines.join(''));
}

export async function operations(call: Call): Promise<number> {
  const [id, nodeName] = call.words;
  const query = await prepareQuery(call, id === undefined ? [] : [id]);
  if (typeof query === 'number') return query;
  const { cib } = query;
  const node = nodeName === undefined ? undefined : requireNode(cib, nodeName);
  if (node?.ok === false) return call.refuse(node.problem);
  // Operations are recorded for primitives only, so a group or clone stands for the primitives in it.
  const primitiveIds = query.ids
    .flatMap((named) => primitivesWithin(findDefinition(cib, named)!))
    .map((primitive) => primitive.id);
  const rows = cib.status.nodes.flatMap((state) =>
    state.history
      .filter((history) => id === undefined || primitiveIds.includes(withoutInstanceNumber(history.id)))
      .flatMap((history) =>
        history.operations.map(({ attributes }) => ({
          resource: history.id,
          node: state.uname ?? state.id,
          operation: attributes['operation'] ?? '',
          intervalMs: Number(attributes['interval'] ?? 0),
          exitCode: Number(attributes['rc-code'] ?? 0),
          call: Number(attributes['call-id'] ?? 0),
        })),
      ),
  );
  const shown = rows.filter((row) => node === undefined || row.node === node.value.uname);
  const lines = shown.map((row) => {
    const every = row.intervalMs === 0 ? '' : ` every ${row.intervalMs / 1000} s`;
    return `${row.resource}: ${row.operation}${every} on ${row.node}: exit code ${row.exitCode} (call ${row.call})\n`;
  });
  return call.answer({ operations: shown }, lines.join(''));
}

/** Lists the constraints that name the resource, in the order of the configuration. */
export async function constraints(call: Call): Promise<number> {
  const [id = ''] = call.words;
  const query = await prepareQuery(call, [id]);
  if (typeof query === 'number') return query;
  const matching = query.preview.simulation.decision.cluster.cib.configuration.constraints.filter((constraint) =>
    names(constraint).includes(id),
  );
  const lines = matching.map((constraint) => `  ${constraintText(constraint)}\n`);
  const text = lines.length === 0 ? `No constraint names ${id}.\n` : `${id}:\n${lines.join('')}`;
  return call.answer({ resource: id, constraints: matching }, text);
}

/** Returns the IDs of the resources that a constraint names, directly or in its resource sets. */
function names(constraint: Constraint): readonly string[] {
  const { sets } = constraint;
  const inSets = sets.flatMap(({ members }) => members);
  switch (constraint.kind) {
    case 'colocation':
      return [constraint.dependent ?? '', constraint.primary ?? '', ...inSets];
    case 'order':
      return [constraint.first ?? '', constraint.then ?? '', ...inSets];
    default:
      return [constraint.resource ?? '', ...inSets];
  }
}

function constraintText(constraint: Constraint): string {
  const { id } = constraint;
  const members = constraint.sets.map((set) => set.members.join(', ')).join('; ');
  switch (constraint.kind) {
    case 'location': {
      const by = constraint.rules.length > 0 ? 'by a rule' : `${constraint.node}: ${constraint.score ?? 'INFINITY'}`;
      return `location ${by} (${id})`;
    }
    case 'colocation': {
      const relation = (constraint.score ?? '').startsWith('-') ? 'never with' : 'together with';
      const score = constraint.score === undefined || /INF/i.test(constraint.score) ? '' : `, ${constraint.score}`;
      return members === ''
        ? `${constraint.dependent} ${relation} ${constraint.primary}${score} (${id})`
        : `${members} ${relation === 'never with' ? 'never together' : 'together'}${score} (${id})`;
    }
    case 'order':
      return members === ''
        ? `${constraint.first} ${constraint.firstAction ?? 'start'} before ${constraint.then} ${constraint.thenAction ?? constraint.firstAction ?? 'start'} (${id})`
        : `in this order: ${members} (${id})`;
    case 'ticket':
      return `only with the ticket ${constraint.ticket} (${id})`;
  }
}
