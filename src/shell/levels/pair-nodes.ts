/** Finds the names of the two nodes, and runs a command on the peer over the user's ssh. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../client/connection.ts';
import { readText } from '../../core/config/decode-text.ts';
import type { Call } from '../desk/command.ts';

interface CommandResult {
  readonly code: number;
  readonly output: string;
}

/**
 * @param command - is read by the remote shell, so the caller must quote each word.
 * @param input - is empty by default, because ssh would otherwise read the rest of the script that contains this command.
 */
export function runOverSsh(
  { desk }: Call,
  host: string,
  command: string,
  input: string | Uint8Array = '',
): Promise<CommandResult> {
  return desk.around.programOutput('ssh', ['-o', 'ConnectTimeout=10', '--', host, command], input);
}

/** Node names are compared in lower case. */
export const ownNodeOf = ({ desk }: Call): string => desk.around.ownNode.toLowerCase();

/** Asks the daemon for the node names, or reads them from ha.cf when the daemon is not running. */
export async function nodesOfPair(call: Call): Promise<readonly string[]> {
  const { runDir, haDir } = call.desk.around.directories;
  const status = await ask(runDir, 'status', {});
  if (status.ok) return status.value.nodes.map(({ name }) => name);
  try {
    const lines = readText(readFileSync(join(haDir, 'ha.cf'))).matchAll(/^\s*node\s+([^#\r\n]+)/gm);
    return [...lines].flatMap(([, names = '']) => names.trim().toLowerCase().split(/\s+/));
  } catch {
    return [ownNodeOf(call)];
  }
}
