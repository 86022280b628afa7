/** Makes the self-signed certificate of the web page, and examines one that the user brings. */
import { createPrivateKey, generateKeyPairSync, randomBytes, sign, X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { createSecureContext } from 'node:tls';
import ipaddr from 'ipaddr.js';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import { der, oid, subjectPart } from '../../../io/witness/qnetd/certificate-request.ts';
import { selfSignedName } from '../../../protocol/web-setup.ts';
import { pemBlocks, readCertificates, readUserFile } from '../settings/pem.ts';

/** Both are in PEM form. The chain begins with the server's certificate. */
export interface KeyPair {
  readonly chain: string;
  readonly key: string;
}

const dayMs = 86_400_000;
/** Apple's systems refuse a certificate that is valid for more than 825 days. */
const validDays = 820;

const tags = { integer: 0x02, bits: 0x03, octets: 0x04, version: 0xa0, extensions: 0xa3, dnsName: 0x82, ip: 0x87 };
const oids = {
  commonName: '550403',
  alternativeNames: '551d11',
  constraints: '551d13',
  purposes: '551d25',
  server: '2b06010505070301',
  ecdsaWithSha256: '2a8648ce3d040302',
};

const sequence = (...parts: Buffer[]): Buffer => der(0x30, ...parts);
const extension = (id: string, ...parts: Buffer[]): Buffer => sequence(oid(id), der(tags.octets, sequence(...parts)));

/** RFC 5280 prescribes UTCTime until 2049, and GeneralizedTime from then on. */
function timeOf(ms: number): Buffer {
  const digits = new Date(ms).toISOString().replace(/[-:T]|\.\d+/g, '');
  return digits < '2050' ? der(0x17, Buffer.from(digits.slice(2))) : der(0x18, Buffer.from(digits));
}

/** The certificate is no authority, so a browser that trusts it trusts only these names. */
export function makeKeyPair(
  names: readonly string[],
  nowMs: number,
  title = selfSignedName,
  days = validDays,
): KeyPair {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const algorithm = sequence(oid(oids.ecdsaWithSha256));
  // OpenSSL and Firefox tell trusted certificates apart by their subjects and serial numbers, so both are unique.
  const serial = Buffer.concat([Buffer.of(1), randomBytes(15)]);
  const subject = sequence(subjectPart(oids.commonName, `${title} ${serial.toString('hex', 1, 5)}`));
  const alternatives = names.map((name) =>
    isIP(name) === 0
      ? der(tags.dnsName, Buffer.from(name))
      : der(tags.ip, Buffer.from(ipaddr.parse(name).toByteArray())),
  );
  const extensions = [
    extension(oids.constraints),
    extension(oids.purposes, oid(oids.server)),
    extension(oids.alternativeNames, ...alternatives),
  ];
  const content = sequence(
    der(tags.version, der(tags.integer, Buffer.of(2))),
    der(tags.integer, serial),
    algorithm,
    subject,
    // The clock of a client may be behind.
    sequence(timeOf(nowMs - dayMs), timeOf(nowMs + days * dayMs)),
    subject,
    publicKey.export({ type: 'spki', format: 'der' }),
    der(tags.extensions, sequence(...extensions)),
  );
  const signed = sequence(content, algorithm, der(tags.bits, Buffer.of(0), sign('sha256', content, privateKey)));
  return {
    chain: new X509Certificate(signed).toString(),
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}

export const isSelfMade = (chain: string): boolean =>
  new X509Certificate(chain).issuer.startsWith(`CN=${selfSignedName} `);
export const expiryOf = (chain: string): Date => new Date(new X509Certificate(chain).validTo);

/** Like a browser, it ignores the common name. */
export function covers(chain: string, name: string): boolean {
  const certificate = new X509Certificate(chain);
  return (
    (isIP(name) === 0 ? certificate.checkHost(name, { subject: 'never' }) : certificate.checkIP(name)) !== undefined
  );
}

/** The chain may be in any order, and the key may be in the same file. Problem codes: settings-input-unusable. */
export function readKeyPair(path: string, keyPath: string, nowMs: number): Result<KeyPair> {
  const refuse = (file: string, reason: string): Result<never> =>
    failure('settings-input-unusable', { path: file, reason });
  const [certificates, keyBytes] = [readCertificates(path), readUserFile(keyPath)];
  if (!certificates.ok) return certificates;
  if (!keyBytes.ok) return keyBytes;
  const keyText = readText(keyBytes.value);
  if (/BEGIN ENCRYPTED|,ENCRYPTED/.test(keyText))
    return refuse(keyPath, 'its key has a passphrase, which "openssl pkey -in OLD -out NEW" removes');
  const [key] = pemBlocks(keyText, 'PRIVATE KEY');
  if (key === undefined) return refuse(keyPath, 'it holds no private key in PEM format, so name one with --key');
  try {
    const own = certificates.value.find((one) => new X509Certificate(one).checkPrivateKey(createPrivateKey(key)));
    if (own === undefined) return refuse(keyPath, `its key does not belong to the certificate in ${path}`);
    const { validFrom, validTo } = new X509Certificate(own);
    if (Date.parse(validTo) < nowMs) return refuse(path, `its certificate expired on ${validTo}`);
    if (Date.parse(validFrom) > nowMs) return refuse(path, `its certificate is not valid before ${validFrom}`);
    const chain = [...new Set([own, ...certificates.value])].join('');
    createSecureContext({ cert: chain, key });
    return success({ chain, key });
  } catch (error) {
    return refuse(keyPath, `TLS does not work with its key (${(error as Error).message})`);
  }
}
