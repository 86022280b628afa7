/**
 * Fencing: the nodes that are to be fenced, and who has to wait until that is done. Where nothing is managed nobody is
 * fenced either.
 */
import type { ClusterOptions, Node, Primitive, Reason, Step } from '../model.ts';
import { needsFencing } from '../tables.ts';
import { addStep, bind, type Draft } from './draft.ts';

export function addFencing(draft: Draft): void {
  const { nodes, canFence, quorum, options, primitives } = draft.facts;
  if (primitives.every(({ options: { unmanaged } }) => unmanaged !== undefined)) return;
  for (const node of nodes) {
    if (node.fence === undefined) continue;
    const impossible = !canFence
      ? { rule: 'no-fence-device' }
      : !quorum && options.noQuorumPolicy !== 'ignore' && !node.online
        ? { rule: 'no-quorum' }
        : undefined;
    draft.fences.set(node, addStep(draft, { task: 'fence', node, wanted: true, impossible, why: node.fence }));
  }
}

/** Nobody can be sure of a resource that requires fencing until every lost node is fenced. */
export function afterFencing(draft: Draft, step: Step, { options }: Primitive): void {
  if (!needsFencing(options)) return;
  // Without quorum only what runs already starts, and that may begin anew.
  for (const [node, fence] of draft.fences)
    if (fence.impossible?.rule !== 'no-quorum')
      bind(draft, step, 'only-if', [fence], { rule: 'fencing', by: node.name });
}

/** A node stops everything by being fenced. Only what requires fencing has to wait until that is over. */
export function stopByFencing(draft: Draft, stop: Step, { options }: Primitive, node: Node): void {
  const bond = needsFencing(options) ? 'only-if' : 'given';
  bind(draft, stop, bond, [draft.fences.get(node) as Step], { rule: 'fencing', by: node.name });
}

/**
 * Unfencing: where a resource requires it, a node is let at the shared devices before anything that relies on fencing runs
 * there. What runs there already begins anew.
 */
export function addUnfencing(draft: Draft): void {
  const { nodes, canFence, primitives } = draft.facts;
  if (!canFence || !primitives.some(isUnfenced)) return;
  for (const node of nodes.filter(({ online, unclean, leaving }) => online && !unclean && !leaving)) {
    if ((node.attributes.get('#node-unfenced') ?? '0') !== '0') continue;
    if (!draft.steps.some((step) => step.node === node && asksForUnfencing(step))) continue;
    const why: Reason = { rule: 'unfencing', by: node.name };
    const step = addStep(draft, { task: 'fence', node, key: `unfence ${node.name}`, wanted: true, why });
    for (const { primitive, start, stops } of draft.ladders.values()) {
      if (!reliesOnFencing(primitive)) continue;
      if (start.node === node) bind(draft, start, 'only-if', [step], why);
      const stop = stops.find((each) => each.node === node);
      if (stop === undefined || !beginsAnew(primitive)) continue;
      bind(draft, stop, 'together', [step], why);
      bind(draft, step, 'after', [stop], why);
      const migration = draft.migrations.get(primitive);
      if (migration !== undefined) bind(draft, migration.leave, 'unless', [step], why);
    }
  }
}

/** Also a look at the shared devices needs them. */
const asksForUnfencing = ({ task, resource, intervalMs }: Step): boolean =>
  resource?.kind === 'primitive' &&
  beginsAnew(resource) &&
  (task === 'start' ? resource.blocked === undefined : task === 'monitor' && intervalMs === 0);

const isUnfenced = ({ options, removed }: Primitive): boolean => options.requires === 'unfencing' && !removed;

/** Whatever does not say what it requires requires unfencing as soon as anything does. */
const beginsAnew = ({ options: { requires, meta } }: Primitive): boolean =>
  requires === 'unfencing' || !meta.has('requires');

const reliesOnFencing = ({ fenceDevice, options }: Primitive): boolean => fenceDevice || needsFencing(options);

/** What the devices are asked to do. */
export const fenceActionOf = ({ why }: Step, { fencingAction }: ClusterOptions): 'on' | 'off' | 'reboot' =>
  why?.rule === 'unfencing' ? 'on' : fencingAction;
