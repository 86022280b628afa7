/**
 * The read-only queries of `crm_resource`: `--list`, `--list-raw`, `--locate`, `--query-xml`, `--list-operations` and
 * `--why`. Each prints Pacemaker's text or XML, which scripts parse.
 *
 * `findResource` returns the resource with an ID (`found`) and the outermost group or clone that contains it (`top`).
 * The caller has already checked that the ID exists. A `removed` primitive has a history, but is no longer configured.
 *
 * A `ClusterView` has the CIB in three forms: `tree` is the XML, `clusterState` is the scheduler's model, and `view` is
 * the status as `crm_mon` shows it. `call.print` takes both a text and XML elements, and uses the form that
 * `--output-as` selects. `requestedNode` returns the node of `--node`, if that is given.
 */

import { type ClusterView, findResource } from '../../../admin/cluster-view.ts';
import { previewCluster } from '../../../admin/preview/preview.ts';
import { locationsOf } from '../../../admin/resource-locations.ts';
import { type PrimitiveView, primitivesIn, type ResourceView } from '../../../admin/status-view.ts';
import type { RecordedOperation, ResourceHistory } from '../../../core/cib/model.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { explain, whyNotOn } from '../../../core/scheduler/explain/explain.ts';
import type { Simulation } from '../../../core/scheduler/simulate.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { ctime, operationStatusNames, operationsInCallOrder } from '../../common/pacemaker/operation-history.ts';
import { Outline } from '../../common/pacemaker/outline.ts';
import { primitiveText, writeResource } from '../../common/pacemaker/status-text.ts';
import { resourceElement as resourceXml } from '../../common/pacemaker/status-xml.ts';
import { resourceElement } from './resource-options.ts';
import { requestedNode } from './resource-placement.ts';

export function listResources(call: Call, { view }: ClusterView): number {
  const outline = new Outline();
  outline.list('Full List of Resources', () => {
    if (view.resources.length === 0) outline.item('No resources');
    for (const resource of view.resources) writeResource(outline, resource, view.nodes, { withoutNodes: true });
  });
  call.print(outline.text().trimEnd(), element('resources', {}, view.resources.map(resourceXml)));
  return exitCodes.ok;
}

/** Prints one primitive ID per line. Clone instances have their numbers. */
export function listIds(call: Call, { clusterState }: ClusterView): number {
  const ids = clusterState.primitives.filter(({ removed }) => !removed).map(({ id }) => id);
  const items = ids.map((text) => ({ name: 'item', attributes: { name: 'resource' }, children: [], text }));
  if (ids.length > 0 || call.isXml)
    call.print(ids.join('\n'), element('list', { name: 'resource names', count: ids.length }, items));
  return exitCodes.ok;
}

export function locate(call: Call, { view }: ClusterView, id: string): number {
  const { found } = findResource(view.resources, id)!;
  // The nodes that run the resource, each with whether it is promoted there.
  const places = new Map<string, boolean>();
  // Pacemaker lists the last instance first.
  for (const { nodes, isPromoted } of [...primitivesIn(found)].reverse())
    for (const { name } of nodes) places.set(name, isPromoted || places.get(name) === true);
  const nodes = [...places].map(([text, isPromoted]) => ({
    name: 'node',
    attributes: isPromoted ? { state: 'promoted' } : {},
    children: [],
    text,
  }));
  const lines = [...places].map(([name, isPromoted]) =>
    call.options.has('quiet') ? name : `resource ${id} is running on: ${name}${isPromoted ? ' Promoted' : ''}`,
  );
  if (lines.length > 0 || call.isXml) call.print(lines.join('\n'), element('nodes', { resource: id }, nodes));
  else call.terminal.error(`resource ${id} is NOT running\n`);
  return exitCodes.ok;
}

export function printConfiguration(call: Call, cluster: ClusterView, id: string): number {
  const { found } = findResource(cluster.view.resources, id)!;
  // `resourceElement` finds the resource's definition in the CIB, while `resourceXml` below describes its status.
  const configured = resourceElement(cluster, id);
  const xml = configured === undefined ? '' : writeXml(configured);
  const outline = new Outline();
  if (found.kind === 'clone') {
    writeResource(outline, found, cluster.view.nodes);
    // Only the lines under the clone's heading are printed, without their bullets.
    const names = outline.text().split('\n').slice(1, -1);
    call.print(names.map((line) => line.replace(/^\s*\* /, '')).join('\n'));
  } else for (const primitive of primitivesIn(found)) call.print(primitiveText(primitive));
  const text = { name: 'xml', attributes: {}, children: [], text: xml };
  call.print(`Resource XML:\n${xml.trimEnd()}`, element('resource_config', {}, [resourceXml(found), text]));
  return exitCodes.ok;
}

export function listOperations(call: Call, { tree, view }: ClusterView, id: string | undefined): number {
  const node = requestedNode(call, { tree });
  const primitives = view.resources.flatMap((resource) => [...primitivesIn(resource)]);
  const lines: string[] = [];
  const elements = tree.cib.status.nodes.flatMap((state) =>
    node !== undefined && state.uname !== node
      ? []
      : state.history.flatMap((history) =>
          id !== undefined && history.id !== id
            ? []
            : operationsInCallOrder(history).map((operation) => {
                const fields = operationOf(operation, history, state.uname ?? state.id);
                // Like the history, `name` omits the instance number of an anonymous clone.
                const primitive = primitives.find(({ name }) => name === history.id);
                lines.push(operationText(fields, primitive));
                return fields;
              }),
        ),
  );
  if (lines.length > 0 || call.isXml)
    call.print(
      lines.join('\n'),
      element(
        'operations',
        {},
        elements.map((each) => element('operation', { ...each })),
      ),
    );
  return exitCodes.ok;
}

