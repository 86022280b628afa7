/** Queries the peer's server. It uses psql, so that authentication and TLS work exactly as they do for replication. */

import { statSync } from 'node:fs';
import { jsonParser } from '../../core/base/json.ts';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { authenticationHint } from '../access/authentication.ts';
import { limitSettings } from '../server/control-data.ts';
import type { Tablespace } from '../server/layout.ts';
import { formatLsn, parseLsn } from '../server/lsn.ts';
import { ServerError } from '../server/outcome.ts';
import { lastLines, type ProgramResult, runProgram } from '../server/programs.ts';
import { checkpointMs } from '../server/server.ts';
import { replicaSlot, rewindSlot } from '../server/slots.ts';
import { type History, parseHistory } from '../server/timelines.ts';
import type { ControlData, Lsn, ServerOptions, Upstream } from '../server/types.ts';
import { readBytes, removeFile, replaceFile } from '../server/user-files.ts';
import { senders, slots } from '../server/views.ts';
import { type ConnectionParameters, connectionParameters, conninfo } from './conninfo.ts';

export interface PrimaryFacts {
  readonly systemIdentifier: string;
  readonly version: number;
  readonly historyText: string;
  readonly history: History;
  readonly limits: ControlData['limits'];
}

export interface WalRange {
  readonly file: string;
  readonly offset: number;
  readonly length: number;
}

const queryMs = 30_000;
/** Enough for a WAL segment of 128 MB in base64. */
const downloadMaxBytes = 200_000_000;
/** The server's own message may be translated, but two spaces always follow its severity. */
const refusalByServer = /(failed|error): [^:\n]+: {2}/;

const parseTablespaces = jsonParser({
  type: 'array',
  items: {
    type: 'object',
    properties: { oid: { type: 'string' }, location: { type: 'string' } },
    required: ['oid', 'location'],
  },
});

const factsSql = `
  SELECT system_identifier, current_setting('server_version_num'), timeline, pg_current_wal_lsn(),
    encode(pg_read_binary_file('pg_wal/' || timeline || '.history', 0, 400000, true), 'hex'),
    ${limitSettings.map(({ name }) => `current_setting('${name}')`).join(', ')}
  FROM pg_control_system(), left(pg_walfile_name(pg_current_wal_lsn()), 8) timeline`;

const renewSlotSql = `
  SELECT pg_drop_replication_slot(slot_name) FROM ${slots} WHERE slot_name = '${replicaSlot}' AND wal_status = 'lost';
  SELECT pg_create_physical_replication_slot('${replicaSlot}', true)
    WHERE NOT EXISTS (SELECT FROM ${slots} WHERE slot_name = '${replicaSlot}')`;

/** The sender of a replica that lost power holds the slot until wal_sender_timeout. */
const endStaleSenderSql = `
  SELECT pg_terminate_backend(pid) FROM ${slots} JOIN ${senders} ON pid = active_pid
  WHERE slot_name = '${replicaSlot}' AND usename = current_user`;

/** The methods throw `primary-unavailable` if a query fails. */
export class Primary {
  readonly #options: ServerOptions;
  readonly #signal: AbortSignal;
  readonly #parameters: ConnectionParameters;
  #hosts: readonly string[];
  #isFull = false;

  constructor(options: ServerOptions, upstream: Upstream, signal: AbortSignal) {
    // With an empty host, libpq would connect to the local server.
    if (upstream.hosts.length === 0)
      throw new ServerError('bad-configuration', 'No address of the peer is known. Set the parameter hosts.');
    this.#options = options;
    this.#signal = signal;
    this.#hosts = upstream.hosts;
    this.#parameters = connectionParameters(options, upstream);
  }

