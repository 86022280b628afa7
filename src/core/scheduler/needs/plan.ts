/** Layers 3 and 4 together: from what is and what is wanted to the transition between them. */
import type { Decision, Facts, Placement, Resource } from '../model.ts';
import { type Draft, newDraft } from '../steps/draft.ts';
import { addFencing, addUnfencing } from '../steps/fencing.ts';
import { addRecordKeeping, addShutdowns } from '../steps/housekeeping.ts';
import { addLadder, passOverStarts } from '../steps/ladder.ts';
import { addMarks } from '../steps/marks.ts';
import { addMonitors } from '../steps/monitors.ts';
import { addNotifications } from '../steps/notifications.ts';
import { addProbes } from '../steps/probes.ts';
import { addColocations, needlessStops } from './colocations.ts';
import { addContainers } from './containers.ts';
import { addGroupOrder } from './groups.ts';
import { addMigration, orderMigrations } from './migration.ts';
import { addOrders } from './orders.ts';
import { solve } from './solve.ts';
import { sequence } from './transition.ts';

export function plan(facts: Facts, placement: Placement): Decision {
  const draft = newDraft(facts, placement);
  addFencing(draft);
  for (const primitive of facts.primitives) {
    const ladder = addLadder(draft, primitive);
    addMigration(draft, ladder);
    addMonitors(draft, ladder);
    addRecordKeeping(draft, ladder);
  }
  addProbes(draft);
  addUnfencing(draft);
  addContainers(draft);
  for (const resource of facts.resources) addCollective(draft, resource);
  addOrders(draft);
  addColocations(draft);
  addShutdowns(draft);
  const { steps, needs } = draft;
  let verdicts = solve(steps, needs);
  const needless = needlessStops(draft, verdicts);
  if (needless.size > 0) {
    for (const need of needless) needs.splice(needs.indexOf(need), 1);
    verdicts = solve(steps, needs);
  }
  passOverStarts(draft, verdicts);
  const rows = orderMigrations(draft, verdicts);
  return { facts, placement, steps, needs: rows, verdicts, ...sequence(steps, rows, verdicts) };
}

function addCollective(draft: Draft, resource: Resource): void {
  if (resource.kind === 'primitive') return;
  if (resource.kind === 'clone') for (const instance of resource.instances) addCollective(draft, instance);
  const marks = addMarks(draft, resource);
  if (resource.kind === 'group') addGroupOrder(draft, resource);
  else if (resource.notify) addNotifications(draft, resource, marks);
}
