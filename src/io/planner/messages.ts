/** What daemon and planner say to each other: one JSON object a line over the planner's standard input and output. */

import type { Problem } from '../../core/base/result.ts';
import type { ClientAccess } from '../../core/config/runtime/client-access.ts';
import type { CrmPlan, CrmQuestion } from '../../core/node/crm-plan.ts';
import type { Configured, PairState, PendingAttribute } from '../../ports/planner.ts';

export type ToPlanner =
  | { readonly type: 'ask'; readonly question: CrmQuestion }
  | { readonly type: 'reload' }
  | { readonly type: 'pair'; readonly pair: PairState }
  /** Base64, as below. */
  | { readonly type: 'fromPeer'; readonly body: string }
  /** Permanent attributes that scripts have handed over: all that are not committed yet. */
  | { readonly type: 'owed'; readonly owed: readonly PendingAttribute[] }
  /** The socket for tools may be opened there, for these. */
  | { readonly type: 'serve'; readonly runDir: string; readonly access: ClientAccess }
  /** What was to be looked at; absent before the node has booted. */
  | { readonly type: 'situation'; readonly id: number; readonly situation?: CrmQuestion };

export type FromPlanner =
  | { readonly type: 'configured'; readonly configured: Configured }
  | { readonly type: 'planned'; readonly plan: CrmPlan }
  /** How things are now, for a tool that reads the status. */
  | { readonly type: 'look'; readonly id: number }
  /** Of what was owed: in force, or never will be. */
  | { readonly type: 'settled'; readonly ids: readonly number[] }
  | { readonly type: 'toPeer'; readonly body: string }
  | { readonly type: 'problem'; readonly problem: Problem };
