/**
 * The English text for each `Reason.rule` of the scheduler, with advice where an administrator can act. A text
 * completes a sentence such as "vip stays stopped: ...". Placeholders such as `{by}` are filled from the reason (`by`
 * is the ID of the responsible constraint, resource or node), and a part in square brackets is left out if its
 * placeholder has no value.
 *
 * Advice cures the cause. It never suggests giving up a protection, such as a constraint, fencing, quorum,
 * `migration-threshold` or a health strategy.
 */
import { infinity } from '../../cib/values.ts';
import type { Reason } from '../model.ts';
import { ocfExitText } from '../ocf-exit-text.ts';

interface ReasonText {
  readonly cause: string;
  readonly advice?: string;
}

const cleanupAdvice = 'Fix the cause, then run "crm resource cleanup {by}".';
const promotionAdvice =
  'The agent allows a promotion only where the data is current. Check the replication of {by}, and the log of its agent.';
const fenceDeviceAdvice =
  'Configure a fence device. Without one, the cluster cannot be sure that a lost node has stopped its resources.';

const reasonTexts: Readonly<Record<string, ReasonText>> = {
  // Reasons why the cluster does not act on a resource.
  'is-managed': {
    cause: 'it is not managed (is-managed=false)',
    advice: 'Run "crm resource manage {by}" when the cluster may act again.',
  },
  maintenance: { cause: 'it is in maintenance', advice: 'Run "crm resource maintenance {by} off" when you are done.' },
  'maintenance-mode': {
    cause: 'nothing is managed while the cluster is in maintenance (maintenance-mode=true)',
    advice: 'Run "crm maintenance off" when you are done.',
  },
  'node-maintenance': { cause: '{by} is in maintenance', advice: 'Run "crm node ready {by}" when you are done.' },
  failure: { cause: 'its {operation} failed[ on {node}][ with exit code {code}]', advice: cleanupAdvice },
  'multiple-active': {
    cause: 'it is active on more than one node',
    advice: 'Stop it manually on the node where it should not run.',
  },
  pinned: {
    cause: '{by} depends on it and may still run on {pinnedOn}',
    advice: 'Let the cluster manage {by} again, or stop it by hand and run "crm resource refresh {by}".',
  },
  // States of a node.
  standby: { cause: '{by} is in standby', advice: 'Run "crm node online {by}" to use it again.' },
  offline: { cause: '{by} is offline', advice: 'Start the cluster on {by} to use it again.' },
  unclean: { cause: '{by} is lost and may still run resources' },
  pending: { cause: '{by} is still joining the cluster' },
  leaving: { cause: '{by} is shutting down' },
  // States of the cluster.
  'no-quorum': {
    cause: 'the cluster has no quorum (no-quorum-policy)',
    advice: 'Bring the other node back, or repair the links to it.',
  },
  'no-fence-device': {
    cause: 'fencing is on (stonith-enabled), but no fence device can be used',
    advice: fenceDeviceAdvice,
  },
  'stop-all': {
    cause: 'all resources are to be stopped (stop-all-resources=true)',
    advice: 'Run "crm configure property stop-all-resources=false".',
  },
  fencing: { cause: 'a node must be fenced first' },
  'fencing-off': { cause: 'fencing is disabled', advice: fenceDeviceAdvice },
  // Reasons for scores and bans.
  'remote-node': { cause: 'it runs on {by}, and Pairbeat does not support remote nodes' },
  'opt-in': {
    cause: 'the cluster is opt-in (symmetric-cluster=false), and no location constraint allows it there',
    advice: 'Add a location constraint with a score of 0 or more for each node that may run it.',
  },
  'target-role': { cause: 'its target-role is {role}', advice: 'Run "crm resource start {by}" to start it.' },
  'target-role-unpromoted': {
    cause: 'its target-role is {role}',
    advice: 'Run "crm resource promote {by}" to allow it.',
  },
  location: { cause: 'the location constraint {by} forbids it' },
  colocation: { cause: 'the colocation {by} forbids it' },
  failures: {
    cause: 'it has failed {times} on {node}, and {allowed} allowed (migration-threshold)',
    advice: cleanupAdvice,
  },
  'failed-for-good': {
    cause: 'it has failed on {node}, and is not tried there again before a cleanup or a failure-timeout',
    advice: cleanupAdvice,
  },
  refused: {
    cause: 'its agent reports that it cannot run on {node}[ (exit code {code}, {codeText})][: {exitReason}]',
    advice: '{remedy}, then run "crm resource cleanup {by}".',
  },
  'no-carrier': {
    cause: 'its network device on {by} has lost its carrier or its network, or has only just come up',
    advice: 'Check the cable of {by} and the switch port at its other end.',
  },
  check: { cause: '{cause}', advice: 'Repair that on {by}. "pairbeat status" shows what else is needed.' },
  'old-data': {
    cause: 'its data on {node} may be older',
    advice: 'Run "pairbeat status" to see which host has the current data, and your choices.',
  },
  unprotected: {
    cause: 'the lost peer of {node} may still run it',
    advice: 'Make sure that the peer is off, and then run "pairbeat confirm-off".',
  },
  data: { cause: 'only {by} has its current data' },
  health: {
    cause: 'the health score of {by} is too low',
    advice: 'Repair what the health attributes of {by} report ("crm_mon -A1").',
  },
  capacity: {
    cause: 'no node has enough capacity left',
    advice: 'Check the utilization attributes of the nodes and resources.',
  },
  'shutdown-lock': { cause: 'it waits for {by} to come back (shutdown-lock)' },
  'clone-node-max': { cause: 'the nodes already have as many instances as clone-node-max allows' },
  discovery: { cause: 'resource-discovery=exclusive limits it to other nodes' },
  'ticket-standby': { cause: 'the ticket {by} is in standby' },
  ticket: { cause: 'the ticket {by} is not granted here' },
  removed: { cause: 'it is no longer in the configuration' },
  definition: { cause: 'its parameters have changed' },
  'no-node': { cause: 'no node can run it' },
  'not-promoted': { cause: 'no node has a promotion score of 0 or more for it' },
  'promotion-score': {
    cause: 'its agent has set no promotion score (crm_attribute --promotion)',
    advice: promotionAdvice,
  },
  'negative-promotion-score': { cause: 'its agent has set the promotion score {score}', advice: promotionAdvice },
  'promoted-max': { cause: 'as many instances are promoted as promoted-max allows' },
  'promoted-node-max': { cause: 'as many instances are promoted on the node as promoted-node-max allows' },
  'order-cycle': {
    cause: 'its order constraints form a cycle',
    advice: 'Correct the direction of the order that is wrong.',
  },
  // Reasons for fencing a node.
  'membership-lost': { cause: 'it has left the cluster unexpectedly' },
  'controller-lost': { cause: 'its cluster manager no longer responds' },
  'never-seen': { cause: 'it has not been seen since this cluster started' },
  'unknown-state': { cause: 'its state is unknown' },
  terminate: { cause: 'fencing was requested with the node attribute terminate' },
  'active-there': { cause: '{by} may still run there' },
  'failed-there': { cause: '{by} failed there' },
};

