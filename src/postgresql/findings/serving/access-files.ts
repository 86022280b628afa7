/** Reads pg_hba.conf and pg_ident.conf as the server parses them, so that comments and layout do not count. */
import { constants } from 'node:fs';
import ipaddr from 'ipaddr.js';
import type { Finding } from '../../../core/findings/report.ts';
import { isLoopback, sourceMatches } from '../../access/rules.ts';
import type { Row } from '../../server/types.ts';
import { readText } from '../../server/user-files.ts';
import { type CheckContext, rowsOf, warning } from '../check.ts';
import { accessError } from './stamp.ts';

export interface AccessFile {
  /** It is undefined while a reload would ignore the file. */
  readonly rows: readonly Row[] | undefined;
  readonly paths: readonly string[];
  readonly errors: readonly Finding[];
}

const kinds = {
  hba: {
    from: 'pg_hba_file_rules()',
    key: 'type',
    effect: 'a reload ignores the access rules, and the server would not start again',
  },
  ident: { from: 'pg_ident_file_mappings()', key: 'map_name', effect: 'the server cannot load its user name maps' },
} as const;

/** A server before version 15 does not show its user name maps, so each line counts as a whole. */
const mapLines = (text = ''): Row[] =>
  (text.match(/^[ \t]*[^#\s][^#\n]*/gm) ?? []).map((line) => ({ map_name: line.trim().replace(/\s+/g, ' ') }));

export async function readAccessFile(
  context: CheckContext,
  kind: keyof typeof kinds,
  path: string,
): Promise<AccessFile> {
  const { from, key, effect } = kinds[kind];
  const { user, version } = context.server.installation;
  const code = accessError(user, path, constants.R_OK);
  if (code === 'ENOENT' && kind === 'ident') return { rows: [], paths: [path], errors: [] };
  if (code !== undefined) {
    const text = `${user.name} cannot read ${path} (${code}), so ${effect}. Restore the file and its owner.`;
    return { rows: undefined, paths: [path], errors: [warning(text)] };
  }
  if (kind === 'ident' && version < 15) return { rows: mapLines(readText(user, path)), paths: [path], errors: [] };
  const rows = await rowsOf(context, `SELECT * FROM ${from}`);
  const paths = [...new Set([path, ...rows.flatMap((row) => row['file_name'] ?? [])])];
  const faulty = rows.find((row) => row[key] === null);
  if (faulty === undefined) return { rows, paths, errors: [] };
  // The quoted word may be a part of a password for LDAP or RADIUS.
  const error = faulty['error']?.replace(/(option[^:"]*|secret[^:"]*|URL)[: ]+["\S].*/, '$1') ?? 'it is invalid';
  const text = `Line ${faulty['line_number']} of ${faulty['file_name'] ?? path} has an error, so ${effect}: ${error}. Correct it.`;
  return { rows: undefined, paths, errors: [warning(text)] };
}

/** Each node has its own rules for the replication role, and a rule for replication may name the node itself or its peer. */
export const rulesText = (rules: readonly Row[], role: string): string =>
  rules
    .filter((rule) => rule['user_name'] !== `{${role}}`)
    .filter((rule) => rule['database'] !== '{replication}' || rule['auth_method'] !== 'reject')
    .map((rule): Row => (rule['database'] === '{replication}' ? { ...rule, address: null } : rule))
    .map((rule) =>
      ['type', 'database', 'user_name', 'address', 'netmask', 'auth_method', 'options'].map((name) => rule[name]),
    )
    .join('\n');

export const mapsText = (maps: readonly Row[]): string =>
  maps
    .map((map) => [map['map_name'], map['sys_name'], map['pg_username']].join())
    .sort()
    .join('\n');

const prefixOf = ({ netmask }: Row): number =>
  netmask ? (ipaddr.parse(netmask).prefixLengthFromSubnetMask() ?? 0) : 0;
const sourceOf = (rule: Row): string => `${rule['address']}${rule['netmask'] ? `/${prefixOf(rule)}` : ''}`;
const isReplication = (rule: Row): boolean => /[{,]replication[,}]/.test(rule['database'] ?? '');

function hides(earlier: Row, rule: Row): boolean {
  const covers = (name: string): boolean => earlier[name] === '{all}' || earlier[name] === rule[name];
  const isWider =
    prefixOf(earlier) <= prefixOf(rule) && sourceMatches(sourceOf(earlier), rule['address'] ?? '') === true;
  return isWider && ['host', rule['type']].includes(earlier['type']) && covers('database') && covers('user_name');
}

/** A valid rule with an error can never match, as `hostssl` without TLS. */
const admitsOverTcp = (rule: Row): boolean =>
  rule['type'] !== 'local' && rule['auth_method'] !== 'reject' && !rule['error'];

/** Returns the rules as a server with `ssl = on` would see them. */
export const withTls = (rules: readonly Row[]): Row[] =>
  rules.map((rule) => (rule['type'] === 'hostssl' ? { ...rule, error: null } : rule));

export const admitsClients = (rules: readonly Row[], role: string): boolean =>
  rules.some(
    (rule, at) =>
      admitsOverTcp(rule) &&
      rule['database'] !== '{replication}' &&
      rule['user_name'] !== `{${role}}` &&
      !isLoopback({ source: sourceOf(rule) }) &&
      !rules.slice(0, at).some((earlier) => earlier['auth_method'] === 'reject' && hides(earlier, rule)),
  );

/** The peer's source address is not known, so a rule for any other host counts. */
export const admitsReplica = (rules: readonly Row[], peers: readonly string[]): boolean =>
  rules
    .filter((rule) => admitsOverTcp(rule) && isReplication(rule))
    .map(sourceOf)
    .some((source) => !isLoopback({ source }) || peers.some((peer) => sourceMatches(source, peer)));
