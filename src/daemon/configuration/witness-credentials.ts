/**
 * Examines the files in the folder `witness` of the configuration directory, for the findings of `pairbeat check`, and
 * reads the password there so that it can be masked. The witness client reads the files itself when it connects.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { CredentialFile } from '../../core/config/host-facts.ts';
import { credentialNames } from '../../core/config/runtime/witness.ts';

const dayMs = 86_400_000;
/** A bundle of all public certificate authorities has about a fifth of this size. */
const maxBytes = 1_048_576;

/** Returns the files that exist, or undefined if this user may not look into the folder. */
export function examineCredentials(folder: string): readonly CredentialFile[] | undefined {
  try {
    return credentialNames.flatMap((name) => {
      const status = statSync(join(folder, name), { throwIfNoEntry: false });
      return status === undefined ? [] : [{ name, mode: status.mode, ...examineContent(folder, name) }];
    });
  } catch (error) {
    return isDenied(error) ? undefined : [];
  }
}

function examineContent(folder: string, name: CredentialFile['name']): Pick<CredentialFile, 'fault' | 'expiry'> {
  try {
    const text = readCredential(folder, name);
    if (name === 'user') return /^[^:\n]+:./.test(text) ? {} : { fault: 'it must have the line NAME:PASSWORD' };
    if (name !== 'key.pem') return { expiry: expiryOf(text, name) };
    createPrivateKey(text);
    return {};
  } catch (error) {
    if (isDenied(error)) return {};
    return {
      fault: `it is not ${name === 'key.pem' ? 'a private key without a passphrase' : 'a certificate'} in PEM form`,
    };
  }
}

/** The first certificate of cert.pem is the node's own. Any one of the authorities in ca.pem may be the right one. */
function expiryOf(text: string, name: 'ca.pem' | 'cert.pem'): NonNullable<CredentialFile['expiry']> {
  const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [text];
  const ends = blocks.map((block) => Date.parse(new X509Certificate(block).validTo));
  const endMs = name === 'ca.pem' ? Math.max(...ends) : ends[0]!;
  return { date: new Date(endMs).toISOString().slice(0, 10), daysLeft: Math.floor((endMs - Date.now()) / dayMs) };
}

/** Returns the password in the file `user`, if there is one. */
export function witnessSecrets(folder: string): readonly string[] {
  try {
    const line = readCredential(folder, 'user').trim();
    return [line.slice(line.indexOf(':') + 1)];
  } catch {
    return [];
  }
}

/** Returns an empty text for anything but a regular file of a plausible size, because a FIFO would block the daemon. */
function readCredential(folder: string, name: string): string {
  const status = statSync(join(folder, name));
  return status.isFile() && status.size <= maxBytes ? readFileSync(join(folder, name), 'utf8') : '';
}

const isDenied = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'EACCES';
