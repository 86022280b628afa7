/**
 * Finds the name of this node, for commands whose `--node` defaults to it. It asks the daemon, and uses the host name
 * in lower case if none is running.
 */
import { hostname } from 'node:os';
import { connect } from '../../../client/connection.ts';
import type { Call } from '../../common/pacemaker/command.ts';

export async function localNode({ runDir }: Pick<Call, 'runDir'>): Promise<string> {
  // `read` is the daemon's socket for queries. Its greeting (`hello`) already contains the node's name.
  const connection = await connect(runDir, 'read');
  if (!connection.ok) return hostname().toLowerCase();
  connection.value.close();
  return connection.value.hello.node;
}
