/**
 * Selects the traits of a node's resource manager (manager-traits.ts) for the rules that both modes share. A node keeps
 * its mode for the life of the daemon. managers.ts selects the whole manager in the same way, but shared rules cannot
 * import it, because the managers import them.
 *
 * A trait is a named difference between the two resource managers, haresources mode and crm mode.
 */
import { crmTraits } from './crm/traits.ts';
import { haresourcesTraits } from './haresources/traits.ts';
import type { ManagerTraits } from './manager-traits.ts';
import type { NodeState } from './state.ts';

export const traitsOf = (state: NodeState): ManagerTraits => (state.crm === undefined ? haresourcesTraits : crmTraits);
