/** A resource inside a container starts after it and stops before it; where its failure says so, the container restarts. */
import type { Activity, Step } from '../model.ts';
import { handsOff } from '../resource-queries.ts';
import { bind, bindAll, type Draft, type Ladder } from '../steps/draft.ts';
import { addDown } from '../steps/ladder.ts';

export function addContainers(draft: Draft): void {
  for (const inner of draft.ladders.values()) {
    const container = draft.facts.resourceById.get(inner.primitive.options.meta.get('container') ?? '');
    const outer = container?.kind === 'primitive' ? draft.ladders.get(container) : undefined;
    if (outer?.primitive.removed === false && outer !== inner) contain(draft, outer, inner);
  }
}

function contain(draft: Draft, outer: Ladder, inner: Ladder): void {
  const why = { rule: 'container', by: outer.primitive.id };
  bind(draft, inner.start, 'only-if', [outer.start], why);
  const failed = inner.primitive.active.find(mustRestart);
  if (failed !== undefined && outer.stops.length === 0 && outer.seat.node !== undefined) {
    // Something has failed inside it, so it may be there after all.
    outer.stops.push(addDown(draft, outer.primitive, failed.node, 'stop', why));
    bind(draft, outer.start, 'only-if', outer.stops, why);
  }
  for (const stop of inner.stops) {
    bind(draft, stop, 'together', [outer.start], why);
    if (failed !== undefined) for (const other of outer.stops) bind(draft, other, 'together', [stop], why);
  }
  // What did not stop ends with its container. It is asked once more only after that, and holds back nothing but its own start.
  const at = inner.stops.findIndex(({ node }) => node === failed?.node && failed?.failure?.operation === 'stop');
  if (at >= 0) bindAll(draft, inner.stops.splice(at, 1)[0] as Step, 'after', [...outer.stops, outer.start], why);
  const bond = handsOff(inner.primitive) === undefined ? 'only-if' : 'after';
  for (const stop of outer.stops) bindAll(draft, stop, bond, inner.stops, why);
}

/** That is what `restart` means inside a container. */
const mustRestart = ({ failure }: Activity): boolean => failure?.remedy.startsWith('restart') === true;
