/**
 * Lets a simulated daemon run either the present core or a frozen copy of the previous release's core. Runs with both
 * check that the releases work together over the network and on the same disk. The accessors here read the state of
 * either release.
 *
 * The core is the daemon's pure logic: two state machines (node and transport) that together form the engine.
 */

import { type Engine, engineDeadline, stepEngine, stepTimers } from '../../core/engine.ts';
import type { NodeCommand } from '../../core/node/events.ts';
import { ownershipOfMachineState } from '../../core/node/groups/group-machine.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import type { OwnershipState } from '../../core/node/ownership/ownership-state.ts';
import type { GroupStatement } from '../../core/node/ownership/report-state.ts';
import { decodeOwnership } from '../../core/node/ownership/state-letters.ts';
import { createNode, type NodeState } from '../../core/node/state.ts';
import { createTransport } from '../../core/transport/state.ts';

export type Version = 'present' | 'previous';

/**
 * The entry points of a core. `stepEngine` processes one event and `stepTimers` the due timers, and both return
 * effects. `engineDeadline` returns the time of the next timer.
 */
export interface Core {
  readonly createNode: typeof createNode;
  readonly createTransport: typeof createTransport;
  readonly stepEngine: typeof stepEngine;
  readonly stepTimers: typeof stepTimers;
  readonly engineDeadline: (engine: Engine) => number | undefined;
  /** Returns whether this release has the operator's command. The simulator drops a command that it does not have. */
  knows(command: NodeCommand): boolean;
}

export const presentCore: Core = {
  createNode,
  createTransport,
  stepEngine,
  stepTimers,
  engineDeadline,
  knows: () => true,
};

/**
 * Returns the ownership state of a group, such as `running` or `stopFailed`. It is derived from the current state of
 * the group's state machine (`snapshot.value`), because the previous release has no `ownership` field.
 */
export const ownershipOf = ({ snapshot }: Pick<GroupState, 'snapshot'>): OwnershipState =>
  ownershipOfMachineState[snapshot.value] ?? 'unknown';

/** Returns the peer's last reported state of a group, for a node of either release. */
export function statementOf(
  { peer }: Pick<NodeState, 'peer'>,
  { configuration }: Pick<GroupState, 'configuration'>,
): GroupStatement | undefined {
  // A report is the list of group states that the peer sends in every keepalive.
  const statement = peer.report?.groups.find(({ key }) => key === configuration.key);
  if (statement === undefined || !('letter' in statement)) return statement;
  // The previous release keeps the letter of the wire format in its decoded reports.
  return { ...statement, ownership: decodeOwnership(String(statement.letter)) ?? 'unknown' };
}
