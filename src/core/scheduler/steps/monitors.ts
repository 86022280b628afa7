/** Recurring operations: each role has its own, they begin when the role is reached and end with it. */
import type { Node, NodeRecord, OperationSetting, Primitive, Rung, Step } from '../model.ts';
import { promoted, started } from '../model.ts';
import { handsOff } from '../resource-queries.ts';
import { addStep, bind, cloneOf, type Draft, type Ladder } from './draft.ts';

const monitoring = { rule: 'monitoring' };

export function addMonitors(draft: Draft, ladder: Ladder): void {
  const { primitive, seat } = ladder;
  if (primitive.operations.length === 0 && primitive.records.size === 0) return;
  for (const node of draft.facts.nodes) {
    if (!node.online || draft.fences.has(node) || belongsToAnother(ladder, node)) continue;
    const rung = seat.node === node ? seat.rung : lastingRung(primitive, node);
    const due = isWatched(draft, ladder, node) ? primitive.operations.filter((each) => isDue(each, rung)) : [];
    for (const operation of due) addMonitor(draft, ladder, node, rung, operation);
    addCancellations(draft, ladder, node, due);
  }
}

/** What a node remembers of an anonymous clone is the matter of the instance that runs there, or will. */
const belongsToAnother = ({ primitive, seat }: Ladder, node: Node): boolean =>
  cloneOf(primitive)?.unique === false &&
  seat.node !== node &&
  primitive.active.every((activity) => activity.node !== node);

/** On any node but that of its seat it will be stopped, unless nobody may do that. */
const lastingRung = ({ options, active }: Primitive, node: Node): Rung =>
  options.unmanaged === undefined ? 0 : (active.find((activity) => activity.node === node)?.rung ?? 0);

/** In maintenance nobody looks, and an anonymous instance, or what nobody may touch, is watched only where it belongs. */
const isWatched = ({ facts }: Draft, { primitive, seat }: Ladder, node: Node): boolean =>
  (cloneOf(primitive)?.unique !== false || seat.node === node) &&
  ![primitive.options, node, facts.options].some(({ maintenance }) => maintenance) &&
  !primitive.removed &&
  (handsOff(primitive) === undefined || seat.node === node);

/** One without a role belongs to `started`: a promoted instance has its own, and so has one that is stopped. */
const isDue = ({ enabled, intervalMs, role = started }: OperationSetting, rung: Rung): boolean =>
  enabled && intervalMs > 0 && role === rung;

function addMonitor(draft: Draft, ladder: Ladder, node: Node, rung: Rung, operation: OperationSetting): void {
  const { primitive, start, promote, stops, demotes } = ladder;
  const { name, intervalMs } = operation;
  const runs = primitive.active.some((activity) => activity.node === node);
  const known = runs === rung > 0 && runsAlready(primitive.records.get(node), operation);
  // A new look would hide the failure for which its node is in standby or unclean.
  const wanted = !known && !(rung > 0 && (node.standbyOnFail || node.unclean));
  const key = `${primitive.id}_${name}_${intervalMs} ${node.name}`;
  const monitor = addStep(draft, { task: 'monitor', resource: primitive, node, intervalMs, wanted, key });
  const up = rung === 0 ? [] : [start, ...(rung === promoted && promote !== undefined ? [promote] : [])];
  const down = on(node, [...stops, ...demotes]);
  for (const change of up) bind(draft, monitor, 'only-if', [change], monitoring);
  for (const change of down) bind(draft, monitor, rung === 0 ? 'only-if' : 'after', [change], monitoring);
  bind(draft, monitor, 'together', [...up, ...down], monitoring);
}

const on = (node: Node, steps: readonly (Step | undefined)[]): Step[] =>
  steps.filter((step): step is Step => step?.node === node);

const runsAlready = (record: NodeRecord | undefined, { name, intervalMs }: OperationSetting): boolean =>
  record?.recurring.some((each) => each.name === name && each.intervalMs === intervalMs && !each.stale) === true;

/** What runs there and is not due any more. A stop ends it anyway. */
function addCancellations(draft: Draft, ladder: Ladder, node: Node, due: readonly OperationSetting[]): void {
  const { primitive, seat, start, promote, stops, demotes } = ladder;
  const { operations } = primitive;
  for (const { name, intervalMs } of primitive.records.get(node)?.recurring ?? []) {
    const isSame = (each: OperationSetting): boolean => each.name === name && each.intervalMs === intervalMs;
    if (due.some(isSame) || (!operations.some(isSame) && !draft.facts.options.cancelRemovedActions)) continue;
    const cancel = addStep(draft, { task: 'cancel', resource: primitive, node, intervalMs, wanted: true });
    bind(draft, cancel, 'unless', on(node, stops), monitoring);
    if (seat.node !== node) continue;
    for (const change of on(node, [start, promote, ...demotes])) bind(draft, change, 'after', [cancel], monitoring);
  }
}
