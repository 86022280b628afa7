/** Reads the rules of pg_hba.conf for TCP connections. It needs no server, because a replica may have none yet. */
import { dirname, resolve } from 'node:path';
import ipaddr from 'ipaddr.js';
import type { User } from '../../io/system/users.ts';
import { includedFiles } from '../server/configuration.ts';
import { ServerError } from '../server/outcome.ts';
import { readText } from '../server/user-files.ts';

export interface Rule {
  /** `host`, `hostssl`, `hostnossl`, `hostgssenc` or `hostnogssenc`. */
  readonly type: string;
  /** These two keep their quotes, which turn a keyword into a name. */
  readonly databases: readonly string[];
  readonly users: readonly string[];
  /** `IP/PREFIX`, a keyword or a host name. */
  readonly source: string;
  readonly method: string;
  readonly needsCertificate: boolean;
  /** The line of the main file, counted from 0, in which the rule or its include ends. */
  readonly line: number;
}

export interface Login {
  readonly role: string;
  readonly database: string;
  /** Without it, the login can come from any other host. */
  readonly address?: string;
  readonly hasTls: boolean;
}

/** Undefined means that only the server knows, as for a group, a pattern or a host name. */
type Match = boolean | undefined;

const includesMax = 200;

const unquoted = (word: string): string => word.replaceAll('"', '');
const entriesOf = (list: string): string[] => list.match(/(?:"[^"]*"|[^\s,"])+/g) ?? [];

function* statementsOf(text: string): Generator<readonly [line: number, words: string[]]> {
  let continued = '';
  for (const [line, part] of `${text}\n`.split(/\r?\n/).entries()) {
    continued += part.replace(/\\$/, '');
    if (part.endsWith('\\')) continue;
    const words = continued.match(/#.*|(?:"[^"]*"|,\s*|[^\s,"#])+/g) ?? [];
    yield [line, words.filter((word) => !word.startsWith('#'))];
    continued = '';
  }
}

function ruleOf(line: number, [type = '', databases = '', users = '', ...words]: readonly string[]): Rule {
  const [address = '', ...rest] = words.map(unquoted);
  const mask = ipaddr.isValid(rest[0] ?? '') ? rest.shift() : undefined;
  return {
    type,
    databases: entriesOf(databases),
    users: entriesOf(users),
    source: mask === undefined ? address : `${address}/${ipaddr.parse(mask).prefixLengthFromSubnetMask()}`,
    method: rest[0] ?? '',
    needsCertificate: rest.some((option) => option.startsWith('clientcert=')),
    line,
  };
}

export function readRules(user: User, hbaFile: string, hba: string = readText(user, hbaFile) ?? ''): Rule[] {
  let includes = 0;
  const parse = (file: string, text: string): Rule[] =>
    [...statementsOf(text)].flatMap(([line, words]) => {
      const [type = '', path = ''] = words;
      if (!type.startsWith('include')) return type.startsWith('host') ? [ruleOf(line, words)] : [];
      return includedFiles(user, type, resolve(dirname(file), unquoted(path))).flatMap((included) => {
        if (++includes > includesMax)
          throw new ServerError(
            'bad-configuration',
            `${hbaFile} includes more than ${includesMax} files. Remove some.`,
          );
        return parse(included, readText(user, included) ?? '').map((rule) => ({ ...rule, line }));
      });
    });
  return parse(hbaFile, hba);
}

/** The options are left out, because those of LDAP and RADIUS can hold a password. */
export const ruleText = ({ type, databases, users, source, method }: Rule): string =>
  [type, databases.join(), users.join(), source, method].join(' ');

export const isLoopback = ({ source }: Pick<Rule, 'source'>): boolean =>
  /^(127\.[\d.]+\/([89]|\d\d)|::1\/128|localhost|samehost)$/.test(source);

export const isForNetwork = (rule: Rule): boolean =>
  !isLoopback(rule) && !/^[\d.]+\/32$|\/128$/.test(rule.source) && /\/|^\.|^(all|samenet)$/.test(rule.source);

export const namesRole = ({ users }: Rule, role: string): boolean => users.map(unquoted).includes(role);

export function sourceMatches(source: string, address: string): Match {
  if (source === 'all') return true;
  if (!ipaddr.isValidCIDR(source) || !ipaddr.isValid(address)) return undefined;
  const [ip, network] = [ipaddr.parse(address), ipaddr.parseCIDR(source)];
  return ip.kind() === network[0].kind() && ip.match(network);
}

function listMatches(entries: readonly string[], name: string): Match {
  if (entries.some((entry) => entry === 'all' || unquoted(entry) === name)) return true;
  return entries.some((entry) => /^([+@]|"?\/)/.test(entry)) ? undefined : false;
}

/** Returns the rules that may decide a login, in their order. */
export function decidingRules(rules: readonly Rule[], { role, database, address, hasTls }: Login): Rule[] {
  const found: Rule[] = [];
  for (const rule of rules) {
    // Neither `all` nor a pattern matches physical replication.
    const databases = rule.databases.filter((entry) => database !== 'replication' || /^(replication$|@)/.test(entry));
    const matches: Match[] = [
      rule.type === 'hostgssenc' ? undefined : rule.type !== (hasTls ? 'hostnossl' : 'hostssl'),
      listMatches(databases, database),
      listMatches(rule.users, role),
      sourceMatches(rule.source, address ?? '') ?? (isLoopback(rule) ? false : undefined),
    ];
    if (!matches.includes(false)) found.push(rule);
    if (matches.every((match) => match === true)) break;
  }
  return found;
}

/** Returns the rules that may admit the role to the two databases that a rejoin uses. */
export const admittingRules = (rules: readonly Rule[], login: Omit<Login, 'database'>): Rule[] =>
  (['replication', 'postgres'] as const)
    .flatMap((database) => decidingRules(rules, { ...login, database }))
    .filter(({ method }) => method !== 'reject');

/** Returns the rules that take another host's word for the user's name. */
export function rulesWithoutPassword(rules: readonly Rule[]): Rule[] {
  const covers = (wide: readonly string[], narrow: readonly string[]): boolean =>
    narrow.every((entry) => wide.includes(entry) || (entry !== 'replication' && wide.includes('all')));
  const hides = (earlier: Rule, rule: Rule): boolean =>
    ['host', rule.type].includes(earlier.type) &&
    ['all', rule.source].includes(earlier.source) &&
    covers(earlier.databases, rule.databases) &&
    covers(earlier.users, rule.users);
  return rules.filter(
    (rule, at) =>
      ['trust', 'ident'].includes(rule.method) &&
      !rule.needsCertificate &&
      !isLoopback(rule) &&
      !rules.slice(0, at).some((earlier) => hides(earlier, rule)),
  );
}
