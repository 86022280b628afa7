/**
 * A predicate that the simulator's fence devices and its S6 checker (no needless fencing) share. A live peer may be
 * fenced only while its own report shows a failure, such as a failed stop.
 *
 * A report is the list of group states that a node sends in every keepalive.
 */
import { reportsFailure } from '../core/node/crm/fence-live-peer.ts';
import type { NodeState } from '../core/node/state.ts';

export const peerReportsFailure = ({ peer }: NodeState): boolean => reportsFailure(peer.report);
