/** What somebody should be told about the situation as a whole, whatever was asked. */
import { ignoredSettingsIn } from '../../cib/ignored-settings.ts';
import { optionNamed } from '../../cib/options.ts';
import { parseBoolean, parseInteger } from '../../cib/values.ts';
import type { Decision, Facts, Primitive, Resource, Warning } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import { causeOf } from './phrases.ts';

export function remarksOn(decision: Decision): Warning[] {
  const { facts } = decision;
  const { cib, warnings } = facts;
  return [
    ...(cib.status.nodes.length === 0 && cib.configuration.resources.length > 0
      ? [{ code: 'no-status-section', fields: { node: facts.nodes[0]?.name ?? 'NODE' } }]
      : []),
    ...withoutDevice(facts),
    ...ignoredSettingsIn(cib),
    ...warnings,
    ...fencings(decision),
    ...facts.resources.flatMap(limitsOf),
    ...facts.primitives.flatMap((primitive) => troublesOf(facts, primitive)),
  ];
}

function withoutDevice({ options, canFence, primitives }: Facts): Warning[] {
  const waiting = primitives.filter(({ options: { requires }, removed }) => requires === 'fencing' && !removed);
  return options.fencing && !canFence && waiting.length > 0 ? [{ code: 'no-fence-device', fields: {} }] : [];
}

function fencings({ facts, steps, verdicts }: Decision): Warning[] {
  return facts.nodes.flatMap((node): Warning[] => {
    if (!node.unclean && node.fence === undefined) return [];
    const fence = steps.find((step) => step.task === 'fence' && step.node === node);
    const why = node.fence === undefined ? '' : causeOf(node.fence);
    if (fence !== undefined && verdicts.get(fence)?.outcome === 'done')
      return [{ code: 'node-will-be-fenced', fields: { node: node.name, reason: why } }];
    if (node.fence === undefined) return [{ code: 'node-unclean-not-fenced', fields: { node: node.name } }];
    return [{ code: 'node-cannot-be-fenced', fields: { node: node.name, reason: why } }];
  });
}

function refusalOf(onFail: string): string {
  if (onFail === 'fence') return 'on-fail-fence-without-fencing';
  const isKnown = optionNamed('operation', 'on-fail')?.values?.includes(onFail) === true;
  return isKnown ? 'on-fail-not-for-operation' : 'on-fail-not-understood';
}

/** Options of a clone and its operations that cannot be had, or anything else. */
function limitsOf(resource: Resource): Warning[] {
  const operations = primitivesOf(resource.kind === 'clone' ? (resource.instances[0] ?? resource) : resource).flatMap(
    ({ name, operations }) =>
      operations.flatMap(({ name: operation, onFail, writtenOnFail: value = onFail }) =>
        value === onFail ? [] : [{ code: refusalOf(value), fields: { resource: name, operation, value } }],
      ),
  );
  if (resource.kind !== 'clone') return operations;
  const { id: clone, unique, nodeMax, options } = resource;
  const isWished = parseBoolean(options.meta.get('globally-unique')) === true;
  if (isWished && !unique) return [...operations, { code: 'clone-cannot-be-unique', fields: { clone } }];
  const isMore = (parseInteger(options.meta.get('clone-node-max')) ?? nodeMax) > nodeMax;
  return isMore ? [...operations, { code: 'clone-node-max-ignored', fields: { clone } }] : operations;
}

function troublesOf({ options }: Facts, primitive: Primitive): Warning[] {
  const { id: resource, active, blocked, removed, options: own } = primitive;
  const nodes = active.map(({ node }) => node.name);
  const [node] = nodes;
  if (node === undefined) return [];
  const code = options.stopRemovedResources ? 'orphan-will-stop' : 'orphan-left-running';
  const twice = { resource, nodes: nodes.join(', '), response: own.multipleActive };
  return [
    ...(removed ? nodes.map((each) => ({ code, fields: { resource, node: each } })) : []),
    ...(blocked?.rule === 'failure' ? [{ code: 'failure-blocks', fields: { resource, node } }] : []),
    ...(nodes.length > 1 && active.every(({ migrating }) => migrating === undefined)
      ? [{ code: 'resource-active-twice', fields: twice }]
      : []),
  ];
}
