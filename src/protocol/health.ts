/**
 * Derives one health verdict (ok, degraded or down) with its reasons from a node's status report. `pairbeat
 * check-health`, the HTTP health routes and the metrics all use it, so that they agree.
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
  // In crm mode a resource may be stopped on purpose, so stopped groups count only in haresources mode.
  const served = status.resourceManager === 'crm' ? [] : status.groups;
  const down = [
    ...served.filter((group) => !isServed(group)).map((group) => `${group.key} is not running on any node`),
    ...status.alarms.filter(({ code }) => outageAlarms.has(code)).map(({ text }) => text),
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

/** Returns whether `group` is running on `node`. */
export const runsOn = (group: GroupReport, node: string): boolean => group.holdings[node] === 'running';
