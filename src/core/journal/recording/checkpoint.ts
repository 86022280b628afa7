/**
 * Converts the state of the node machine (the daemon's pure logic) to a checkpoint and back, and computes its digest.
 * Each segment (file) of the journal, the daemon's flight recorder, begins with a checkpoint, from which replay.ts
 * resumes; the restored state behaves exactly like the original. A checkpoint of an older release is translated with
 * former-names.ts, and gets defaults for the fields that it lacks.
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

/** Returns the state as plain JSON data, without secrets. */
export function dumpNode(state: NodeState): unknown {
  return dumpGraph(recorded(state));
}

/** Restores a state. Fields that an older release did not have get their initial values. */
export function restoreNode(plain: unknown): NodeState {
  const graph = restoreGraph(plain);
  applyRenames(graph, formerNames.slice(namesVersionOf(plain)));
  const { namesVersion: _, ...held } = graph as RecordedNode;
  // A newly created state supplies the initial values. `generation` is the number of the daemon's run.
  const fresh = createNode(held.options, held.generation);
  const state = { ...fresh, ...held, groups: held.groups.map(withDerivedFields).flatMap(withResources) };
  for (const part of parts) Object.assign(state, { [part]: { ...fresh[part], ...held[part] } });
  // `crm` exists only in crm mode, so its initial values are added only if it was recorded.
  return held.crm === undefined ? state : { ...state, crm: { ...createCrm(), ...held.crm } };
}

/**
 * The sub-objects of the state whose missing fields also get their initial values. `reach` is about the ping nodes,
 * `carrier` about the link signal of the network devices, and `dopd` about requests to outdate DRBD data. `exchange`
 * compares the nodes' configuration files, and `questions` are open queries to the peer. `published` is what was last
 * sent to the peer, and `persisted` what was last written to disk.
 */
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

/** Returns the digest that the checkpoint's writer computed, whichever fields its state had. */
export const digestOfCheckpoint = (plain: unknown): string => digestOf(restoreGraph(plain));

/** Returns a digest that detects accidental differences between states. */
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
  // Releases from before the first rename had no such field, and the digest ignores an undefined one.
  return digestOf({ ...copy, namesVersion: namesVersion === 0 ? undefined : namesVersion });
}

/**
 * Translates the settings of a recorded `reconfigure` event, which become part of `state.options`, to the present
 * names.
 */
export function settingsInPresentNames(settings: NodeSettings, namesVersion: number): NodeSettings {
  const options = restoreGraph(dumpGraph(settings)) as NodeSettings;
  applyRenames({ options }, formerNames.slice(namesVersion));
  // JSON drops an `undefined` field. A reload that removes the last fence device must still replace the former
  // settings.
  return { fencing: undefined, ...options };
}

type RecordedNode = Omit<NodeState, 'effects' | 'groups'> & { groups: RecordedGroup[]; namesVersion: number };
type RecordedGroup = Omit<GroupState, 'key' | 'owner' | 'ownership'>;

/** Leaves out the effects and the derived fields of groups, as every release has done. */
function recorded({ effects: _ofTheLastStep, groups, ...state }: NodeState): RecordedNode {
  return {
    ...state,
    namesVersion: formerNames.length,
    groups: groups.map(({ key: _key, owner: _owner, ownership: _ownership, ...group }) => group),
  };
}

/** Adds the fields that `recorded` leaves out. `snapshot` is the state of the group's own state machine. */
function withDerivedFields(group: RecordedGroup): GroupState {
  const { configuration, snapshot } = group;
  return {
    ...group,
    key: configuration.key,
    owner: configuration.owner,
    ownership: ownershipOfMachineState[snapshot.value] ?? 'unknown',
  };
}

/**
 * Converts a pending group, which after a reload may not be started or probed yet. Older releases recorded it with an
 * empty resource list, instead of `isPending`. It gets the resources of its configured definition (`wanted`), or is
 * dropped if it is no longer configured.
 */
function withResources(group: GroupState): GroupState[] {
  group.isPending ??= false;
  if (group.configuration.resources.length > 0) return [group];
  if (group.wanted === undefined) return [];
  // This also adapts the group's monitors and state machine to the new list.
  setResources(group, group.wanted.resources);
  group.isPending = true;
  return [group];
}
