/** Runs a real corosync-qnetd on loopback for a test, with TLS required and a CA of its own in a temporary folder. */
import assert from 'node:assert';
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { randomInt, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import type { WitnessConfiguration } from '../../../../../src/core/config/runtime/witness.ts';
import { raiseStartPriority } from '../../../../../src/io/system/start-priority.ts';
import { makeCertificateRequest } from '../../../../../src/io/witness/qnetd/certificate-request.ts';
import { type Ability, program } from '../../../../support/abilities.ts';
import { soon } from '../../../../support/soon.ts';
import type { WitnessServer } from '../witness-server.ts';

export const qnetdPrograms: readonly Ability[] = [program('corosync-qnetd'), program('certutil', 'libnss3-tools')];

export interface QnetdOptions {
  /** The local address on which it listens, instead of a loopback address. */
  readonly host?: string;
  /** Gives the server the highest nice priority, so that the load of the nodes does not reach it. */
  readonly hasPriority?: boolean;
  /** By default the server drops a member after 1.5 s of silence, which a stalled machine can cause. */
  readonly keepsSilentMembers?: boolean;
  readonly heartbeatMaxMs?: number;
  readonly tls?: 'req' | 'on' | 'off';
  readonly admitsWithoutCertificate?: boolean;
  readonly commonName?: string;
  readonly isExpired?: boolean;
  /** Runs with the certificate and the CA of that server, and accepts its clients. */
  readonly copyOf?: QnetdServer;
}

export interface QnetdServer extends WitnessServer {
  readonly host: string;
  readonly port: number;
  readonly directory: string;
  /** Returns the configuration of a pair with a new certificate. */
  configurationFor(name: string, certificate?: { commonName?: string; isExpired?: boolean }): WitnessConfiguration;
  /** Returns the output of `corosync-qnetd-tool -l` for one cluster. */
  clients(name: string): string;
  log(): string;
}

async function freePort(host: string): Promise<number> {
  const server = createServer().listen(0, host);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/** Valid for a year, or for one month that began three months ago. */
const validity = (isExpired = false): string[] => (isExpired ? ['-w', '-3', '-v', '1'] : ['-v', '12']);

export async function startQnetd(options: QnetdOptions = {}): Promise<QnetdServer> {
  const directory = mkdtempSync(join(tmpdir(), 'qnetd-'));
  const socket = join(directory, 'socket');
  let serial = 0;
  const certutil = (words: string[]): string =>
    execFileSync('certutil', [...words, '-d', directory], { encoding: 'utf8', stdio: 'pipe' });
  // A key takes seconds on a busy machine, and must not block the other lab tests of this process.
  const create = async (nickname: string, commonName: string, words: string[], input = ''): Promise<void> => {
    const subject = ['-n', nickname, '-s', `CN=${commonName}`, '-m', String(++serial)];
    await execa('certutil', ['-S', ...subject, '-z', join(directory, 'noise'), ...words, '-d', directory], { input });
  };
  writeFileSync(join(directory, 'noise'), directory.repeat(4));
  certutil(['-N', '--empty-password']);
  // The input answers the questions of -2: a CA, no limit on the path length, not critical.
  await create('QNet CA', 'QNet CA', ['-x', '-t', 'CT,,', '-2', '-w', '-6', '-v', '60'], 'y\n\nn\n');
  await create('QNetd Cert', options.commonName ?? 'Qnetd Server', [
    '-c',
    'QNet CA',
    '-t',
    ',,',
    ...validity(options.isExpired),
  ]);
  const ca = certutil(['-L', '-n', 'QNet CA', '-a']);

  // On an address of its own, no other program takes the port while the server is down.
  const host = options.host ?? `127.${randomInt(1, 255)}.${randomInt(256)}.${randomInt(1, 255)}`;
  const port = await freePort(host);
  let child: ChildProcess | undefined;
  let log = '';
  const server: QnetdServer = {
    host,
    port,
    directory,
    configurationFor(name, { commonName = name, isExpired = false } = {}) {
      const request = makeCertificateRequest(commonName);
      if (!request.ok) throw new Error(request.problem.code);
      const folder = join(directory, `client-${++serial}`);
      const file = (fileName: string): string => join(folder, fileName);
      mkdirSync(folder);
      writeFileSync(file('ca.pem'), ca);
      writeFileSync(file('key.pem'), request.value.key);
      writeFileSync(file('request'), request.value.request);
      certutil([
        '-C',
        '-c',
        'QNet CA',
        '-m',
        String(serial),
        '-i',
        file('request'),
        '-o',
        file('signed'),
        ...validity(isExpired),
      ]);
      writeFileSync(file('cert.pem'), new X509Certificate(readFileSync(file('signed'))).toString());
      return { kind: 'qnetd', addresses: [`${host}:${port}`], name, credentialsDirectory: folder };
    },
    clients: (name) => execFileSync('corosync-qnetd-tool', ['-p', socket, '-l', '-c', name], { encoding: 'utf8' }),
    log: () => log,
    async freeze() {
      child?.kill('SIGSTOP');
      await soon(() => assert.match(readFileSync(`/proc/${child?.pid}/stat`, 'utf8'), /\) T /));
    },
    thaw: () => void child?.kill('SIGCONT'),
    async stop() {
      if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
      child.kill('SIGKILL');
      await once(child, 'exit');
    },
    async start() {
      const settings = `nss_db_dir=${options.copyOf?.directory ?? directory},lock_file=${join(directory, 'lock')},local_socket_file=${socket}`;
      const words = ['-f', '-l', host, '-p', String(port), '-s', options.tls ?? 'req', '-S', settings];
      if (options.admitsWithoutCertificate) words.push('-c', 'off');
      if (options.heartbeatMaxMs) words.push('-S', `heartbeat_interval_max=${options.heartbeatMaxMs}`);
      if (options.keepsSilentMembers) words.push('-S', 'dpd_enabled=off');
      child = spawn('corosync-qnetd', words, { stdio: ['ignore', 'ignore', 'pipe'], detached: options.hasPriority });
      if (options.hasPriority && child.pid !== undefined) raiseStartPriority(child.pid);
      child.stderr?.on('data', (text) => {
        log += text;
      });
      await soon(async () => {
        const probe = connect(port, host);
        await once(probe, 'connect');
        probe.destroy();
      });
    },
    async wipe() {
      await server.stop();
      await server.start();
    },
    async close() {
      await server.stop();
      rmSync(directory, { recursive: true, force: true });
    },
  };
  await server.start();
  return server;
}