/** Converts a history entry to the attributes of Pacemaker's `<operation>` element. The text is made from those too. */
function operationOf({ id, attributes }: RecordedOperation, history: ResourceHistory, node: string) {
  const changedS = Number(attributes['last-rc-change'] ?? '0');
  const agent = [history.class, history.provider, history.type].filter((part) => part !== undefined).join(':');
  return {
    op: attributes['operation_key'] ?? id,
    node,
    call: attributes['call-id'] ?? '',
    rc: attributes['rc-code'] ?? '',
    status: operationStatusNames[Number(attributes['op-status'] ?? '0')] ?? 'unknown',
    rsc: history.id,
    agent,
    'last-rc-change': changedS > 0 ? ctime(changedS) : undefined,
    'exec-time': changedS > 0 ? (attributes['exec-time'] ?? '0') : undefined,
  };
}

function operationText(fields: ReturnType<typeof operationOf>, primitive: PrimitiveView | undefined): string {
  // Pacemaker calls a resource an orphan if it has a history but no definition.
  const head =
    primitive === undefined
      ? `${fields.rsc}\t(${fields.agent}):\t Orphan`
      : primitiveText(primitive, { withoutNodes: true });
  const changed = fields['last-rc-change'];
  const when = changed === undefined ? '' : `, last-rc-change='${changed}', exec=${fields['exec-time']}ms`;
  return `${head}: ${fields.op} (node=${fields.node}, call=${fields.call}, rc=${fields.rc}${when}): ${fields.status}`;
}

export function printWhy(call: Call, cluster: ClusterView, id: string | undefined): number {
  const { view } = cluster;
  const node = requestedNode(call, cluster);
  if (id === undefined && node !== undefined) {
    for (const { id: each, nodes } of view.resources.flatMap((resource) => [...primitivesIn(resource)]))
      if (nodes.some(({ name }) => name === node)) call.print(`Resource ${each} is running on host ${node}`);
    return exitCodes.ok;
  }
  const asked = id === undefined ? view.resources : [findResource(view.resources, id)!.found];
  const preview = previewCluster(cluster.tree.cib);
  const simulation = preview.ok && !preview.value.assumesNodesUp ? preview.value.simulation : undefined;
  const reasons = asked.map((resource) =>
    explainResource(call, cluster, resource, obstacleLines(simulation, resource.id, node)),
  );
  if (!call.isXml) return exitCodes.ok;
  const [first] = reasons;
  const each = reasons.map(({ id: name, isRunning, check }) =>
    element('resource', { id: name, running: isRunning }, [check]),
  );
  call.print(
    '',
    id === undefined || first === undefined
      ? element('reason', {}, [element('resources', {}, each)])
      : element('reason', { running: first.isRunning }, [first.check]),
  );
  return exitCodes.ok;
}

/**
 * Prints whether the resource runs, and whether the configuration stops it or leaves it unmanaged. With XML output it
 * prints nothing, and the caller uses the returned `<check>` element, which holds those reasons.
 */
function explainResource(call: Call, cluster: ClusterView, resource: ResourceView, obstacles: readonly string[]) {
  const isRunning = primitivesIn(resource).some(({ active }) => active);
  const top = findResource(cluster.view.resources, resource.id)!.top;
  const isStopped = /^stopped$/i.test(resource.targetRole ?? top.targetRole ?? '');
  if (!call.isXml) {
    call.print(`Resource ${resource.id} is ${isRunning ? 'running' : 'not running'}`);
    if (isStopped) call.print(`Configuration specifies '${resource.id}' should remain stopped`);
    else if (!resource.managed) call.print(`Configuration specifies '${resource.id}' is unmanaged`);
    // A resource also counts as unmanaged while there is no fence device, which only the scheduler's reason reveals.
    if (!isStopped) for (const line of obstacles) call.print(line);
  }
  const check = element('check', {
    id: top.id,
    remain_stopped: isStopped ? true : undefined,
    unmanaged: resource.managed ? undefined : true,
  });
  return { id: resource.id, isRunning, check };
}

/**
 * Returns the scheduler's reason why a resource will run nowhere, or cannot run on `node`, with the advice. These lines
 * follow Pacemaker's, which name no such reason.
 */
function obstacleLines(simulation: Simulation | undefined, id: string, node: string | undefined): readonly string[] {
  if (simulation === undefined) return [];
  const withAdvice = (text: string, advice: string | undefined): string[] =>
    advice === undefined ? [text] : [text, `-> ${advice}`];
  const explanation = locationsOf(simulation.after, id).length === 0 ? explain(simulation.decision, id) : undefined;
  if (explanation !== undefined) return withAdvice(explanation.sentence, explanation.advice);
  const ban = node === undefined ? undefined : whyNotOn(simulation.decision, id, node);
  return ban === undefined ? [] : withAdvice(`${id} cannot run on ${node}: ${ban.text}.`, ban.advice);
}
