/**
 * Creates the notify actions for clones with `notify=true`, after the scheduler has placed the resources. Every active
 * instance is notified before and after any instance is demoted, stopped, started or promoted. For example, starting
 * `db:1` gives: a pre-notification to `db:0`, the start, and post-notifications to both.
 *
 * A dependency of action A on action B reads as a sentence: A `after` B only orders them; A `requires` B orders them,
 * and blocks A if B cannot run; A `blocked-with` B blocks A if B cannot run, without ordering them; A `triggered-by` B
 * makes A needed if B is needed; A `unless` B drops A if B is needed.
 */
import type { Action, Clone, Reason } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import {
  addAction,
  addDependency,
  addDependencyOnEach,
  addPseudoAction,
  type GraphBuilder,
  type Lifecycle,
  type PseudoActions,
} from './graph-builder.ts';

/**
 * The instances to notify: those active before the transition, those of them that do not stop, or those active
 * afterwards.
 */
type Recipients = 'before' | 'staying' | 'afterwards';

/**
 * For each phase: the clone's pseudo-actions before and after it, and the recipients of the pre- and post-notification.
 */
const phases = [
  ['demote', 'demoted', 'before', 'before'],
  ['stop', 'stopped', 'before', 'staying'],
  ['start', 'running', 'staying', 'afterwards'],
  ['promote', 'promoted', 'afterwards', 'afterwards'],
] as const;

export function addNotifications(graph: GraphBuilder, clone: Clone, pseudoActions: PseudoActions): void {
  const why: Reason = { rule: 'notify', by: clone.id };
  const earlierPhases: Action[] = [];
  for (const [beginning, ending, preRecipients, postRecipients] of phases) {
    const begin = pseudoActions[beginning];
    const end = pseudoActions[ending];
    if (begin === undefined || end === undefined) continue;
    const before = addNotificationRound(graph, clone, `pre_notify_${beginning}`, begin, preRecipients);
    const after = addNotificationRound(graph, clone, `post_notify_${ending}`, end, postRecipients);
    addDependency(graph, begin, 'after', [before.over], why);
    addDependencyOnEach(graph, after.first, 'after', [end, before.over], why);
    // A phase that does not happen passes no order on, so each phase waits for all earlier ones. In a switchover, for
    // example, nothing stops or starts between the demotion and the promotion.
    addDependencyOnEach(graph, before.first, 'after', earlierPhases, why);
    earlierPhases.push(after.over);
  }
}

/** Adds one notification for each recipient, between two pseudo-actions. All of them happen only if `trigger` does. */
function addNotificationRound(
  graph: GraphBuilder,
  clone: Clone,
  name: string,
  trigger: Action,
  recipients: Recipients,
) {
  const why: Reason = { rule: 'notify', by: clone.id };
  const first = addPseudoAction(graph, clone, name);
  const confirmed = addPseudoAction(graph, clone, `confirmed-${name}`);
  addDependency(graph, confirmed, 'after', [first], why);
  const calls = primitivesOf(clone).flatMap((member) => {
    const { primitive, assignment, start, stops } = graph.lifecycles.get(member) as Lifecycle;
    // `assignment.node` is the node that placement chose, and `active` lists where the instance runs now.
    const nodes = recipients === 'afterwards' ? [assignment.node] : primitive.active.map(({ node }) => node);
    return nodes.flatMap((node) => {
      if (node === undefined || !node.online || graph.fences.has(node)) return [];
      const call = addAction(graph, {
        task: 'notify',
        resource: member,
        node,
        key: `${member.id}_${name}_0 ${node.name}`,
      });
      if (recipients === 'afterwards') addDependency(graph, call, 'requires', [start], why);
      if (recipients === 'staying') addDependency(graph, call, 'unless', stops, why);
      return [call];
    });
  });
  for (const action of [first, confirmed, ...calls]) {
    addDependency(graph, action, 'triggered-by', [trigger], why);
    addDependency(graph, action, 'blocked-with', [trigger], why);
  }
  for (const call of calls) addDependency(graph, call, 'after', [first], why);
  addDependencyOnEach(graph, confirmed, 'after', calls, why);
  return { first, over: confirmed };
}
