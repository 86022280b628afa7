/**
 * Renders the verdict of a node's status report (cluster-model.ts) as a state and lines of text, for `pairbeat
 * check-health`, the HTTP health routes and the metrics. A daemon of an earlier release sends no verdict, so one is
 * then derived from the other fields.
 */
import type { GroupReport, StatusReport } from './status.ts';

export interface Health {
  /**
   * `down` means that a group that should run is stopped or unreachable. `degraded` means that all groups run, but one
   * more fault may cause an outage.
   */
  readonly state: 'ok' | 'degraded' | 'down';
  /** The reasons, most serious first. The list is empty only if the state is `ok`. */
  readonly reasons: readonly string[];
}

/** The alarms which mean that clients cannot reach a service. */
const outageAlarms: ReadonlySet<string> = new Set(['address-unreachable', 'no-carrier']);

export function healthOf(status: StatusReport): Health {
  if (status.cluster === undefined) return healthOfEarlierRelease(status);
  const { state, reasons } = status.cluster.verdict;
  // The heading goes before the first reason that it applies to.
  const first = reasons.find(({ blocksFailover }) => blocksFailover);
  return { state, reasons: reasons.map((reason) => `${reason === first ? 'CANNOT FAIL OVER: ' : ''}${reason.text}`) };
}

function healthOfEarlierRelease(status: StatusReport): Health {
  const troubles = (state: 'down' | 'degraded'): string[] =>
    (status.condition?.troubles ?? []).filter((trouble) => trouble.state === state).map(({ text }) => text);
  // In crm mode a resource may be stopped on purpose, which only the daemon's `condition` takes into account.
  const served = status.resourceManager === 'crm' ? [] : status.groups;
  const down = [
    ...served.filter((group) => !isServed(group)).map((group) => `${group.key} is not running on any node`),
    ...status.alarms.filter(({ code }) => outageAlarms.has(code)).map(({ text }) => text),
    ...(status.resourceManager === 'crm' ? troubles('down') : []),
  ];
  const peer = status.nodes.find(({ self }) => !self);
  const degraded = [
    ...(peer === undefined || ['up', 'active'].includes(peer.status) ? [] : [`${peer.name} is ${peer.status}`]),
    // `protection` says whether the resources would survive the failure of a node right now.
    ...(status.protection.state === 'CANNOT FAIL OVER' ? [`CANNOT FAIL OVER: ${status.protection.reason}`] : []),
    // `split` records a past split brain, until an operator acknowledges it.
    ...(status.split === undefined ? [] : [status.split.text]),
    ...status.alarms.filter(({ code }) => !outageAlarms.has(code)).map(({ text }) => text),
  ];
  const reasons = [...new Set([...down, ...degraded])];
  return { state: down.length > 0 ? 'down' : reasons.length > 0 ? 'degraded' : 'ok', reasons };
}

/**
 * Returns whether a group is active on a node. A group that is starting or stopping counts, so that a handover raises
 * no alert. `holdings` has the group's state on each node.
 */
const isServed = ({ holdings }: GroupReport): boolean =>
  Object.values(holdings).some((state) => ['running', 'starting', 'stopping'].includes(state));
