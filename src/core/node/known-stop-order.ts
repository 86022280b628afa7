/** Selects the order for the stops that a node in crm mode makes without a plan of the scheduler. */
import type { StopOrderTable } from '../config/resources/stop-order.ts';
import type { NodeState } from './state.ts';

/**
 * Returns the stop order of the configuration. A new daemon may have to stop resources before it has the CIB
 * (`awaitsCib`). It then uses the previous daemon's order, which the process that runs the agents has kept.
 */
export function knownStopOrder({ options, formerOrder }: NodeState): StopOrderTable | undefined {
  return options.awaitsCib === true ? formerOrder : options.crm?.stopOrder;
}
