/** Tells the agent host that a stop belongs to a deleted resource, which no node starts afterwards. */
import type { NodeState } from '../../core/node/state.ts';
import type { Operation } from '../../ports/agents.ts';

/** The core does not set the flag, because journals of earlier releases must replay with the same effects. */
export function markedIfDeleted({ groups }: Pick<NodeState, 'groups'>, operation: Operation): Operation {
  if (operation.action !== 'stop') return operation;
  const isDeleted = groups.some(({ key, wanted }) => key === operation.group && wanted === undefined);
  return isDeleted ? { ...operation, isDeleted } : operation;
}
