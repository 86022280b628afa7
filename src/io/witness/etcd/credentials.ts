/**
 * Reads the credentials for etcd from their folder: `ca.pem`, `cert.pem` with `key.pem`, and `user`, which has the line
 * `NAME:PASSWORD`. Each is optional. No problem from this file quotes a file's content.
 */
import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createSecureContext, type SecureContext } from 'node:tls';
import { failure, type Result, success } from '../../../core/base/result.ts';

const fileNames = ['ca.pem', 'cert.pem', 'key.pem', 'user'] as const;

export type CredentialFiles = { readonly [Name in (typeof fileNames)[number]]?: string };

export interface Credentials {
  readonly files: CredentialFiles;
  /** Absent if the folder has no certificate. The authorities that Node.js ships are then trusted. */
  readonly secureContext: SecureContext | undefined;
  readonly user: { readonly name: string; readonly password: string } | undefined;
}

/** Returns `previous` itself if the files have not changed. */
export function readCredentials(directory: string, previous?: Credentials): Result<Credentials> {
  const invalid = (name: string, reason: string) =>
    failure('witness-credentials-invalid', { path: join(directory, name), reason });
  const files: { -readonly [Name in keyof CredentialFiles]: string } = {};
  for (const name of fileNames) {
    try {
      files[name] = readFileSync(join(directory, name), 'utf8').replace(/^\uFEFF/, '');
    } catch (error) {
      const { code = 'unknown error' } = error as NodeJS.ErrnoException;
      if (code !== 'ENOENT') return invalid(name, `it cannot be read (${code})`);
    }
  }
  const { 'ca.pem': ca, 'cert.pem': cert, 'key.pem': key } = files;
  for (const name of ['ca.pem', 'cert.pem'] as const) {
    const fault = certificateFault(files[name], name === 'cert.pem');
    if (fault !== undefined) return invalid(name, fault);
  }
  if (previous !== undefined && fileNames.every((name) => files[name] === previous.files[name]))
    return success(previous);

  if ((cert === undefined) !== (key === undefined))
    return invalid(cert === undefined ? 'cert.pem' : 'key.pem', 'it is missing, and cert.pem and key.pem go together');
  const [, name, password = ''] = /^\s*([^:\r\n]+):([^\r\n]*)\s*$/.exec(files.user ?? '') ?? [];
  if (files.user !== undefined && name === undefined) return invalid('user', 'it must have one line, NAME:PASSWORD');
  try {
    const secureContext = (ca ?? cert) === undefined ? undefined : createSecureContext({ ca, cert, key });
    return success({ files, secureContext, user: name === undefined ? undefined : { name, password } });
  } catch {
    return invalid('key.pem', 'it is not the unencrypted PEM key of cert.pem');
  }
}

/** The dates of the client certificate are checked here, because etcd answers every fault with "bad certificate". */
function certificateFault(pem: string | undefined, checksDates: boolean): string | undefined {
  if (pem === undefined) return undefined;
  try {
    const { validFrom, validTo } = new X509Certificate(pem);
    if (checksDates && Date.parse(validTo) < Date.now()) return `the certificate expired on ${validTo}`;
    if (checksDates && Date.parse(validFrom) > Date.now()) return `the certificate is not valid before ${validFrom}`;
    return undefined;
  } catch {
    return 'it is not a certificate in PEM format';
  }
}
