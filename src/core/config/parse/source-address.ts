/**
 * Checks the `IPsrcaddr::ADDRESS` resources of one haresources line. IPsrcaddr makes outgoing connections use ADDRESS
 * as their source, so an earlier resource on the same line must have configured that address.
 */

import type { ResourceConfiguration } from '../configuration.ts';
import type { Reporter } from '../findings.ts';
import { addressTypes } from '../resources/address-types.ts';
import type { Word } from '../syntax/lexer.ts';
import { addressFault } from './resource.ts';
import { addressInArguments } from './resource-address.ts';

export function checkSourceAddresses(
  words: readonly Word[],
  resources: readonly ResourceConfiguration[],
  reporter: Reporter,
): void {
  for (const [index, { kind, type, args, written }] of resources.entries()) {
    if (kind !== 'script' || type !== 'IPsrcaddr') continue;
    const word = words.find(({ text }) => text === written)!;
    const reason = addressFault(args.join('::') || undefined);
    if (reason !== undefined) {
      reporter.report('source-address-invalid', word, { address: word.text.slice(0, 120), reason });
      continue;
    }
    const address = addressInArguments(args);
    const before = resources.slice(0, index);
    // An OCF agent may configure any address, so an earlier OCF resource suppresses the warning.
    if (
      before.some(
        (earlier) =>
          earlier.kind === 'ocf' ||
          (addressTypes.includes(earlier.type) && addressInArguments(earlier.args) === address),
      )
    )
      continue;
    reporter.report('source-address-before', word, { address });
  }
}
