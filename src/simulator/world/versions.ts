/**
 * Which core a daemon runs: the present one, or that of the release before where the world was given it. The two meet on
 * the wire and on the disk.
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

export interface Core {
  readonly createNode: typeof createNode;
  readonly createTransport: typeof createTransport;
  readonly stepEngine: typeof stepEngine;
  readonly stepTimers: typeof stepTimers;
  readonly engineDeadline: (engine: Engine) => number | undefined;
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

/** What a node of either version says of a group: the release before keeps no letter beside the state of the machine. */
export const ownershipOf = ({ snapshot }: Pick<GroupState, 'snapshot'>): OwnershipState =>
  ownershipOfMachineState[snapshot.value] ?? 'unknown';

/** What the peer of such a node last said of a group. */
export function statementOf(
  { peer }: Pick<NodeState, 'peer'>,
  { configuration }: Pick<GroupState, 'configuration'>,
): GroupStatement | undefined {
  const statement = peer.report?.groups.find(({ key }) => key === configuration.key);
  if (statement === undefined || !('letter' in statement)) return statement;
  // The previous release keeps the letter of the wire format in its decoded reports.
  return { ...statement, ownership: decodeOwnership(String(statement.letter)) ?? 'unknown' };
}
