/**
 * Formats two sections of `crm_simulate`'s text output in Pacemaker's layout: "Transition Summary" (`writeActions`),
 * and the lines of "Executing Cluster Transition" (`stepText`).
 *
 * An `ActionEntry` says what happens to one resource: it goes `from` one node `to` another, and one of the two is null
 * for a start or stop. Only promotable clones have roles. `instance` is the numbered ID of a clone instance, and a
 * `blocked` action is needed but cannot run. A `pseudo` step calls no agent, and only orders other steps.
 */
import type { ActionEntry, TransitionEntry } from '../../../core/scheduler/report/report.ts';
import type { Outline } from '../../common/pacemaker/outline.ts';

export function writeActions(outline: Outline, actions: readonly ActionEntry[]): void {
  const rows = actions.filter(({ action }) => action !== 'fence');
  // The widths are computed so that the columns match Pacemaker's, including the two extra spaces.
  let nameWidth = 5;
  let detailWidth = 5;
  for (const row of rows) {
    const length = nameOf(row).length;
    if (length > nameWidth) nameWidth = length + 2;
    detailWidth = Math.max(detailWidth, detailOf(row).length);
  }
  for (const { op, node, reason } of actions.filter(({ action }) => action === 'fence'))
    outline.item(`Fence (${op}) ${node}${reason === undefined ? '' : ` '${reason}'`}`);
  for (const row of rows) {
    const label = `${row.action.charAt(0).toUpperCase()}${row.action.slice(1)}`;
    const why = row.reason === undefined ? '' : `  due to ${row.reason}`;
    const blocked = row.blocked ? ' (blocked)' : '';
    outline.item(
      `${label.padEnd(8)}   ${nameOf(row).padEnd(nameWidth)}   ( ${detailOf(row).padStart(detailWidth)} )${why}${blocked}`,
    );
  }
}

const nameOf = ({ instance, resource }: ActionEntry): string => instance ?? resource ?? '';

function detailOf({ from, to, fromRole, toRole }: ActionEntry): string {
  const isOnOneNode = to === null || to === undefined || from === null || from === undefined || from === to;
  if (isOnOneNode) {
    const node = from ?? to ?? '';
    const roles = [fromRole, toRole].filter((label) => label !== undefined).join(' -> ');
    return roles === '' ? node : `${roles} ${node}`;
  }
  if (fromRole === undefined) return `${from} -> ${to}`;
  return toRole === undefined ? `${fromRole} ${from} -> ${to}` : `${fromRole} ${from} -> ${toRole} ${to}`;
}

/**
 * The tasks that the cluster performs itself, without a resource agent. They are shown with the configured resource ID.
 */
export const clusterTasks: ReadonlySet<string> = new Set(['do_shutdown', 'clear_failcount', 'lrm_delete']);

/** Formats one executed action. For fencing, `how` is `off`, `reboot` or `on`. */
export function stepText(entry: TransitionEntry): string {
  if ('pseudo' in entry) return `Pseudo action:   ${entry.pseudo}`;
  const { op, resource = '', instance = resource, node = '', interval, how } = entry;
  if (op === 'fence') return `Fencing ${node} (${how})`;
  if (clusterTasks.has(op)) return `Cluster action:  ${op}${resource === '' ? '' : ` for ${resource}`} on ${node}`;
  const every = interval === undefined ? '' : `=${interval}`;
  return `Resource action: ${instance.padEnd(15)} ${op}${every} on ${node}`;
}
