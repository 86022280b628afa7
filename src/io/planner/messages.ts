/**
 * The messages between the daemon and its planner process in crm mode. Each is one line of JSON on the planner's
 * standard input or output. The daemon asks for plans and relays messages from the peer's planner. The planner sends
 * configurations, plans and problems. Some types and properties have other names in the pipe (`message-names.ts`).
 *
 * The planner stores the CIB and runs the scheduler. A plan is the scheduler's list of actions, and `cib.sock` is the
 * socket over which commands read and change the CIB.
 */

import type { Problem } from '../../core/base/result.ts';
import type { ClientAccess } from '../../core/config/runtime/client-access.ts';
import type { CrmPlan, CrmQuestion } from '../../core/node/crm-plan.ts';
import type { Outlook } from '../../ports/outlook.ts';
import type { Configured, PairState, PendingAttribute } from '../../ports/planner.ts';
import { plannerMessageNames } from './message-names.ts';

export type ToPlanner =
  /** Requests a plan. `question` is the state of both nodes and their resources. */
  | { readonly type: 'ask'; readonly question: CrmQuestion }
  /** Requests an outlook for the status. `isTwoNode` says whether one node alone has quorum. */
  | { readonly type: 'assess'; readonly question: CrmQuestion; readonly isTwoNode: boolean }
  /** Makes the planner read the configuration from disk again. */
  | { readonly type: 'reload' }
  /** Tests whether the planner still reads and answers. */
  | { readonly type: 'ping' }
  /** Whether the peer is up or fenced, and the other facts that the replication of the CIB needs. */
  | { readonly type: 'pair'; readonly pair: PairState }
  /** A message from the peer's planner. `body` is in Base64, as in `toPeer`. */
  | { readonly type: 'fromPeer'; readonly body: string }
  /**
   * All permanent node attributes that agents have set and that are not committed to the CIB yet. The daemon keeps them
   * until `settled` names them, so that they survive a restart of the planner.
   */
  | { readonly type: 'pendingAttributes'; readonly attributes: readonly PendingAttribute[] }
  /** Tells the planner where to open `cib.sock`, and who may use it. */
  | { readonly type: 'serve'; readonly runDir: string; readonly access: ClientAccess }
  /** The reply to `requestSituation`. `situation` is absent until the node has booted. */
  | { readonly type: 'situation'; readonly id: number; readonly situation?: CrmQuestion };

export type FromPlanner =
  /** The resources, fencing and alerts of the CIB, whenever another version becomes active. */
  | { readonly type: 'configured'; readonly configured: Configured }
  /** The reply to `ask`. */
  | { readonly type: 'planned'; readonly plan: CrmPlan }
  /** The reply to `assess`. It has no outlook if the question was about another configuration. */
  | { readonly type: 'assessed'; readonly id: number; readonly outlook?: Outlook }
  /** Requests the daemon's current view of both nodes, for a tool that reads the status. */
  | { readonly type: 'requestSituation'; readonly id: number }
  /** The reply to `ping`. */
  | { readonly type: 'pong' }
  /** The attributes from `pendingAttributes` that have been committed, or finally rejected. */
  | { readonly type: 'settled'; readonly ids: readonly number[] }
  /** A message that the daemon relays to the peer's planner. The two planners replicate the CIB this way. */
  | { readonly type: 'toPeer'; readonly body: string }
  /** An error or warning for the daemon's log. */
  | { readonly type: 'problem'; readonly problem: Problem };

export function encodePlannerLine(message: ToPlanner | FromPlanner): string {
  return `${JSON.stringify(plannerMessageNames.encode(message))}\n`;
}
