/**
 * Reports that a ping node has come up or died, to the log and to the hooks. reach.ts calls it for each change. A ping
 * node is an address outside the cluster, such as a router. The hooks receive the same `status` and `ifstat` messages
 * as under Heartbeat.
 */

import { usPerMs } from '../../base/types.ts';
import { emitClusterEvent, ownStatus } from '../cluster-events.ts';
import type { NodeState } from '../state.ts';
import { livePingNodes, type PingChange } from './ping-nodes.ts';

/**
 * A ping node's status is `ping` (alive), `dead`, or `init` before its first result. `deadUs` is the silence after
 * which it counts as dead.
 */
export function reportPingChange(state: NodeState, { node, former }: PingChange): void {
  // Many gateways ignore pings, so only a difference between the nodes is reported.
  if (node.options.device !== undefined) return;
  const { name, listed, deadUs } = node.options;
  const up = node.status === 'ping';
  const listedCount = state.reach.nodes.filter((node) => node.options.listed).length;
  const fields = { name, live: livePingNodes(state.reach.nodes), count: listedCount, deadMs: deadUs / usPerMs };
  const code = up ? 'ping-node-up' : former === 'init' ? 'ping-node-never-up' : 'ping-node-dead';
  state.effects.push({ type: 'log', level: up ? 'notice' : 'warning', message: { code, fields } });
  // A host that only pingd watches is not a ping node of ha.cf, and the hooks do not learn of it.
  if (!listed) return;
  // Heartbeat runs the status hook only when a ping node dies, and passes its own status as the former one. So this
  // node's status (`up`, `active` or `dead`) is the last argument of `emitClusterEvent`, which passes the message to
  // the hook scripts.
  const own = ownStatus(state);
  if (!up) emitClusterEvent(state, { t: 'status', st: 'dead', info: 'ping', src: name }, own);
  emitClusterEvent(state, { t: 'ifstat', node: name, ifname: name, st: up ? 'up' : 'dead' }, own);
}
