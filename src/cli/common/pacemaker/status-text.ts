/**
 * Writes nodes and resources in the text layout of Pacemaker 2.1, for `crm_mon`, `crm_resource`, `crm_simulate` and the
 * crm shell. Scripts parse this output, so its wording and spacing must not change.
 *
 * An `Outline` collects the text as nested `* item` lists. Its `names` writes a line such as `Online: [ a b ]`, or
 * nothing if there are no names. A `terse` outline has no headings and no bullets; `crm_simulate` uses it when it
 * prints scores or utilization.
 */

import type {
  CloneView,
  GroupView,
  NodeView,
  PrimitiveView,
  ResourceView,
  StatusView,
} from '../../../admin/status-view.ts';
import { pendingRoles } from '../../../core/scheduler/report/state-tables.ts';
import type { Outline } from './outline.ts';

/** Selects how resources are shown. By default, all are shown with their nodes. */
export interface ResourceTextOptions {
  /** Shows only active resources. */
  readonly activeOnly?: boolean;
  /** Omits the node names. */
  readonly withoutNodes?: boolean;
  /** Shows each clone instance on its own line. */
  readonly detailed?: boolean;
}

export function writeStatus(outline: Outline, { nodes, resources }: StatusView): void {
  outline.list('Node List', () => writeNodes(outline, nodes));
  outline.blank();
  outline.list('Full List of Resources', () => {
    if (resources.length === 0 && !outline.terse) outline.item('No resources');
    writeResources(outline, { nodes, resources });
  });
}

export function writeResources(outline: Outline, { nodes, resources }: Pick<StatusView, 'nodes' | 'resources'>): void {
  for (const resource of resources) writeResource(outline, resource, nodes);
}

/** Returns the line `1 of 5 resource instances DISABLED and 0 BLOCKED ...`, or '' if both counts are zero. */
export function countsText({ counts: { instances, disabled, blocked } }: StatusView): string {
  if (disabled === 0 && blocked === 0) return '';
  const stateText = `resource instances DISABLED and ${blocked} BLOCKED from further action due to failure`;
  return `${disabled} of ${instances} ${stateText}\n\n`;
}

export function writeNodes(outline: Outline, nodes: readonly NodeView[]): void {
  const online: string[] = [];
  const offline: string[] = [];
  for (const node of nodes) {
    const stateText = nodeStateText(node);
    if (stateText === 'online') online.push(node.name);
    else if (stateText === 'OFFLINE') offline.push(node.name);
    else outline.item(`Node ${node.name}: ${stateText}`);
  }
  outline.names(outline.terse ? '' : 'Online', online);
  outline.names(outline.terse ? '' : 'OFFLINE', offline);
}

export function nodeStateText(node: NodeView): string {
  const { online, pending, standby, standbyOnFail, maintenance, unclean, health, running } = node;
  if (unclean && online) return 'UNCLEAN (online)';
  if (unclean) return pending ? 'UNCLEAN (pending)' : 'UNCLEAN (offline)';
  if (pending) return 'pending';
  if (standbyOnFail && online) return 'standby (on-fail)';
  if (standby && !online) return 'OFFLINE (standby)';
  if (standby) return running > 0 ? 'standby (with active resources)' : 'standby';
  if (maintenance) return online ? 'maintenance' : 'OFFLINE (maintenance)';
  if (online && health !== 'green') return `online (health is ${health.toUpperCase()})`;
  return online ? 'online' : 'OFFLINE';
}

export function writeResource(
  outline: Outline,
  resource: ResourceView,
  nodes: readonly NodeView[],
  show: ResourceTextOptions = {},
): void {
  if (resource.kind === 'primitive') outline.item(primitiveText(resource, show));
  else if (resource.kind === 'group') writeGroup(outline, resource, show);
  else writeClone(outline, resource, nodes, show);
}

export function primitiveText(view: PrimitiveView, { withoutNodes = false }: ResourceTextOptions = {}): string {
  const several = view.nodes.length > 1;
  const where = view.active && !several ? view.nodes[0] : undefined;
  const stateText = [
    ...(view.orphan ? ['ORPHANED'] : []),
    ...stateLabels(view),
    ...(where === undefined || withoutNodes ? [] : [where.name]),
  ].join(' ');
  // A stopped resource shows why a probe failed, such as "not installed".
  const probe = where === undefined && !several ? Object.values(view.probeFailures)[0] : undefined;
  const labels = labelsOf(view, where);
  const text = `${view.name}\t(${view.agent}):\t ${stateText}`;
  return [
    text,
    probe === undefined || view.active ? '' : ` (${probe}) `,
    labels.length === 0 ? '' : ` (${labels.join(', ')})`,
    several && !withoutNodes ? ` [ ${view.nodes.map(({ name }) => name).join(' ')} ]` : '',
  ].join('');
}

/** `pending` is the operation in progress. `pendingRoles` turns it into a word such as "Starting". */
function stateLabels({ failed, isPromoted, pending, role }: PrimitiveView): string[] {
  if (failed) return ['FAILED', ...(isPromoted ? ['Promoted'] : [])];
  return [(pending === undefined ? undefined : pendingRoles[pending]) ?? role];
}

