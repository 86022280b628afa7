/**
 * Implements `hb_standby` and `hb_takeover` in crm mode. They set the transient node attribute `standby` on or off, and
 * the scheduler then moves the resources. The attribute ends when the node restarts.
 */
import type { Problem } from '../../base/result.ts';
import { setDampenedAttribute } from '../attributes/attributes.ts';
import type { StandbyScope } from '../groups/command-types.ts';
import type { NodeState } from '../state.ts';

/**
 * Returns a problem if the command names groups, or asks for a partial standby: only a whole node can be in standby. A
 * takeover of any scope ends the standby. `standby` is true for `hb_standby` and false for `hb_takeover`, and `scope`
 * is their argument, such as `all`, `local` or `foreign`.
 */
export function setStandby(
  state: NodeState,
  { scope, groups }: { readonly scope: StandbyScope; readonly groups?: readonly string[] },
  standby: boolean,
): Problem | undefined {
  if ((standby && scope !== 'all') || groups !== undefined) return { code: 'crm-whole-node', fields: {} };
  // The last argument is the dampening delay, so the change takes effect at once.
  setDampenedAttribute(state, 'standby', standby ? 'on' : 'off', 0);
  return undefined;
}
