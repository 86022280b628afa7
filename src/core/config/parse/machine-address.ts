/** A service address that is the machine's own: the first handover would take the machine off its network. */

import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import { printIPv6, readIPv6 } from '../syntax/ipv6.ts';
import type { Word } from '../syntax/lexer.ts';

export function checkOwnAddress(word: Word, args: readonly string[], host: HostFacts, reporter: Reporter): void {
  const text = args.join('::').split('/')[0] ?? '';
  const groups = text.includes(':') ? readIPv6(text) : undefined;
  const address = groups === undefined ? text : printIPv6(groups);
  const device = host.machineAddresses?.().get(address);
  if (device !== undefined) reporter.report('address-is-the-machines-own', word, { address, device });
  else if (host.addressOf?.(host.nodeName) === address)
    reporter.report('address-is-the-machines-own', word, { address, device: '/etc/hosts' });
}
