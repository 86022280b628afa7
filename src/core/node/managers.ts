/**
 * Selects the resource manager of a node, for the node machine (step.ts). The mode follows from the configuration at
 * startup, and stays the same for the life of the daemon: `state.crm` exists exactly in crm mode.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. A manager holds the
 * rules of one mode, haresources or crm.
 */
import { crm } from './crm/manager.ts';
import { haresources } from './haresources/manager.ts';
import type { Manager } from './manager.ts';
import type { NodeState } from './state.ts';

const managers = { haresources, crm } as const satisfies Readonly<Record<string, Manager>>;

export const managerOf = (state: NodeState): Manager => managers[state.crm === undefined ? 'haresources' : 'crm'];
