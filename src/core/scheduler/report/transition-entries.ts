/**
 * Lists the scheduled actions of a decision in the order of execution, as the `transition` of a simulation report. The
 * names follow `crm_simulate`: pseudo-actions and actions that fencing implies appear as `{ pseudo: 'grp_start_0' }`.
 */

import { fenceActionOf } from '../actions/fencing.ts';
import type { Decision, Task } from '../model.ts';
import { historyName } from '../resource-queries.ts';
import { reportNamesOf } from './action-entries.ts';
import type { TransitionEntry } from './report.ts';

/** Tasks that Pacemaker's tools print under another name. */
const printedTaskNames: Partial<Record<Task, string>> = { shutdown: 'do_shutdown', reload: 'reload-agent' };

export function transitionEntries({ transition, cluster }: Decision): TransitionEntry[] {
  // A pseudo-action without a resource only connects dependencies, and means nothing to a user.
  const visible = transition.filter(({ task, resource }) => task !== 'pseudo' || resource !== undefined);
  return visible.map((action): TransitionEntry => {
    const { task, key, resource, node, intervalMs, implied } = action;
    if (task === 'pseudo') return { pseudo: key };
    // `implied`: no agent is called, because fencing stops the resource or it keeps running. `historyName` is its name,
    // without the instance number if the clone is anonymous.
    if (implied && resource !== undefined) return { pseudo: `${historyName(resource)}_${task}_0` };
    if (task === 'fence') return { op: 'fence', node: node?.name ?? '', how: fenceActionOf(action, cluster.options) };
    return {
      op: printedTaskNames[task] ?? task,
      ...(resource === undefined ? {} : reportNamesOf(resource)),
      ...(node === undefined ? {} : { node: node.name }),
      ...(intervalMs === 0 ? {} : { interval: intervalMs }),
    };
  });
}
