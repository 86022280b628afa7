/**
 * Converts nodes and resources to the elements of Pacemaker's XML output (API version 2.25), for `crm_mon`,
 * `crm_resource` and `crm_simulate`.
 *
 * The attributes have Pacemaker's meanings. `expected_up` says that a node has not announced a shutdown, `orphaned`
 * that a resource has a history but is no longer configured, and `blocked` that the cluster may not act on it, for
 * example after a failed stop. `pending` is the operation in progress, as a word such as "Starting". `maintenance` and
 * `locked_to` come from later versions, and appear only where they apply.
 */

import type { NodeView, PrimitiveView, ResourceView, StatusView } from '../../../admin/status-view.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { pendingRoles } from '../../../core/scheduler/report/state-tables.ts';
import { element } from './element.ts';

export function statusElement(
  name: string,
  { nodes, resources }: StatusView,
  more: readonly RawElement[] = [],
): RawElement {
  return element(name, {}, [
    element('nodes', {}, nodes.map(nodeElement)),
    element('resources', {}, resources.map(resourceElement)),
    ...more,
  ]);
}

export function nodeElement(node: NodeView): RawElement {
  const { name, id, online, standby, maintenance, pending, unclean, health, shutdown } = node;
  return element('node', {
    name,
    id,
    online,
    standby,
    standby_onfail: node.standbyOnFail,
    maintenance,
    pending,
    unclean,
    health,
    feature_set: node.featureSet,
    shutdown,
    expected_up: node.expectedUp,
    is_dc: node.isDc,
    resources_running: node.running,
    type: 'member',
  });
}

export function resourceElement(view: ResourceView): RawElement {
  if (view.kind === 'primitive') return primitiveElement(view);
  const { id, managed, disabled } = view;
  const maintenance = view.maintenance || undefined;
  if (view.kind === 'group') {
    const { members } = view;
    return element(
      'group',
      { id, number_resources: view.size, maintenance, managed, disabled },
      members.map(primitiveElement),
    );
  }
  const { promotable, unique, failed, failureIgnored, targetRole, instances } = view;
  const head = {
    id,
    multi_state: promotable,
    unique,
    maintenance,
    managed,
    disabled,
    failed,
    failure_ignored: failureIgnored,
  };
  return element('clone', { ...head, target_role: targetRole }, instances.map(resourceElement));
}

export function primitiveElement(view: PrimitiveView): RawElement {
  const { name, agent, role, targetRole, active, orphan, blocked, managed, failed, failureIgnored, pending, nodes } =
    view;
  const attributes = {
    id: name,
    resource_agent: agent,
    role,
    target_role: targetRole,
    active,
    orphaned: orphan,
    blocked,
    maintenance: view.maintenance || undefined,
    managed,
    failed,
    failure_ignored: failureIgnored,
    nodes_running_on: nodes.length,
    pending: pending === undefined ? undefined : (pendingRoles[pending] ?? 'Monitoring'),
    locked_to: view.lockedTo,
  };
  return element(
    'resource',
    attributes,
    nodes.map((node) => element('node', { name: node.name, id: node.id, cached: node.online })),
  );
}
