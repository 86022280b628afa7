/**
 * Live migration: a resource that may moves while it runs, unless something it is ordered after is itself stopped and
 * started on the way. Then it has to stop first.
 */
import { type Activity, type Need, type Reason, type Resource, type Step, started, type Verdict } from '../model.ts';
import { addStep, bind, bindAll, type Draft, type Ladder, leavesOf } from '../steps/draft.ts';

const migration: Reason = { rule: 'migration' };

export function addMigration(draft: Draft, ladder: Ladder): void {
  const { primitive, seat, stops, start } = ladder;
  const { node: target } = seat;
  const begun = primitive.active.find(({ migrating }) => migrating !== undefined && migrating.to === target);
  const source = begun ?? primitive.active[0];
  if (target === undefined || source === undefined || !target.online || start.impossible !== undefined) return;
  if (!source.node.online || draft.fences.has(source.node)) return;
  if (primitive.active.some(({ failure }) => failure !== undefined)) return;
  if (begun === undefined ? !maySetOut(ladder, source) : begun.migrating?.arrived) return;
  const arrive = addStep(draft, { task: 'migrate_from', resource: primitive, node: target, wanted: true });
  for (const step of [...stops, start]) bind(draft, step, 'after', [arrive], migration);
  // What has left its node already has only to be taken in on the other.
  const leave = begun
    ? arrive
    : addStep(draft, { task: 'migrate_to', resource: primitive, node: source.node, wanted: true });
  if (leave !== arrive) bind(draft, arrive, 'only-if', [leave], migration);
  bindAll(draft, leave, 'given', [start, ...stops], migration);
  const otherwise = addStep(draft, { task: 'mark', key: `${primitive.id} stopped and started` });
  bind(draft, otherwise, 'instead', [leave], migration);
  draft.migrations.set(primitive, { leave, arrive, otherwise });
}

function maySetOut({ primitive, seat }: Ladder, { node, rung, pending }: Activity): boolean {
  if (!primitive.options.allowMigrate || primitive.active.length > 1 || seat.node === node) return false;
  if (seat.rung !== started || rung !== started || pending === 'start') return false;
  return primitive.records.get(node)?.definition !== 'unseen';
}

/** What makes others begin anew: the start of a resource, unless it only moves while it runs. */
export const renewalOf = (draft: Draft, { primitive, start }: Ladder): Step =>
  draft.migrations.get(primitive)?.otherwise ?? start;

/** `then` cannot migrate while a part of `first` is stopped and started. One that migrates itself is no hindrance. */
export function hinderMigration(draft: Draft, then: Resource, first: Resource, why: Reason): void {
  if (draft.migrations.size === 0) return;
  for (const own of leavesOf(then).flatMap((leaf) => draft.migrations.get(leaf) ?? [])) {
    for (const below of leavesOf(first)) {
      const lower = draft.ladders.get(below) as Ladder;
      const along = draft.migrations.get(below);
      if (along !== undefined) bind(draft, own.leave, 'given', [along.leave], why);
      else if (lower.seat.node !== undefined) bind(draft, own.leave, 'unless', lower.stops, why);
    }
  }
}

/**
 * The rows with those that migration changes. What has to be over before a migrating resource starts or stops has to be
 * over before it sets out. Its start itself is no action any more, and an optional order does not make it leave earlier.
 * To be asked when it is settled who migrates.
 */
export function orderMigrations(draft: Draft, verdicts: ReadonlyMap<Step, Verdict>): readonly Need[] {
  const under = new Map<Step, { readonly leave: Step; readonly arrive: Step }>();
  for (const [primitive, steps] of draft.migrations) {
    if (verdicts.get(steps.leave)?.outcome !== 'done') continue;
    const { start, stops } = draft.ladders.get(primitive) as Ladder;
    for (const step of [start, ...stops]) under.set(step, steps);
  }
  if (under.size === 0) return draft.needs;
  const rows: Need[] = [];
  for (const need of draft.needs) {
    const { step, bond, others, why } = need;
    if (bond !== 'after' || why.rule !== 'order' || !others.some((other) => other.task === 'stop' && under.has(other)))
      rows.push(need);
    const own = under.get(step);
    if (own === undefined || (bond !== 'after' && bond !== 'only-if')) continue;
    for (const other of others) {
      if (other.resource === step.resource || (other.task === 'mark' && why.rule !== 'order')) continue;
      const along = under.get(other);
      if (along === undefined) rows.push({ step: own.leave, bond: 'after', others: [other], why });
      else if (step.task === 'start') rows.push({ step: own.leave, bond: 'after', others: [along.arrive], why });
    }
  }
  return rows;
}
