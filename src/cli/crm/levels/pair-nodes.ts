/**
 * Shared by the commands of the `cluster` level, which must work while no CIB is available. It finds the names of the
 * two nodes without the CIB, and runs a command on the peer over the user's own ssh.
 */

import { readMemberNames } from '../../../admin/nodes.ts';
import type { Call } from '../context/command.ts';

interface CommandResult {
  readonly code: number;
  readonly output: string;
}

/**
 * @param command - is read by the remote shell, so the caller must quote each word.
 * @param input - is empty by default, because ssh would otherwise read the rest of the script that contains this command.
 */
export function runOverSsh(
  { context }: Call,
  host: string,
  command: string,
  input: string | Uint8Array = '',
): Promise<CommandResult> {
  return context.system.programOutput('ssh', ['-o', 'ConnectTimeout=10', '--', host, command], input);
}

/** Returns the name of this node in lower case, as the daemon spells all node names. */
export const localNodeOf = ({ context }: Call): string => context.system.localNode.toLowerCase();

/** Asks the daemon for the node names, or reads them from ha.cf when the daemon is not running. */
export async function nodesOfPair(call: Call): Promise<readonly string[]> {
  const { running, configured } = await readMemberNames(call.context.system.directories);
  if (running.length > 0) return running;
  return configured.length > 0 ? configured : [localNodeOf(call)];
}
