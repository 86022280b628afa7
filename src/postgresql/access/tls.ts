/** Decides from this node's files whether the replication can insist on TLS. Both nodes have the same settings. */
import { join, resolve } from 'node:path';
import type { Settings } from '../server/configuration.ts';
import type { Installation } from '../server/types.ts';
import { exists } from '../server/user-files.ts';

/** `uncertain` means that the server has TLS, but libpq may fail with it, and then connects without. */
export type Tls = 'off' | 'on' | 'uncertain';

/** The file beside postgresql.conf in which the set-up stores a certificate of this host, and its key. */
export const generatedCertificate: string = 'pairbeat-tls.pem';

export function tlsOf({ user, pgdata }: Installation, { values }: Settings): Tls {
  if (!/^(on|t|y|1)/i.test(values.get('ssl') ?? '')) return 'off';
  const certificate = resolve(pgdata, values.get('ssl_cert_file') ?? 'server.crt');
  // libpq verifies every server against this file, which may be meant for another one.
  const hasAuthority = exists(user, join(user.home ?? '/', '.postgresql/root.crt'));
  return hasAuthority || !exists(user, certificate) ? 'uncertain' : 'on';
}
