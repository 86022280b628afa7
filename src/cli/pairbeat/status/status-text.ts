/**
 * The status as a person reads it at 3 a.m.: first whether the pair would survive a failure, then what is wrong, then
 * who runs what. Fits 80 columns, and never shows an old statement as if it were true now.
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

/** The first line is another one as soon as anything has failed. */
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

function protectionText(terminal: Terminal, { protection }: StatusReport): string {
  const head = `${paint(terminal, protectionTone[protection.state] ?? 'bad', protection.state)}\n`;
  return (
    head + wrap(protection.reason, terminal.columns, '  ') + wrap(protection.advice, terminal.columns, '     ', '  -> ')
  );
}

/** What the first lines say already where it is raised. */
const alarmShownAsCondition = 'waiting-for-peer';

function troubleText(terminal: Terminal, status: StatusReport): string {
  const lines: string[] = [];
  const add = (tone: Tone, label: string, text: string) => {
    lines.push(paint(terminal, tone, wrap(`${label}: ${text}`, terminal.columns, '  ', '')));
  };
  if (status.split !== undefined) {
    add('bad', 'SPLIT', `${status.split.text} (${age(status.split.sinceMs)} ago)`);
    lines.push(wrap('-> when it has been dealt with: pairbeat acknowledge-split', terminal.columns, '     ', '  '));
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
    // A line a link: that one is down must not be cut off at the edge of the terminal.
    return [row, ...more.map((cell): Cell[] => [{ text: '' }, { text: '' }, { text: '' }, cell])];
  });
  return table(terminal, [head, ...rows]);
}

/** What this node reaches; what the other reaches in number only, it says no more. */
function pingNodesText(terminal: Terminal, { nodes, pingNodes = [] }: StatusReport): string {
  if (pingNodes.length === 0) return '';
  const head: Cell[] = ['Ping node', 'State', 'Answered'].map((text) => ({ text, tone: 'quiet' as const }));
  const rows = pingNodes.map(({ name, status, lastHeardMs }): Cell[] => [
    { text: name },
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
  return lastHeardMs === undefined ? ' (never heard)' : ` (${age(lastHeardMs)})`;
}

function groupsText(terminal: Terminal, status: StatusReport): string {
  const isCrm = status.resourceManager === 'crm';
  if (status.groups.length === 0)
    return isCrm ? 'No resources: see "crm configure".\n' : 'No resource groups: haresources names none.\n';
  const names = status.nodes.map(({ name }) => name);
  const columns = isCrm ? ['Resource', ...names] : ['Group', 'Home', ...names];
  const head: Cell[] = columns.map((text) => ({ text, tone: 'quiet' as const }));
  // A role is told of where its instance is.
  const listed = status.groups.filter(({ roleOf }) => roleOf === undefined);
  const rows = listed.map((group): Cell[] => [
    { text: group.key },
    // In crm mode whoever coordinates owns everything, which says nothing of where it is at home.
    ...(isCrm ? [] : [{ text: group.owner }]),
    ...status.nodes.map((node) => stateCell(status, group, node)),
  ]);
  return table(terminal, [head, ...rows]) + notes(terminal, status);
}

/** What an instance is while it runs, in the words of the role that goes with it. */
function withRole(status: StatusReport, { key }: GroupReport, node: NodeReport, state: string): string {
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
  const state = group.holdings[node.name] ?? 'unknown';
  const tone = stateTone[state];
  const ageMs = group.peerStatementMs;
  // Older than a few keepalives: it was true when it was said, no more than that.
  const old = !node.self && ageMs !== undefined && ageMs > 3 * status.configuration.keepaliveMs + 1000;
  const label = withRole(status, group, node, state);
  const text = old && state !== 'unknown' ? `${label}, ${age(ageMs)} ago` : label;
  return { text, ...(tone === undefined ? {} : { tone: old ? 'doubtful' : tone }) };
}

/** Why each group runs here, and what failed: a line each, only where there is something to say. */
function notes(terminal: Terminal, status: StatusReport): string {
  let text = '';
  for (const group of status.groups) {
    const here = group.holdings[status.node];
    if (group.because !== undefined && here === 'running') {
      text += wrap(`${group.key} runs here because: ${group.because}`, terminal.columns, '    ', '  ');
    }
    if (group.idle !== undefined) text += wrap(`${group.key}: ${group.idle}`, terminal.columns, '    ', '  ');
    text += monitoringNotes(terminal, group);
    if (group.lastFailure !== undefined) {
      text += wrap(`${group.key}: last failure here: ${group.lastFailure}`, terminal.columns, '    ', '  ');
    }
  }
  return text;
}

/** Only what is not as it should be: a resource that answers "running" needs no line. */
function monitoringNotes(terminal: Terminal, { key, unmanaged, monitoring, underWay }: GroupReport): string {
  const lines: string[] = [];
  if (underWay !== undefined) {
    const { resource, action, sinceMs, limitMs, processGroup } = underWay;
    const end = processGroup === undefined ? '' : `; to end it now, as failed: kill -- -${processGroup}`;
    lines.push(
      `${key} waits for the ${action} of ${resource}: ${age(sinceMs)} so far, killed after ${age(limitMs)}${end}`,
    );
  }
  if (unmanaged !== undefined) {
    const by = unmanaged.who === undefined ? '' : ` by ${unmanaged.who}, ${unmanaged.at ?? ''}`;
    lines.push(
      `${key} is UNMANAGED on ${unmanaged.node}${by}: not monitored, not moved. When done: pairbeat manage ${key}`,
    );
  }
  for (const { resource, status, ageMs } of monitoring?.resources ?? []) {
    const ago = ageMs === undefined ? '' : ` (${age(ageMs)} ago)`;
    if (status === 'unreliable') lines.push(`${key}: the status of ${resource} is unreliable: it is not monitored`);
    if (status === 'unknown') lines.push(`${key}: the status of ${resource} gives no clear answer${ago}`);
    if (status === 'stopped' || status === 'failed') lines.push(`${key}: ${resource} says "${status}"${ago}`);
  }
  if (monitoring !== undefined && monitoring.failures > 0)
    lines.push(`${key}: ${monitoring.failures} of ${monitoring.failuresMax} failures before it is given up here`);
  return lines.map((line) => wrap(line, terminal.columns, '    ', '  ')).join('');
}

function failoverLine(terminal: Terminal, { lastFailover }: StatusReport): string {
  if (lastFailover === undefined) return '';
  const { kind, from, groups, totalMs, agoMs } = lastFailover;
  const what = groups.join(', ');
  // The giver of a handover has no groups to name: when they ran again, only the other node knows.
  const gave = `${from} gave its groups away`;
  const kindTexts = {
    crash: `${what} taken over from ${from}`,
    standby: what === '' ? gave : `${what} handed over by ${from}`,
    stop: what === '' ? gave : `${what} taken over at the stop of ${from}`,
    failure: `${what} taken over because it failed on ${from}`,
  };
  // Whoever starts first has taken nothing from anybody.
  const text =
    kind === 'start'
      ? `${what} started ${age(agoMs)} ago, ${span(totalMs)} after the start of ${from}.`
      : `Last failover ${age(agoMs)} ago: ${kindTexts[kind] ?? kind} in ${span(totalMs)}.`;
  return wrap(`${text} Details: pairbeat timeline`, terminal.columns, '  ', '');
}
