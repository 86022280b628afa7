/**
 * Converts the node state of a checkpoint that an earlier release wrote. Those releases kept ownership states and probe results as the
 * letters of the wire format, such as `r` for `running`. `restoreNode` (checkpoint.ts) calls this before a replay uses the state.
 */
import type { GroupStatement } from '../../node/holdings/report-state.ts';
import { decodeOwnership, decodeProbeResult } from '../../node/holdings/state-letters.ts';
import type { NodeState } from '../../node/state.ts';

/** Replaces the letters in place, which keeps shared objects shared. A state that already has named values is not changed. */
export function replaceLetters(state: NodeState): void {
  for (const report of [state.peer.report, state.peer.overheard, state.published.report])
    for (const statement of report?.groups ?? []) replaceInStatement(statement);
  for (const group of state.groups) {
    const probeResult = decodeProbeResult(group.lettingGoOf ?? '');
    if (probeResult !== undefined) group.lettingGoOf = probeResult;
  }
}

function replaceInStatement(statement: GroupStatement & { letter?: string }): void {
  if (statement.letter === undefined) return;
  Object.assign(statement, { ownership: decodeOwnership(statement.letter) });
  delete statement.letter;
  if (statement.found !== undefined) Object.assign(statement, { found: decodeProbeResult(statement.found) });
}
