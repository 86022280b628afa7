/** Tells the administrator what a standby cannot move, before they take the node for idle and reboot it. */
import { previewCluster } from '../../../admin/preview/preview.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { outcomeOf, type PrimitiveOutcome } from '../../../core/scheduler/explain/outcome.ts';
import { enclosingClone } from '../../../core/scheduler/resource-queries.ts';

const listedMax = 8;

/** `cib` has the `nodes` in standby already. The text is empty if they will run nothing. */
export function standbyObstacleText(cib: Cib, nodes: readonly string[]): string {
  const preview = previewCluster(cib);
  if (!preview.ok) return '';
  const { decision } = preview.value.simulation;
  const outcomes = decision.cluster.primitives
    .filter((primitive) => primitive.class !== 'stonith')
    .map((primitive) => outcomeOf(decision, primitive));
  return nodes.map((node) => textFor(node, outcomes)).join('');
}

function textFor(node: string, outcomes: readonly PrimitiveOutcome[]): string {
  const here = outcomes.filter(({ from }) => from.some(({ name }) => name === node));
  const staying = here.filter(({ untouchable }) => untouchable === true);
  const [first] = staying;
  if (first === undefined) return '';
  const down = here.filter(({ to, primitive }) => to === undefined && enclosingClone(primitive) === undefined);
  return [
    `But these resources cannot be moved now, and stay on ${node}: ${namesOf(staying)}.\n`,
    down.length === 0 ? '' : `These stop, and start on no other node: ${namesOf(down)}.\n`,
    `-> Do not shut ${node} down yet. "crm explain ${first.primitive.name}" shows the reason.\n`,
  ].join('');
}

function namesOf(outcomes: readonly PrimitiveOutcome[]): string {
  const names = outcomes.slice(0, listedMax).map(({ primitive }) => primitive.name);
  return names.join(', ') + (outcomes.length > listedMax ? ` and ${outcomes.length - listedMax} more` : '');
}
