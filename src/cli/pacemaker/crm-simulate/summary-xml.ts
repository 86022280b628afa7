/**
 * Converts the planned actions and the simulated transition of `crm_simulate` to the elements of Pacemaker's XML
 * output. summary-text.ts is the text equivalent.
 *
 * An `ActionEntry` says what happens to one resource: it goes `from` one node `to` another, and one of the two is null
 * for a start or stop. `instance` is the numbered ID of a clone instance, and a `blocked` action is needed but cannot
 * run. A `pseudo` step calls no agent, and only orders other steps.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import type { ActionEntry, TransitionEntry } from '../../../core/scheduler/report/report.ts';
import { element } from '../../common/pacemaker/element.ts';
import { clusterTasks } from './summary-text.ts';

export function actionsElement(actions: readonly ActionEntry[]): RawElement {
  return element('actions', {}, actions.map(actionElement));
}

function actionElement(entry: ActionEntry): RawElement {
  const { action, reason } = entry;
  if (action === 'fence') return element('node_action', { task: `Fence (${entry.op})`, node: entry.node, reason });
  return element('rsc_action', {
    action,
    resource: entry.instance ?? entry.resource,
    role: entry.fromRole,
    'next-role': entry.toRole,
    ...ends(entry),
    reason,
    blocked: entry.blocked,
  });
}

/**
 * Returns the attributes that name the nodes: `source` and `dest` for a move, and `node` for a start, stop or recovery.
 * Any other action has `source` if the resource runs already, and `dest` if not.
 */
function ends({ action, from, to }: ActionEntry): Record<string, string | undefined> {
  const [begin, end] = [from ?? undefined, to ?? undefined];
  if (begin !== undefined && end !== undefined && begin !== end) return { source: begin, dest: end };
  if (action === 'start' || action === 'stop' || action === 'recover') return { node: begin ?? end };
  return begin === undefined ? { dest: end } : { source: begin };
}

/** Converts one executed action. For fencing, `how` is `off`, `reboot` or `on`. `clusterTasks` need no agent. */
export function stepElement(entry: TransitionEntry): RawElement {
  if ('pseudo' in entry) return element('pseudo_action', { task: entry.pseudo });
  const { op, resource, instance = resource, node, interval, how } = entry;
  if (op === 'fence') return element('fencing_action', { target: node, op: how });
  if (clusterTasks.has(op)) return element('cluster_action', { task: op, node, id: resource });
  return element('rsc_action', { resource: instance, op, node, interval });
}
