/**
 * Formats the text of `pairbeat status`. Failures and whether the pair could fail over come first, then alarms, nodes,
 * links, resources and fencing. The text fits 80 columns, and an outdated report from the peer is shown with its age.
 * `status.groups` holds haresources groups, or in crm mode single resources.
 *
 * `wrap(text, columns, indent, firstIndent)` breaks a paragraph into lines, and returns '' for an empty text. `paint`
 * colours a text by its tone. `age` and `span` format durations.
 */
import type { GroupReport, NodeReport, Protection, StatusReport } from '../../../protocol/status.ts';
import type { Terminal } from '../../common/terminal.ts';
import { age, type Cell, paint, span, type Tone, table, wrap } from '../../common/text.ts';
import { differenceText } from '../configuration/difference-text.ts';
import { fencingText } from './fencing-text.ts';
import { keysText } from './keys-text.ts';
import { respawnAndWatchdogText } from './respawn-text.ts';

export function statusText(terminal: Terminal, status: StatusReport): string {
  return [
    conditionText(terminal, status) + protectionText(terminal, status),
    troubleText(terminal, status),
    nodesText(terminal, status) + keysText(terminal, status),
    pingNodesText(terminal, status),
    groupsText(terminal, status),
    fencingText(terminal, status),
    respawnAndWatchdogText(terminal, status),
    failoverLine(terminal, status),
  ]
    .filter((part) => part !== '')
    .join('\n');
}

const conditionsShown = 4;

/** Formats the current failures. They come first, so the first line changes as soon as anything fails. */
function conditionText(terminal: Terminal, { condition }: StatusReport): string {
  const troubles = condition?.troubles ?? [];
  const more = troubles.length - conditionsShown;
  return [
    ...troubles.slice(0, conditionsShown).map(({ state, text, advice }) => {
      const [label, tone] = state === 'down' ? (['DOWN', 'bad'] as const) : (['DEGRADED', 'doubtful'] as const);
      const head = paint(terminal, tone, wrap(`${label}: ${text}`, terminal.columns, '  ', ''));
      return head + (advice === '' ? '' : wrap(advice, terminal.columns, '     ', '  -> '));
    }),
    ...(more > 0 ? [`  and ${more} more\n`] : []),
  ].join('');
}

const protectionTone: Readonly<Record<Protection, Tone>> = {
  PROTECTED: 'good',
  UNPROTECTED: 'doubtful',
  'CANNOT FAIL OVER': 'bad',
};

/** Formats whether the pair could fail over now, and whether that would be safe from running a resource twice. */
function protectionText(terminal: Terminal, { protection }: StatusReport): string {
  const head = `${paint(terminal, protectionTone[protection.state] ?? 'bad', protection.state)}\n`;
  return (
    head + wrap(protection.reason, terminal.columns, '  ') + wrap(protection.advice, terminal.columns, '     ', '  -> ')
  );
}

/** This alarm is omitted, because the first lines already report it. */
const alarmShownAsCondition = 'waiting-for-peer';

/** Formats a past split brain, a wait for the peer, alarms, differences in the configuration, and weak keys. */
function troubleText(terminal: Terminal, status: StatusReport): string {
  const lines: string[] = [];
  const add = (tone: Tone, label: string, text: string) => {
    lines.push(paint(terminal, tone, wrap(`${label}: ${text}`, terminal.columns, '  ', '')));
  };
  // A resource has run on both nodes. This is shown until an operator acknowledges it, as data may be damaged.
  if (status.split !== undefined) {
    add('bad', 'SPLIT', `${status.split.text} (${age(status.split.sinceMs)} ago)`);
    lines.push(wrap('-> after checking the data: pairbeat acknowledge-split', terminal.columns, '     ', '  '));
  }
  if (status.peerWait !== undefined) add('doubtful', 'WAITING', status.peerWait.text);
  for (const alarm of status.alarms)
    if (alarm.code !== alarmShownAsCondition) add('bad', 'ALARM', `${alarm.text} (${age(alarm.ageMs)} ago)`);
  const difference = differentConfiguration(status);
  if (difference !== undefined) add('doubtful', 'CONFIGURATION', difference);
  if (status.configurationDifference !== undefined) {
    const [here, there] = [status.node, status.nodes.find((node) => !node.self)?.name ?? ''];
    lines.push(differenceText(terminal, { here, there }, status.configurationDifference));
  }
  for (const weakness of status.weakAuthentication) add('doubtful', 'WEAK AUTH', weakness);
  return lines.join('');
}

