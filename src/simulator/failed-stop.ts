/**
 * A predicate that the simulator's fence devices and its S6 checker (no needless fencing) share. A live peer may be
 * fenced only while its own report shows a failure, such as a failed stop.
 *
 * A report is the list of group states that a node sends in every keepalive, and `peer.report` is the last one that
 * this node has accepted. The result is true if that report has a group whose stop failed or, in crm mode, any resource
 * failure other than a "degraded" result, because `on-fail=fence` could apply to it. Without a report, it is false.
 */
import { reportsFailure } from '../core/node/crm/fence-live-peer.ts';
import type { NodeState } from '../core/node/state.ts';

export const peerReportsFailure = ({ peer }: NodeState): boolean => reportsFailure(peer.report);
