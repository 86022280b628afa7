/**
 * `crm explain` in haresources mode. That mode has no scores: a group runs on the node that its line names, unless a
 * failure or a handover has moved it. The answer says only what the daemon's status shows.
 */
import type { GroupReport, StatusReport } from '../../../protocol/status.ts';
import type { Call } from '../context/command.ts';
import { fitToTerminal } from '../context/output.ts';
import { explanationText, type PlacementExplanation } from '../preview/explanation.ts';
import { isOffline, modelOf, obstacleAfterLoss, requireGroup, requirePairNode, runningOn } from './groups.ts';

export function explainGroup(call: Call, status: StatusReport): number {
  const [name = ''] = call.words;
  const group = requireGroup(status, name);
  if (!group.ok) return call.refuse(group.problem);
  const [nodeName] = call.options.get('--on') ?? [];
  const only = nodeName === undefined ? undefined : requirePairNode(status, nodeName);
  if (only?.ok === false) return call.refuse(only.problem);
  const explanation: PlacementExplanation = {
    resource: name,
    ...summaryOf(status, group.value),
    nodes: (only === undefined ? status.nodes : [only.value]).map(({ name: node }) => ({
      node,
      text: nodeText(status, group.value, node),
    })),
  };
  return call.answer({ ...explanation }, fitToTerminal(call.context, explanationText(explanation)));
}

type Summary = Pick<PlacementExplanation, 'sentence' | 'advice'>;

function summaryOf(status: StatusReport, group: GroupReport): Summary {
  const { key, owner, holdings, unmanaged } = group;
  const [holder, second] = runningOn(group);
  if (holder === undefined) return whyNowhere(status, group);
  if (second !== undefined) return { sentence: `${key} runs on both nodes.`, advice: 'Run "pairbeat status" now.' };
  if (unmanaged !== undefined)
    return {
      sentence: `${key} stays on ${holder}, because it is unmanaged.`,
      advice: `Run "pairbeat manage ${key}" on ${unmanaged.node} when the work is done.`,
    };
  if (holder === owner) return { sentence: `${key} runs on ${holder}, the node that its haresources line prefers.` };
  const start = `${key} runs on ${holder}, although its haresources line prefers ${owner}`;
  if (isOffline(status, owner)) {
    const future = status.configuration.autoFailback === 'off' ? `stays on ${holder}` : 'moves back';
    return { sentence: `${start}, which is offline. It ${future} when ${owner} returns (auto_failback).` };
  }
  if (holdings[owner]?.endsWith('-failed') === true || hasReachedLimit(status, group, owner))
    return { sentence: `${start}: it has failed there.`, advice: cleanupAdvice(key, owner) };
  const check = group.checks?.[owner];
  if (check !== undefined)
    return {
      sentence: `${start}, and ${check}.`,
      advice: `Repair that on ${owner}. "pairbeat status" shows what else is needed.`,
    };
  const cause =
    status.configuration.autoFailback === 'off'
      ? 'auto_failback is off, so it stays where a failover or a handover has put it'
      : `a handover or a failure has moved it, and auto_failback acts only when ${owner} rejoins`;
  return { sentence: `${start}: ${cause}.`, advice: `To move it back: crm resource move ${key} ${owner}` };
}

function whyNowhere(status: StatusReport, { key, holdings }: GroupReport): Summary {
  const nodesIn = (state: string): string[] => Object.keys(holdings).filter((node) => holdings[node] === state);
  const [stuck] = nodesIn('stop-failed');
  if (stuck !== undefined)
    return {
      sentence: `${key} failed to stop on ${stuck}. It may still run there, so no node starts it.`,
      advice: `Make sure that it has stopped, then run "pairbeat cleanup ${key}" on ${stuck}.`,
    };
  for (const state of ['starting', 'stopping'])
    for (const node of nodesIn(state)) return { sentence: `${key} is ${state} on ${node}.` };
  const failed = nodesIn('start-failed').join(' and ');
  if (failed !== '')
    return { sentence: `${key} runs nowhere: it has failed on ${failed}.`, advice: cleanupAdvice(key, failed) };
  const unknown = nodesIn('unknown').join(' and ');
  const sentence =
    unknown === '' ? `${key} runs on neither node.` : `${key} does not start: its state on ${unknown} is unknown.`;
  return {
    sentence: status.peerWait === undefined ? sentence : `${sentence} ${asSentence(status.peerWait.text)}`,
    advice: '"pairbeat status" lists all that is in the way.',
  };
}

const cleanupAdvice = (key: string, where: string): string =>
  `Remove the cause, then run "pairbeat cleanup ${key}" on ${where}.`;

function hasReachedLimit(status: StatusReport, group: GroupReport, node: string): boolean {
  const { failCount = 0, failureThreshold } = modelOf(status, group)?.on[node] ?? {};
  return failureThreshold !== undefined && failCount > 0 && failCount >= failureThreshold;
}

function nodeText(status: StatusReport, group: GroupReport, node: string): string {
  const state = isOffline(status, node) ? 'offline' : (group.holdings[node] ?? 'unknown').replace('-', ' ');
  const parts = [`${node}: ${state}${node === group.owner ? ', preferred by haresources' : ''}.`];
  const check = group.checks?.[node];
  if (check !== undefined) parts.push(asSentence(check.replace(/^./, (first) => first.toUpperCase())));
  // The daemon knows the evidence and the failures only for its own node.
  if (node === status.node) {
    const { because, lastFailure, monitoring } = group;
    if (because !== undefined && state === 'running') parts.push(`Its start was safe: ${asSentence(because)}`);
    if (monitoring !== undefined && monitoring.failures > 0)
      parts.push(`Recent failures: ${monitoring.failures} of ${monitoring.failuresMax}.`);
    if (lastFailure !== undefined) parts.push(`Last failure: ${asSentence(lastFailure)}`);
  }
  const [holder] = runningOn(group);
  if (holder !== undefined && state !== 'running' && state !== 'offline')
    parts.push(obstacleAfterLoss(status, group, holder) ?? `It would take over if ${holder} failed.`);
  return parts.join(' ');
}

const asSentence = (text: string): string => (text.endsWith('.') ? text : `${text}.`);