function differentConfiguration({ nodes }: StatusReport): string | undefined {
  const [self, other] = [nodes.find((node) => node.self), nodes.find((node) => !node.self)];
  // The digest is a hash of the settings that must be equal on both nodes.
  const [ours, theirs] = [self?.configurationDigest, other?.configurationDigest];
  if (ours === undefined || theirs === undefined || ours === theirs) return undefined;
  return `the files of ${self?.name} and ${other?.name} differ; make ha.cf and haresources the same on both nodes`;
}

function nodesText(terminal: Terminal, status: StatusReport): string {
  const head: Cell[] = ['Node', 'State', 'Heard', 'Links'].map((text) => ({ text, tone: 'quiet' as const }));
  const rows = status.nodes.flatMap((node) => {
    const [first = { text: '' }, ...more] = linkCells(node);
    const state = { text: nodeState(node), tone: nodeTone(node) };
    const row: Cell[] = [
      { text: node.self ? `${node.name} *` : node.name },
      state,
      { text: lastSeenText(node) },
      first,
    ];
    // Each link has its own line, so that a failed one is not cut off at the edge of the terminal.
    return [row, ...more.map((cell): Cell[] => [{ text: '' }, { text: '' }, { text: '' }, cell])];
  });
  return table(terminal, [head, ...rows]);
}

/** Lists the ping nodes as this node sees them. The peer reports only how many it reaches. */
function pingNodesText(terminal: Terminal, { nodes, pingNodes = [] }: StatusReport): string {
  if (pingNodes.length === 0) return '';
  const head: Cell[] = ['Ping node', 'State', 'Answered'].map((text) => ({ text, tone: 'quiet' as const }));
  const rows = pingNodes.map(({ name, status, lastHeardMs }): Cell[] => [
    { text: name },
    // As in Heartbeat, the status of a reachable ping node is `ping`.
    { text: status === 'ping' ? 'answers' : status, tone: status === 'ping' ? 'good' : 'bad' },
    { text: lastHeardMs === undefined ? 'never' : `${age(lastHeardMs)} ago` },
  ]);
  const counts = nodes.flatMap(({ name, livePingNodes }) =>
    livePingNodes === undefined ? [] : [`${name} reaches ${livePingNodes} of ${pingNodes.length}`],
  );
  return table(terminal, [head, ...rows]) + wrap(`${counts.join(', ')}.`, terminal.columns, '  ', '');
}

function nodeTone({ status }: NodeReport): Tone {
  return status === 'active' ? 'good' : status === 'dead' ? 'bad' : 'doubtful';
}

function nodeState(node: NodeReport): string {
  return node.product === 'heartbeat' ? `${node.status} (Heartbeat 3)` : node.status;
}

function lastSeenText(node: NodeReport): string {
  if (node.self) return 'this node';
  return node.lastHeardMs === undefined ? 'never' : `${age(node.lastHeardMs)} ago`;
}

function linkCells(node: NodeReport): readonly Cell[] {
  if (node.self) return [];
  if (node.links.length === 0) return [{ text: 'unknown' }];
  return node.links.map(({ link, up, lastHeardMs }) =>
    up ? { text: `${link} up` } : { text: `${link} DOWN${silence(lastHeardMs)}`, tone: 'bad' as const },
  );
}

function silence(lastHeardMs: number | undefined): string {
  return lastHeardMs === undefined ? ' (no packet yet)' : ` (${age(lastHeardMs)})`;
}

function groupsText(terminal: Terminal, status: StatusReport): string {
  const isCrm = status.resourceManager === 'crm';
  if (status.groups.length === 0)
    return isCrm ? 'No resources: see "crm configure".\n' : 'No resource groups: haresources is empty.\n';
  const names = status.nodes.map(({ name }) => name);
  const columns = isCrm ? ['Resource', ...names] : ['Group', 'Home', ...names];
  const head: Cell[] = columns.map((text) => ({ text, tone: 'quiet' as const }));
  // The promoted role has an entry of its own, but is shown in the row of its clone instance.
  const listed = status.groups.filter(({ roleOf }) => roleOf === undefined);
  const rows = listed.map((group): Cell[] => [
    { text: group.key },
    // In crm mode `owner` is always the coordinator, and not a preferred node, so it is omitted.
    ...(isCrm ? [] : [{ text: group.owner }]),
    ...status.nodes.map((node) => stateCell(status, group, node)),
  ]);
  return table(terminal, [head, ...rows]) + notes(terminal, status);
}

