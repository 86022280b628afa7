/**
 * Renders the cluster status as the text of `crm_mon -1`, one function per section. The wording, order and spacing are
 * those of Pacemaker 2.1, because scripts and resource agents parse them.
 *
 * An `Outline` collects Pacemaker's nested `  * item` lists: `list` writes a heading and indents what its callback
 * writes, and `item` writes one entry. `Snapshot` has the data of all sections, and its `view` has the nodes and
 * resources.
 */

import { type NodeView, type PrimitiveView, primitivesIn, type ResourceView } from '../../../admin/status-view.ts';
import { maskValue } from '../../../core/base/secret.ts';
import { ocfExitText } from '../../../core/scheduler/ocf-exit-text.ts';
import { witnessSummary } from '../../../protocol/witness-status.ts';
import { fenceEventText } from '../pacemaker/fence-history.ts';
import { ctime } from '../pacemaker/operation-history.ts';
import { Outline } from '../pacemaker/outline.ts';
import { headingLabels, nodeStateText, primitiveText, writeNodes, writeResource } from '../pacemaker/status-text.ts';
import { failureText, type ShownOperation } from './histories.ts';
import { summarySections } from './sections.ts';
import type { Snapshot } from './snapshot.ts';

export interface TextOptions {
  readonly sections: ReadonlySet<string>;
  /** Only bans whose IDs begin with this are shown. */
  readonly bansPrefix: string;
  /** `-n`: lists the active resources under their nodes. The resource section then has only the inactive ones. */
  readonly byNode: boolean;
  /** `-r`: also shows stopped resources. */
  readonly inactive: boolean;
  /** `-b`: counts the resources of each agent instead of listing them. */
  readonly brief: boolean;
  /** `-R`: shows node IDs, each clone instance, and the raw fields of a failure. */
  readonly detailed: boolean;
  /** `-t`: adds times and exit codes to the operation history. */
  readonly timing: boolean;
}

export function textOfStatus(snapshot: Snapshot, show: TextOptions): string {
  return sectionsOf(snapshot, show)
    .map((section) => section.text())
    .filter((text) => text !== '')
    .join('\n');
}

function sectionsOf(snapshot: Snapshot, show: TextOptions): Outline[] {
  const { sections } = show;
  const { view } = snapshot;
  const writers: [boolean, (outline: Outline) => void][] = [
    [summarySections.some((name) => sections.has(name)), (outline) => writeSummary(outline, snapshot, show)],
    [
      sections.has('nodes') && view.nodes.length > 0,
      (outline) =>
        outline.list('Node List', () =>
          show.byNode ? writeByNode(outline, snapshot, show) : writeNodeList(outline, snapshot, show),
        ),
    ],
    [sections.has('resources'), (outline) => writeResources(outline, snapshot, show)],
    [sections.has('attributes'), (outline) => writeAttributes(outline, snapshot)],
    [sections.has('operations') || sections.has('failcounts'), (outline) => writeHistories(outline, snapshot, show)],
    [sections.has('failures') && snapshot.failures.length > 0, (outline) => writeFailures(outline, snapshot, show)],
    [sections.has('fencing-failed'), (outline) => writeFenceEvents(outline, snapshot, false)],
    [sections.has('fencing-succeeded'), (outline) => writeFenceEvents(outline, snapshot, true)],
    [sections.has('tickets') && snapshot.tickets.length > 0, (outline) => writeTickets(outline, snapshot)],
    [sections.has('bans'), (outline) => writeBans(outline, snapshot, show)],
  ];
  return writers
    .filter(([isShown]) => isShown)
    .map(([, write]) => {
      const outline = new Outline();
      write(outline);
      return outline;
    });
}

