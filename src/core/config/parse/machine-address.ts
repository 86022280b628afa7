/**
 * Warns if an address resource in haresources is one of this machine's permanent addresses. The first handover would
 * remove that address and cut the machine off its network. The parser of resources (`resource.ts`) calls this for every
 * address.
 */

import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { Word } from '../syntax/lexer.ts';
import { addressInArguments } from './resource-address.ts';

export function checkOwnAddress(word: Word, args: readonly string[], host: HostFacts, reporter: Reporter): void {
  const address = addressInArguments(args);
  const device = host.machineAddresses?.().get(address);
  if (device !== undefined) reporter.report('address-is-the-machines-own', word, { address, device });
  else if (host.addressOf?.(host.nodeName) === address)
    reporter.report('address-is-the-machines-own', word, { address, device: '/etc/hosts' });
}