/** Returns the state of a running clone instance as its role, such as "promoted", if it has one. */
function withRole(status: StatusReport, { key }: GroupReport, node: NodeReport, state: string): string {
  // The Promoted role is an entry of its own, whose `roleOf` names the instance. If it runs, the instance is promoted.
  const role = status.groups.find(({ roleOf }) => roleOf === key)?.holdings[node.name];
  if (state !== 'running' || role === undefined || role === 'stopped') return state;
  return roleTexts[role] ?? state;
}

const roleTexts: Readonly<Record<string, string>> = {
  running: 'promoted',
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

function stateCell(status: StatusReport, group: GroupReport, node: NodeReport): Cell {
  // `holdings` is the state on each node. `peerStatementMs` is the age of what the peer last said about it.
  const state = group.holdings[node.name] ?? 'unknown';
  const tone = stateTone[state];
  const ageMs = group.peerStatementMs;
  // A report older than a few keepalives may no longer be true.
  const old = !node.self && ageMs !== undefined && ageMs > 3 * status.configuration.keepaliveMs + 1000;
  const label = withRole(status, group, node, state);
  const text = old && state !== 'unknown' ? `${label}, ${age(ageMs)} ago` : label;
  return { text, ...(tone === undefined ? {} : { tone: old ? 'doubtful' : tone }) };
}

/** Formats the notes under the table: why each resource runs here or does not run, and its failures. */
function notes(terminal: Terminal, status: StatusReport): string {
  let text = '';
  for (const group of status.groups) {
    const here = group.holdings[status.node];
    if (group.because !== undefined && here === 'running') {
      text += wrap(`${group.key} runs here because: ${group.because}`, terminal.columns, '    ', '  ');
    }
    // `idle` is the reason why a resource is stopped although it should run.
    if (group.idle !== undefined) text += wrap(`${group.key}: ${group.idle}`, terminal.columns, '    ', '  ');
    text += monitoringNotes(terminal, group);
    if (group.lastFailure !== undefined) {
      text += wrap(`${group.key}: last failure here: ${group.lastFailure}`, terminal.columns, '    ', '  ');
    }
  }
  return text;
}

/** Formats slow operations, unmanaged resources and monitor problems. A healthy resource gets no line. */
function monitoringNotes(terminal: Terminal, { key, unmanaged, monitoring, underWay }: GroupReport): string {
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
    if (status === 'unreliable')
      lines.push(`${key}: the status action of ${resource} is unreliable, so it is not monitored`);
    if (status === 'unknown') lines.push(`${key}: the status of ${resource} is unknown${ago}`);
    if (status === 'stopped' || status === 'failed') lines.push(`${key}: ${resource} reports "${status}"${ago}`);
  }
  if (monitoring !== undefined && monitoring.failures > 0)
    lines.push(`${key}: ${monitoring.failures} of ${monitoring.failuresMax} allowed failures on this node`);
  return lines.map((line) => wrap(line, terminal.columns, '    ', '  ')).join('');
}

function failoverLine(terminal: Terminal, { lastFailover }: StatusReport): string {
  if (lastFailover === undefined) return '';
  const { kind, from, groups, totalMs, agoMs } = lastFailover;
  const what = groups.join(', ');
  // On the node that handed over, `groups` is empty, because only the peer knows when they started.
  const gave = `${from} handed over its resources`;
  // `kind` is the cause: the node `from` died, went into standby, was stopped, or had a resource that failed.
  const kindTexts = {
    crash: `${what} taken over from ${from}`,
    standby: what === '' ? gave : `${what} handed over by ${from}`,
    stop: what === '' ? gave : `${what} taken over at the stop of ${from}`,
    failure: `${what} taken over because it failed on ${from}`,
  };
  // The first start after boot is not a takeover.
  const text =
    kind === 'start'
      ? `${what} started ${age(agoMs)} ago, ${span(totalMs)} after the start of ${from}.`
      : `Last failover ${age(agoMs)} ago: ${kindTexts[kind] ?? kind} in ${span(totalMs)}.`;
  return wrap(`${text} Details: pairbeat timeline`, terminal.columns, '  ', '');
}
