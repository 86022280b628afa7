/**
 * Lets a plan with clone notifications go on after the peer has shut down cleanly. The peer exits as soon as its last
 * resource has stopped, which is before the promotion here. A new plan would not tell the agent which instance was
 * demoted and stopped, and database agents recognise a switchover by that: only then do they check that the replica has
 * everything that the old primary wrote. Each start still passes the ownership gate.
 *
 * The coordinator is the node that runs the scheduler's plan (Pacemaker's DC). A plan's `situation` is the question that
 * it answers, as JSON and without the resource states.
 */
import { type JsonParser, jsonParser } from '../../base/json.ts';
import type { CrmQuestion, CrmTask } from '../crm-plan.ts';
import type { NodeState } from '../state.ts';
import type { CrmState } from './crm-state.ts';
import { isDone } from './plan-runner.ts';
import { questionFor, situationOf } from './question.ts';

/** The text is the node machine's own, so only its outline is checked. */
const parseSituation: JsonParser<Pick<CrmQuestion, 'nodes'>> = jsonParser({
  type: 'object',
  properties: { nodes: { type: 'array' } },
  required: ['nodes'],
});

/** Updates the plan if the only change since it was made is that the peer has done its part and left, as planned. */
export function continueAfterDeparture(state: NodeState, crm: CrmState): void {
  const { plan } = crm;
  // A departure has two steps. The peer's last report has the stage `left`, which a question shows as `joining`, and
  // the message that changes its presence follows.
  const { presence, report } = state.peer;
  const hasDeparted = presence === 'left' || (presence === 'up' && report?.stage === 'left');
  if (!hasDeparted || plan?.tasks.some(({ task }) => task === 'notify') !== true) return;
  const { peer } = state.options;
  const situation = parseSituation(plan.situation);
  const planned = situation.ok ? situation.value.nodes.find(({ name }) => name === peer) : undefined;
  if (planned?.state !== 'leaving' && planned?.state !== 'joining') return;
  // The last stop and the departure may be reported together. Any other task of the peer would never end.
  const isOver = (task: CrmTask, at: number): boolean =>
    plan.done.has(at) || (task.task === 'stop' && isDone(state, task, plan.begun.has(at)));
  if (!plan.tasks.every((task, at) => task.node !== peer || isOver(task, at))) return;
  const question = questionFor(state, crm, false);
  // What the peer has left running may rule out a start that the plan contains.
  if (question.nodes.some(({ name, unmanaged }) => name === peer && unmanaged !== undefined)) return;
  // The peer's attributes and failures have gone with it, so only the rest of the question is compared.
  const nodes = question.nodes.map((node) => (node.name === peer ? planned : node));
  if (situationOf({ ...question, nodes }) === plan.situation) crm.plan = { ...plan, situation: situationOf(question) };
}
