/** Gives a server TLS and the rules that require it, for the set-up and for `pairbeat upgrade`. */

import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { failure, success } from '../../../../core/base/result.ts';
import {
  clientRule,
  roleRules,
  setUpNote,
  superusersSql,
  withClientTls,
  withSuperusers,
} from '../../../../postgresql/access/role-rules.ts';
import { decidingRules, readRules } from '../../../../postgresql/access/rules.ts';
import { generatedCertificate, tlsOf } from '../../../../postgresql/access/tls.ts';
import { doBothOfferTls } from '../../../../postgresql/access/tls-probe.ts';
import { listOf } from '../../../../postgresql/findings/check.ts';
import { readTlsFiles } from '../../../../postgresql/findings/serving/tls-files.ts';
import { readConfiguration } from '../../../../postgresql/server/configuration.ts';
import { queryOnce, sqlLiteral } from '../../../../postgresql/server/connection.ts';
import { findInstallation } from '../../../../postgresql/server/installation.ts';
import { unwrap } from '../../../../postgresql/server/outcome.ts';
import { replicaSlot } from '../../../../postgresql/server/slots.ts';
import type { Installation, InstallationHints } from '../../../../postgresql/server/types.ts';
import type { NodeStep, StepTable } from '../../runner/node-steps.ts';
import { makeKeyPair } from '../../web/certificate.ts';
import { valuesOf } from './clusters.ts';
import { type LoggedFiles, readFile, writeFile } from './files.ts';
import { withoutSettings } from './settings-text.ts';

type Files = Pick<LoggedFiles, 'write' | 'edit'>;
type Texts = Readonly<Record<string, string>>;
type Step<Answer = void, More = object> = NodeStep<{ hints: InstallationHints; role: string } & More, Answer>;

interface EncryptionSteps {
  /** Returns the former text of each file that it has edited. */
  readonly encrypt: Step<Texts>;
  readonly restore: Step<void, { texts: Texts }>;
  /** Runs on the primary. It ends a plain stream, and succeeds once the replica has an encrypted one. */
  readonly test: Step;
  /** Fails if the new rules would refuse a client that is seen within `watchMs`. */
  readonly checkClients: Step<void, { watchMs: number }>;
  readonly restrictClients: Step;
}

export function requireTls(installation: Installation, role: string, files: Files): void {
  const { user, config, pgdata } = installation;
  const configuration = readConfiguration(installation);
  // A replica without settings gets them with its copy of the data.
  if (tlsOf(installation, configuration) === 'off' && readFile(user, config) !== undefined) {
    const settings: Record<string, string> = { ssl: 'on' };
    if (readTlsFiles(installation, new Map([...configuration.values, ['ssl', 'on']])).errors.length > 0) {
      const { chain, key } = makeKeyPair(['localhost'], Date.now(), 'Pairbeat PostgreSQL', 36_500);
      const path = join(dirname(config), generatedCertificate);
      files.write(path, chain + key, 0o600);
      settings['ssl_cert_file'] = settings['ssl_key_file'] = path;
    }
    const lines = Object.entries(settings).map(([name, value]) => `${name} = ${sqlLiteral(value)}${setUpNote}\n`);
    files.edit(config, (text) => withoutSettings(text, Object.keys(settings)) + lines.join(''));
    files.edit(join(pgdata, 'postgresql.auto.conf'), (text) => withoutSettings(text, Object.keys(settings)));
  }
  files.edit(configuration.hbaFile, (text) => roleRules(installation, role, [], 'required').wanted ?? text);
}

/** Reloads the server after the change, and returns the former texts. */
async function change(
  hints: InstallationHints,
  work: (installation: Installation, files: Files) => void,
): Promise<Texts> {
  const installation = unwrap(await findInstallation(hints));
  const former: Record<string, string> = {};
  const write: Files['write'] = (path, text, mode) => writeFile(installation.user, path, text, mode);
  const edit: Files['edit'] = (path, edited) => {
    const file = readFile(installation.user, path);
    if (file === undefined || edited(file.text) === file.text) return;
    former[path] = file.text;
    write(path, edited(file.text), file.mode);
  };
  try {
    work(installation, { write, edit });
    await valuesOf(installation, 'SELECT pg_reload_conf() AS value');
  } catch (error) {
    for (const [path, text] of Object.entries(former)) edit(path, () => text);
    throw error;
  }
  return former;
}

const sessions =
  'pg_stat_activity a JOIN pg_stat_ssl USING (pid) JOIN pg_roles r ON r.oid = usesysid WHERE client_addr IS NOT NULL';

export const encryptionSteps: StepTable<EncryptionSteps> = {
  name: 'databaseEncryption',
  on: ({ node }) => ({
    encrypt: async ({ hints, role }) => success(await change(hints, (one, files) => requireTls(one, role, files))),
    async restore({ hints, texts }) {
      await change(hints, (_, files) => Object.entries(texts).map(([path, text]) => files.edit(path, () => text)));
      return success(undefined);
    },
    async test({ hints, role }) {
      const installation = unwrap(await findInstallation(hints));
      const { port } = readConfiguration(installation);
      const select = (value: string, condition: string): Promise<string[]> =>
        valuesOf(
          installation,
          `SELECT ${value} AS value FROM ${sessions} AND usename = ${sqlLiteral(role)} AND a.application_name = '${replicaSlot}' AND ${condition}`,
        );
      const isOffered = await doBothOfferTls(await select('host(client_addr)', 'true'), port, port);
      const isEncrypted = isOffered && (await select('pid', 'ssl')).length > 0;
      if (isOffered) await select('pg_terminate_backend(pid)', 'NOT ssl');
      return isEncrypted ? success(undefined) : failure('postgresql-tls-failed', { log: installation.logFile });
    },
    async checkClients({ hints, watchMs }) {
      const installation = unwrap(await findInstallation(hints));
      const { hbaFile } = readConfiguration(installation);
      const lines = readFile(installation.user, hbaFile)?.text.split('\n') ?? [];
      const rules = readRules(installation.user, hbaFile);
      const sql = `SELECT DISTINCT usename, datname, host(client_addr), ssl FROM ${sessions} AND datname IS NOT NULL AND (rolsuper OR NOT ssl)`;
      const sample = async () => unwrap(await queryOnce(installation, sql, { timeoutMs: 30_000 }));
      const rows = [...(await sample())];
      // PHP and many pools are connected only while they work.
      for (const end = performance.now() + watchMs; performance.now() < end; await delay(50))
        rows.push(...(await sample()));
      const clients = rows.flatMap((row) => {
        const [role, database, address, hasTls] = [row['usename']!, row['datname']!, row['host']!, row['ssl'] === 't'];
        return decidingRules(rules, { role, database, address, hasTls }).some(({ line }) =>
          clientRule.test(lines[line] ?? ''),
        )
          ? `${role} from ${address} (${hasTls ? 'a superuser' : 'no TLS'})`
          : [];
      });
      return clients.length === 0
        ? success(undefined)
        : failure('postgresql-plain-clients', { node, clients: listOf([...new Set(clients)]), file: hbaFile });
    },
    async restrictClients({ hints }) {
      const names = await valuesOf(unwrap(await findInstallation(hints)), superusersSql);
      await change(hints, (one, files) =>
        files.edit(readConfiguration(one).hbaFile, (text) => withSuperusers(withClientTls(text, one.user.name), names)),
      );
      return success(undefined);
    },
  }),
};
