/** Announces addresses with the `arping` command, on InfiniBand and where no raw socket can be opened. */
import type { NetworkTools } from '../../../resource-agents/context.ts';
import { textOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { failure, type Result, success } from '../../core/base/result.ts';

type Run = (command: string, args: readonly string[]) => Promise<Result<string>>;

export function createArping(run: Run): NetworkTools['announce'] {
  let hasWorked = false;

  async function send(nic: string, address: Uint8Array): Promise<Result<void>> {
    const answer = await run('arping', ['-U', '-c', '1', '-I', nic, textOfAddress(address)]);
    const [reason = ''] = answer.ok ? [] : String(answer.problem.fields['reason']).split('\n');
    // Some versions exit with 1 and print no error when they get no reply, which an announcement never gets.
    hasWorked = answer.ok || reason.startsWith('Command failed with exit code 1:');
    if (hasWorked) return success(undefined);
    return failure('announce-failed', {
      nic,
      reason: reason.includes('ENOENT') ? 'no raw socket can be used, and arping is not installed' : reason,
    });
  }

  return (link, family, address) => {
    if (!link.ethernet && link.infiniband !== true) return success(undefined);
    if (family !== 'ipv4')
      return failure('announce-failed', { nic: link.name, reason: 'IPv6 needs a raw socket on an Ethernet device' });
    // arping exits only a second after it has sent the frame, so it is awaited only until it is known to work.
    const sent = send(link.name, address);
    return hasWorked ? success(undefined) : sent;
  };
}
