/** Reads the certificates and keys that a user names, however they were saved. */
import { X509Certificate } from 'node:crypto';
import { statSync } from 'node:fs';
import { inputBytesMax, readBounded, reasonOf } from '../../../client/bounded-input.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';

/** The files of a task must fit into one message to the peer. */
const certificatesMax = 10;

/** Returns each block whose label ends in `kind`, without the indentation and line ends of a pasted text. */
export const pemBlocks = (text: string, kind: 'CERTIFICATE' | 'PRIVATE KEY'): string[] =>
  Array.from(
    text.matchAll(new RegExp(`(-----BEGIN [A-Z ]*${kind}-----)([^-]+)(-----END [A-Z ]+-----)`, 'g')),
    ([, begin, body = '', end]) => `${begin}\n${body.replace(/\s/g, '').replace(/.{1,64}/g, '$&\n')}${end}\n`,
  );

export function readUserFile(path: string): Result<Buffer> {
  try {
    if (statSync(path).isDirectory()) return failure('settings-input-unusable', { path, reason: 'it is a directory' });
    return success(readBounded(path, inputBytesMax.settings));
  } catch (error) {
    return failure('settings-input-unusable', { path, reason: `it cannot be read (${reasonOf(error)})` });
  }
}

/** Returns each certificate of a PEM or DER file in PEM form. */
export function readCertificates(path: string): Result<string[]> {
  const bytes = readUserFile(path);
  if (!bytes.ok) return bytes;
  const blocks = pemBlocks(readText(bytes.value), 'CERTIFICATE');
  const refuse = (reason: string): Result<never> => failure('settings-input-unusable', { path, reason });
  if (blocks.length > certificatesMax) return refuse(`it has more than ${certificatesMax} certificates`);
  try {
    return success((blocks.length === 0 ? [bytes.value] : blocks).map((one) => new X509Certificate(one).toString()));
  } catch {
    return refuse('it holds no certificate in PEM or DER format, or a damaged one');
  }
}
