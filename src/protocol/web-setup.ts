/** The files in the configuration directory that `pairbeat add web` writes, in the order of writing. */
import { accountsFileName } from './web-accounts.ts';

export const webFiles = {
  accounts: accountsFileName,
  /** The unit pairbeat-web passes exactly this key to the server. */
  key: 'web-key.pem',
  certificate: 'web-cert.pem',
  peerCertificate: 'web-peer.pem',
  /** The rules that the command has added, so that `pairbeat remove web` deletes no others. */
  firewall: 'web-firewall.json',
  environment: 'web.env',
} as const;

/** The beginning of the common name of a certificate that the command has made, and may therefore renew. */
export const selfSignedName = 'Pairbeat web page';
/** Within this time before its expiry, the status shows a note, and the command renews such a certificate. */
export const renewalMs: number = 60 * 86_400_000;
