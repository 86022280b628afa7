/**
 * Adapts the frozen core of the previous release to the simulator, for a node that is not upgraded yet. It filters out
 * the events and commands that this release does not know.
 */
import type { EngineEvent } from '../../../../src/core/engine.ts';
import { recordedEvents } from '../../../../src/core/journal/recorded-names.ts';
import { formerNames } from '../../../../src/core/journal/recording/former-names.ts';
import type { NodeCommand } from '../../../../src/core/node/events.ts';
import { createFencing } from '../../../../src/core/node/fencing/fencing-state.ts';
import type { NodeOptions } from '../../../../src/core/node/settings.ts';
import type { Core } from '../../../../src/simulator/world/versions.ts';
import * as previous from './core.ts';

/** Lets the checkers read the renamed fields of the node and of its peer under their present names. */
function withPresentNames<Node extends { readonly peer: object }>(node: Node): Node {
  const owners: Readonly<Record<string, object>> = { '': node, peer: node.peer };
  for (const { in: path, property, from, to } of formerNames) {
    const owner = owners[path];
    if (owner === undefined || property !== undefined || to.includes('.')) continue;
    Object.defineProperty(owner, to, { get: () => Reflect.get(owner, from) });
  }
  return node;
}

const groupRenames = formerNames.filter(({ in: path, property }) => path === 'groups.*' && property === undefined);
const aliasedGroups = new WeakSet<object>();

/** Wraps a step function so that the checkers can read each group under the present names, including groups that a reload adds. */
function withPresentGroupNames<Args extends [{ node: { groups: object[] } }, ...unknown[]], Result>(
  step: (...args: Args) => Result,
): (...args: Args) => Result {
  return (...args) => {
    const result = step(...args);
    for (const group of args[0].node.groups) {
      if (aliasedGroups.has(group)) continue;
      aliasedGroups.add(group);
      for (const { from, to } of groupRenames)
        Object.defineProperty(group, to, { get: () => Reflect.get(group, from) });
    }
    return result;
  };
}

/** Wraps `stepEngine` so that it gets each event under the names of its release, which are those of the journal. */
function withFormerEventNames<Engine, Result>(
  step: (engine: Engine, first: unknown, nowUs: number) => Result,
): (engine: Engine, first: EngineEvent, nowUs: number) => Result {
  return (engine, { to, event }, nowUs) => step(engine, { to, event: recordedEvents.encode(event) }, nowUs);
}

export const previousCore = {
  ...previous,
  stepEngine: withFormerEventNames(withPresentGroupNames(previous.stepEngine)),
  stepTimers: withPresentGroupNames(previous.stepTimers),
  // The checkers read the fencing state, which this release does not have.
  createNode: (options: NodeOptions, generation: number) =>
    withPresentNames({ ...previous.createNode(options, generation), fencing: createFencing() }),
  knows: ({ verb }: NodeCommand) => verb !== 'confirmOff',
} as unknown as Core;
