/** Real PostgreSQL servers on loopback, in temporary directories. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, chownSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { signal } from '../../../src/io/process/process-identity.ts';
import { findLocalUser } from '../../../src/io/system/users.ts';
import { rejoinOnce } from '../../../src/postgresql/rejoin/rejoin.ts';
import type { RejoinMethod, RejoinRequest } from '../../../src/postgresql/rejoin/types.ts';
import { queryOnce } from '../../../src/postgresql/server/connection.ts';
import { findInstallation } from '../../../src/postgresql/server/installation.ts';
import { unwrap } from '../../../src/postgresql/server/outcome.ts';
import { serverProcesses } from '../../../src/postgresql/server/processes.ts';
import { runProgram } from '../../../src/postgresql/server/programs.ts';
import { accessRules, ensureReplicationRole } from '../../../src/postgresql/server/replication-role.ts';
import { LocalServer } from '../../../src/postgresql/server/server.ts';
import type { Outcome, ServerOptions } from '../../../src/postgresql/server/types.ts';
import { soon } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

export const versions = [13, 14, 15, 16, 17, 18];
export const password = `pl:an\\ted 'secret`;
export const never: AbortSignal = new AbortController().signal;
export const patienceMs = 60_000;

/** A Debian release has only one version, so the others come from conda-forge. */
function programsOf(version: number): string {
  const debian = `/usr/lib/postgresql/${version}/bin`;
  if (existsSync(join(debian, 'postgres'))) return debian;
  const prefix = `/var/cache/pairbeat-test-postgresql-${version}`;
  if (!existsSync(join(prefix, 'bin/postgres')))
    execFileSync('micromamba', ['create', '-y', '-c', 'conda-forge', `postgresql=${version}`, '-p', prefix]);
  return join(prefix, 'bin');
}

async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}

export function ownDirectory(path: string): string {
  const { uid, gid } = findLocalUser('nobody')!;
  mkdirSync(path, { recursive: true, mode: 0o700 });
  chownSync(path, uid, gid);
  return path;
}

export interface NodeOptions extends Partial<Pick<ServerOptions, 'maxRetainedWalMb' | 'passfile'>> {
  /** Keeps the configuration in the data directory, as RHEL does. */
  readonly isSelfContained?: boolean;
  /** Makes the data directory a mount point of this size. */
  readonly diskMb?: number;
  readonly initdb?: readonly string[];
}

export class Node extends LocalServer {
  home = '';
  port = 0;

