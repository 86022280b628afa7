/**
 * The ladder of one primitive: from where it runs down to stopped, and from stopped up to where it is wanted. A step that
 * is not wanted for its own sake is there all the same, for what others may ask of it.
 */
import type { Activity, Node, Primitive, Reason, Seat, Step, Verdict } from '../model.ts';
import { promoted } from '../model.ts';
import { handsOff, topOf } from '../resource-queries.ts';
import { isPassedOver } from '../tables.ts';
import { addStep, bind, bindAll, cloneOf, type Draft, type Ladder } from './draft.ts';
import { afterFencing, stopByFencing } from './fencing.ts';

/** Why steps of one primitive depend on each other. */
const ladderRule: Reason = { rule: 'ladder' };

export function addLadder(draft: Draft, primitive: Primitive): Ladder {
  const seat = draft.placement.seats.get(primitive) ?? { rung: 0 };
  const lost = quorumLost(draft, primitive);
  const stops = (seat.node === undefined ? primitive.active : runningOn(primitive)).map((activity) => {
    const why = reasonToStop(primitive, activity, seat) ?? (lost?.keeps === false ? lost.why : undefined);
    return addDown(draft, primitive, activity.node, 'stop', why);
  });
  // Where nothing stops it and nobody is fenced it may still be: it goes on elsewhere, but neither starts nor takes over.
  const aside = primitive.active.find(({ node }) => !draft.fences.has(node) && !stops.some((at) => at.node === node));
  const gone = aside && { rule: 'offline', by: aside.node.name };
  const demotes = primitive.active
    .filter(({ rung }) => rung === promoted)
    .map((each) => addDown(draft, primitive, each.node, 'demote', each === aside ? gone : reasonToDemote(each, seat)));
  // Where everything is frozen another definition is something new, unless its node has to be left anyway.
  const isNew = primitive.active.some(
    ({ node }) => !node.closed && primitive.records.get(node)?.definition === 'restart',
  );
  const isBarred = lost?.keeps === false || (isNew && draft.facts.options.noQuorumPolicy === 'freeze');
  const start = addStart(draft, primitive, seat, stops, (isBarred ? lost?.why : undefined) ?? gone);
  const promote = addPromote(draft, primitive, seat);
  const ladder: Ladder = { primitive, seat, stops, demotes, start, promote };
  draft.ladders.set(primitive, ladder);
  linkRungs(draft, ladder);
  addReload(draft, ladder);
  return ladder;
}

export function addDown(draft: Draft, resource: Primitive, node: Node, task: 'stop' | 'demote', why?: Reason): Step {
  // What runs on a node that is fenced is stopped by that.
  const implied = draft.fences.has(node);
  const answers = implied || (node.online && !node.pending);
  const impossible = handsOff(resource) ?? (answers ? undefined : { rule: 'offline', by: node.name });
  const step = addStep(draft, { task, resource, node, wanted: why !== undefined, implied, impossible, why });
  if (implied) stopByFencing(draft, step, resource, node);
  return step;
}

/** It leaves a node when it is wanted elsewhere or nowhere, has failed there, or its definition has changed too much. */
function reasonToStop(primitive: Primitive, activity: Activity, seat: Seat): Reason | undefined {
  const { node, rung, failure, migrating } = activity;
  const stuck = primitive.blocked;
  if (stuck !== undefined) return failure === undefined || stuck.rule === 'multiple-active' ? undefined : stuck;
  if (primitive.options.unmanaged !== undefined) return undefined;
  if (seat.node !== node || migrating?.arrived) return seat.why ?? { rule: 'placement' };
  if (rung > seat.rung && cloneOf(primitive)?.promotable !== true) return { rule: 'placement' };
  if (failure !== undefined && failure.remedy !== 'demote') return { rule: 'failure', by: failure.operation };
  if (primitive.active.some((each) => isGivenUp(each, seat))) return { rule: 'multiple-active' };
  if (isSpread(primitive) && primitive.options.multipleActive !== 'stop_unexpected') return { rule: 'multiple-active' };
  return isOther(primitive.records.get(node)?.definition) ? { rule: 'definition' } : undefined;
}

/** It is half moved, and cannot go on: it is wanted elsewhere, or the source is lost. */
const isGivenUp = ({ migrating }: Activity, seat: Seat): boolean =>
  migrating?.arrived === false && (migrating.to !== seat.node || migrating.from.unclean);

const isOther = (definition?: string): boolean => definition === 'restart' || definition === 'unseen';

/**
 * Without quorum nothing new starts, unless it requires nothing. What runs stays under `freeze`, is demoted under `demote`
 * where that is possible, and stops otherwise.
 */
function quorumLost({ facts }: Draft, primitive: Primitive): { why: Reason; keeps: boolean } | undefined {
  const { noQuorumPolicy: policy } = facts.options;
  if (facts.quorum || policy === 'ignore' || primitive.options.requires === 'nothing') return undefined;
  const hasRole = cloneOf(primitive)?.promotable === true || primitive.active.some(({ rung }) => rung === promoted);
  const stays = policy === 'freeze' || (policy === 'demote' && hasRole);
  const runs = primitive.active.some(({ node }) => node.online);
  return { why: { rule: 'no-quorum' }, keeps: stays && runs };
}

/** Where it runs; a node that is passed over counts only if it has failed there, or runs nowhere else. */
function runningOn({ active, options }: Primitive): readonly Activity[] {
  const present = active.filter(({ node, failure }) => failure !== undefined || !isPassedOver(node, options));
  return present.length > 0 ? present : active;
}

