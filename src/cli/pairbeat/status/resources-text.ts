/**
 * Formats the table of resources in `pairbeat status`, and the notes under it. `status.groups` holds haresources lines,
 * or in crm mode single resources and promoted roles. The model (`status.cluster`) adds the CIB's groups and clones,
 * and the fail counts. A daemon of an earlier release sends no model.
 */
import { infinity } from '../../../core/cib/values.ts';
import { withRoleNames } from '../../../messages/resource-names.ts';
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import { replicationText } from '../../../protocol/replication.ts';
import type { GroupReport, NodeReport, StatusReport } from '../../../protocol/status.ts';
import type { Terminal } from '../../common/terminal.ts';
import { age, type Cell, type Tone, table, wrap } from '../../common/text.ts';

export function resourcesText(terminal: Terminal, status: StatusReport): string {
  const isCrm = status.resourceManager === 'crm';
  if (status.groups.length === 0)
    return isCrm ? 'No resources: see "crm configure".\n' : 'No resource groups: haresources is empty.\n';
  const names = status.nodes.map(({ name }) => name);
  const columns = isCrm ? ['Resource', ...names] : ['Group', 'Home', ...names];
  const head: Cell[] = columns.map((text) => ({ text, tone: 'quiet' as const }));
  // The promoted role has an entry of its own, but is shown in the row of its clone instance.
  const listed = status.groups.filter(({ roleOf }) => roleOf === undefined);
  const models = new Map(isCrm ? status.cluster?.resources.map((resource) => [resource.key, resource]) : []);
  const rows = listed.flatMap((group, index): Cell[][] => {
    const model = models.get(group.key);
    const parents = parentsOf(model);
    const before = parentsOf(models.get(listed[index - 1]?.key ?? ''));
    const headings = parents.flatMap((text, depth) =>
      text === before[depth] ? [] : [[{ text: indent(depth) + text }, ...names.map(() => ({ text: '' }))]],
    );
    const row = [
      { text: indent(parents.length) + group.key + marksOf(model) },
      // In crm mode `owner` is always the coordinator, and not a preferred node, so it is omitted.
      ...(isCrm ? [] : [{ text: group.owner }]),
      ...status.nodes.map((node) => stateCell(status, group, node, model)),
    ];
    return [...headings, row];
  });
  const failCounts = [...models.values()].flatMap(failCountNotes).map((line) => note(terminal, line));
  const replications = (status.cluster?.resources ?? []).flatMap(({ id, replication }) =>
    replication === undefined ? [] : [note(terminal, `${id}: replication is ${replicationText(replication)}`)],
  );
  const agentNotes = (status.cluster?.resources ?? []).flatMap(({ id, findings = [] }) =>
    findings
      .filter(({ level }) => level === 'note')
      .map(({ node, text }) => note(terminal, `${id} on ${node}: ${text}`)),
  );
  return (
    table(terminal, [head, ...rows]) +
    [...replications, ...agentNotes, ...failCounts].join('') +
    notes(terminal, status)
  );
}

const indent = (depth: number): string => '  '.repeat(depth);

const note = (terminal: Terminal, line: string): string => wrap(withRoleNames(line), terminal.columns, '    ', '  ');

/** Returns the headings above a resource, outermost first. */
function parentsOf(resource: ClusterResource | undefined): string[] {
  const { clone, group, promotable } = resource ?? {};
  return [
    ...(clone === undefined ? [] : [`${clone} (${promotable ? 'promotable clone' : 'clone'})`]),
    ...(group === undefined ? [] : [`${group} (group)`]),
  ];
}

function marksOf(resource: ClusterResource | undefined): string {
  const { shouldRun = true, managed = true } = resource ?? {};
  const marks = [...(shouldRun ? [] : ['disabled']), ...(managed ? [] : ['unmanaged'])];
  return marks.length === 0 ? '' : ` (${marks.join(', ')})`;
}

function failCountNotes({ id, on }: ClusterResource): string[] {
  return Object.entries(on)
    .filter(([, { failCount }]) => failCount > 0)
    .map(([node, { failCount, failureThreshold }]) => {
      const limit = failureThreshold === undefined ? '' : ` (migration-threshold ${failureThreshold})`;
      return `${id}: fail count ${failCount < infinity ? failCount : 'INFINITY'} on ${node}${limit}`;
    });
}

/** Returns the state of a running clone instance as its role, such as "promoted", if it has one. */
function withRole(status: StatusReport, { key }: GroupReport, node: NodeReport, state: string): string {
  // The Promoted role is an entry of its own, whose `roleOf` names the instance. If it runs, the instance is promoted.
  const role = status.groups.find(({ roleOf }) => roleOf === key)?.holdings[node.name];
  if (state !== 'running' || role === undefined) return state;
  return roleTexts[role] ?? state;
}