  static async create(version: number, options: NodeOptions = {}): Promise<Node> {
    const home = ownDirectory(temporaryDirectory());
    const pgdata = ownDirectory(join(home, 'data'));
    if (options.diskMb)
      execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${options.diskMb}m,uid=nobody`, 'none', pgdata]);
    const config = join(options.isSelfContained ? pgdata : home, 'postgresql.conf');
    if (!options.isSelfContained) writeFileSync(config, '');
    const hints = { pgdata, config, bindir: programsOf(version), systemUser: 'nobody' };
    const node = new Node({
      installation: unwrap(await findInstallation(hints)),
      stateDirectory: temporaryDirectory(),
      replicationUser: 'replicator',
      ...(options.passfile ? { passfile: options.passfile } : { replicationPassword: password }),
      maxRetainedWalMb: options.maxRetainedWalMb ?? 4096,
      replicaTimeoutMs: 600_000,
      log: (_, message) => appendFileSync(join(home, 'messages'), `${message}\n`),
    });
    Object.assign(node, { home, port: await freePort() });
    if (!options.isSelfContained) node.#configure();
    onTestFinished(async ({ task }) => {
      await node.stop({ fastMs: 0 });
      if (task.result?.state === 'fail') console.log(node.logs().slice(-2500));
      if (options.diskMb) execFileSync('umount', ['-l', pgdata]);
    });
    return node;
  }

  #configure(): void {
    const { config, user } = this.installation;
    const hba = join(this.home, 'pg_hba.conf');
    writeFileSync(hba, ['local all all peer', ...accessRules('replicator', ['127.0.0.1'])].join('\n'));
    const lines = [
      `port = ${this.port}`,
      "listen_addresses = '127.0.0.1'",
      `unix_socket_directories = '${this.home}/run'`,
      `hba_file = '${hba}'`,
      'dynamic_shared_memory_type = mmap',
      // Any step that waits for this interval exceeds the test's timeout.
      'wal_retrieve_retry_interval = 1h',
    ];
    writeFileSync(config, `${lines.join('\n')}\n`);
    chownSync(config, user.uid, user.gid);
  }

  async initialize(args: readonly string[] = ['--wal-segsize=1']): Promise<void> {
    const result = await runProgram(this.installation, 'initdb', ['-N', '-D', this.installation.pgdata, ...args]);
    expect(result).toMatchObject({ isOk: true });
    this.#configure();
  }

  async becomePrimary(synchronous = false): Promise<void> {
    unwrap(await this.startStandby(never));
    unwrap(await this.promote({ synchronous }, never));
  }

  request(primary: Node, changes: Partial<RejoinRequest> = {}): RejoinRequest {
    const upstream = { hosts: ['127.0.0.1'], port: primary.port };
    return { upstream, signal: never, onProgress: () => {}, beforeChange: () => true, ...changes };
  }

  tryJoin(primary: Node, changes: Partial<RejoinRequest> = {}): Promise<Outcome<RejoinMethod>> {
    return rejoinOnce(this, this.request(primary, changes));
  }

  /** Rejoins, and checks that this node then has exactly the primary's rows, including a new one. */
  async join(primary: Node, changes: Partial<RejoinRequest> = {}): Promise<RejoinMethod> {
    const method = unwrap(await this.tryJoin(primary, changes));
    await primary.write('joined');
    await primary.observe(patienceMs);
    const rows = await primary.rows();
    await soon(async () => expect(await this.rows()).toBe(rows));
    return method;
  }

  /** Returns the first value of the result. */
  async sql(text: string): Promise<string> {
    const [row = {}] = unwrap(await queryOnce(this.installation, text, { timeoutMs: patienceMs }));
    return Object.values(row)[0] ?? '';
  }

  write(note: string): Promise<string> {
    return this.sql(`INSERT INTO public.notes VALUES ('${note}')`);
  }

  rows(): Promise<string> {
    return this.sql("SELECT string_agg(note, ' ' ORDER BY note) FROM public.notes");
  }

  async writeSegments(count: number): Promise<void> {
    for (let index = 0; index < count; index++) await this.sql('SELECT pg_switch_wal(); CHECKPOINT');
  }

  signalAll(name: NodeJS.Signals): void {
    for (const pid of serverProcesses(this.installation)) signal(pid, name);
  }

  async crash(): Promise<void> {
    await soon(() => {
      this.signalAll('SIGKILL');
      expect(serverProcesses(this.installation)).toEqual([]);
    });
  }

  async shutDown(): Promise<void> {
    unwrap(await this.stop({ fastMs: patienceMs }));
  }

  kept(kind: 'old-data' | 'diverged-wal'): string[] {
    const parent = join(this.installation.workDirectory, kind);
    return existsSync(parent) ? readdirSync(parent).map((name) => join(parent, name)) : [];
  }

  logs(): string {
    const files = [this.installation.logFile, join(this.home, 'messages')].filter((file) => existsSync(file));
    return files.map((file) => readFileSync(file, 'utf8')).join('');
  }
}

export async function createPrimary(version: number, options: NodeOptions = {}): Promise<Node> {
  const node = await Node.create(version, options);
  await node.initialize(options.initdb);
  await node.becomePrimary();
  unwrap(await ensureReplicationRole(node.installation, 'replicator', password));
  await node.sql('CREATE TABLE public.notes (note text)');
  return node;
}

/** `options` apply to the first node, which is the primary. */
export async function createPair(version: number, options: NodeOptions = {}): Promise<[Node, Node]> {
  const [first, second] = [await createPrimary(version, options), await Node.create(version)];
  expect(await second.join(first)).toBe('copy');
  return [first, second];
}

/** Crashes the primary after a write that only it has, and promotes the replica. */
export async function diverge(primary: Node, replica: Node, meanwhile?: () => Promise<unknown>): Promise<void> {
  await replica.shutDown();
  await primary.write('only-on-old-primary');
  await meanwhile?.();
  await primary.crash();
  await replica.becomePrimary();
}
