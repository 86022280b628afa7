/** Edits the texts of postgresql.conf and pg_hba.conf. Repeating an edit changes nothing. */

import { setUpNote as note, withClientTls } from '../../../../postgresql/access/role-rules.ts';
import { parseSetting } from '../../../../postgresql/server/configuration.ts';
import { accessRules } from '../../../../postgresql/server/replication-role.ts';
import { type Access, replicationRole } from './steps.ts';

const loopback = /^(127\.|::1(\/|$)|localhost$|samehost$)/;

const linesOf = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));
const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

/** An included file counts as such a rule, so that the administrator's choice is never widened unasked. */
export function admitsRemoteClients(hba: string): boolean {
  return linesOf(hba).some((line) => {
    const [type = '', database, user, source = '', ...method] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (type.startsWith('include')) return true;
    const isForClients = database !== 'replication' && user !== replicationRole && !method.includes('reject');
    return type.startsWith('host') && isForClients && !loopback.test(source);
  });
}

/** The first matching rule decides. So those for replication come first, and those for clients override none. */
export function withAccessRules(
  hba: string,
  { nodeAddresses, clientNetworks }: Access,
  version: number,
  superuser = 'postgres',
): string {
  // Version 13 stores passwords as MD5 by default. This method accepts those too.
  const method = version >= 14 ? 'scram-sha-256' : 'md5';
  const first = accessRules(replicationRole, nodeAddresses).map((rule) => rule + note);
  const last = clientNetworks.flatMap((network) =>
    withClientTls(`host all all ${network} ${method}${note}`, superuser).split('\n'),
  );
  return textOf([...first, ...linesOf(hba).filter((line) => !first.includes(line) && !last.includes(line)), ...last]);
}

export const withoutSettings = (text: string, names: readonly string[]): string =>
  textOf(linesOf(text).map((line) => (names.includes(parseSetting(line)?.[0] ?? '') ? `#${line}` : line)));

export const withoutListenAddresses = (text: string): string => withoutSettings(text, ['listen_addresses']);

/** A server cannot bind the service address by name, because it starts before that address arrives. */
export function listeningEverywhere(text: string): string {
  const setting = `listen_addresses = '*'${note}`;
  return `${withoutListenAddresses(textOf(linesOf(text).filter((line) => line !== setting)))}${setting}\n`;
}

export const withoutStockIncludes = (text: string): string =>
  textOf(linesOf(text).filter((line) => !/^include .*# added by pgsql RA/.test(line)));