const roleTexts: Readonly<Record<string, string>> = {
  running: 'promoted',
  stopped: 'unpromoted',
  starting: 'being promoted',
  stopping: 'being demoted',
  'start-failed': 'promotion failed',
  'stop-failed': 'demotion failed',
};

const stateTone: Readonly<Record<string, Tone>> = {
  running: 'good',
  starting: 'doubtful',
  stopping: 'doubtful',
  'stop-failed': 'bad',
  'start-failed': 'bad',
  unknown: 'doubtful',
};

function stateCell(
  status: StatusReport,
  group: GroupReport,
  node: NodeReport,
  model: ClusterResource | undefined,
): Cell {
  // The cluster still counts it as running, but its monitor has failed.
  if (model?.on[node.name]?.isActive === true) return { text: 'failed', tone: 'bad' };
  // `holdings` is the state on each node. `peerStatementMs` is the age of what the peer last said about it.
  const state = group.holdings[node.name] ?? 'unknown';
  const tone = stateTone[state];
  const ageMs = group.peerStatementMs;
  // A report older than a few keepalives may no longer be true.
  const old = !node.self && ageMs !== undefined && ageMs > 3 * status.configuration.keepaliveMs + 1000;
  const label = withRole(status, group, node, state);
  if (state === 'running' && model?.unchecked === true) return { text: `${label} (not checked)`, tone: 'doubtful' };
  const text = old && state !== 'unknown' ? `${label}, ${age(ageMs)} ago` : label;
  return { text, ...(tone === undefined ? {} : { tone: old ? 'doubtful' : tone }) };
}

/** Formats the notes under the table: why it was safe to start each resource here, why it does not run, and failures. */
function notes(terminal: Terminal, status: StatusReport): string {
  const lines = status.groups.flatMap((group) => {
    const { key, because, idle, lastFailure, holdings } = group;
    // In crm mode this would be one line for each resource, and would be taken for the reason of its placement.
    const showsEvidence =
      because !== undefined && holdings[status.node] === 'running' && status.resourceManager !== 'crm';
    return [
      ...(showsEvidence ? [`${key} was safe to start here: ${because}`] : []),
      // `idle` is the scheduler's sentence on why a resource is stopped.
      ...(idle === undefined ? [] : [idle.startsWith(key) ? idle : `${key}: ${idle}`]),
      ...monitoringNotes(group, status.resourceManager === 'crm' && status.cluster !== undefined),
      ...(lastFailure === undefined ? [] : [`${key}: last failure here: ${lastFailure}`]),
    ];
  });
  return lines.map((line) => note(terminal, line)).join('');
}

/** Formats slow operations, unmanaged resources and monitor problems. A healthy resource gets no line. */
function monitoringNotes({ key, unmanaged, monitoring, underWay }: GroupReport, hasFailCounts: boolean): string[] {
  const lines: string[] = [];
  if (underWay !== undefined) {
    const { resource, action, sinceMs, limitMs, processGroup } = underWay;
    const end = processGroup === undefined ? '' : `; to abort it as failed: kill -- -${processGroup}`;
    lines.push(`${key} waits for the ${action} of ${resource}: ${age(sinceMs)} so far, timeout ${age(limitMs)}${end}`);
  }
  if (unmanaged !== undefined) {
    const by = unmanaged.who === undefined ? '' : ` by ${unmanaged.who}, ${unmanaged.at ?? ''}`;
    lines.push(
      `${key} is UNMANAGED on ${unmanaged.node}${by}: not monitored, not moved. When done: pairbeat manage ${key}`,
    );
  }
  for (const { resource, status, ageMs } of monitoring?.resources ?? []) {
    const ago = ageMs === undefined ? '' : ` (${age(ageMs)} ago)`;
    const prefix = resource === key ? '' : `${key}: `;
    if (status === 'unreliable')
      lines.push(`${prefix}the status action of ${resource} is unreliable, so it is not monitored`);
    if (status === 'unknown') lines.push(`${prefix}the status of ${resource} is unknown${ago}`);
    if (status === 'stopped' || status === 'failed') lines.push(`${prefix}${resource} reports "${status}"${ago}`);
  }
  if (monitoring !== undefined && monitoring.failures > 0 && !hasFailCounts)
    lines.push(`${key}: ${monitoring.failures} of ${monitoring.failuresMax} allowed failures on this node`);
  return lines;
}
