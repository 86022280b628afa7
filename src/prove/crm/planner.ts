/**
 * Connects the simulated nodes of `pairbeat prove` to the real scheduler, with the user's CIB. The simulator calls its
 * machines node1 and node2, and the CIB has the real names, so each question and plan is translated.
 *
 * A question is the state of both nodes, and a plan is the scheduler's list of tasks for it.
 */
import { createHash } from 'node:crypto';
import type { CrmNotification, CrmPlan, CrmQuestion } from '../../core/node/crm-plan.ts';
import type { Environment } from '../../core/scheduler/model.ts';
import { PlanService } from '../../planner/plan-service.ts';
import { nodeNames } from '../../simulator/world/setup.ts';
import type { CrmModel } from '../crm-model.ts';

export type Planner = (question: CrmQuestion) => CrmPlan;

export const environmentAt = (nowS: number): Environment => ({
  nowS,
  utcOffsetS: (atS) => -60 * new Date(atS * 1000).getTimezoneOffset(),
  md5: (text) => createHash('md5').update(text).digest('hex'),
});

const planners = new WeakMap<CrmModel, Planner>();
const cachedPlansMax = 5000;

/** Most trials pass through the same states, and the scheduler's clock stands still, so its answers are cached. */
export function plannerFor(model: CrmModel, names: readonly string[]): Planner {
  const known = planners.get(model);
  if (known !== undefined) return known;
  const service = new PlanService(model.cib, environmentAt(model.nowS), names);
  const plans = new Map<string, CrmPlan>();
  const planner: Planner = ({ id, ...situation }) => {
    const key = JSON.stringify(situation);
    const plan =
      plans.get(key) ?? forSimulator(service.answer(forScheduler({ id, ...situation }, names), model.nowS), names);
    if (plans.size < cachedPlansMax) plans.set(key, plan);
    return { ...plan, id };
  };
  planners.set(model, planner);
  return planner;
}

export const simulatedName = (name: string, names: readonly string[]): string => nodeNames[names.indexOf(name)] ?? name;

function forScheduler(question: CrmQuestion, names: readonly string[]): CrmQuestion {
  const real = (name: string): string => names[(nodeNames as readonly string[]).indexOf(name)] ?? name;
  const { coordinator, nodes } = question;
  return {
    ...question,
    ...(coordinator === undefined ? {} : { coordinator: real(coordinator) }),
    nodes: nodes.map((node) => ({ ...node, name: real(node.name) })),
  };
}

function forSimulator(plan: CrmPlan, names: readonly string[]): CrmPlan {
  const simulated = (name: string): string => simulatedName(name, names);
  // An entry of a notification has the form `db:0@NODE`.
  const translated = (lists: CrmNotification): CrmNotification =>
    mapValues(lists, (entries) => entries.map((entry) => entry.replace(/(?<=@).*/, simulated)));
  const { tasks, fence, notifications } = plan;
  return {
    ...plan,
    tasks: tasks.map((task) => ({ ...task, node: simulated(task.node) })),
    ...(fence === undefined ? {} : { fence: fence.map(simulated) }),
    ...(notifications === undefined ? {} : { notifications: mapValues(notifications, translated) }),
  };
}

const mapValues = <Value>(
  record: Readonly<Record<string, Value>>,
  map: (value: Value) => Value,
): Record<string, Value> => Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));
