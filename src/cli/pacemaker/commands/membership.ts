/** Reads the running daemon's view of the nodes, for `crm_node` and `crmadmin`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from '../../../client/connection.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { MembershipReport, StatusReport } from '../../../protocol/status.ts';
import type { Call } from '../../common/pacemaker/command.ts';

const pollMs = 100;

/**
 * Returns the daemon's status. If it cannot be reached, it prints Pacemaker's error about `component`, and returns the
 * exit code.
 */
export async function statusOf(call: Call, component: string): Promise<StatusReport | number> {
  const status = await ask(call.runDir, 'status', {});
  return status.ok ? status.value : reportNotConnected(call, component);
}

/** Like `statusOf`, but returns only the nodes and the quorum, which costs the daemon much less. */
export async function membershipOf(call: Call, component: string): Promise<MembershipReport | number> {
  const membership = await ask(call.runDir, 'membership', {});
  if (membership.ok) return membership.value;
  // The daemon of an earlier release does not know this verb.
  return membership.problem.code === 'unknown-verb' ? statusOf(call, component) : reportNotConnected(call, component);
}

function reportNotConnected(call: Call, component: string): number {
  call.printError(`error: Could not connect to ${component}: Connection refused`);
  return exitCodes.disconnected;
}

/**
 * Returns whether the node is alive. Heartbeat's status `up` means that it is still starting, and `active` that it has
 * started.
 */
export const isMember = ({ status }: MembershipReport['nodes'][number]): boolean =>
  status === 'active' || status === 'up';

/**
 * Returns whether a keepalive of the peer arrives from now on. A peer that has just been cut off stays a member until
 * its deadtime ends, and DRBD's fence handler must not take it for reachable: the primary would write alone, and the
 * peer could take over with its stale copy. The wait lasts at least two keepalive intervals.
 */
export async function isHeardAgain(call: Call, { configuration }: StatusReport, timeoutMs: number): Promise<boolean> {
  const startMs = performance.now();
  for (;;) {
    await sleep(pollMs);
    const waitedMs = performance.now() - startMs;
    const status = await ask(call.runDir, 'status', {});
    const peer = status.ok ? status.value.nodes.find(({ self }) => !self) : undefined;
    if (peer === undefined || !isMember(peer)) return false;
    if (peer.lastHeardMs !== undefined && peer.lastHeardMs < waitedMs) return true;
    if (waitedMs > Math.max(timeoutMs, 2 * configuration.keepaliveMs)) return false;
  }
}
