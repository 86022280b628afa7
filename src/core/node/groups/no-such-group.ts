/**
 * Builds the error for a command that names an unknown group. It lists the existing groups and suggests the most
 * similar name, since the cause is usually a typing error.
 */

import type { Problem } from '../../base/result.ts';
import { nearestWord } from '../../config/syntax/nearest.ts';
import type { NodeState } from '../state.ts';

export function noSuchGroup(state: NodeState, group: string): Problem {
  const known = state.groups.map(({ configuration }) => configuration.key);
  const nearest = nearestWord(group, known) ?? known.find((key) => key.includes(group) && group !== '');
  const named = { group, groups: known.join(' ') };
  return { code: 'no-such-group', fields: nearest === undefined ? named : { ...named, nearest } };
}
