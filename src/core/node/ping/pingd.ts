/**
 * The built-in replacement of the pingd daemon. It sets a node attribute to the number of live ping nodes times a
 * multiplier, for use in location rules. Changes are dampened: the scheduler sees a new value only after `dampenMs`, so
 * that one lost reply moves no resource.
 */

import { usPerMs } from '../../base/types.ts';
import type { PingdConfiguration } from '../../config/configuration.ts';
import { setDampenedAttribute } from '../attributes/attributes.ts';
import type { NodeState } from '../state.ts';
import type { PingNode } from './ping-nodes.ts';

/**
 * Updates the attributes. It is called whenever the daemon applies its rules after an event. A ping node's status is
 * `ping` (alive), `dead`, or `init` before its first result.
 */
export function settlePingd(state: NodeState): void {
  for (const pingd of state.options.reach.pingd) {
    const watched = watchedBy(state.reach.nodes, pingd);
    // The attribute is not set before the first replies can arrive. Otherwise a starting node would seem to have lost
    // its network.
    if (watched.some((node) => node.status === 'init')) continue;
    const live = watched.filter((node) => node.status === 'ping').length;
    setDampenedAttribute(state, pingd.attribute, String(live * pingd.multiplier), pingd.dampenMs * usPerMs);
  }
}

/** Without a host list of its own, pingd counts the ping nodes of ha.cf, which are marked as `listed`. */
function watchedBy(nodes: readonly PingNode[], { hosts }: PingdConfiguration): readonly PingNode[] {
  if (hosts.length === 0) return nodes.filter((node) => node.options.listed);
  return nodes.filter((node) => !node.options.listed && hosts.includes(node.options.name));
}
