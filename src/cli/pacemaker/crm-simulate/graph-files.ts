/**
 * Writes the transition graph for `crm_simulate`: the actions that the scheduler has planned, and which must finish
 * before which. `-G` saves it in Pacemaker's XML format, and `-D` in the DOT format of Graphviz.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import type { Action, Decision } from '../../../core/scheduler/model.ts';
import { historyName } from '../../../core/scheduler/resource-queries.ts';
import { element } from '../../common/pacemaker/element.ts';

/** An action (`step`) with its number in the graph, and the actions that it waits for (`inputs`). */
interface Numbered {
  readonly step: Action;
  readonly id: number;
  readonly inputs: readonly Numbered[];
}

/** Numbers the actions from 1 in the order of the transition, and links each to the actions that it waits for. */
function numbered({ transition, after }: Decision): Numbered[] {
  const list: (Numbered & { inputs: Numbered[] })[] = transition.map((step, index) => ({
    step,
    id: index + 1,
    inputs: [],
  }));
  // `after` maps each action to the actions that must finish before it.
  const byStep = new Map(list.map((action) => [action.step, action]));
  for (const action of list)
    action.inputs.push(...(after.get(action.step) ?? []).flatMap((step) => byStep.get(step) ?? []));
  return list;
}

/** In Pacemaker's format, a synapse is one action together with its triggers, the actions that it waits for. */
export function graphXml(decision: Decision): string {
  const synapses = numbered(decision).map((action, index) =>
    element('synapse', { id: index }, [
      element('action_set', {}, [actionElement(action, true)]),
      element(
        'inputs',
        {},
        action.inputs.map((input) => element('trigger', {}, [actionElement(input, false)])),
      ),
    ]),
  );
  // Pacemaker's format has these attributes. An offset is the fail count that a failed stop or start gives. The values
  // are fixed here, and are not taken from the cluster options.
  const head = { transition_id: 0, 'failed-stop-offset': 'INFINITY', 'failed-start-offset': 'INFINITY' };
  return writeXml(element('transition_graph', head, synapses));
}

/** Pacemaker's names for the tasks that the cluster performs itself, without a resource agent. */
const clusterTasks: Partial<Record<Action['task'], string>> = {
  fence: 'stonith',
  shutdown: 'do_shutdown',
  clear_failcount: 'clear_failcount',
  delete: 'lrm_delete',
};

/** A pseudo action calls no agent. An `implied` one is covered by another action, as a stop is by fencing. */
const isPseudo = ({ task, implied }: Action): boolean => task === 'pseudo' || implied;

/**
 * Returns the name of an action in the graph, such as `web_monitor_10000` or `stonith-node1`. `historyName` is the
 * resource's ID, without the instance number in an anonymous clone.
 */
function keyOf({ key, task, resource, node, intervalMs }: Action): string {
  if (task === 'pseudo') return key;
  if (resource === undefined) return `${clusterTasks[task] ?? task}-${node?.name ?? ''}`;
  return `${historyName(resource)}_${clusterTasks[task] ?? task}_${intervalMs}`;
}

/** Builds an action's element: `whole` in its own synapse, and without contents where it is another's trigger. */
function actionElement({ step, id }: Numbered, whole: boolean): RawElement {
  const { task, node } = step;
  const place = isPseudo(step) ? {} : { on_node: node?.name, on_node_uuid: node?.id };
  const head = { id, operation: clusterTasks[task] ?? task, operation_key: keyOf(step), ...place };
  const name = isPseudo(step) ? 'pseudo_event' : clusterTasks[task] === undefined ? 'rsc_op' : 'crm_event';
  return element(name, head, whole ? contents(step) : []);
}

function contents({ task, resource, intervalMs }: Action): RawElement[] {
  if (resource?.kind !== 'primitive') return [element('attributes')];
  // An operation that is not configured is shown with Pacemaker's default timeout of 20 s.
  const setting = resource.operations.find((action) => action.name === task && action.intervalMs === intervalMs);
  const attributes = {
    CRM_meta_name: task,
    ...(intervalMs > 0 ? { CRM_meta_interval: intervalMs } : {}),
    CRM_meta_timeout: setting?.timeoutMs ?? 20_000,
  };
  const { class: standard, provider, type, id } = resource;
  const name = historyName(resource);
  // The history knows an instance of an anonymous clone as `db`. `long-id` then keeps its full ID, `db:1`.
  const primitive = { id: name, 'long-id': name === id ? undefined : id, class: standard, provider, type };
  return [element('primitive', primitive), element('attributes', attributes)];
}

export function graphDot(decision: Decision): string {
  const steps = numbered(decision);
  const vertices = steps.map(({ step }) => {
    const colour = isPseudo(step) ? 'orange' : 'black';
    return `${dotName(step)} [ style=bold color="green" fontcolor="${colour}"]\n`;
  });
  const arrows = steps.flatMap(({ step, inputs }) =>
    inputs.map((input) => `${dotName(input.step)} -> ${dotName(step)} [ style = bold]\n`),
  );
  return ` digraph "g" {\n${[...vertices, ...arrows].sort().join('')}}\n`;
}

const dotName = (step: Action): string =>
  `"${`${keyOf(step)}${isPseudo(step) || step.node === undefined ? '' : ` ${step.node.name}`}`.replaceAll('"', "'")}"`;
