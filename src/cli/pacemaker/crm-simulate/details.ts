/**
 * Formats the optional parts of `crm_simulate`'s output, as text and as XML: node attributes (`-A`), fail counts
 * (`-c`), scores (`-s`) and utilization (`-U`). The wording is Pacemaker's, because scripts parse it.
 *
 * A `Decision` is the scheduler's result. Its `placement` holds the final `scores` of each resource on each node, and
 * the node to which each primitive was assigned (`assignments`). `lastS` is the time of the last failure in seconds
 * since 1970, or 0.
 */

import type { StatusView } from '../../../admin/status-view.ts';
import { maskValue } from '../../../core/base/secret.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { printScore } from '../../../core/cib/values.ts';
import type { Decision, Node, Placement, Primitive, Resource } from '../../../core/scheduler/model.ts';
import { element } from '../../common/pacemaker/element.ts';
import { ctime, type FailcountLine } from '../../common/pacemaker/operation-history.ts';
import type { Outline } from '../../common/pacemaker/outline.ts';
import type { CrmSimulateOptions } from './options.ts';

type Show = CrmSimulateOptions['show'];

/** Adds the node attributes and fail counts to `outline`, which builds Pacemaker's nested `* item` lists. */
export function writeDetails(
  outline: Outline,
  show: Show,
  view: StatusView,
  failcounts: readonly FailcountLine[],
): void {
  if (show.attributes) {
    outline.blank();
    outline.list('Node Attributes', () => {
      for (const { name, attributes } of view.nodes) {
        if (attributes.length === 0) continue;
        outline.list(`Node: ${name}`, () => {
          for (const [key, value] of attributes)
            outline.item(`${key.padEnd(32)}\t: ${maskValue(key, value).padEnd(10)}`);
        });
      }
    });
  }
  if (show.failcounts) {
    outline.blank();
    outline.list('Migration Summary', () => {
      for (const node of new Set(failcounts.map((line) => line.node))) {
        outline.list(`Node: ${node}`, () => {
          for (const line of failcounts) if (line.node === node) outline.item(failcountText(line));
        });
      }
    });
  }
}

function failcountText({ resource, threshold, count, lastS }: FailcountLine): string {
  const last = lastS > 0 ? ` last-failure='${ctime(lastS)}'` : '';
  return `${resource}: migration-threshold=${threshold} fail-count=${count}${last}`;
}

export function detailElements(show: Show, view: StatusView, failcounts: readonly FailcountLine[]): RawElement[] {
  const withAttributes = view.nodes.filter(({ attributes }) => attributes.length > 0);
  const failing = [...new Set(failcounts.map(({ node }) => node))];
  return [
    ...(show.attributes
      ? [
          element(
            'node_attributes',
            {},
            withAttributes.map(({ name, attributes }) =>
              element(
                'node',
                { name },
                attributes.map(([key, value]) => element('attribute', { name: key, value })),
              ),
            ),
          ),
        ]
      : []),
    ...(show.failcounts
      ? [
          element(
            'node_history',
            {},
            failing.map((name) =>
              element('node', { name }, failcounts.filter(({ node }) => node === name).map(failcountElement)),
            ),
          ),
        ]
      : []),
  ];
}

/** An `orphan` is a resource that has recorded failures but is no longer configured. */
function failcountElement({ resource, orphan, threshold, count, lastS }: FailcountLine): RawElement {
  return element('resource_history', {
    id: resource,
    orphan,
    'migration-threshold': threshold,
    'fail-count': count,
    'last-failure': lastS > 0 ? ctime(lastS) : undefined,
  });
}

export interface ScoreLine {
  readonly text: string;
  readonly element: RawElement;
}

/**
 * Returns each node's capacity, either in full (`Original`) or after the assigned resources are subtracted
 * (`Remaining`).
 */
export function capacityLines({ cluster, placement }: Decision, comment: 'Original' | 'Remaining'): ScoreLine[] {
  return cluster.nodes.map((node) => {
    const amounts = new Map(node.capacity);
    if (comment === 'Remaining') {
      for (const [{ utilization: demand }, assignment] of placement.assignments)
        for (const [name, amount] of assignment.node === node ? demand : [])
          if (amounts.has(name)) amounts.set(name, (amounts.get(name) ?? 0) - amount);
    }
    return {
      text: `${comment}: ${node.name} capacity:${amountsText([...amounts])}`,
      element: element('capacity', { node: node.name, comment, ...Object.fromEntries(amounts) }),
    };
  });
}

const amountsText = (amounts: readonly (readonly [string, number])[]): string =>
  amounts.map(([name, amount]) => ` ${name}=${amount}`).join('');

/** Returns the final placement scores, promotion scores and utilization of each resource. */
export function scoreLines({ cluster, placement }: Decision, show: Show): ScoreLine[] {
  return cluster.resources.flatMap((resource) => linesOf(resource, { placement, nodes: cluster.nodes, show }));
}

interface ScoreContext {
  readonly placement: Placement;
  readonly nodes: readonly Node[];
  readonly show: Show;
}

/** Pacemaker prefixes each score with one of these names, and scripts search for them. */
const functions = { primitive: 'pcmk__primitive_assign', group: 'pcmk__group_assign', clone: 'pcmk__clone_allocate' };

function linesOf(resource: Resource, context: ScoreContext): ScoreLine[] {
  const { placement, show } = context;
  const promotable = resource.kind === 'clone' && resource.promotable;
  return [
    ...(show.scores ? scoresOf(resource, context) : []),
    ...(show.utilization && resource.kind === 'primitive' ? utilizationOf(resource, placement) : []),
    ...childrenOf(resource).flatMap((child) => linesOf(child, context)),
    ...(show.scores && promotable ? resource.instances.map((child) => promotionOf(child, placement)) : []),
  ];
}

function childrenOf(resource: Resource): readonly Resource[] {
  if (resource.kind === 'primitive') return [];
  return resource.kind === 'group' ? resource.members : resource.instances;
}

function scoresOf(resource: Resource, { placement, nodes }: ScoreContext): ScoreLine[] {
  const name = functions[resource.kind];
  return nodes.flatMap((node) => {
    const found = placement.scores.get(resource)?.get(node);
    if (found === undefined) return [];
    const score = printScore(found);
    return [
      {
        text: `${name}: ${resource.id} allocation score on ${node.name}: ${score}`,
        element: element('node_weight', { function: name, node: node.name, score, id: resource.id }),
      },
    ];
  });
}

function utilizationOf(resource: Primitive, { assignments }: Placement): ScoreLine[] {
  const node = assignments.get(resource)?.node;
  if (node === undefined) return [];
  const name = 'pcmk__finalize_assignment';
  const amounts = [...resource.utilization];
  return [
    {
      text: `${name}: ${resource.id} utilization on ${node.name}:${amountsText(amounts)}`,
      element: element('utilization', {
        resource: resource.id,
        node: node.name,
        function: name,
        ...Object.fromEntries(amounts),
      }),
    },
  ];
}

/** Returns the promotion score of a clone instance. An instance that is a group is represented by its first member. */
function promotionOf(instance: Resource, { assignments, promotionScores }: Placement): ScoreLine {
  const primitive =
    instance.kind === 'group' ? instance.members[0] : instance.kind === 'primitive' ? instance : undefined;
  const node = primitive === undefined ? undefined : assignments.get(primitive)?.node?.name;
  const score = printScore((primitive === undefined ? undefined : promotionScores.get(primitive)) ?? 0);
  return {
    text: `${instance.id} promotion score on ${node ?? 'none'}: ${score}`,
    element: element('promotion_score', { id: instance.id, score, node }),
  };
}