/** What to do about the exit codes with which an agent refuses a node. */
const remedies: Readonly<Record<number, string>> = {
  2: 'Correct its parameters, or provide what they name on that node',
  4: 'Give the agent the permissions that it needs',
  5: 'Check the paths in its parameters, and that the agent and its programs are installed',
  6: 'Correct its parameters',
};

export function describeReason(reason: Reason): string {
  // Some failures set the fail count to INFINITY (1,000,000). Printing that number would be misleading.
  const rule =
    reason.rule === 'failures' && Number(reason.fields?.['count']) >= infinity ? 'failed-for-good' : reason.rule;
  // A rule without a text is shown by its name.
  return fillTemplate(reasonTexts[rule]?.cause ?? `${reason.rule.replaceAll('-', ' ')}[ ({by})]`, reason);
}

export function adviceFor(reason: Reason): string | undefined {
  const isUnpromoted = reason.rule === 'target-role' && reason.fields?.['role'] === 'Unpromoted';
  const advice = reasonTexts[isUnpromoted ? 'target-role-unpromoted' : reason.rule]?.advice;
  return advice === undefined ? undefined : fillTemplate(advice, reason);
}

/** Fills the placeholders. A part such as `[ on {node}]` is left out if the reason has no node. */
function fillTemplate(template: string, { by, fields }: Reason): string {
  // The placeholders `times`, `allowed`, `codeText` and `remedy` put the fail count, the `migration-threshold` and the agent's
  // exit code into words.
  const { count, limit, code } = fields ?? {};
  const values: Readonly<Record<string, unknown>> = {
    by,
    ...fields,
    times: count === 1 ? 'once' : `${count} times`,
    allowed: limit === 1 ? '1 is' : `${limit} are`,
    remedy: remedies[Number(code)] ?? 'Fix the cause',
    codeText: code === undefined ? undefined : ocfExitText(Number(code)),
  };
  const hasAllValues = (part: string): boolean =>
    [...part.matchAll(/\{(\w+)\}/g)].every(([, name]) => values[name ?? ''] !== undefined);
  return template
    .replace(/\[([^[\]]*)\]/g, (_, part: string) => (hasAllValues(part) ? part : ''))
    .replace(/\{(\w+)\}/g, (_, name: string) => String(values[name] ?? '?'));
}
