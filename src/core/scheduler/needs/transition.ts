/** What is done, in an order that keeps to every row; and the circles of rows that contradict one another. */
import type { Decision, Need, Step, Verdict } from '../model.ts';

type Sequence = Pick<Decision, 'transition' | 'after' | 'cycles'>;

export function sequence(
  steps: readonly Step[],
  needs: readonly Need[],
  verdicts: ReadonlyMap<Step, Verdict>,
): Sequence {
  const done = steps.filter((step) => verdicts.get(step)?.outcome === 'done');
  const before = new Map<Step, Set<Step>>(done.map((step) => [step, new Set()]));
  for (const { bond, step, others } of needs) {
    if (bond !== 'after' && bond !== 'only-if') continue;
    const waits = before.get(step);
    if (waits === undefined) continue;
    for (const other of others) if (before.has(other) && other !== step) waits.add(other);
  }
  return arrange(done, before);
}

/** The smallest key goes first among those that wait for nothing. What is left over in the end waits for itself. */
function arrange(done: readonly Step[], before: ReadonlyMap<Step, ReadonlySet<Step>>): Sequence {
  const followers = new Map<Step, Step[]>(done.map((step) => [step, []]));
  const open = new Map<Step, number>();
  for (const [step, waits] of before) {
    open.set(step, waits.size);
    for (const other of waits) followers.get(other)?.push(step);
  }
  const transition: Step[] = [];
  let ready = done.filter((step) => open.get(step) === 0);
  while (ready.length > 0) {
    ready.sort(byKey);
    transition.push(...ready);
    const next: Step[] = [];
    for (const step of ready)
      for (const follower of followers.get(step) ?? []) {
        const left = (open.get(follower) as number) - 1;
        open.set(follower, left);
        if (left === 0) next.push(follower);
      }
    ready = next;
  }
  const after = new Map([...before].map(([step, waits]) => [step, [...waits].sort(byKey)]));
  const stuck = new Set(transition.length === done.length ? [] : done.filter((step) => (open.get(step) as number) > 0));
  return { transition, after, cycles: circlesIn(stuck, before) };
}

const byKey = (one: Step, other: Step): number => (one.key < other.key ? -1 : one.key > other.key ? 1 : 0);

/** From each step that is stuck back along what it waits for, until one comes twice: the way between is a circle. */
function circlesIn(stuck: ReadonlySet<Step>, before: ReadonlyMap<Step, ReadonlySet<Step>>): Step[][] {
  const circles: Step[][] = [];
  const seen = new Set<Step>();
  for (const begin of [...stuck].sort(byKey)) {
    const path: Step[] = [];
    let step: Step | undefined = begin;
    while (step !== undefined && !seen.has(step)) {
      seen.add(step);
      path.push(step);
      step = [...(before.get(step) ?? [])].filter((other) => stuck.has(other)).sort(byKey)[0];
    }
    const from = step === undefined ? -1 : path.indexOf(step);
    if (from >= 0) circles.push(path.slice(from).reverse());
  }
  return circles;
}
