/**
 * Formats the failures of the built-in IPsrcaddr agent as sentences for the status, the log and `ocf-exit-reason:`.
 * Failures that it shares with IPaddr use the texts of that agent.
 */
import type { Problem } from '../../src/core/base/result.ts';
import { reasonFor as addressReason } from '../ipaddr/reasons.ts';

const reasons: Readonly<Record<string, (fields: Problem['fields']) => string>> = {
  'address-missing': () => 'No address is given. Write IPsrcaddr::ADDRESS, or set the parameter ipaddress.',
  'address-argument-invalid': ({ argument }) => `"${argument}" has too many parts. Write IPsrcaddr::ADDRESS.`,
  'source-address-missing': ({ ip }) =>
    `${ip} is not configured on this node, so it cannot be a source address. Put the address before IPsrcaddr in the group.`,
  'source-route-missing': ({ ip, nic }) =>
    `There is no route to the destination through ${nic}, the device that has ${ip}. Check "ip route".`,
  'source-destination-invalid': ({ destination }) =>
    `"${destination}" is not a destination of the same IP version as the address. Write an address, or a network such as 10.9.0.0/16.`,
  'source-parameter-invalid': ({ name, value }) =>
    `"${value}" is not a valid value for the parameter ${name}. Write the value as a number.`,
};

export function reasonFor(problem: Problem): string {
  return reasons[problem.code]?.(problem.fields) ?? addressReason(problem);
}