/** Running on several nodes at once, and not because it is on its way from one to the other. */
const isSpread = (primitive: Primitive): boolean =>
  runningOn(primitive).length > 1 && primitive.active.every(({ migrating }) => migrating === undefined);

function reasonToDemote({ node, failure }: Activity, seat: Seat): Reason | undefined {
  if (failure?.remedy === 'demote') return { rule: 'failure', by: failure.operation };
  return seat.node === node && seat.rung < promoted ? (seat.why ?? { rule: 'placement' }) : undefined;
}

function addStart(draft: Draft, resource: Primitive, seat: Seat, stops: readonly Step[], obstacle?: Reason): Step {
  const barred = handsOff(resource) ?? obstacle;
  const { node } = seat;
  if (node === undefined) {
    const impossible = barred ?? seat.why ?? { rule: 'no-node' };
    return addStep(draft, { task: 'start', resource, wanted: true, impossible });
  }
  const runs = node.online && !node.pending && resource.active.some((activity) => activity.node === node);
  // What has failed for good, or is frozen without its ticket, is no ground to stand on.
  const isStuck = resource.blocked !== undefined || resource.options.unmanaged?.rule === 'ticket';
  const wanted = !runs || isStuck || (isSpread(resource) && handsOff(resource) === undefined);
  const step = addStep(draft, { task: 'start', resource, node, wanted, impossible: barred });
  afterFencing(draft, step, resource);
  if (resource.active.some((activity) => activity.node === node && activity.pending === 'start')) {
    // Whoever asked for it may be gone: it is asked for once more, and is nothing new for others.
    const again = addStep(draft, { task: 'start', resource, node, wanted: true, key: `${step.key} again` });
    bind(draft, again, 'unless', [step, ...stops], ladderRule);
    if (barred !== undefined) bind(draft, again, 'only-if', [], ladderRule);
  }
  return step;
}

function addPromote(draft: Draft, resource: Primitive, seat: Seat): Step | undefined {
  if (cloneOf(resource)?.promotable !== true) return undefined;
  // Like a start without a seat, one that is not to be has no node, and is wanted and impossible.
  const node = seat.rung === promoted ? seat.node : undefined;
  const impossible = node === undefined ? (seat.why ?? { rule: 'not-promoted' }) : handsOff(resource);
  const wanted = !resource.active.some((activity) => activity.node === node && activity.rung === promoted);
  const step = addStep(draft, { task: 'promote', resource, node, wanted, impossible });
  afterFencing(draft, step, resource);
  return step;
}

/** Down: demote, then stop. Up: start, then promote. What is taken down on the way is brought up again. */
function linkRungs(draft: Draft, { primitive, seat, stops, demotes, start, promote }: Ladder): void {
  for (const demote of demotes)
    for (const stop of stops.filter(({ node }) => node === demote.node)) {
      bind(draft, demote, 'together', [stop], ladderRule);
      bind(draft, stop, 'only-if', [demote], ladderRule);
    }
  bindAll(draft, start, 'only-if', stops, ladderRule);
  if (seat.node === undefined) return;
  // Where a migration has come to its end, what it has left behind is stopped and nothing else.
  const left = primitive.active.find(({ migrating }) => migrating?.arrived && migrating.to === seat.node);
  const renewing = stops.filter(({ node }) => node !== left?.node);
  bind(draft, start, 'together', renewing, ladderRule);
  if (promote === undefined || seat.rung < promoted) return;
  bind(draft, promote, 'only-if', [start], ladderRule);
  // Where others restart it the next transition promotes it, unless something counts on the role in this one.
  const isAtOnce = [start, ...stops, ...demotes].some(({ wanted }) => wanted) || isCountedOn(draft, primitive);
  if (isAtOnce) bind(draft, promote, 'together', [start, ...demotes], ladderRule);
  bindAll(draft, promote, 'only-if', demotes, ladderRule);
}

const isCountedOn = ({ facts }: Draft, primitive: Primitive): boolean =>
  primitive.operations.some(({ role, intervalMs }) => role === promoted && intervalMs > 0) ||
  facts.orders.some(({ kind, reverse, first, firstAction, then, thenAction }) => {
    if (kind !== 'mandatory' || reverse) return false;
    if (then === topOf(primitive)) return thenAction === 'promote' || thenAction === 'demote';
    return firstAction === 'promote' && first.includes(topOf(primitive));
  });

/** What has migrated to the node where it is to be, or runs there and is not stopped, has nothing left to start. */
export function passOverStarts({ ladders, migrations }: Draft, verdicts: ReadonlyMap<Step, Verdict>): void {
  const isDone = (step: Step | undefined): boolean => step !== undefined && verdicts.get(step)?.outcome === 'done';
  for (const { primitive, seat, stops, start } of ladders.values()) {
    const runs = primitive.active.some(({ node, failure }) => node === seat.node && failure?.operation !== 'stop');
    const stays = runs && !stops.some((stop) => stop.node === seat.node && isDone(stop));
    if (stays || isDone(migrations.get(primitive)?.leave)) (start as { implied: boolean }).implied = true;
  }
}

/** Some changes of parameters an agent takes in while it runs, unless it is restarted, or demoted first. */
function addReload(draft: Draft, { primitive, seat, stops, demotes }: Ladder): void {
  const { node } = seat;
  const stop = stops.find((step) => step.node === node);
  if (node === undefined || stop === undefined || primitive.records.get(node)?.definition !== 'reload') return;
  if (demotes.some((step) => step.node === node && step.wanted)) return;
  const why: Reason = { rule: 'definition' };
  const impossible = handsOff(primitive);
  const reload = addStep(draft, { task: 'reload', resource: primitive, node, wanted: true, impossible, why });
  bind(draft, reload, 'unless', [stop], why);
}
