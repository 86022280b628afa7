/**
 * Renders the cluster status as the XML elements of Pacemaker's `crm_mon`. The JSON output is derived from the same
 * elements. Agents and scripts rely on the names, and some also on the order of the attributes.
 *
 * `sections` names the parts of the output that the command line has selected. Of the bans, which are the negative
 * location scores, only those whose IDs begin with `bansPrefix` are shown.
 */

import { type NodeView, primitivesIn, type ResourceView } from '../../../admin/status-view.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { ocfExitText } from '../../../core/scheduler/ocf-exit-text.ts';
import { element } from '../pacemaker/element.ts';
import { fenceEventElement } from '../pacemaker/fence-history.ts';
import { nodeElement, resourceElement } from '../pacemaker/status-xml.ts';
import type { Failure } from './histories.ts';
import type { SelectedSections } from './sections.ts';
import type { Snapshot } from './snapshot.ts';

/** With `byNode` (`crm_mon -n`), active resources are children of their nodes, and `<resources>` has only the rest. */
export function elementsOfStatus(
  snapshot: Snapshot,
  { sections, bansPrefix }: SelectedSections,
  byNode: boolean,
): RawElement[] {
  const { view, histories, failures, bans, tickets } = snapshot;
  const parts: [string, () => RawElement][] = [
    [
      'nodes',
      () =>
        element(
          'nodes',
          {},
          view.nodes.map((node) => (byNode ? withResources(node, snapshot) : nodeElement(node))),
        ),
    ],
    [
      'resources',
      () =>
        element(
          'resources',
          {},
          view.resources.filter((resource) => !byNode || !isActive(resource)).map(resourceElement),
        ),
    ],
    ['attributes', () => element('node_attributes', {}, attributesOf(snapshot))],
    [
      'operations',
      () => element('node_history', {}, histories.filter(({ resources }) => resources.length > 0).map(historyElement)),
    ],
    ['failures', () => element('failures', {}, failures.map(failureElement))],
    [
      'tickets',
      () =>
        element(
          'tickets',
          {},
          tickets.map(({ id, status, standby }) => element('ticket', { id, status, standby })),
        ),
    ],
    ['bans', () => element('bans', {}, bans.filter(({ id }) => id.startsWith(bansPrefix)).map(banElement))],
  ];
  // These four sections are omitted when they are empty.
  const hasContent = (name: string): boolean =>
    (name !== 'failures' || failures.length > 0) &&
    (name !== 'attributes' || attributesOf(snapshot).length > 0) &&
    (name !== 'tickets' || tickets.length > 0) &&
    (name !== 'bans' || bans.length > 0);
  const fenceEvents = (snapshot.fenceEvents ?? []).filter(({ attempt }) =>
    sections.has(attempt.outcome === 'confirmed' ? 'fencing-succeeded' : 'fencing-failed'),
  );
  const summary = summaryElement(snapshot, sections);
  return [
    ...(summary.children.length === 0 ? [] : [summary]),
    ...parts.filter(([name]) => sections.has(name) && hasContent(name)).map(([, make]) => make()),
    ...(fenceEvents.length === 0 ? [] : [element('fence_history', {}, fenceEvents.map(fenceEventElement))]),
  ];
}

