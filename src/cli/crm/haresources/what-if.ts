/**
 * `crm what-if` in haresources mode. There is no scheduler to ask, so the answers come from the daemon's status: whether
 * each group would survive the loss of a node, the failure limits of monitoring, the links and the witness.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { GroupReport, StatusReport } from '../../../protocol/status.ts';
import type { Call } from '../context/command.ts';
import { linkDownOutcome } from '../preview/link-outcome.ts';
import {
  gapLines,
  nodeDownOutcome,
  noFencingWarning,
  nowhereLines,
  type Outcome,
  splitOutcome,
  witnessDownOutcome,
} from '../preview/witness-outcome.ts';
import {
  isOffline,
  modelOf,
  obstacleAfterLoss,
  otherNode,
  requireGroup,
  requirePairNode,
  runningOn,
} from './groups.ts';

export function whatIfForGroups(call: Call, status: StatusReport): number {
  const [event = '', subject = ''] = call.words;
  const outcome = outcomeOf(status, event, subject);
  if (!outcome.ok) return call.refuse(outcome.problem);
  const { lostNode, lines: notes, down: stopped = [], gaps = [] } = outcome.value;
  const { actions, down, lines } =
    lostNode === undefined ? { actions: [], down: stopped, lines: nowhereLines(stopped) } : lossOf(status, lostNode);
  const text = [...notes, ...lines, ...gaps].map((line) => `${line}\n`).join('');
  return call.answer({ event, subject, actions, outages: [], down, notes: [...notes, ...gaps] }, text);
}

function outcomeOf(status: StatusReport, event: string, subject: string): Result<Outcome> {
  const { witness } = status;
  switch (event) {
    case 'node-down': {
      const node = requirePairNode(status, subject);
      return node.ok
        ? success({ ...nodeOutcome(status, node.value.name), gaps: gapLines(status, node.value.name) })
        : node;
    }
    case 'link-down':
      return linkDownOutcome(status, subject);
    case 'split':
      return success(splitOutcome(status));
    case 'witness-down':
      return witness === undefined ? failure('witness-not-configured') : success(witnessDownOutcome(status, witness));
    case 'fail': {
      const group = requireGroup(status, subject);
      return group.ok ? failureOutcome(status, group.value) : group;
    }
    default:
      return failure('crm-haresources-mode', { command: `what-if ${event}` });
  }
}

function nodeOutcome(status: StatusReport, lost: string): Outcome {
  if (isOffline(status, lost)) return { lines: [`${lost} is already offline.`] };
  const survivor = otherNode(status, lost);
  if (isOffline(status, survivor)) return { lostNode: lost, lines: [`${survivor} is offline.`] };
  if (status.witness !== undefined && status.witness.fallback !== 'active')
    return nodeDownOutcome(status, status.witness, lost);
  const fencing = status.fencing === undefined ? noFencingWarning : `${survivor} would have to fence ${lost} first.`;
  return { lostNode: lost, lines: [fencing] };
}

function lossOf(status: StatusReport, lost: string) {
  const survivor = otherNode(status, lost);
  const running = status.groups
    .filter((group) => runningOn(group).length > 0)
    .map((group) => ({ group, obstacle: obstacleAfterLoss(status, group, lost) }));
  const actions = running
    .filter(({ group, obstacle }) => obstacle === undefined && group.holdings[survivor] !== 'running')
    .map(({ group }) => ({ action: 'move', resource: group.key, from: lost, to: survivor }));
  const down = running.flatMap(({ group, obstacle }) => (obstacle === undefined ? [] : [group.key]));
  const lines = [
    ...(actions.length + down.length === 0 ? ['Nothing would be started, stopped or moved.'] : []),
    ...(actions.length === 0 ? [] : ['This would follow:']),
    ...actions.map(({ resource }) => `  ${resource} moves from ${lost} to ${survivor}`),
    ...nowhereLines(down),
    ...new Set(running.flatMap(({ obstacle }) => (obstacle === undefined ? [] : [`  ${obstacle}`]))),
  ];
  return { actions, down, lines };
}

function failureOutcome(status: StatusReport, group: GroupReport): Result<Outcome> {
  const { key, unmanaged, monitoring } = group;
  const [holder] = runningOn(group);
  if (holder === undefined) return failure('crm-runs-nowhere', { resource: key });
  const unnoticed = (why: string) => success({ down: [key], lines: [`Nothing would restart or move ${key}: ${why}.`] });
  if (unmanaged !== undefined) return unnoticed('it is unmanaged');
  const unchecked = monitoring?.resources.filter((resource) => resource.status === 'unreliable') ?? [];
  if (unchecked.length === group.resources.length) return unnoticed('its status is unreliable, so it is not monitored');
  const limit = monitoring?.failuresMax ?? modelOf(status, group)?.on[holder]?.failureThreshold;
  const other = otherNode(status, holder);
  const canMove = !isOffline(status, other) && group.holdings[other] === 'stopped';
  const atLimit = canMove ? `moves to ${other}` : `is still restarted on ${holder}, because ${other} cannot run it`;
  const caveats = (monitoring?.resources ?? []).flatMap(({ resource, status: result }) => {
    if (result === 'unreliable') return [`A failure of ${resource} would not be noticed: its status is unreliable.`];
    if (result !== 'unasked') return [];
    return [`${resource} has not been checked yet. With a monitor_interval of 0, its failure would not be noticed.`];
  });
  if (monitoring === undefined) {
    const rule = `If ${holder} monitors ${key}, it restarts it. At failure ${limit ?? 'limit'}, it ${atLimit}.`;
    return success({ lines: [rule, `Only ${holder} knows its failures so far: ask there for the exact answer.`] });
  }
  const count = monitoring.failures + 1;
  const consequence =
    count >= monitoring.failuresMax
      ? `${key} ${atLimit}.`
      : `${key} is restarted on ${holder}, from the failed resource on. At failure ${limit}, it ${atLimit}.`;
  return success({ lines: [`This would be failure ${count} of ${limit} on ${holder}.`, consequence, ...caveats] });
}
