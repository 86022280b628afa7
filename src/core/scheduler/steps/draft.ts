/** A transition while it is being collected: every step that may have to be done, and the rows that bind them. */
import type { Clone, Facts, Group, Need, Node, Placement, Primitive, Reason, Resource, Seat, Step } from '../model.ts';

/** The steps by which one primitive gets from where it is to where it is wanted. */
export interface Ladder {
  readonly primitive: Primitive;
  readonly seat: Seat;
  /** Where it runs now, one for each node. */
  readonly stops: Step[];
  readonly demotes: readonly Step[];
  /** Without a seat it is wanted and impossible: what builds on this primitive falls with it. */
  readonly start: Step;
  /** Of members of promotable clones. */
  readonly promote?: Step | undefined;
}

/** What others can wait for when they wait for a whole group or clone. */
export interface Marks {
  readonly start: Step;
  readonly running: Step;
  readonly stop: Step;
  readonly stopped: Step;
  readonly promote?: Step;
  readonly promoted?: Step;
  readonly demote?: Step;
  readonly demoted?: Step;
}

export interface Draft {
  readonly facts: Facts;
  readonly placement: Placement;
  readonly steps: Step[];
  readonly needs: Need[];
  readonly ladders: Map<Primitive, Ladder>;
  readonly marks: Map<Group | Clone, Marks>;
  readonly fences: Map<Node, Step>;
  /** Of what may move while it runs. */
  readonly migrations: Map<Primitive, { readonly leave: Step; readonly arrive: Step; readonly otherwise: Step }>;
}

export function newDraft(facts: Facts, placement: Placement): Draft {
  const rows = { steps: [], needs: [], ladders: new Map(), marks: new Map() };
  return { facts, placement, ...rows, fences: new Map(), migrations: new Map() };
}

type StepParts = Pick<Step, 'task'> & Partial<Step>;

/** The key is made from resource, task, interval and node unless one is given. */
export function addStep(draft: Draft, parts: StepParts): Step {
  const { task, resource, node, intervalMs = 0 } = parts;
  const key = `${resource?.id ?? task}_${task}_${intervalMs} ${node?.name ?? ''}`;
  const step: Step = { key, intervalMs, wanted: false, implied: false, ...parts };
  draft.steps.push(step);
  return step;
}

export function addMark(draft: Draft, resource: Resource, name: string): Step {
  return addStep(draft, { task: 'mark', resource, key: `${resource.id}_${name}_0` });
}

/** One row: `step` `bond` `others`. */
export function bind(
  draft: Draft,
  step: Step,
  bond: Need['bond'],
  others: readonly Step[],
  why: Reason,
  enough?: number,
): void {
  draft.needs.push(enough === undefined ? { step, others, bond, why } : { step, others, bond, why, enough });
}

/** The same row for each of `others`: all of them count. */
export function bindAll(draft: Draft, step: Step, bond: Need['bond'], others: readonly Step[], why: Reason): void {
  for (const other of others) bind(draft, step, bond, [other], why);
}

export { primitivesOf as leavesOf } from '../resource-queries.ts';

export { cloneAround as cloneOf } from '../tables.ts';
