/**
 * Lets a plan with clone notifications go on after the lost peer has been fenced. Any other plan is replaced at that
 * point. But a new plan knows nothing of the instances that the peer ran, so the agent that takes over would not be told
 * which instance was promoted before, nor that it was demoted and stopped. Each start still passes the ownership gate.
 *
 * The coordinator is the node that runs the scheduler's plan (Pacemaker's DC). A plan's `situation` is the text of the
 * question that it answers, and `ran` lists the resources that ran then, as `RESOURCE NODE`.
 */
import type { NodeState } from '../state.ts';
import type { CrmState } from './crm-state.ts';
import { runningNow } from './outdated-plan.ts';
import { questionFor, situationOf } from './question.ts';

/** Updates the plan if the only change since it was made is that the peer, which was `lost`, is now `gone`. */
export function continueAfterFencing(state: NodeState, crm: CrmState): void {
  const { plan } = crm;
  if (plan?.tasks.some(({ task, afterFencing }) => task === 'notify' && afterFencing === true) !== true) return;
  const { peer } = state.options;
  const question = questionFor(state, crm, false);
  if (!question.nodes.some((node) => node.name === peer && node.state === 'gone')) return;
  const nodes = question.nodes.map((node) => (node.name === peer ? { ...node, state: 'lost' as const } : node));
  if (situationOf({ ...question, nodes }) !== plan.situation) return;
  const isAtPeer = (place: string): boolean => place.split(' ')[1] === peer;
  crm.plan = {
    ...plan,
    situation: situationOf(question),
    ran: new Set([...[...plan.ran].filter((place) => !isAtPeer(place)), ...[...runningNow(state)].filter(isAtPeer)]),
    // `afterLostStops` stays, for the case that the plan is aborted later (pending-notifications.ts).
    tasks: plan.tasks.map(({ afterFencing: _fencing, ...task }) => task),
  };
}
