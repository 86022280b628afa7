/**
 * Decides what the replica demands of whoever answers on the primary's port. It accepts only the methods with which this
 * node would admit the peer. The answers of that server have no influence, so an impostor cannot lower the demands.
 */

import { debianEnvironment } from '../server/start.ts';
import type { ServerOptions } from '../server/types.ts';
import { roleRules } from './role-rules.ts';
import { admittingRules, type Rule, readRules } from './rules.ts';

export interface Authentication {
  readonly parameters: Readonly<Record<string, string>>;
  /** Why the server is not authenticated: libpq 15 can do that only over TLS, or a rule permits a weaker method. */
  readonly weakness: 'needs-tls' | Rule | undefined;
}

const scram = 'scram-sha-256';

/** What the server requests for each method of pg_hba.conf. All others, such as ldap and pam, request the password. */
const requests: Readonly<Record<string, string>> = {
  [scram]: scram,
  md5: 'md5',
  gss: 'gss',
  trust: 'none',
  cert: 'none',
  ident: 'none',
};

export function authenticationOf(options: ServerOptions, peers: readonly string[]): Authentication {
  const { installation, replicationUser: role, replicationPassword = '' } = options;
  const { file, tls, present, wanted } = roleRules(installation, role, peers, false);
  const all = readRules(installation.user, file, wanted ?? present);
  const admitting = (hasTls: boolean): Rule[] =>
    peers.flatMap((address) => admittingRules(all, { role, address, hasTls }));
  const [encrypted, plain] = [tls === 'off' ? [] : admitting(true), admitting(false)];
  const needsBinding =
    tls === 'on' && !installation.hasRequireAuth && encrypted.every(({ method }) => method === scram);
  const needsTls = encrypted.length > 0 && (plain.length === 0 || needsBinding);
  const rules = needsTls ? encrypted : [...encrypted, ...plain];
  const weakRule = rules.find(({ method }) => method !== scram);
  // An empty data directory may have no rules. The set-up, whose passwords have this form, always uses SCRAM.
  const isUnknown = rules.length === 0 && !/^[\da-f]{48}$/.test(replicationPassword);
  const methods = new Set([scram, ...rules.map(({ method }) => requests[method] ?? 'password')]);
  const verifies = debianEnvironment(installation)['PGSSLMODE']?.startsWith('verify') === true;
  const isBound = needsTls && weakRule === undefined;
  return {
    parameters: {
      ...(installation.hasRequireAuth && { require_auth: isUnknown ? '!password' : [...methods].join() }),
      ...(needsTls && !verifies && { sslmode: 'require' }),
      ...(isBound && { channel_binding: 'require' }),
      // The binding authenticates the server. libpq would also verify it against a root.crt that is meant for another.
      ...(isBound && !verifies && tls === 'uncertain' && wanted !== undefined && { sslrootcert: '/nonexistent' }),
    },
    weakness: weakRule ?? (installation.hasRequireAuth || isBound ? undefined : 'needs-tls'),
  };
}

/** Explains libpq's refusal of a server. Returns an empty text for any other error. */
export const authenticationHint = (error: string): string =>
  /authentication method requirement|channel binding|no encryption|SSL was required/i.test(error)
    ? ' Give both nodes the same setting of ssl and the same rules in pg_hba.conf, and check that no other program has the port.'
    : '';
