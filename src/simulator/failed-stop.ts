/**
 * A predicate that the simulator's fence devices and its S6 checker (no needless fencing) share. A live peer may be
 * fenced only while its own report shows a failure, such as a failed stop.
 *
 * A report is the list of group states that a node sends in every keepalive, and `peer.report` is the last one that
 * this node has accepted. The result is true if that report has a group whose stop failed or, in crm mode, any resource
 * failure other than a "degraded" result, because `on-fail=fence` could apply to it. Without a report, it is false.
 */
import { promotedSuffix } from '../core/config/crm-configuration.ts';
import type { Daemon } from './world/daemon.ts';

/** OCF_DEGRADED and OCF_DEGRADED_PROMOTED, and the success code with which an administrator sets a fail count. */
const harmlessCodes: readonly number[] = [190, 191, 0];

export function peerReportsFailure({ engine, machine }: Daemon): boolean {
  const { groups = [], crm } = engine.node.peer.report ?? {};
  if (machine.other.history.hasFailedStop && groups.some(({ ownership }) => ownership === 'stopFailed')) return true;
  // The monitor of a Promoted role has failed if it finds the instance unpromoted, which it reports as a success.
  return (crm?.failures ?? []).some(
    ({ task, resource, exitCode }) =>
      task !== 'monitor' || !harmlessCodes.includes(exitCode) || (exitCode === 0 && resource.endsWith(promotedSuffix)),
  );
}

/** Returns whether the last report that this node has received about its peer's host calls it sick. */
export const peerReportsSickness = ({ engine }: Daemon): boolean =>
  engine.node.attributes.peerHidden.get('#host-sickness')?.includes('"stage":"sick"') === true;
