/**
 * Returns the TLS option that adds the certificates of `alert_ca_file` to the public authorities. They are added and do
 * not replace them, so that one pair can use both a private mail relay and a public chat service.
 */

import { rootCertificates } from 'node:tls';
import { inputBytesMax, readBounded } from '../../../client/bounded-input.ts';
import type { Message } from '../../../protocol/alerts.ts';

export function trustedAuthorities({ caFile }: Message): { readonly ca?: string[] } {
  if (caFile === undefined) return {};
  const certificates = readBounded(caFile, inputBytesMax.settings)
    .toString('latin1')
    .match(/-----BEGIN [A-Z ]*CERTIFICATE-----[^-]+-----END [A-Z ]+-----/g);
  // Node.js would ignore such a file, and the error would then blame the server's certificate.
  if (certificates === null) throw new Error(`${caFile} holds no certificate in PEM format`);
  return { ca: [...rootCertificates, ...certificates] };
}
