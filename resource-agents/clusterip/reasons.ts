/**
 * Formats the failures of the built-in CLUSTERIP agent as sentences for the status, the log and `ocf-exit-reason:`.
 * Failures that it shares with IPaddr use the texts of that agent.
 */
import type { Problem } from '../../src/core/base/result.ts';
import { reasonFor as addressReason } from '../ipaddr/reasons.ts';

const reasons: Readonly<Record<string, (fields: Problem['fields']) => string>> = {
  'cluster-address-invalid': ({ word }) =>
    `"${word}" is not a valid argument for a CLUSTERIP address. Write CLUSTERIP::ADDRESS/PREFIX/DEVICE.`,
  'cluster-address-own-missing': ({ ip, nic }) =>
    `${nic} has no address of its own in the network of ${ip}. Give it one: the node needs it to resolve the hardware addresses of its clients.`,
  'packet-filter-refused': ({ reason }) =>
    `The packet filter rules (nft) could not be set: ${reason}. Check that the package nftables is installed.`,
};

export function reasonFor(problem: Problem): string {
  return reasons[problem.code]?.(problem.fields) ?? addressReason(problem);
}
