/** What goes on beside the resources: records that are deleted, failures that are forgotten, nodes that leave. */
import { addStep, bind, bindAll, type Draft, type Ladder } from './draft.ts';

export function addRecordKeeping(draft: Draft, { primitive, stops, start }: Ladder): void {
  for (const [node, { expired }] of primitive.failures) {
    if (!expired || !node.online) continue;
    const why = { rule: 'expired' };
    const clear = addStep(draft, { task: 'clear_failcount', resource: primitive, node, wanted: true, why });
    bind(draft, start, 'after', [clear], why);
  }
  for (const [node, { forget }] of primitive.records) {
    // The record may be what keeps its node in standby.
    if (
      !forget ||
      !node.online ||
      node.standbyOnFail ||
      (primitive.options.unmanaged !== undefined && stops.length > 0)
    )
      continue;
    const why = { rule: 'removed' };
    const forgotten = addStep(draft, { task: 'delete', resource: primitive, node, wanted: true, why });
    bindAll(draft, forgotten, 'only-if', stops, why);
    bind(draft, start, 'after', [forgotten], why);
  }
}

/** A node that leaves goes when everything on it has stopped. */
export function addShutdowns(draft: Draft): void {
  for (const node of draft.facts.nodes) {
    if (!node.leaving || !node.online || draft.fences.has(node)) continue;
    const why = { rule: 'leaving', by: node.name };
    const shutdown = addStep(draft, { task: 'shutdown', node, wanted: true, why });
    for (const { stops } of draft.ladders.values())
      for (const stop of stops) if (stop.node === node) bind(draft, shutdown, 'only-if', [stop], why);
  }
}
