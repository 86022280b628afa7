/** Who this machine is in the cluster: as the daemon says, else as it calls itself. */
import { hostname } from 'node:os';
import { connect } from '../../../client/connection.ts';
import type { Call } from '../../common/pacemaker/command.ts';

export async function localNode({ runDir }: Pick<Call, 'runDir'>): Promise<string> {
  const connection = await connect(runDir, 'read');
  if (!connection.ok) return hostname().toLowerCase();
  connection.value.close();
  return connection.value.hello.node;
}
