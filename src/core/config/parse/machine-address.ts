/** A service address that is the machine's own: the first handover would take the machine off its network. */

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
