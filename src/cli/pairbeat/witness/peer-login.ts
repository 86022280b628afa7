/** Lets `pairbeat witness` reach the peer with the login of `pairbeat init`. */
import type { RemoteHost } from '../../../admin/procedures/init/channel.ts';
import type { PairNode } from '../../../admin/procedures/witness/steps.ts';
import { type Result, success } from '../../../core/base/result.ts';
import type { Invocation } from '../../common/report.ts';
import { askSecret } from '../../common/secret-prompt.ts';

interface PeerLogin {
  open(host: string): Promise<Result<PairNode>>;
  close(): Promise<void>;
}

export function peerLogin({ terminal, json }: Invocation): PeerLogin {
  let connection: RemoteHost | undefined;
  return {
    async open(host) {
      const { connectOverSsh } = await import('../../../admin/procedures/init/connect.ts');
      const { connectedNode } = await import('../../../admin/procedures/witness/remote-node.ts');
      const askPassword = process.stdin.isTTY && !json ? (text: string) => askSecret(text, terminal) : undefined;
      const connected = await connectOverSsh({ ...terminal, host, askPassword });
      if (!connected.ok) return connected;
      connection = connected.value;
      return success(connectedNode(host, connection.steps.witness));
    },
    close: async () => connection?.close(),
  };
}
