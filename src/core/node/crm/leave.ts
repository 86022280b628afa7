/** A node that leaves in crm mode: the other one moves everything away by its plan. Without it, one after the other from the end. */

import { heldBefore, inStopOrder } from '../../config/letting-go.ts';
import { stopGroup } from '../groups/groups.ts';
import { digestDigits } from '../holdings/crm-word.ts';
import { type GroupLetter, isHeld } from '../holdings/letters.ts';
import type { NodeState } from '../state.ts';
import { peerWord } from './coordinator.ts';
import type { CrmState } from './crm-state.ts';
import { basisOf, questionFor } from './question.ts';

export function letGoInOrder(state: NodeState): void {
  const theirs = peerWord(state);
  if (theirs?.isFit === true && theirs.configuration === state.options.crm?.digest.slice(0, digestDigits)) return;
  const held = state.groups.filter(isYetToStop).toReversed();
  const [next] = inStopOrder(new Set(held.map(({ key }) => key)), state.options.crm?.lettingGo);
  const group = held.find(({ key }) => key === next);
  if (group?.letter === 'r') stopGroup(state, group, 'stopped');
}

/**
 * The other node leaves, and the policy would leave things running there (not managed, maintenance): a node that leaves runs nothing.
 * Those that it is to stop now, each chain from its end (S10).
 */
export function leftRunning(state: NodeState, crm: CrmState): string[] {
  const { report, presence } = state.peer;
  if (presence !== 'up' || report?.stage !== 'leaving' || crm.plan !== undefined) return [];
  if (crm.settledBasis !== basisOf(questionFor(state, crm))) return [];
  const table = state.options.crm?.lettingGo;
  const held = new Set(report.groups.filter(isYetToStop).map(({ key }) => key));
  // In a circle somebody has to begin.
  const [first] = inStopOrder(held, table);
  const isNext = (key: string): boolean => key === first || heldBefore(key, held, table).length === 0;
  return report.groups.flatMap(({ key, letter }) => (letter === 'r' && isNext(key) ? [key] : []));
}

const isYetToStop = ({ letter }: { readonly letter: GroupLetter }): boolean => isHeld(letter) && letter !== 'f';
