/** Clones with notify=true: every instance that runs is told before and after something happens to any of them. */
import type { Clone, Reason, Step } from '../model.ts';
import { addMark, addStep, bind, bindAll, type Draft, type Ladder, leavesOf, type Marks } from './draft.ts';

/** Who runs at that moment: all that ran before, those that do not stop, or those that are up in the end. */
type Audience = 'before' | 'staying' | 'afterwards';

const phases = [
  ['demote', 'demoted', 'before', 'before'],
  ['stop', 'stopped', 'before', 'staying'],
  ['start', 'running', 'staying', 'afterwards'],
  ['promote', 'promoted', 'afterwards', 'afterwards'],
] as const;

export function addNotifications(draft: Draft, clone: Clone, marks: Marks): void {
  const why: Reason = { rule: 'notify', by: clone.id };
  let earlier: Step | undefined;
  for (const [beginning, ending, toldBefore, toldAfter] of phases) {
    const begin = marks[beginning];
    const end = marks[ending];
    if (begin === undefined || end === undefined) continue;
    const before = tell(draft, clone, `pre_notify_${beginning}`, begin, toldBefore);
    const after = tell(draft, clone, `post_notify_${ending}`, end, toldAfter);
    bind(draft, begin, 'after', [before.over], why);
    bindAll(draft, after.first, 'after', [end, before.over], why);
    if (earlier !== undefined) bind(draft, before.first, 'after', [earlier], why);
    earlier = after.over;
  }
}

/** A round of calls between two marks, when `occasion` comes about. */
function tell(draft: Draft, clone: Clone, name: string, occasion: Step, audience: Audience) {
  const why: Reason = { rule: 'notify', by: clone.id };
  const first = addMark(draft, clone, name);
  const over = addMark(draft, clone, `confirmed-${name}`);
  bind(draft, over, 'after', [first], why);
  const calls = leavesOf(clone).flatMap((leaf) => {
    const { primitive, seat, start, stops } = draft.ladders.get(leaf) as Ladder;
    const nodes = audience === 'afterwards' ? [seat.node] : primitive.active.map(({ node }) => node);
    return nodes.flatMap((node) => {
      if (node === undefined || !node.online || draft.fences.has(node)) return [];
      const call = addStep(draft, { task: 'notify', resource: leaf, node, key: `${leaf.id}_${name}_0 ${node.name}` });
      if (audience === 'afterwards') bind(draft, call, 'only-if', [start], why);
      if (audience === 'staying') bind(draft, call, 'unless', stops, why);
      return [call];
    });
  });
  for (const step of [first, over, ...calls]) {
    bind(draft, step, 'together', [occasion], why);
    bind(draft, step, 'given', [occasion], why);
  }
  for (const call of calls) bind(draft, call, 'after', [first], why);
  bindAll(draft, over, 'after', calls, why);
  return { first, over };
}
