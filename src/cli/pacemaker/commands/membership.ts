/** Reads the running daemon's view of the nodes, for `crm_node` and `crmadmin`. */
import { ask } from '../../../client/connection.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { Call } from '../../common/pacemaker/command.ts';

/**
 * Returns the daemon's status. If it cannot be reached, it prints Pacemaker's error about `component`, and returns the
 * exit code.
 */
export async function statusOf(call: Call, component: string): Promise<StatusReport | number> {
  const status = await ask(call.runDir, 'status', {});
  if (status.ok) return status.value;
  call.printError(`error: Could not connect to ${component}: Connection refused`);
  return exitCodes.disconnected;
}

/**
 * Returns whether the node is alive. Heartbeat's status `up` means that it is still starting, and `active` that it has
 * started.
 */
export const isMember = ({ status }: StatusReport['nodes'][number]): boolean => status === 'active' || status === 'up';
