/** Starts a real etcd cluster on a loopback address, for tests and benchmarks. */
import { type ChildProcess, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { Agent } from 'node:http';
import { Agent as TlsAgent } from 'node:https';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { WitnessConfiguration } from '../../../../../src/core/config/runtime/witness.ts';
import { raiseStartPriority } from '../../../../../src/io/system/start-priority.ts';
import { httpPost } from '../../../../../src/io/witness/etcd/http-post.ts';
import { type Ability, openssl, program } from '../../../../support/abilities.ts';
import { until } from '../../../../support/soon.ts';
import type { WitnessServer } from '../witness-server.ts';
import { type Authority, createAuthority } from './certificates.ts';

export const etcdPrograms: readonly Ability[] = [
  program('etcd', 'etcd-server'),
  program('setpriv', 'util-linux'),
  openssl,
];

export interface EtcdOptions {
  /** The local address on which it listens, instead of a loopback address. */
  readonly host?: string;
  /** A host name for which its certificate is valid too. */
  readonly certifiedName?: string | undefined;
  /** Gives the server the highest nice priority, so that the load of the nodes does not reach it. */
  readonly hasPriority?: boolean;
  readonly members?: number;
  /** Advertises etcd's default peer URL, which gives every such server the same cluster ID and member ID. */
  readonly isStandalone?: boolean;
  /** TLS with client certificates, and a user who may use only the keys below /pairbeat/. */
  readonly isSecure?: boolean;
  readonly admitsWithoutCertificate?: boolean;
  /** Leaves etcd's own settings. Otherwise elections, password checks and writes are made fast. */
  readonly hasDefaults?: boolean;
}

export interface EtcdMember {
  readonly address: string;
  pid(): number;
  start(): void;
  stop(): Promise<void>;
  freeze(): Promise<void>;
  thaw(): void;
}

export interface EtcdServer extends WitnessServer {
  readonly members: readonly EtcdMember[];
  readonly directory: string;
  readonly authority: Authority;
  /** Each call makes a new folder of credentials, which a test may change. */
  configurationFor(name: string): WitnessConfiguration;
  /** Calls the gateway as the administrator, until it succeeds. */
  call<Response>(path: string, body: object, member?: EtcdMember): Promise<Response>;
  /** Restarts the server with a copy of the data of another, as from a snapshot of its disk. */
  restoreFrom(other: EtcdServer): Promise<void>;
  leader(): Promise<EtcdMember>;
}

const patienceMs = 120_000;
const fastFlags = ['--heartbeat-interval=50', '--election-timeout=500', '--bcrypt-cost=4', '--unsafe-no-fsync'];
export const base64 = (text: string): string => Buffer.from(text).toString('base64');

export async function startEtcd(options: EtcdOptions = {}): Promise<EtcdServer> {
  const { members: count = 1, isSecure = false, hasDefaults = false } = options;
  const directory = mkdtempSync(join(tmpdir(), 'pairbeat-etcd-'));
  // On an address of its own, no other program takes a port while the server is down.
  const ip = options.host ?? `127.${randomInt(1, 255)}.${randomInt(256)}.${randomInt(1, 255)}`;
  const ports = await freePorts(ip, 2 * count);
  const authority = createAuthority(directory);
  const own = authority.issue('/O=etcd', { ip, name: options.certifiedName });
  const client = authority.issue('/O=pairbeat');
  const tlsFlags = [`--cert-file=${own.cert}`, `--key-file=${own.key}`];
  if (!options.admitsWithoutCertificate) tlsFlags.push(`--trusted-ca-file=${authority.cert}`, '--client-cert-auth');
  const peerUrls = ports.slice(count).map((port) => `http://${ip}:${port}`);
  const advertised = options.isStandalone ? ['http://localhost:2380'] : peerUrls;
  const members = peerUrls.map((peerUrl, index) => {
    const address = `${isSecure ? 'https' : 'http'}://${ip}:${ports[index]}`;
    return memberProcess(address, options.hasPriority === true, [
      `--name=m${index}`,
      `--data-dir=${join(directory, 'data', String(index))}`,
      `--listen-client-urls=${address}`,
      `--advertise-client-urls=${address}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${advertised[index]}`,
      `--initial-cluster=${advertised.map((url, other) => `m${other}=${url}`).join(',')}`,
      ...(hasDefaults ? [] : fastFlags),
      ...(isSecure ? tlsFlags : []),
    ]);
  });
  const agent = isSecure
    ? new TlsAgent({ ca: readFileSync(authority.cert), cert: readFileSync(client.cert), key: readFileSync(client.key) })
    : new Agent();
  let hasUsers = false;

  const post = async <Response>(address: string, path: string, body: object, token?: string): Promise<Response> => {
    const deadlineMs = performance.now() + patienceMs;
    for (;;) {
      const response = await httpPost({ address, path: `/v3/${path}`, body, token, agent, deadlineMs });
      if (response.ok && response.value.status === 200) return JSON.parse(response.value.text);
      if (performance.now() > deadlineMs) throw new Error(`etcd ${path}: ${JSON.stringify(response)}`);
      await sleep(50);
    }
  };
  const call: EtcdServer['call'] = async (path, body, member = members[0]) => {
    const address = member?.address ?? '';
    const root = { name: 'root', password: 'root secret' };
    const login = hasUsers ? await post<{ token: string }>(address, 'auth/authenticate', root) : undefined;
    const response = await post<never>(address, path, body, login?.token);
    if (path === 'auth/enable' || path === 'auth/disable') hasUsers = path === 'auth/enable';
    return response;
  };
  const addUsers = async (): Promise<void> => {
    for (const name of ['root', 'pair']) {
      await call('auth/user/add', { name, password: `${name} secret` });
      await call('auth/role/add', { name });
      await call('auth/user/grant', { user: name, role: name });
    }
    await call('auth/user/add', { name: 'stranger', password: 'stranger secret' });
    const perm = { permType: 'READWRITE', key: base64('/pairbeat/'), range_end: base64('/pairbeat0') };
    await call('auth/role/grant', { name: 'pair', perm });
    await call('auth/enable', {});
  };
  const start = async (): Promise<void> => {
    for (const member of members) member.start();
    for (const member of members) await call('kv/range', { key: base64('ready') }, member);
    if (isSecure && !hasUsers) await addUsers();
  };
  const stop = async (): Promise<void> => void (await Promise.all(members.map((member) => member.stop())));

  await start();
  return {
    members,
    directory,
    authority,
    call,
    start,
    stop,
    configurationFor(name) {
      const credentialsDirectory = join(mkdtempSync(join(directory, 'node-')), 'witness');
      if (isSecure) {
        mkdirSync(credentialsDirectory);
        copyFileSync(authority.cert, join(credentialsDirectory, 'ca.pem'));
        copyFileSync(client.cert, join(credentialsDirectory, 'cert.pem'));
        copyFileSync(client.key, join(credentialsDirectory, 'key.pem'));
        writeFileSync(join(credentialsDirectory, 'user'), 'pair:pair secret\n');
      }
      return { kind: 'etcd', addresses: members.map(({ address }) => address), name, credentialsDirectory };
    },
    async leader() {
      for (;;)
        for (const member of members) {
          const status = await call<{ header: { member_id: string }; leader: string }>(
            'maintenance/status',
            {},
            member,
          );
          if (status.leader === status.header.member_id) return member;
        }
    },
    freeze: async () => void (await Promise.all(members.map((member) => member.freeze()))),
    thaw() {
      for (const member of members) member.thaw();
    },
    async wipe() {
      await stop();
      rmSync(join(directory, 'data'), { recursive: true });
      hasUsers = false;
      await start();
    },
    async restoreFrom(other) {
      await Promise.all([stop(), other.freeze()]);
      rmSync(join(directory, 'data'), { recursive: true });
      cpSync(join(other.directory, 'data'), join(directory, 'data'), { recursive: true });
      other.thaw();
      await start();
    },
    async close() {
      await stop();
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

function memberProcess(address: string, hasPriority: boolean, flags: readonly string[]): EtcdMember {
  let child: ChildProcess | undefined;
  return {
    address,
    pid: () => child?.pid ?? Number.NaN,
    start() {
      // The kernel ends the server if the test's process is killed.
      child ??= spawn('setpriv', ['--pdeathsig', 'KILL', 'etcd', ...flags], { stdio: 'ignore', detached: hasPriority });
      if (hasPriority && child.pid !== undefined) raiseStartPriority(child.pid);
    },
    async stop() {
      if (child?.kill('SIGKILL')) await once(child, 'exit');
      child = undefined;
    },
    async freeze() {
      child?.kill('SIGSTOP');
      const tasks = `/proc/${child?.pid}/task`;
      const isStopped = (task: string): boolean => /\) T /.test(readFileSync(`${tasks}/${task}/stat`, 'latin1'));
      await until(() => readdirSync(tasks).every(isStopped));
    },
    thaw: () => void child?.kill('SIGCONT'),
  };
}

async function freePorts(ip: string, count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, ip));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}
