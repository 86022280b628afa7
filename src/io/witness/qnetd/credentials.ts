/**
 * Reads and checks the three files with which a node identifies itself to qnetd: the witness's CA (`ca.pem`), the
 * pair's certificate (`cert.pem`) and its key (`key.pem`). Both nodes have the same files. The certificate's common
 * name (CN) must be the pair's name. qnetd closes the connection without a reason if it is not, so it is checked here.
 */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';

/** The contents of the three files, in PEM. */
export interface QnetdCredentials {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

type FileContent = string | Uint8Array;
type Files = Readonly<Record<keyof QnetdCredentials, FileContent>>;

export function readCredentials(directory: string, name: string): Result<QnetdCredentials> {
  return credentialsReader(directory, name)();
}

/**
 * Returns a function that reads the files on each call. It checks them only if they have changed or expired, because
 * that takes milliseconds, and otherwise returns the same object as before.
 */
export function credentialsReader(directory: string, name: string): () => Result<QnetdCredentials> {
  let last: { readonly content: Buffer; readonly expiry: Date; readonly credentials: QnetdCredentials } | undefined;
  return () => {
    const ca = readFile(join(directory, 'ca.pem'));
    if (!ca.ok) return ca;
    const cert = readFile(join(directory, 'cert.pem'));
    if (!cert.ok) return cert;
    const key = readFile(join(directory, 'key.pem'));
    if (!key.ok) return key;
    const content = Buffer.concat([ca.value, cert.value, key.value]);
    if (last?.content.equals(content) && new Date() <= last.expiry) return success(last.credentials);
    const checked = checkCredentials({ ca: ca.value, cert: cert.value, key: key.value }, name);
    const [certificate] = parseCertificates(cert.value);
    if (checked.ok && certificate !== undefined)
      last = { content, expiry: expiryOf(certificate, parseCertificates(ca.value)), credentials: checked.value };
    return checked;
  };
}

/**
 * Checks files in PEM or DER, and returns them in PEM. Only the server can tell whether it trusts the certificate,
 * because it may trust more CAs than the one that signed its own.
 */
export function checkCredentials(files: Files, name: string, now: Date = new Date()): Result<QnetdCredentials> {
  const authorities = parseCertificates(files.ca);
  if (authorities.length === 0) return failure('qnetd-not-a-certificate', { file: 'ca.pem' });
  const chain = parseCertificates(files.cert);
  const [certificate] = chain;
  if (certificate === undefined) return failure('qnetd-not-a-certificate', { file: 'cert.pem' });
  const key = parseKey(files.key);
  if (key === undefined || !certificate.checkPrivateKey(key)) return failure('qnetd-key-wrong');

  const commonName = subjectField(certificate, 'CN') ?? '';
  if (commonName.toLowerCase() !== name.toLowerCase()) return failure('qnetd-certificate-name', { commonName, name });
  const expiry = expiryOf(certificate, authorities);
  if (now > expiry) return failure('qnetd-certificate-expired', { date: expiry.toISOString() });
  const start = new Date(certificate.validFrom);
  if (now.getTime() < start.getTime() - clockDifferenceMaxMs)
    return failure('qnetd-certificate-early', { date: start.toISOString() });

  return success({
    ca: authorities.join(''),
    cert: chain.join(''),
    key: key.export({ type: 'pkcs8', format: 'pem' }).toString(),
  });
}

/** A new certificate is valid from the time on the witness's clock, which may be ahead of this node's. */
const clockDifferenceMaxMs = 24 * 3600 * 1000;

/** Returns the time at which `cert.pem` or the CA that signed it expires, or undefined if there is no certificate. */
export function certificateExpiry(cert: Uint8Array, ca: Uint8Array): Date | undefined {
  const [certificate] = parseCertificates(cert);
  return certificate && expiryOf(certificate, parseCertificates(ca));
}

function expiryOf(certificate: X509Certificate, authorities: readonly X509Certificate[]): Date {
  // A renewed CA may be listed beside its expired predecessor, so the latest issuer counts.
  const issuerEnds = authorities.filter((ca) => certificate.checkIssued(ca)).map((ca) => Date.parse(ca.validTo));
  const issuerEnd = issuerEnds.length > 0 ? Math.max(...issuerEnds) : Number.POSITIVE_INFINITY;
  return new Date(Math.min(Date.parse(certificate.validTo), issuerEnd));
}

/** Returns the certificates of a file in PEM or DER. The list is empty if any of them is damaged. */
export function parseCertificates(content: FileContent): X509Certificate[] {
  const blocks = pemBlocks(content).filter((block) => block.startsWith('-----BEGIN CERTIFICATE'));
  try {
    return (blocks.length > 0 ? blocks : [Buffer.from(content)]).map((block) => new X509Certificate(block));
  } catch {
    return [];
  }
}

export function subjectField(certificate: X509Certificate, field: 'CN' | 'OU'): string | undefined {
  // Node.js gives no subject if it is empty.
  const lines = (certificate.subject ?? '').split('\n');
  return lines.findLast((line) => line.startsWith(`${field}=`))?.slice(field.length + 1);
}

function parseKey(content: FileContent): KeyObject | undefined {
  const block = pemBlocks(content).find((text) => text.includes('PRIVATE KEY-----'));
  try {
    // The empty passphrase makes an encrypted key fail, where OpenSSL would ask on the terminal.
    if (block !== undefined) return createPrivateKey({ key: block, passphrase: '' });
    return createPrivateKey({ key: Buffer.from(content), format: 'der', type: 'pkcs8', passphrase: '' });
  } catch {
    return undefined;
  }
}

/** Finds the PEM blocks in a text, also if it is indented, has CRLF line ends or was saved as UTF-16. */
function pemBlocks(content: FileContent): string[] {
  const text = Buffer.from(content).toString('latin1').replaceAll('\0', '');
  const blocks = text.match(/-----BEGIN [A-Z ]+-----[^-]*-----END [A-Z ]+-----/g) ?? [];
  return blocks.map((block) => block.replace(/\s*\n\s*/g, '\n'));
}

function readFile(path: string): Result<Buffer> {
  try {
    return success(readFileSync(path));
  } catch (error) {
    return failure('qnetd-file-unreadable', { path, reason: (error as NodeJS.ErrnoException).code ?? 'unknown' });
  }
}
