/** `hb_standby` and `hb_takeover` in crm mode: the node attribute that the policy goes by. It ends with this life of the node. */
import type { Problem } from '../../base/result.ts';
import { setDampenedAttribute } from '../attributes/attributes.ts';
import type { StandbyScope } from '../groups/command-types.ts';
import type { NodeState } from '../state.ts';

/** The problem, if it cannot be: only a whole node can be in standby. Whatever it is to take back ends that. */
export function setStandby(
  state: NodeState,
  { scope, groups }: { readonly scope: StandbyScope; readonly groups?: readonly string[] },
  standby: boolean,
): Problem | undefined {
  if ((standby && scope !== 'all') || groups !== undefined) return { code: 'crm-whole-node', fields: {} };
  setDampenedAttribute(state, 'standby', standby ? 'on' : 'off', 0);
  return undefined;
}
