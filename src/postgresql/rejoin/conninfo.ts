/** Builds the connection string with which the replica and the tools of a rejoin reach the primary. */
import { join } from 'node:path';
import { authenticationOf } from '../access/authentication.ts';
import { readConfiguration } from '../server/configuration.ts';
import { noIdleTimeout } from '../server/connection.ts';
import { ensureWorkDirectory } from '../server/root-directories.ts';
import { replicaSlot } from '../server/slots.ts';
import type { ServerOptions, Upstream } from '../server/types.ts';
import { replaceFile } from '../server/user-files.ts';

export type ConnectionParameters = Readonly<Record<string, string | number | undefined>>;

const toolTimeoutMs = 30_000;
const sessionSettings = [
  'tcp_keepalives_idle=5',
  'tcp_keepalives_interval=5',
  'statement_timeout=0',
  // The primary would compile pg_rewind's query for the list of files, which takes far longer than running it.
  'jit=off',
  'search_path=pg_catalog',
];

function passwordFile({ installation, passfile, replicationPassword }: ServerOptions): string | undefined {
  if (replicationPassword === undefined) return passfile;
  const file = join(installation.workDirectory, 'passfile');
  const line = `*:*:*:*:${replicationPassword.replace(/[:\\]/g, '\\$&')}\n`;
  replaceFile(installation.user, file, Buffer.from(line), { mode: 0o600 });
  return file;
}

export function connectionParameters(options: ServerOptions, upstream: Upstream): ConnectionParameters {
  ensureWorkDirectory(options);
  return {
    port: upstream.port ?? readConfiguration(options.installation).port,
    user: options.replicationUser,
    dbname: 'postgres',
    passfile: passwordFile(options),
    ...authenticationOf(options, upstream.hosts).parameters,
    connect_timeout: 3,
    // A rewind or copy survives a short network fault, but does not wait for ever for a dead primary.
    keepalives_idle: 5,
    keepalives_interval: 5,
    tcp_user_timeout: toolTimeoutMs,
  };
}

/** Only the WAL receiver gets the name whose confirmations count for synchronous commits. */
export function conninfo(server: ServerOptions, parameters: ConnectionParameters, client: 'replica' | 'tool'): string {
  const name = client === 'replica' ? replicaSlot : 'pairbeat_rejoin';
  // A server process that is told to exit blocks while it sends that error to a dead client, and keeps its slot.
  const deadClientMs = client === 'replica' ? 2 * server.replicaTimeoutMs : toolTimeoutMs;
  const settings = [
    `tcp_user_timeout=${deadClientMs}`,
    ...sessionSettings,
    ...noIdleTimeout(server.installation.version),
  ];
  const options = settings.map((setting) => `-c ${setting}`).join(' ');
  const quote = (text: string): string => (/^[\w./:,-]+$/.test(text) ? text : `'${text.replace(/['\\]/g, '\\$&')}'`);
  return Object.entries({ ...parameters, application_name: name, options })
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key}=${quote(String(value))}`)
    .join(' ');
}
