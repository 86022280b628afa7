/**
 * Formats the failures of the built-in IPaddr agent as sentences that state what happened and what to do. They appear
 * in the status, in the log and after `ocf-exit-reason:`.
 */
import type { Problem } from '../../src/core/base/result.ts';

type Fields = Problem['fields'];

/** Returns the advice in the syntax of both modes, because an agent does not know which mode configured it. */
const syntaxAdvice = (ip: string, device = 'DEVICE'): string =>
  `Write ${ip}/NETMASK/${device} (crm mode: ip=${ip} cidr_netmask=NETMASK nic=${device}).`;

const reasons: Readonly<Record<string, (fields: Fields) => string>> = {
  'address-missing': () => 'No address is given. Write IPaddr::ADDRESS/NETMASK/DEVICE (crm mode: ip=ADDRESS).',
  'address-invalid': ({ ip }) => `"${ip}" is not an IP address.`,
  'address-argument-invalid': ({ argument }) =>
    `"${argument}" has too many parts. Write ADDRESS/NETMASK/DEVICE[:LABEL]/BROADCAST.`,
  'netmask-invalid': ({ netmask }) =>
    `"${netmask}" is not a netmask. Write a prefix length such as 24, or a mask such as 255.255.255.0.`,
  'broadcast-invalid': ({ broadcast }) => `"${broadcast}" is not an IPv4 broadcast address.`,
  'nic-invalid': ({ nic }) => `"${nic}" is not a valid name for a network device.`,
  'label-invalid': ({ label }) =>
    `The label "${label}" is not valid: device name and label together may have at most 15 characters.`,
  'lifetime-invalid': ({ lifetime }) =>
    `"${lifetime}" is not a valid preferred lifetime. Write a number of seconds, or forever.`,
  'network-namespace-unsupported': ({ namespace }) =>
    `Addresses cannot be added in another network namespace (${namespace}). Remove network_namespace, or install the stock agent under another name.`,
  'nic-missing': ({ nic, ip }) => `${ip} cannot be added: this node has no network device ${nic}.`,
  'nic-not-found-by-route': ({ ip }) =>
    `No connected network contains ${ip}, so no device could be chosen. ${syntaxAdvice(`${ip}`)}`,
  'netmask-not-found-by-route': ({ ip, nic }) =>
    `${nic} has no connected network that contains ${ip}, so no netmask could be chosen. ${syntaxAdvice(`${ip}`, `${nic}`)}`,
  'address-in-use': ({ ip, nic, hardware }) =>
    `${ip} is already in use: ${hardware} answers for it on ${nic}. Remove it from that machine, or use another address.`,
  'lease-ended-for-address': ({ ip }) => `${ip} was not added, because the lease of this node ends within a second.`,
  'netlink-refused': ({ what, reason }) => `The kernel refused to ${what}: ${reason}.`,
};

export function reasonFor(problem: Problem): string {
  const sentence = reasons[problem.code];
  if (sentence !== undefined) return sentence(problem.fields);
  return [problem.code, ...Object.entries(problem.fields).map(([name, value]) => `${name}=${value}`)].join(' ');
}
