import { reportsFailure } from '../core/node/crm/fence-live-peer.ts';
import type { NodeState } from '../core/node/state.ts';

/** S6: a node that is heard may be fenced only while its own report says that something has failed there. */
export const saysThatStopFailed = ({ peer }: NodeState): boolean => reportsFailure(peer.report);
