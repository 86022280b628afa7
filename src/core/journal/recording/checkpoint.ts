/**
 * The node machine's state at one moment, from which it can be resumed: restored, it behaves as the original would have.
 * Taken between two steps only.
 */

import { createCrm } from '../../node/crm/crm-state.ts';
import { setResources } from '../../node/groups/change.ts';
import { ownershipOfMachineState } from '../../node/groups/group-machine.ts';
import type { GroupState } from '../../node/groups/group-state.ts';
import type { NodeSettings } from '../../node/settings.ts';
import { createNode, type NodeState } from '../../node/state.ts';
import { digestOf } from './digest.ts';
import { formerNames } from './former-names.ts';
import { dumpGraph, restoreGraph } from './graph.ts';
import { applyRenames, revertRenames } from './renaming.ts';

/** Plain JSON without secrets. */
export function dumpNode(state: NodeState): unknown {
  return dumpGraph(recorded(state));
}

/** What an earlier release did not know yet is as at the start of a node. */
export function restoreNode(plain: unknown): NodeState {
  const graph = restoreGraph(plain);
  applyRenames(graph, formerNames.slice(namesVersionOf(plain)));
  const { namesVersion: _, ...held } = graph as RecordedNode;
  const fresh = createNode(held.options, held.generation);
  const state = { ...fresh, ...held, groups: held.groups.map(withHolding).flatMap(withResources) };
  for (const part of parts) Object.assign(state, { [part]: { ...fresh[part], ...held[part] } });
  return held.crm === undefined ? state : { ...state, crm: { ...createCrm(), ...held.crm } };
}

const parts = [
  'peer',
  'reach',
  'carrier',
  'attributes',
  'dopd',
  'fencing',
  'exchange',
  'questions',
  'published',
  'persisted',
] as const;

/** As the one who wrote the checkpoint digested it, whatever its state was made of. */
export const digestOfCheckpoint = (plain: unknown): string => digestOf(restoreGraph(plain));

/** Two states with the same digest are the same state, as far as accidents go. */
export function digestOfNode(state: NodeState): string {
  return digestOf(recorded(state));
}

/** Returns how many lines former-names.ts had when the checkpoint was written. */
export function namesVersionOf(plain: unknown): number {
  return (plain as Partial<RecordedNode>).namesVersion ?? 0;
}

/** Returns the digest that a release with the given version of the names computes for the same state. */
export function digestInFormerNames(state: NodeState, namesVersion: number): string {
  if (namesVersion >= formerNames.length) return digestOfNode(state);
  const copy = restoreGraph(dumpNode(state)) as RecordedNode;
  revertRenames(copy, formerNames.slice(namesVersion));
  return digestOf({ ...copy, namesVersion: namesVersion === 0 ? undefined : namesVersion });
}

/** Translates the settings of a recorded `reconfigure` event, which become part of `state.options`, to the present names. */
export function settingsInPresentNames(settings: NodeSettings, namesVersion: number): NodeSettings {
  const options = restoreGraph(dumpGraph(settings)) as NodeSettings;
  applyRenames({ options }, formerNames.slice(namesVersion));
  // JSON drops an `undefined` field. A reload that removes the last fence device must still replace the former settings.
  return { fencing: undefined, ...options };
}

type RecordedNode = Omit<NodeState, 'effects' | 'groups'> & { groups: RecordedGroup[]; namesVersion: number };
type RecordedGroup = Omit<GroupState, 'key' | 'owner' | 'ownership'>;

/** What follows from the rest stays out of it, as in every journal that was ever written. */
function recorded({ effects: _ofTheLastStep, groups, ...state }: NodeState): RecordedNode {
  return {
    ...state,
    namesVersion: formerNames.length,
    groups: groups.map(({ key: _key, owner: _owner, ownership: _letter, ...group }) => group),
  };
}

function withHolding(group: RecordedGroup): GroupState {
  const { configuration, snapshot } = group;
  return {
    ...group,
    key: configuration.key,
    owner: configuration.owner,
    ownership: ownershipOfMachineState[snapshot.value] ?? 'unknown',
  };
}

/** Earlier releases recorded a pending group with an empty list. One that is no longer configured has nothing to restore. */
function withResources(group: GroupState): GroupState[] {
  group.isPending ??= false;
  if (group.configuration.resources.length > 0) return [group];
  if (group.wanted === undefined) return [];
  setResources(group, group.wanted.resources);
  group.isPending = true;
  return [group];
}
