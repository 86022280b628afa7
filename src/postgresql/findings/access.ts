/** Updates the set-up's rules for the replication role, and reports where the role or its password is not protected. */
import { lookup } from 'node:dns/promises';
import { accessSync, constants, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Finding } from '../../core/findings/report.ts';
import { signal as sendSignal } from '../../io/process/process-identity.ts';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { findingCodes } from '../../protocol/readiness.ts';
import { authenticationOf } from '../access/authentication.ts';
import {
  clientRule,
  type RoleRules,
  roleRules,
  superuserRule,
  superusersSql,
  withSuperusers,
} from '../access/role-rules.ts';
import { admittingRules, isForNetwork, namesRole, readRules } from '../access/rules.ts';
import { doBothOfferTls } from '../access/tls-probe.ts';
import { errorCode } from '../server/outcome.ts';
import { findPostmaster } from '../server/processes.ts';
import type { ServerOptions } from '../server/types.ts';
import { replaceFile } from '../server/user-files.ts';
import { type Check, note, rowsOf } from './check.ts';

function update({ installation, log, replicationUser }: ServerOptions, file: string, text: string): Finding[] {
  const { user } = installation;
  try {
    const [path, mode] = withRightsOf(user, () => {
      accessSync(file, constants.W_OK);
      return [realpathSync(file), statSync(file).mode & 0o777] as const;
    });
    replaceFile(user, path, Buffer.from(text, 'latin1'), { mode, flush: true });
  } catch (error) {
    if (errorCode(error) !== 'EACCES') throw error;
    return [
      note(
        `The access rules of ${replicationUser} are out of date, because ${user.name} may not change the file or its directory. Run "chown -h ${user.name} ${file} ${dirname(file)}".`,
      ),
    ];
  }
  const postmaster = findPostmaster(installation);
  if (postmaster !== undefined) sendSignal(postmaster.pid, 'SIGHUP');
  log('info', `Updated the rules for ${replicationUser} in ${file}.`);
  return [];
}

function exposure({ installation, replicationUser: role }: ServerOptions, file: string, text: string): Finding[] {
  const rules = readRules(installation.user, file, text);
  const wide = [true, false]
    .flatMap((hasTls) => admittingRules(rules, { role, hasTls }))
    .find((rule) => isForNetwork(rule) && !namesRole(rule, role));
  if (wide === undefined) return [];
  return [
    note(
      `Line ${wide.line + 1} of ${file} admits ${role}, which can read all data, from a whole network. Above it, admit that role from the nodes and reject it from elsewhere (docs/recipes/postgresql/rights.md).`,
    ),
  ];
}

function weakness(options: ServerOptions, file: string, peers: readonly string[]): Finding[] {
  const cause = authenticationOf(options, peers).weakness;
  if (cause === undefined) return [];
  // There is no password to lose, and the administrator's root.crt verifies the server.
  if (cause !== 'needs-tls' && cause.method === 'cert') return [];
  const advice =
    cause === 'needs-tls'
      ? 'Set ssl = on on both nodes, or install libpq 16 or later'
      : `Use scram-sha-256 for ${options.replicationUser} on both nodes, in place of line ${cause.line + 1} of ${file}`;
  return [
    note(
      `The replica cannot distinguish the primary from another program on its port. ${advice} (docs/recipes/postgresql/rights.md).`,
    ),
  ];
}

export const accessCheck: Check = {
  intervalMs: 10_000,
  async run(context) {
    const { server, upstream, seen, isManaged, signal } = context;
    const [{ options }, { hosts, port }] = [server, upstream];
    if (hosts.length === 0 || seen.kind === 'stopped' || seen.kind === 'unresponsive') return [];
    // A name in pg_hba.conf would make the login of every client wait for a reverse lookup.
    const found = await Promise.all(hosts.map((host) => lookup(host, { all: true }).catch(() => [])));
    signal.throwIfAborted();
    const addresses = found.flat().map(({ address }) => address);
    const rulesIf = (doesTlsWork: boolean): RoleRules =>
      roleRules(options.installation, options.replicationUser, addresses, doesTlsWork);
    const ownPort =
      isManaged && rulesIf(true).wanted !== rulesIf(false).wanted
        ? findPostmaster(options.installation)?.port
        : undefined;
    const doesTlsWork = ownPort !== undefined && (await doBothOfferTls(addresses, port ?? ownPort, ownPort));
    const listsSuperusers = seen.kind !== 'refusing' && superuserRule.test(rulesIf(false).present);
    const superusers = listsSuperusers ? await rowsOf(context, superusersSql) : [];
    signal.throwIfAborted();
    const { file, present, tls, wanted: ofRole } = rulesIf(doesTlsWork);
    const wanted = withSuperusers(
      ofRole ?? present,
      superusers.map((row) => row['value'] ?? ''),
    );
    const isPlain =
      tls === 'off' ||
      ofRole !== roleRules(options.installation, options.replicationUser, addresses, 'required').wanted;
    const isDue = isManaged && addresses.length > 0 && wanted !== present;
    const plain = [
      isPlain && 'The replication can cross the network unencrypted.',
      clientRule.test(wanted) && 'The rule for clients in pg_hba.conf admits superusers, and connections without TLS.',
    ];
    return [
      ...(isDue ? update(options, file, wanted) : []),
      ...plain.flatMap((text) => (text ? { ...note(text), code: findingCodes.plainDatabase } : [])),
      ...exposure(options, file, wanted),
      ...weakness(options, file, hosts),
    ];
  },
};
