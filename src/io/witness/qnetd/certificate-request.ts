/**
 * Makes a pair's private key, and the certificate request (PKCS #10) that the CA on the witness host signs. Node.js has
 * no function for such a request, so its few DER structures are built here. `pairbeat witness add` uses it.
 */
import { generateKeyPairSync, sign } from 'node:crypto';
import { failure, type Result, success } from '../../../core/base/result.ts';

export interface CertificateRequest {
  /** The private key, in PEM. */
  readonly key: string;
  /** The request in DER, which is what `corosync-qnetd-certutil -s -c FILE` reads. */
  readonly request: Uint8Array;
}

/** The name becomes part of a file name on the witness host, and a common name has at most 64 characters. */
const validName = /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/;
const keyBits = 2048;

const tags = {
  integer: 0x02,
  bits: 0x03,
  null: 0x05,
  oid: 0x06,
  text: 0x0c,
  sequence: 0x30,
  set: 0x31,
  attributes: 0xa0,
};
const oids = { commonName: '550403', unit: '55040b', sha256WithRsa: '2a864886f70d01010b' };

/** @param unit - becomes the organizational unit (OU) of the subject. qnetd ignores it. */
export function makeCertificateRequest(name: string, unit?: string): Result<CertificateRequest> {
  if (!validName.test(name)) return failure('qnetd-name-invalid', { name });
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: keyBits });
  const units = unit === undefined ? [] : [subjectPart(oids.unit, unit)];
  const content = der(
    tags.sequence,
    der(tags.integer, Buffer.of(0)),
    der(tags.sequence, ...units, subjectPart(oids.commonName, name)),
    publicKey.export({ type: 'spki', format: 'der' }),
    der(tags.attributes),
  );
  const algorithm = der(tags.sequence, oid(oids.sha256WithRsa), der(tags.null));
  // A bit string begins with the number of unused bits in its last byte.
  const signature = der(tags.bits, Buffer.of(0), sign('sha256', content, privateKey));
  return success({
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    request: der(tags.sequence, content, algorithm, signature),
  });
}

export function subjectPart(type: string, value: string): Buffer {
  return der(tags.set, der(tags.sequence, oid(type), der(tags.text, Buffer.from(value))));
}

export function oid(hex: string): Buffer {
  return der(tags.oid, Buffer.from(hex, 'hex'));
}

export function der(tag: number, ...parts: Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  return Buffer.concat([Buffer.of(tag, ...lengthBytes(content.length)), content]);
}

/** A length from 128 on is preceded by the number of its bytes. Nothing here reaches 65,536 bytes. */
function lengthBytes(length: number): number[] {
  if (length < 0x80) return [length];
  return length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
}
