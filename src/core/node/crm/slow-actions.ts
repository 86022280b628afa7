/**
 * Lets the coordinator plan around slow actions, so that no recovery waits for an unrelated one. Short actions are
 * waited for, because an answer is discarded if a state changes before it arrives. The planner postpones what depends
 * on the actions (planner/postponed.ts), and the end of each one causes a new plan.
 */
import { arm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import type { CrmAction, CrmQuestion } from '../crm-plan.ts';
import type { NodeState } from '../state.ts';
import type { CrmState, RunningPlan } from './crm-state.ts';
import { actionsInProgress, questionFor } from './question.ts';

const slowUs = usPerSecond;

export const textOfAction = ({ task, resource, node }: Record<keyof CrmAction, string>): string =>
  `${task} ${resource} ${node}`;

/** Notes since when each action is in progress, and returns whether a plan may be requested in spite of them. */
export function mayPlanAround(state: NodeState, crm: CrmState, actions: readonly CrmAction[]): boolean {
  const since = actions.map(textOfAction).map((text) => [text, crm.actionsSinceUs?.[text] ?? state.nowUs] as const);
  crm.actionsSinceUs = since.length === 0 ? undefined : Object.fromEntries(since);
  const dueUs = Math.max(...since.map(([, sinceUs]) => sinceUs + slowUs));
  if (dueUs > state.nowUs) arm(state.timers, 'crm slow actions', dueUs);
  // Hundreds of slow actions may end one after another, and must not cause as many open questions.
  return actions.length === 0 || (dueUs <= state.nowUs && crm.pendingQuestion === undefined);
}

/** Records what runs when a removal begins. Any other resource may replace the removed one, and must wait for its stop. */
export function noteRemoval(state: NodeState, crm: CrmState, actions: readonly CrmAction[]): void {
  const configuration = state.options.crm;
  if (actions.every(({ resource }) => crmResource(configuration, resource) !== undefined))
    crm.besideRemoved = undefined;
  else if (crm.besideRemoved === undefined) {
    const { nodes } = questionFor(state, crm);
    const running = configuration?.resources.filter(({ id }) =>
      nodes.some(({ resources }) => resources[id] === 'running'),
    );
    crm.besideRemoved = Object.fromEntries(running?.map(({ id, call }) => [id, call]) ?? []);
  }
}

export function questionAround(state: NodeState, crm: CrmState): Omit<CrmQuestion, 'id'> {
  const [question, inProgress] = [questionFor(state, crm), actionsInProgress(state)];
  if (inProgress.length === 0) return question;
  if (crm.besideRemoved === undefined) return { ...question, inProgress };
  const added = state.options.crm?.resources.filter(
    ({ id, call, roleOf }) => roleOf === undefined && crm.besideRemoved?.[id] !== call,
  );
  const pinned = question.nodes.flatMap((node) => Object.keys(node.pinned ?? {}));
  return { ...question, inProgress, postponed: [...pinned, ...(added ?? []).map(({ id }) => id)] };
}

/**
 * Returns whether an action that the plan was made around has ended. That is ignored from the notification of a
 * demotion until the promotion has ended, because the next plan would not tell the agent that this is a switchover.
 */
export function hasSlowActionEnded(
  state: NodeState,
  { plannedAround }: CrmState,
  { tasks, begun }: RunningPlan,
): boolean {
  if (plannedAround === undefined) return false;
  const notifications = (operation: string): number[] =>
    tasks.flatMap(({ notify, afterFencing }, at) => (notify?.operation === operation && !afterFencing ? at : []));
  if (notifications('demote').some((at) => begun.has(at)) && notifications('promote').some((at) => !begun.has(at)))
    return false;
  const present = new Set(actionsInProgress(state).map(textOfAction));
  return plannedAround.some((action) => !present.has(textOfAction(action)));
}
