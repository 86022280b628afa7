/** Keeps the rules that the set-up has added for the replication role in step with the peer's addresses and with TLS. */
import { isIP } from 'node:net';
import { readConfiguration } from '../server/configuration.ts';
import { accessRules } from '../server/replication-role.ts';
import type { Installation } from '../server/types.ts';
import { readText } from '../server/user-files.ts';
import { namesRole, readRules, sourceMatches } from './rules.ts';
import { type Tls, tlsOf } from './tls.ts';

export const setUpNote: string = '\t# Added by "pairbeat add postgresql".';
const sourcesMax = 32;

/** The rule that release 1.3.0 has added for clients. */
export const clientRule: RegExp = /^host all all (\S+) (\S+\t# Added by "pairbeat add postgresql"\.)$/m;
export const superuserRule: RegExp = /^(hostssl all )".*"( \S+ reject\t# Added by "pairbeat add postgresql"\.)$/m;

export const withClientTls = (hba: string, superuser: string): string =>
  hba.replace(new RegExp(clientRule, 'gm'), `hostssl all "${superuser}" $1 reject${setUpNote}\nhostssl all all $1 $2`);

/** A rule cannot hold a line break, and takes a name that begins with a slash for a pattern. */
export const superusersSql: string =
  "SELECT rolname AS value FROM pg_roles WHERE rolsuper AND rolcanlogin AND rolname !~ '^/|[\\r\\n]' ORDER BY oid LIMIT 100";

/** pg_hba.conf has no keyword for superusers, so the rule lists them. */
export function withSuperusers(hba: string, names: readonly string[]): string {
  const list = Buffer.from(names.map((name) => `"${name.replaceAll('"', '""')}"`).join()).toString('latin1');
  return list === '' ? hba : hba.replace(new RegExp(superuserRule, 'gm'), (_, start, end) => start + list + end);
}

export interface RoleRules {
  readonly file: string;
  readonly tls: Tls;
  /** Both texts are in Latin-1, which keeps the bytes of any encoding. */
  readonly present: string;
  /** Undefined if the rules are the administrator's: the set-up has added none, or someone has rewritten them. */
  readonly wanted: string | undefined;
}

/** IPv6 has no primary address, so the peer may connect from any address of its network. */
const sourceOf = (address: string): string => `${address.replace(/%.*/, '')}/${isIP(address) === 4 ? 32 : 64}`;

/** Rules begin to require TLS only with `doesTlsWork`, because they would otherwise lock the peer out. */
export function roleRules(
  installation: Installation,
  role: string,
  peerAddresses: readonly string[],
  doesTlsWork: boolean | 'required',
): RoleRules {
  const configuration = readConfiguration(installation);
  const [file, tls] = [configuration.hbaFile, tlsOf(installation, configuration)];
  const present = readText(installation.user, file, 'latin1') ?? '';
  const lines = present.split('\n');
  const rules = readRules(installation.user, file, present);
  const named = rules.filter((rule) => namesRole(rule, role));
  const added = named.filter(({ line }) => lines[line]?.endsWith(setUpNote));
  const admitting = added.filter(({ method }) => method !== 'reject');
  const rejecting = ['replication', 'all'].map((database) => `host ${database} ${role} all reject${setUpNote}`);
  const isIntact = added.every(({ line, source }) =>
    [...rejecting, ...accessRules(role, [source]).map((rule) => rule + setUpNote)].includes(
      lines[line]?.replace(/^hostssl/, 'host') ?? '',
    ),
  );
  const [first] = admitting;
  if (first === undefined || !isIntact) return { file, tls, present, wanted: undefined };

  // A former address stays, because the peer may still connect from it.
  const known = admitting.map(({ source }) => source);
  const fresh = peerAddresses.filter(
    (address) => isIP(address) !== 0 && !known.some((source) => sourceMatches(source, address)),
  );
  const sources = [...new Set([...known, ...fresh.map(sourceOf)])].slice(-sourcesMax);
  const type = {
    off: 'host',
    on: doesTlsWork ? 'hostssl' : first.type,
    uncertain: doesTlsWork === 'required' ? 'hostssl' : first.type,
  }[tls];
  const block = accessRules(role, sources).map((rule) => rule.replace('host', type) + setUpNote);
  // The administrator's own rules for this role keep their effect.
  const lastLine = Math.max(
    first.line,
    named.findLast((rule) => !added.includes(rule) && rule.method !== 'reject')?.line ?? 0,
  );
  const addedLines = new Set(added.map(({ line }) => line));
  const wanted = lines.flatMap((text, line) => [
    ...(line === first.line ? block : []),
    ...(addedLines.has(line) ? [] : [text]),
    ...(line === lastLine ? rejecting : []),
  ]);
  return { file, tls, present, wanted: wanted.join('\n') };
}
