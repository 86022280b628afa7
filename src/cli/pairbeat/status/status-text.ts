/**
 * Formats the text of `pairbeat status`. The lines `Service` and `Failover` and their reasons come first, then alarms, nodes,
 * links, resources, the witness and fencing. The text fits 80 columns, and an outdated report from the peer is shown with its age.
 *
 * `wrap(text, columns, indent, firstIndent)` breaks a paragraph into lines, and returns '' for an empty text. `paint`
 * colours a text by its tone. `age` and `span` format durations.
 */

import { durationText } from '../../../core/base/duration-text.ts';
import { groupsText } from '../../../core/config/crm-configuration.ts';
import type { ClusterModel, ClusterNode, Verdict, VerdictReason } from '../../../protocol/cluster-model.ts';
import { repeatsAbsence, shownAndHidden } from '../../../protocol/contact.ts';
import { modelOf, servingNodesOf } from '../../../protocol/model-of-status.ts';
import { rehearsalViewOf } from '../../../protocol/rehearsal-view.ts';
import type { NodeReport, Protection, StatusReport } from '../../../protocol/status.ts';
import type { Terminal } from '../../common/terminal.ts';
import { age, type Cell, paint, span, type Tone, table, wrap } from '../../common/text.ts';
import { formatTime } from '../../common/time.ts';
import { differenceText } from '../configuration/difference-text.ts';
import { fencingText } from './fencing-text.ts';
import { keysText } from './keys-text.ts';
import { checkedText } from './readiness-text.ts';
import { resourcesText } from './resources-text.ts';
import { respawnAndWatchdogText } from './respawn-text.ts';
import { witnessText } from './witness-text.ts';

export function statusText(terminal: Terminal, status: StatusReport): string {
  return [
    verdictText(terminal, status),
    nodesText(terminal, status) + keysText(terminal, status),
    pingNodesText(terminal, status),
    resourcesText(terminal, status),
    checkedText(terminal, status.readiness ?? []),
    witnessText(terminal, status),
    fencingText(terminal, status),
    respawnAndWatchdogText(terminal, status),
    failoverLine(terminal, status) + drillLine(terminal, status) + rehearsalLines(terminal, status),
    (status.recoveryNotes ?? []).map((note) => wrap(note, terminal.columns, '  ', '')).join(''),
    wrap(status.upgrade?.note ?? '', terminal.columns, '  ', ''),
  ]
    .filter((part) => part !== '')
    .join('\n');
}

export const verdictText = (terminal: Terminal, status: StatusReport): string =>
  [
    answersText(terminal, status),
    conditionText(terminal, status) + protectionText(terminal, status),
    troubleText(terminal, status),
  ]
    .filter((part) => part !== '')
    .join('\n');

type Condition = NonNullable<StatusReport['condition']>['state'];

const conditionWords: Readonly<Record<Condition, Cell>> = {
  healthy: { text: '' },
  degraded: { text: 'DEGRADED:', tone: 'doubtful' },
  down: { text: 'DOWN:', tone: 'bad' },
};

const protectionTone: Readonly<Record<Protection, Tone>> = {
  PROTECTED: 'good',
  UNPROTECTED: 'doubtful',
  'CANNOT FAIL OVER': 'bad',
};

/** Formats the two lines that answer whether the service runs, and whether it would survive the loss of a node. */
function answersText(terminal: Terminal, status: StatusReport): string {
  const model = modelOf(status);
  const condition = status.condition?.state ?? 'healthy';
  const { state } = status.protection;
  const service = [conditionWords[condition], { text: `Service:  ${serviceAnswer(model, condition, status.node)}` }];
  const failover = [
    // A script that looks for this word must not find it during an outage.
    { text: condition === 'down' && state === 'PROTECTED' ? '' : state, tone: protectionTone[state] ?? 'bad' },
    { text: `Failover: ${failoverAnswer(model.verdict, state)}` },
  ];
  // Scripts read the first word of the output, which is the protection state only if nothing is wrong.
  return table(terminal, condition === 'healthy' ? [failover, service] : [service, failover]);
}

function serviceAnswer(model: ClusterModel, condition: Condition, self: string): string {
  if (condition === 'down') return 'a resource is not serving';
  const isPeerLate = model.verdict.reasons.some(({ code }) => code === 'condition-peer-late');
  const nodes = servingNodesOf(model)
    .filter((name) => name === self || !isPeerLate)
    .join(' and ');
  const isPartly = model.resources.some(({ servingOn }) => servingOn.length === 0);
  const running = nodes && `${isPartly ? 'partly ' : ''}running on ${nodes}`;
  // An unmanaged resource may still run on a peer whose daemon has stopped.
  return running || (condition === 'healthy' ? 'stopped' : 'not known to be running');
}

function failoverAnswer({ canFailOver }: Verdict, state: Protection): string {
  if (!canFailOver) return 'the loss of a node might not be survived';
  return state === 'PROTECTED' ? 'possible, and safe from a split brain' : 'possible, but risks a split brain';
}

const conditionsShown = 4;

const reasonText = ({ columns }: Terminal, { text, advice }: Pick<VerdictReason, 'text' | 'advice'>): string =>
  wrap(text, columns, '  ', '- ') + wrap(advice, columns, '     ', '  -> ');