function labelsOf(view: PrimitiveView, where: NodeView | undefined): string[] {
  const labels: string[] = [];
  if (where?.online === false && where.unclean) labels.push('UNCLEAN');
  if (view.pending === 'monitor') labels.push('Monitoring');
  if (view.disabled)
    labels.push(view.targetRole?.toLowerCase() === 'stopped' ? 'disabled' : `target-role:${view.targetRole}`);
  if (view.blocked) labels.push('blocked');
  else if (!view.managed) labels.push('unmanaged');
  if (view.failureIgnored) labels.push('failure ignored');
  return labels;
}

function writeGroup(outline: Outline, group: GroupView, show: ResourceTextOptions): void {
  outline.list(`Resource Group: ${group.id}${headingLabels(group)}`, () => {
    for (const member of group.members)
      if (member.active || show.activeOnly !== true) outline.item(primitiveText(member, show));
  });
}

export function headingLabels({ managed, disabled }: GroupView | CloneView, ...others: readonly string[]): string {
  const labels = [...others, ...(managed ? [] : ['unmanaged']), ...(disabled ? ['disabled'] : [])];
  return labels.length === 0 ? '' : ` (${labels.join(', ')})`;
}

interface InstanceSummary {
  readonly promoted: string[];
  readonly started: string[];
  hasStopped: boolean;
}

/** Returns a heading such as `Clone Set: ms [db] (promotable)`. */
export function cloneTitle(clone: CloneView): string {
  const kinds = [...(clone.promotable ? ['promotable'] : []), ...(clone.unique ? ['unique'] : [])];
  return `Clone Set: ${clone.id} [${clone.child}]${headingLabels(clone, ...kinds)}`;
}

function writeClone(outline: Outline, clone: CloneView, nodes: readonly NodeView[], show: ResourceTextOptions): void {
  outline.list(cloneTitle(clone), () => {
    const summary: InstanceSummary = { promoted: [], started: [], hasStopped: false };
    for (const instance of clone.instances) {
      const isActive = (instance.kind === 'group' ? instance.members : [instance]).some(({ active }) => active);
      if (show.detailed && (isActive || !show.activeOnly)) writeResource(outline, instance, nodes, show);
      else if (!show.detailed && (isActive || !clone.unique || !show.activeOnly))
        writeInstance(outline, clone, instance, summary, show);
    }
    const inOrder = (names: readonly string[]) => nodes.map(({ name }) => name).filter((name) => names.includes(name));
    outline.names('Promoted', inOrder(summary.promoted));
    outline.names(clone.promotable ? unpromotedLabel(clone) : 'Started', inOrder(summary.started));
    if (summary.hasStopped && !clone.unique && show.activeOnly !== true) writeStopped(outline, clone, nodes);
  });
}

const unpromotedLabel = ({ targetRole }: CloneView): string =>
  /^(slave|unpromoted)$/i.test(targetRole ?? '') ? 'Unpromoted (target-role)' : 'Unpromoted';

/**
 * Adds a healthy instance of an anonymous clone to `summary`, which lists only node names. Any other instance gets its
 * own line.
 */
function writeInstance(
  outline: Outline,
  clone: CloneView,
  instance: PrimitiveView | GroupView,
  summary: InstanceSummary,
  show: ResourceTextOptions,
): void {
  const members = instance.kind === 'group' ? instance.members : [instance];
  const active = members.filter((member) => member.active);
  // Writes the instance on its own lines instead of adding it to the summary.
  const full = () =>
    instance.kind === 'group' ? writeGroup(outline, instance, show) : outline.item(primitiveText(instance, show));
  if (clone.unique) {
    if (active.length > 0 || !instance.orphan) full();
  } else if (members.some(({ pending }) => pending !== undefined)) full();
  else if (active.length === 0) {
    if (!instance.orphan) summary.hasStopped = true;
  } else if (members.some(({ orphan, managed, failed }) => orphan || !managed || failed)) full();
  else if (active.length < members.length) full();
  else {
    const [first] = members;
    const [where] = first?.nodes ?? [];
    // Only an instance that runs completely on one node can be summarized by that node's name.
    const isOne = members.every(({ nodes }) => nodes.length === 1 && nodes[0] === where);
    if (where === undefined || !isOne || (!where.online && where.unclean)) full();
    else (members.some(({ isPromoted }) => isPromoted) ? summary.promoted : summary.started).push(where.name);
  }
}

/** Lists the nodes that run no instance of the clone, grouped by the reason. */
function writeStopped(outline: Outline, clone: CloneView, nodes: readonly NodeView[]): void {
  const members = clone.instances.flatMap((instance) => (instance.kind === 'group' ? instance.members : [instance]));
  const busy = new Set(members.flatMap((member) => member.nodes.map(({ name }) => name)));
  const reasons = new Map<string, string[]>();
  for (const { name } of nodes) {
    if (busy.has(name)) continue;
    const failure = members.map(({ probeFailures }) => probeFailures[name]).find((reason) => reason !== undefined);
    const isDisabled = [clone, ...members].some(({ targetRole }) => /^stopped$/i.test(targetRole ?? ''));
    const cause = isDisabled ? 'disabled' : failure;
    const label = cause === undefined ? 'Stopped' : `Stopped (${cause})`;
    reasons.set(label, [...(reasons.get(label) ?? []), name]);
  }
  for (const [label, names] of [...reasons].sort(([left], [right]) => (left < right ? -1 : 1)))
    outline.names(label, names);
}
