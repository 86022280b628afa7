/**
 * Asks the scheduler what would serve now, and after the loss of each node (`Outlook`). It runs in the planner for the
 * status only. A question is the daemon's description of both nodes.
 *
 * A lost node counts as already fenced. Whether the fencing would work is judged by the daemon, which tests the devices.
 */
import type { CrmNode, CrmQuestion } from '../core/node/crm-plan.ts';
import { CibReader } from '../core/scheduler/cluster-state/cib-reader.ts';
import { explain, whyNotServedBy } from '../core/scheduler/explain/explain.ts';
import { outcomeOf } from '../core/scheduler/explain/outcome.ts';
import type { Decision, Primitive } from '../core/scheduler/model.ts';
import type { Obstacle, Outline, Outlook } from '../ports/outlook.ts';
import { resourceKeyOf } from './resource-keys.ts';

export interface OutlookInputs {
  readonly question: CrmQuestion;
  /** Whether one node alone has quorum. */
  readonly isTwoNode: boolean;
  readonly outline: Outline;
  readonly decide: (question: CrmQuestion) => Decision;
}

/** Yields after each run of the scheduler, so that the caller can answer a request for a real plan in between. */
export function* outlookSteps({ question, isTwoNode, outline, decide }: OutlookInputs): Generator<void, Outlook> {
  const nodes = question.nodes.map(withOperationsDone);
  const now = decide({ ...question, nodes });
  const idle = obstaclesIn(now, outline, ({ id }) => sentenceOf(now, id));
  const lostWith: Record<string, Record<string, Obstacle>> = {};
  for (const lost of nodes) {
    const survivor = nodes.find((node) => node !== lost);
    // The daemon needs no scheduler to tell that an absent node takes nothing over.
    if (survivor?.state !== 'member') continue;
    yield;
    const gone: CrmNode = { name: lost.name, state: 'gone', resources: {}, failures: [], attributes: {} };
    const after = decide({ ...question, quorum: isTwoNode, nodes: [survivor, gone] });
    lostWith[lost.name] = obstaclesIn(
      after,
      outline,
      (primitive) => whyNotServedBy(after, resourceKeyOf(primitive), survivor.name) ?? sentenceOf(after, primitive.id),
    );
  }
  const isHeld = nodes.some(({ placements = {} }) => Object.values(placements).some(({ kind }) => kind === 'hold'));
  if (isHeld) yield;
  const free = isHeld && decide({ ...question, nodes: nodes.map(({ placements: _, ...node }) => node) });
  const { cib, environment, recheckAtS } = now.cluster;
  return {
    standby: now.cluster.nodes.filter((node) => node.standby).map(({ name }) => name),
    idle,
    lostWith,
    ...(free && { heldBack: free.cluster.primitives.filter((one) => moves(free, one)).map(resourceKeyOf) }),
    ...(recheckAtS === undefined ? {} : { recheckInMs: new CibReader(cib, environment).waitMsUntil(recheckAtS) }),
  };
}

function moves(decision: Decision, primitive: Primitive): boolean {
  const { from, to } = outcomeOf(decision, primitive);
  return to !== undefined && !from.includes(to);
}

/** Assumes that the operations in progress succeed. The scheduler would take a probe or a stop for a running resource. */
function withOperationsDone(node: CrmNode): CrmNode {
  const done = Object.entries(node.underWay ?? {}).map(([key, action]) => [
    key,
    action === 'start' ? 'running' : 'stopped',
  ]);
  return { ...node, resources: { ...node.resources, ...Object.fromEntries(done) } };
}

/** Returns the resources of which no instance has its wanted role after the transition. */
function obstaclesIn(
  decision: Decision,
  outline: Outline,
  why: (primitive: Primitive) => Obstacle,
): Record<string, Obstacle> {
  const serving = new Set<string>();
  const missing = new Map<string, Primitive>();
  for (const primitive of decision.cluster.primitives) {
    const key = resourceKeyOf(primitive);
    const wanted = outline.resources[key]?.wanted ?? 'stopped';
    if (wanted === 'stopped' || primitive.fenceDevice) continue;
    const { to, promoted } = outcomeOf(decision, primitive);
    if (to !== undefined && (promoted || wanted === 'started')) serving.add(key);
    // An instance that runs says more about a missing promotion than one that has no node.
    else if (to !== undefined || !missing.has(key)) missing.set(key, primitive);
  }
  return Object.fromEntries([...missing].flatMap(([key, first]) => (serving.has(key) ? [] : [[key, why(first)]])));
}

function sentenceOf(decision: Decision, id: string): Obstacle {
  const { sentence = '', advice } = explain(decision, id) ?? {};
  return { text: sentence.replace(/\.$/, ''), ...(advice === undefined ? {} : { advice }) };
}