/** Formats the current failures, worst first. */
function conditionText(terminal: Terminal, status: StatusReport): string {
  // The other reasons of the verdict have sections of their own below.
  const elsewhere = new Set(['split-record', ...status.alarms.map(({ code }) => code)]);
  const troubles =
    status.cluster?.verdict.reasons.filter(
      ({ state, code, blocksFailover, followsFrom, wait }) =>
        !blocksFailover && !followsFrom && (state === 'down' || wait !== undefined || !elsewhere.has(code)),
    ) ??
    status.condition?.troubles ??
    [];
  const [shown, { length: more }] = shownAndHidden(troubles, conditionsShown);
  return shown.map((trouble) => reasonText(terminal, trouble)).join('') + (more > 0 ? `  and ${more} more\n` : '');
}

/** Formats the reasons for the protection state. */
function protectionText(terminal: Terminal, { protection, cluster, fencingGaps }: StatusReport): string {
  const blockers = cluster?.verdict.reasons.filter(({ blocksFailover }) => blocksFailover) ?? [];
  const reasons = blockers.length > 0 ? blockers : [{ text: protection.reason, advice: protection.advice }];
  // A line above has reported the absent peer, unless other failures have taken its place.
  const isRepeated = blockers[0] && repeatsAbsence(blockers[0], cluster!.verdict.reasons.slice(0, conditionsShown));
  const lines = reasons.slice(isRepeated ? 1 : 0, conditionsShown).map((reason) => reasonText(terminal, reason));
  const more = reasons.length - conditionsShown;
  const gap = wrap(fencingGaps?.warning ?? '', terminal.columns, '  ');
  return lines.join('') + (more > 0 ? `  and ${more} more\n` : '') + gap;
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
  for (const { kind, resource, node, error } of (status.earlierFailures ?? [])
    .filter((one) => one.error)
    .slice(0, conditionsShown))
    add('doubtful', `FAILED ${kind.toUpperCase()}`, `${resource} on ${node}: ${error}`);
  if (status.peerWait !== undefined) add('doubtful', 'WAITING', status.peerWait.text);
  const waits = status.cluster?.verdict.reasons.filter(({ wait }) => wait) ?? [];
  for (const alarm of status.alarms)
    if (alarm.code !== alarmShownAsCondition && !waits.some(({ text }) => alarm.text.startsWith(text)))
      add('bad', 'ALARM', `${alarm.text} (${age(alarm.ageMs)} ago)`);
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
  return `the files of ${self?.name} and ${other?.name} differ; make the configuration files the same on both nodes`;
}

function nodesText(terminal: Terminal, status: StatusReport): string {
  const head: Cell[] = ['Node', 'State', 'Heard', 'Links'].map((text) => ({ text, tone: 'quiet' as const }));
  const rows = status.nodes.flatMap((node) => {
    const [first = { text: '' }, ...more] = linkCells(node);
    const state = nodeStateCell(
      node,
      status.cluster?.nodes.find(({ name }) => name === node.name),
    );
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

function nodeStateCell({ status, product }: NodeReport, model: ClusterNode | undefined): Cell {
  const modes = (['standby', 'maintenance'] as const).filter((mode) => model?.[mode] === true);
  const text = [product === 'heartbeat' ? `${status} (Heartbeat 3)` : status, ...modes].join(', ');
  if (status === 'dead') return { text, tone: 'bad' };
  return { text, tone: status === 'active' && modes.length === 0 ? 'good' : 'doubtful' };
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

function drillLine(terminal: Terminal, { lastDrill }: StatusReport): string {
  if (lastDrill === undefined) return '';
  const { atMs, who, outcome, outageMs, returnOutageMs, text } = lastDrill;
  const back = returnOutageMs === undefined ? '' : `, and ${durationText(returnOutageMs)} on the way back`;
  const outage = outageMs === undefined ? '' : ` with an outage of ${durationText(outageMs)}${back}`;
  const verdict = outcome === 'passed' ? 'passed' : 'FAILED';
  return wrap(
    `Last drill ${formatTime(atMs / 1000, 0)} by ${who}: ${verdict}${outage}. ${text}`,
    terminal.columns,
    '  ',
    '',
  );
}

function rehearsalLines({ columns }: Terminal, status: StatusReport): string {
  const view = rehearsalViewOf(status);
  if (view === undefined) return '';
  const passes = view.passes.map(({ node, atMs }) => `${node} ${atMs ? formatTime(atMs / 1000, 0) : 'never'}`);
  return wrap(`Last passed rehearsal: ${passes.join(', ')}.`, columns, '  ', '');
}

function failoverLine(terminal: Terminal, { lastFailover }: StatusReport): string {
  if (lastFailover === undefined) return '';
  const { kind, from, groups, released, totalMs, agoMs, protection, cause } = lastFailover;
  // `protection` is set once a start was tried. If every group failed to start, nothing was taken over.
  if (groups.length === 0 && protection !== '') return '';
  const what = groupsText(released ?? groups);
  const gave = `${from} handed over its resources`;
  // `kind` is the cause: the node `from` died, went into standby, was stopped, or had a resource that failed.
  const kindTexts = {
    crash: `${what} taken over from ${from}`,
    standby: what === '' ? gave : `${what} handed over by ${from}`,
    stop: what === '' ? gave : `${what} taken over at the stop of ${from}`,
    failure: `${what || 'a group'} taken over ${cause ? 'from' : 'because it failed on'} ${from}`,
  };
  // The first start after boot is not a takeover.
  const text =
    kind === 'start'
      ? `${what} started ${age(agoMs)} ago, ${span(totalMs)} after the start of ${from}.`
      : `Last failover ${age(agoMs)} ago: ${kindTexts[kind] ?? kind} in ${span(totalMs)}${cause ? `, because ${cause}` : ''}.`;
  return wrap(`${text} Details: pairbeat timeline`, terminal.columns, '  ', '');
}