function writeFenceEvents(outline: Outline, { fenceEvents = [] }: Snapshot, isConfirmed: boolean): void {
  const events = fenceEvents.filter(({ attempt }) => (attempt.outcome === 'confirmed') === isConfirmed);
  if (events.length === 0) return;
  outline.list(isConfirmed ? 'Fencing History' : 'Failed Fencing Actions', () => {
    for (const event of events) outline.item(fenceEventText(event));
  });
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'} configured`;

function writeSummary(
  outline: Outline,
  { stack, dc, quorum, witness, updated, lastChange, view, options, nodesConfigured }: Snapshot,
  show: TextOptions,
) {
  const { sections, detailed } = show;
  outline.list('Cluster Summary', () => {
    if (sections.has('stack')) outline.item(`Stack: ${stack}`);
    if (sections.has('dc')) {
      const id = detailed ? ` (${dc?.id})` : '';
      const quorumText = `partition ${quorum ? 'with' : 'WITHOUT'} quorum`;
      outline.item(
        dc === undefined
          ? 'Current DC: NONE'
          : `Current DC: ${dc.name}${id} (version ${dc.version ?? 'unknown'}) - ${quorumText}`,
      );
      if (witness !== undefined) outline.item(`Witness: ${witnessSummary(witness)}`);
    }
    if (sections.has('times')) {
      const { time, user, client, origin } = lastChange;
      const by = [
        ...(user === '' ? [] : [` by ${user}`]),
        ...(client === '' ? [] : [` via ${client}`]),
        ...(origin === '' ? [] : [` on ${origin}`]),
      ].join('');
      outline.item(`Last updated: ${updated}`);
      outline.item(`Last change:  ${time}${by}`);
    }
    if (sections.has('counts')) {
      const { instances, disabled, blocked } = view.counts;
      const labels = [
        ...(disabled > 0 ? [`${disabled} DISABLED`] : []),
        ...(blocked > 0 ? [`${blocked} BLOCKED from further action due to failure`] : []),
      ];
      outline.item(counted(nodesConfigured, 'node'));
      outline.item(`${counted(instances, 'resource instance')}${labels.length === 0 ? '' : ` (${labels.join(', ')})`}`);
    }
  });
  if (!sections.has('maint-mode')) return;
  // These are the cluster properties `maintenance-mode` and `stop-all-resources`.
  if (options.maintenance) {
    outline.blank();
    outline.item('              *** Resource management is DISABLED ***');
    outline.item('  No resource is started, stopped or recovered in maintenance mode');
  } else if (options.stopAll) {
    outline.blank();
    outline.item('    *** Resource management is DISABLED ***');
    outline.item('  No resource runs while stop-all-resources is set');
  }
}

function writeNodeList(outline: Outline, { view }: Snapshot, { detailed }: TextOptions): void {
  if (!detailed) return writeNodes(outline, view.nodes);
  for (const node of view.nodes) outline.item(`Node ${node.name} (${node.id}): ${detailOf(node)}`);
}

const detailOf = (node: NodeView): string =>
  `${nodeStateText(node)}${node.featureSet === undefined ? '' : `, feature set ${node.featureSet}`}`;

function writeByNode(outline: Outline, { view }: Snapshot, { detailed, brief }: TextOptions): void {
  const primitives = view.resources.flatMap((resource) => [...primitivesIn(resource)]);
  for (const node of view.nodes) {
    const here = primitives.filter(({ nodes }) => nodes.includes(node));
    const name = detailed ? `${node.name} (${node.id})` : node.name;
    const head = `Node ${name}: ${detailed ? detailOf(node) : nodeStateText(node)}`;
    if (here.length === 0) {
      outline.item(head);
      continue;
    }
    outline.list(head, () =>
      outline.list('Resources', () => {
        if (!brief) for (const primitive of here) outline.item(primitiveText(primitive, { withoutNodes: true }));
        else for (const [agent, all] of byAgent(here)) outline.item(`${all.length}\t(${agent}):\tActive `);
      }),
    );
  }
}

function byAgent(primitives: readonly PrimitiveView[]): [string, PrimitiveView[]][] {
  const agents = new Map<string, PrimitiveView[]>();
  for (const primitive of primitives) agents.set(primitive.agent, [...(agents.get(primitive.agent) ?? []), primitive]);
  return [...agents].sort(([first], [other]) => (first < other ? -1 : 1));
}

const isActive = (resource: ResourceView): boolean => primitivesIn(resource).some(({ active }) => active);

function writeResources(outline: Outline, { view }: Snapshot, show: TextOptions): void {
  const { byNode, inactive, brief, detailed } = show;
  if (byNode && !inactive) return;
  const shown = view.resources.filter((resource) => (byNode ? !isActive(resource) : inactive || isActive(resource)));
  if (byNode && shown.length === 0) return;
  const title = byNode ? 'Inactive Resources' : inactive ? 'Full List of Resources' : 'Active Resources';
  outline.list(title, () => {
    if (shown.length === 0) outline.item(inactive ? 'No resources' : 'No active resources');
    const single =
      brief && !byNode ? shown.filter((resource): resource is PrimitiveView => resource.kind === 'primitive') : [];
    writeBrief(outline, single, inactive);
    for (const resource of shown) {
      if (single.includes(resource as PrimitiveView)) continue;
      if (brief && !byNode && resource.kind === 'group')
        // `headingLabels` adds a suffix such as ` (unmanaged, disabled)`.
        outline.list(`Resource Group: ${resource.id}${headingLabels(resource)}`, () =>
          writeBrief(outline, resource.members, inactive),
        );
      else writeResource(outline, resource, view.nodes, { activeOnly: !inactive, detailed });
    }
  });
}

function writeBrief(outline: Outline, primitives: readonly PrimitiveView[], inactive: boolean): void {
  for (const [agent, all] of byAgent(primitives)) {
    const nodes = new Map<string, number>();
    for (const { nodes: where } of all) for (const { name } of where) nodes.set(name, (nodes.get(name) ?? 0) + 1);
    for (const [name, count] of nodes) outline.item(`${count}/${all.length}\t(${agent}):\tActive ${name}`);
    if (nodes.size === 0 && inactive) outline.item(`0/${all.length}\t(${agent}):\tActive`);
  }
}

function writeAttributes(outline: Outline, { view, pings }: Snapshot): void {
  const withAttributes = view.nodes.filter(({ online, attributes }) => online && attributes.length > 0);
  if (withAttributes.length === 0) return;
  outline.list('Node Attributes', () => {
    for (const { name, attributes } of withAttributes)
      outline.list(`Node: ${name}`, () => {
        for (const [key, value] of attributes)
          outline.item(
            `${key.padEnd(32)}\t: ${maskValue(key, value).padEnd(10)}${connectivityText(value, pings.get(key))}`,
          );
      });
  });
}

/** `expected` is the value of a ping attribute while every host answers. It is undefined for other attributes. */
function connectivityText(value: string, expected: number | undefined): string {
  if (expected === undefined || Number(value) >= expected) return '';
  return Number(value) <= 0 ? '\t: Connectivity is lost' : `\t: Connectivity is degraded (Expected=${expected})`;
}

function writeHistories(outline: Outline, { histories }: Snapshot, { sections, timing }: TextOptions): void {
  const isFull = sections.has('operations');
  const shown = histories
    .map(({ node, resources }) => ({
      node,
      resources: resources.filter((resource) => isFull || resource.failCount !== undefined),
    }))
    .filter(({ resources }) => resources.length > 0);
  // The test is not on `shown`, so the heading also appears when no resource has a fail count.
  if (histories.length === 0) return;
  outline.list(isFull ? 'Operations' : 'Migration Summary', () => {
    for (const { node, resources } of shown)
      outline.list(`Node: ${node}`, () => {
        for (const { id, orphan, threshold, failCount, lastFailure, operations } of resources) {
          const failed = failCount === undefined ? '' : ` fail-count=${failCount}`;
          const last = lastFailure === undefined ? '' : ` last-failure='${lastFailure}'`;
          // An orphan has a history but is no longer configured, so it has no threshold.
          const head = `${id}:${orphan ? ' orphan' : ` migration-threshold=${threshold}`}${failed}${last}`;
          if (!isFull) outline.item(head);
          else
            outline.list(head, () => {
              for (const operation of operations) outline.item(operationText(operation, timing));
            });
        }
      });
  });
}

/** `call` is the operation's sequence number on its node, `task` is its action, and `rc` is the agent's exit code. */
function operationText(
  { call, task, rc, intervalMs, changed, execMs, queueMs }: ShownOperation,
  timing: boolean,
): string {
  const every = intervalMs > 0 ? ` interval="${intervalMs}ms"` : '';
  if (!timing) return `(${call}) ${task}${every === '' ? '' : `:${every}`}`;
  const times = [
    ...(changed === undefined ? [] : [` last-rc-change="${changed}"`]),
    ...(execMs === undefined ? [] : [` exec-time="${execMs}"`]),
    ...(queueMs === undefined ? [] : [` queue-time="${queueMs}"`]),
  ].join('');
  return `(${call}) ${task}:${every}${times} rc=${rc} (${ocfExitText(rc)})`;
}

function writeFailures(outline: Outline, { failures }: Snapshot, { detailed }: TextOptions): void {
  outline.list('Failed Resource Actions', () => {
    for (const failure of failures) {
      const { key, node, code, call, status, reason, changedS, queueMs, execMs } = failure;
      const why = reason === '' ? '' : `, exitreason='${reason}'`;
      const when = changedS > 0 ? `, last-rc-change='${ctime(changedS)}', queued=${queueMs}ms, exec=${execMs}ms` : '';
      outline.item(
        detailed
          ? `${key} on ${node} '${ocfExitText(code)}' (${code}): call=${call}, status='${status}'${why}${when}`
          : failureText(failure),
      );
    }
  });
}

function writeTickets(outline: Outline, { tickets }: Snapshot): void {
  outline.list('Tickets', () => {
    for (const { id, status, standby } of tickets) outline.item(`${id}\t${status}${standby ? ' [standby]' : ''}`);
  });
}

function writeBans(outline: Outline, { bans }: Snapshot, { bansPrefix }: TextOptions): void {
  const shown = bans.filter(({ id }) => id.startsWith(bansPrefix));
  if (shown.length === 0) return;
  outline.list('Negative Location Constraints', () => {
    for (const { id, resource, node, promotedOnly } of shown)
      outline.item(`${id}\tprevents ${resource} from ${promotedOnly ? 'becoming promoted' : 'running'} on ${node}`);
  });
}
