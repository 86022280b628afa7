/** Makes certificate authorities and certificates for the tests of etcd, with the `openssl` command. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface CertificateFiles {
  readonly cert: string;
  readonly key: string;
}

export interface Authority {
  readonly cert: string;
  /** A negative `days` gives a certificate that has expired. Each is good for a server and for a client. */
  issue(
    subject: string,
    options?: { readonly ip?: string; readonly name?: string | undefined; readonly days?: number },
  ): CertificateFiles;
}

/** With 30 days or fewer, the status would warn that the certificate expires. */
const usualDays = 365;
const newKey = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes'];
const openssl = (cwd: string, ...args: string[]): void => void execFileSync('openssl', args, { cwd, stdio: 'pipe' });

export function createAuthority(parent: string): Authority {
  const home = mkdtempSync(join(parent, 'ca-'));
  const identity = ['-subj', '/CN=test authority', '-days', String(usualDays)];
  openssl(home, 'req', '-x509', ...newKey, '-keyout', 'key.pem', '-out', 'cert.pem', ...identity);
  const signer = ['-CA', join(home, 'cert.pem'), '-CAkey', join(home, 'key.pem'), '-CAcreateserial'];
  return {
    cert: join(home, 'cert.pem'),
    issue(subject, { ip, name, days = usualDays } = {}) {
      const folder = mkdtempSync(join(home, 'issued-'));
      const names = ip === undefined ? '' : `subjectAltName=IP:${ip}${name === undefined ? '' : `,DNS:${name}`}\n`;
      writeFileSync(join(folder, 'extensions'), `extendedKeyUsage=serverAuth,clientAuth\n${names}`);
      openssl(folder, 'req', ...newKey, '-keyout', 'key.pem', '-out', 'request', '-subj', subject);
      const terms = ['-days', String(days), '-extfile', 'extensions'];
      openssl(folder, 'x509', '-req', '-in', 'request', ...signer, ...terms, '-out', 'cert.pem');
      return { cert: join(folder, 'cert.pem'), key: join(folder, 'key.pem') };
    },
  };
}
