/** Checks the files that a server with `ssl = on` loads. A running server keeps its former ones if they are faulty. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { basename, resolve } from 'node:path';
import type { Finding } from '../../../core/findings/report.ts';
import { generatedCertificate } from '../../access/tls.ts';
import type { Installation } from '../../server/types.ts';
import { readText } from '../../server/user-files.ts';
import { note, warning } from '../check.ts';
import type { Values } from './settings.ts';
import { statusesOf } from './stamp.ts';

export interface TlsFiles {
  readonly paths: readonly string[];
  /** The public contents by the name of the setting. It is undefined while the files are unusable. */
  readonly contents: Values | undefined;
  readonly expiry?: { readonly path: string; readonly atMs: number };
  readonly errors: readonly Finding[];
}

const defaults = {
  ssl_cert_file: 'server.crt',
  ssl_key_file: 'server.key',
  ssl_ca_file: '',
  ssl_crl_file: '',
  ssl_dh_params_file: '',
};
/** Debian generates this certificate on each host. */
const snakeoil = '/etc/ssl/certs/ssl-cert-snakeoil.pem';
const noticeMs = 14 * 86_400_000;

export function readTlsFiles({ user, pgdata }: Installation, values: Values): TlsFiles {
  if (values.get('ssl') !== 'on') return { paths: [], contents: new Map(), errors: [] };
  const files = Object.entries(defaults)
    .filter(([name, byDefault]) => byDefault || values.has(name))
    .map(([name, byDefault]) => [name, resolve(pgdata, values.get(name) ?? byDefault)] as const);
  const paths = files.map(([, path]) => path);
  const [certificateFile = '', keyFile = ''] = paths;
  const parsed = <Value>(path: string, parse: (text: string) => Value): Value => {
    try {
      return parse(readText(user, path) ?? '');
    } catch {
      throw new Error(`${path} is missing or invalid, or ${user.name} cannot read it`);
    }
  };
  try {
    const contents = new Map(files.map(([name, path]) => [name, parsed(path, blocksOf)]));
    const certificate = parsed(certificateFile, (text) => new X509Certificate(text.replaceAll('TRUSTED ', '')));
    const [key, own, generated] = statusesOf(user, [keyFile, certificateFile, snakeoil]);
    if (key !== undefined && (![0, user.uid].includes(key.uid) || (key.mode & (key.uid === 0 ? 0o037 : 0o077)) !== 0))
      throw new Error(`${keyFile} must belong to ${user.name} with mode 0600, or to root with mode 0640`);
    if (!values.has('ssl_passphrase_command') && !certificate.checkPrivateKey(parsed(keyFile, createPrivateKey)))
      throw new Error(`${keyFile} is not the key of ${certificateFile}`);
    const isGenerated =
      basename(certificateFile) === generatedCertificate ||
      (own?.ino === generated?.ino && own?.dev === generated?.dev);
    for (const name of ['ssl_key_file', 'ssl_dh_params_file', ...(isGenerated ? ['ssl_cert_file'] : [])])
      contents.delete(name);
    const expiry = { path: certificateFile, atMs: Date.parse(certificate.validTo) };
    return { paths, contents, errors: [], ...(!isGenerated && { expiry }) };
  } catch (error) {
    const text = `The server cannot load its TLS files, and would not start again: ${(error as Error).message}. Correct that, and reload the server.`;
    return { paths, contents: undefined, errors: [warning(text)] };
  }
}

function blocksOf(text: string): string {
  const blocks = text.match(/-----BEGIN [^-]*-----[^-]*/g);
  if (blocks === null) throw new Error('The file has no PEM block.');
  return blocks.join('').replace(/\s/g, '');
}

export function expiryFindings({ expiry }: TlsFiles): Finding[] {
  if (expiry === undefined || !(expiry.atMs < Date.now() + noticeMs)) return [];
  const [day, advice] = [new Date(expiry.atMs).toISOString().slice(0, 10), 'Renew it, and reload the server.'];
  return [
    expiry.atMs < Date.now()
      ? warning(`The certificate ${expiry.path} expired on ${day}, so clients that verify it cannot connect. ${advice}`)
      : note(`The certificate ${expiry.path} expires on ${day}. ${advice}`),
  ];
}
