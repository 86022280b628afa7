/**
 * Derives the node machine's ping settings from the parsed configuration: which addresses to ping and how often, and
 * whether ipfail and pingd are enabled. The daemon calls `reachOptions` at startup and on a reload.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. Deadping is the ha.cf
 * setting for how long a ping node may be silent before it counts as dead.
 */

import { usPerMs } from '../../base/types.ts';
import type { Configuration, PingdConfiguration } from '../../config/configuration.ts';
import type { PingNodeOptions } from './ping-nodes.ts';
import type { ReachOptions } from './reach-state.ts';

/**
 * With a very short keepalive, one ping in this time is enough, provided that `pingsPerDeadping` still fit into
 * deadping.
 */
const oftenEnoughMs = 100;
const pingsPerDeadping = 4;

export function reachOptions({
  pingNodes,
  builtInPrograms: programs,
  timing,
  autoFailback,
}: Configuration): ReachOptions {
  // `programs` are the `respawn` lines of ha.cf that Pairbeat replaces with built-in code.
  const pingd = programs.filter((helper) => helper.kind === 'pingd');
  // `listed` marks the ping nodes of ha.cf. Only they count for ipfail and appear in the node list.
  const listed = pingNodes.map(
    (node): PingNodeOptions => ({
      ...node,
      intervalUs: pingIntervalMs(timing) * usPerMs,
      deadUs: timing.deadpingMs * usPerMs,
      listed: true,
    }),
  );
  return {
    pingNodes: [...listed, ...pingd.flatMap(hostsOf)],
    // ipfail moves groups as `hb_standby` does, which `auto_failback legacy` does not support. Heartbeat's ipfail exits
    // in that mode too.
    ipfail: autoFailback !== 'legacy' && programs.some((helper) => helper.kind === 'ipfail'),
    pingd,
  };
}

/**
 * Pings once per keepalive, as Heartbeat does. With very short keepalives, pings only as often as deadping requires.
 */
function pingIntervalMs({ keepaliveMs, deadpingMs }: Configuration['timing']): number {
  return Math.max(keepaliveMs, Math.min(oftenEnoughMs, Math.floor(deadpingMs / pingsPerDeadping)));
}

/** Returns the hosts of pingd's own host list. Each is dead after `attempts` (the option `-n`) unanswered pings. */
function hostsOf({ hosts, intervalMs, attempts }: PingdConfiguration): PingNodeOptions[] {
  return hosts.map((address) => ({
    name: address,
    kind: 'ping',
    targets: [{ address, family: address.includes(':') ? 6 : 4 }],
    intervalUs: intervalMs * usPerMs,
    deadUs: intervalMs * attempts * usPerMs,
    listed: false,
  }));
}