  conninfo(client: 'replica' | 'tool'): string {
    return conninfo(this.#options, { host: this.#hosts.join(','), ...this.#parameters }, client);
  }

  async facts(): Promise<PrimaryFacts> {
    const [systemIdentifier = '', version, timeline = '', position, history = '', ...limits] = await this.ask(factsSql);
    const historyText = Buffer.from(history, 'hex').toString();
    return {
      systemIdentifier,
      version: Math.floor(Number(version) / 10_000),
      historyText,
      history: parseHistory(historyText, Number.parseInt(timeline, 16), parseLsn(position)),
      limits: Object.fromEntries(limitSettings.map(({ name }, index) => [name, Number(limits[index])])),
    };
  }

  /** Makes the replica's slot usable, and then returns the SHA-256 of each range, or '' if its file is gone. */
  reserveWal(ranges: readonly WalRange[]): Promise<string[]> {
    const digests = ranges.map(
      ({ file, offset, length }) =>
        `encode(sha256(pg_read_binary_file('pg_wal/${file}', ${offset}, ${length}, true)), 'hex')`,
    );
    return this.ask(`${endStaleSenderSql}; ${renewSlotSql}; SELECT ${digests.join(', ')}`);
  }

  /**
   * Before version 16, pg_rewind reads the primary's timeline from its last checkpoint. The checkpoint also removes the WAL before
   * `neededFrom`, which pg_rewind would otherwise copy.
   */
  async prepareRewind(neededFrom: Lsn): Promise<void> {
    const position = `'${formatLsn(neededFrom)}'`;
    const advance = `SELECT pg_replication_slot_advance(slot_name, ${position}) FROM ${slots}
      WHERE slot_name IN ('${replicaSlot}', '${rewindSlot}') AND NOT active AND restart_lsn < ${position} AND wal_status <> 'lost'`;
    // Before version 15, only a superuser may run CHECKPOINT. A backup begins with one, and ends with its session.
    const checkpoint =
      this.#options.installation.version >= 15 ? 'CHECKPOINT' : "SELECT pg_start_backup('pairbeat', true, false)";
    await this.ask(`${advance}; ${checkpoint}`, checkpointMs);
  }

  async bytes(): Promise<number> {
    return Number(await this.ask('SELECT sum(pg_database_size(oid)) FROM pg_database', checkpointMs));
  }

  async tablespaces(): Promise<Tablespace[]> {
    const columns = await this.ask(`SELECT jsonb_agg(spaces) FROM (
      SELECT oid::text, pg_tablespace_location(oid) AS location FROM pg_tablespace) spaces WHERE location LIKE '/%'`);
    const parsed = parseTablespaces(columns.join('|') || '[]');
    if (!parsed.ok)
      throw new ServerError(
        'primary-unavailable',
        `The primary's tablespaces cannot be read: ${parsed.problem.reason}.`,
      );
    return parsed.value;
  }

  /** Copies a file of the primary's data directory. */
  async download(source: string, target: string): Promise<void> {
    await this.ask(`SELECT encode(pg_read_binary_file('${source}'), 'base64')`, checkpointMs, ['-o', target]);
    const { user } = this.#options.installation;
    const { size } = withRightsOf(user, () => statSync(target));
    const encoded = size <= downloadMaxBytes ? readBytes(user, target, 0, size) : undefined;
    removeFile(user, target);
    if (encoded === undefined)
      throw new ServerError('copy-failed', `The primary's ${source} is too large to be copied.`);
    replaceFile(user, target, Buffer.from(encoded.toString('latin1'), 'base64'), { mode: 0o600 });
  }

  /** Whether the primary accepts an ordinary session, which pg_rewind needs. */
  async hasFreeConnection(): Promise<boolean> {
    this.#isFull = false;
    await this.ask('SELECT');
    return !this.#isFull;
  }

  /** Returns the columns of the last row. */
  async ask(sql: string, timeoutMs = queryMs, options: readonly string[] = []): Promise<string[]> {
    const { installation, replicationUser } = this.#options;
    const role = installation.version >= 14 ? 'primary' : 'read-write';
    const run = (asSender: boolean): Promise<ProgramResult> => {
      const target = `${this.conninfo('tool')} target_session_attrs=${role}${asSender ? ' replication=database' : ''}`;
      const args = ['-XAtqw', ...options, '-d', target, '-c', '\\echo :HOST', '-c', sql];
      return runProgram(installation, 'psql', args, { signal: this.#signal, timeoutMs });
    };
    const wasFull = this.#isFull;
    let result = await run(wasFull);
    // A WAL sender also answers SQL, and does not count against max_connections.
    if (!result.isOk && !wasFull && refusalByServer.test(result.stderr)) {
      const asSender = await run(true);
      this.#isFull = asSender.isOk;
      if (asSender.isOk) result = asSender;
    }
    const { isOk, stdout, stderr } = result;
    this.#signal.throwIfAborted();
    if (!isOk) {
      const hint = /permission denied|must be superuser/.test(stderr)
        ? ` Grant ${replicationUser} the rights that a rejoin needs (docs/recipes/postgresql/rejoin.md).`
        : authenticationHint(stderr);
      throw new ServerError('primary-unavailable', `The primary cannot be queried: ${lastLines(stderr)}${hint}`);
    }
    const lines = stdout.replace(/\n$/, '').split('\n');
    // The WAL receiver ignores connect_timeout, so the address that works must come first.
    this.#hosts = this.#hosts.toSorted((left, right) => Number(right === lines[0]) - Number(left === lines[0]));
    return lines.at(-1)?.split('|') ?? [];
  }
}