function summaryElement(snapshot: Snapshot, sections: ReadonlySet<string>): RawElement {
  const { stack, dc, quorum, updated, lastChange, view, options } = snapshot;
  const { instances, disabled, blocked } = view.counts;
  const { time, user, client, origin } = lastChange;
  const current =
    dc === undefined
      ? { present: false }
      : {
          present: true,
          version: dc.version ?? '',
          name: dc.name,
          id: dc.id,
          with_quorum: quorum,
          // Only nodes that are online have a feature set.
          mixed_version: new Set(view.nodes.flatMap(({ featureSet }) => featureSet ?? [])).size > 1,
        };
  const parts: [string, RawElement[]][] = [
    ['stack', [element('stack', { type: stack })]],
    ['dc', [element('current_dc', current)]],
    ['times', [element('last_update', { time: updated }), element('last_change', { time, user, client, origin })]],
    [
      'counts',
      [
        element('nodes_configured', { number: snapshot.nodesConfigured }),
        element('resources_configured', { number: instances, disabled, blocked }),
      ],
    ],
    [
      'options',
      [
        element('cluster_options', {
          'stonith-enabled': options.fencing,
          'symmetric-cluster': options.symmetric,
          'no-quorum-policy': options.noQuorumPolicy,
          'maintenance-mode': options.maintenance,
          'stop-all-resources': options.stopAll,
          'stonith-timeout-ms': snapshot.fencingTimeoutMs,
          'priority-fencing-delay-ms': snapshot.priorityFencingDelayMs,
        }),
      ],
    ],
  ];
  return element(
    'summary',
    {},
    parts.flatMap(([name, elements]) => (sections.has(name) ? elements : [])),
  );
}

const isActive = (resource: ResourceView): boolean => primitivesIn(resource).some(({ active }) => active);

function withResources(node: NodeView, { view }: Snapshot): RawElement {
  const here = view.resources
    .flatMap((resource) => [...primitivesIn(resource)])
    .filter(({ nodes }) => nodes.includes(node));
  return { ...nodeElement(node), children: here.map(resourceElement) };
}

/** A ping attribute also gets `expected`, the value that it has while every host answers. */
function attributesOf({ view, pings }: Snapshot): RawElement[] {
  return view.nodes
    .filter(({ online, attributes }) => online && attributes.length > 0)
    .map(({ name, attributes }) =>
      element(
        'node',
        { name },
        attributes.map(([key, value]) => element('attribute', { name: key, value, expected: pings.get(key) })),
      ),
    );
}

function historyElement({ node, resources }: Snapshot['histories'][number]): RawElement {
  const children = resources.map(({ id, orphan, threshold, failCount, lastFailure, operations }) => {
    const head = { id, orphan, 'migration-threshold': threshold, 'fail-count': failCount, 'last-failure': lastFailure };
    return element(
      'resource_history',
      head,
      operations.map(({ call, task, rc, intervalMs, changed, execMs, queueMs }) =>
        element('operation_history', {
          call,
          task,
          rc,
          rc_text: ocfExitText(rc),
          interval: intervalMs > 0 ? `${intervalMs}ms` : undefined,
          'last-rc-change': changed,
          'exec-time': execMs,
          'queue-time': queueMs,
        }),
      ),
    );
  });
  return element('node', { name: node }, children);
}

function failureElement(failure: Failure): RawElement {
  const { key, node, code, reason, call, status, changedS, queueMs, execMs, intervalMs, task, hasKey, hasReason } =
    failure;
  const changed = new Date(changedS * 1000).toISOString().slice(0, 19).replace('T', ' ');
  return element('failure', {
    // Histories written by old versions have no operation key. `key` is then the entry's XML ID.
    ...(hasKey ? { op_key: key } : { id: key }),
    node,
    exitstatus: ocfExitText(code),
    // `hasReason` tells an empty `exit-reason`, which stays empty, from a missing one.
    exitreason: reason === '' && !hasReason ? 'none' : reason,
    exitcode: code,
    call,
    status,
    ...(changedS > 0
      ? {
          'last-rc-change': `${changed}Z`,
          queued: queueMs,
          exec: execMs,
          interval: intervalMs,
          // A `Failure` calls a monitor without an interval a probe, but this element has the name of the agent's
          // action.
          task: task === 'probe' ? 'monitor' : task,
        }
      : {}),
  });
}

function banElement({ id, resource, node, weight, promotedOnly }: Snapshot['bans'][number]): RawElement {
  // `master_only` is the older name of `promoted-only`.
  return element('ban', { id, resource, node, weight, 'promoted-only': promotedOnly, master_only: promotedOnly });
}
