/** Tests that each mistake in the set-up of a qnetd witness gives its own problem code, with a real server. */
import { once } from 'node:events';
import { copyFileSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { WitnessConfiguration } from '../../../../../src/core/config/runtime/witness.ts';
import {
  certificateExpiry,
  checkCredentials,
  parseCertificates,
  readCredentials,
} from '../../../../../src/io/witness/qnetd/credentials.ts';
import { openQnetd } from '../../../../../src/io/witness/qnetd/qnetd-witness.ts';
import type { Witness } from '../../../../../src/ports/witness.ts';
import { needs } from '../../../../support/needs.ts';
import { soon } from '../../../../support/soon.ts';
import { holderAfter } from '../conformance.ts';
import { holdTimeouts } from './held-timers.ts';
import { type QnetdOptions, type QnetdServer, qnetdPrograms, startQnetd } from './qnetd-server.ts';

const dayMs = 24 * 3600 * 1000;
const fileOf = ({ credentialsDirectory }: WitnessConfiguration, name: string): string =>
  join(credentialsDirectory, name);

function open(configuration: WitnessConfiguration, self = 'alpha', peer = 'beta'): Witness {
  const witness = openQnetd(configuration, { self, peer });
  onTestFinished(() => witness.close());
  return witness;
}

async function otherServer(options: QnetdOptions = {}): Promise<QnetdServer> {
  const server = await startQnetd(options);
  onTestFinished(() => server.close());
  return server;
}

/** Expects the code from a check and from a claim. A busy machine may cause a timeout first. */
async function expectProblem(witness: Witness, code: string): Promise<void> {
  for (const request of ['check', 'claim'] as const) {
    const answer = await soon(async () => {
      const next = await witness.ask(request, 60_000);
      expect(next).not.toMatchObject({ problem: { code: 'witness-timeout' } });
      return next;
    });
    expect(answer).toMatchObject({ problem: { code } });
  }
}

function expiryIn({ credentialsDirectory }: WitnessConfiguration): Date | undefined {
  const read = (name: string): Buffer => readFileSync(join(credentialsDirectory, name));
  return certificateExpiry(read('cert.pem'), read('ca.pem'));
}

describe('a qnetd witness', () => {
  needs(...qnetdPrograms);
  let server: QnetdServer;
  beforeAll(async () => {
    server = await startQnetd({ keepsSilentMembers: true });
  });
  afterAll(() => server.close());

  it('reports a server that has stopped since the last check', async () => {
    const stopping = await otherServer();
    const witness = open(stopping.configurationFor('pair'));
    await holderAfter(witness, 'check');
    await stopping.stop();
    await expectProblem(witness, 'witness-refused');
  });

  it('reports a server that has frozen since the last check', async () => {
    const witness = open(server.configurationFor('frozen'));
    await holderAfter(witness, 'check');
    await server.freeze();
    onTestFinished(() => server.thaw());
    expect(await witness.ask('check', 100)).toMatchObject({ problem: { code: 'witness-timeout' } });
  });

  it.each<[string, QnetdOptions, string]>([
    ['has TLS off', { tls: 'off' }, 'qnetd-without-tls'],
    ['has an expired certificate', { isExpired: true }, 'qnetd-server-expired'],
    ["has a client's certificate", { commonName: 'pair' }, 'qnetd-server-untrusted'],
  ])('reports a server that %s', async (_title, options, code) => {
    await expectProblem(open((await otherServer(options)).configurationFor('pair')), code);
  });

  it('reports a server of another CA, and a certificate of another CA', async () => {
    const foreign = { ...(await otherServer()).configurationFor('pair'), addresses: [`${server.host}:${server.port}`] };
    const witness = open(foreign);
    await expectProblem(witness, 'qnetd-server-untrusted');
    copyFileSync(fileOf(server.configurationFor('pair'), 'ca.pem'), fileOf(foreign, 'ca.pem'));
    await expectProblem(witness, 'qnetd-certificate-refused');
  });

  it.each<[string, (socket: Socket) => void, string]>([
    ['speaks another protocol', (socket) => socket.write('SSH-2.0-OpenSSH_9.2\r\n'), 'qnetd-other-service'],
    ['echoes', (socket) => socket.pipe(socket), 'qnetd-other-service'],
    ['hangs up', (socket) => socket.resume().end(), 'qnetd-no-greeting'],
  ])('reports a service that %s', async (_title, serve, code) => {
    const other = createServer((socket) => serve(socket.on('error', () => undefined))).listen(0, '127.0.0.1');
    onTestFinished(() => void other.close());
    await once(other, 'listening');
    const addresses = [`127.0.0.1:${(other.address() as AddressInfo).port}`];
    await expectProblem(open({ ...server.configurationFor('pair'), addresses }), code);
  });

  it('reports a name that another cluster has connected, and leaves that cluster its vote', async () => {
    holdTimeouts();
    const configuration = server.configurationFor('shared');
    const other = open(configuration, 'gamma', 'delta');
    await holderAfter(other, 'claim');
    await expectProblem(open(configuration), 'qnetd-name-in-use');
    expect(await other.ask('claim', 60_000)).toMatchObject({ isUnbroken: true });
  });

  it('can be checked by a command while the daemon of the same node has the vote', async () => {
    holdTimeouts();
    const configuration = server.configurationFor('beside');
    const daemon = open(configuration);
    await holderAfter(daemon, 'claim');
    expect(await open(configuration).ask('check', 60_000)).toMatchObject({ ok: true });
    expect(await daemon.ask('claim', 60_000)).toMatchObject({ isUnbroken: true });
  });

  it('reports an expired certificate, and uses a renewed one without a restart', async () => {
    const configuration = server.configurationFor('old', { isExpired: true });
    const witness = open(configuration);
    await expectProblem(witness, 'qnetd-certificate-expired');
    expect(expiryIn(configuration)?.getTime()).toBeLessThan(Date.now());
    cpSync(server.configurationFor('old').credentialsDirectory, configuration.credentialsDirectory, {
      recursive: true,
    });
    expect(await holderAfter(witness, 'claim')).toBe('self');
  });

  it('reports a certificate that expires while the connection is open', async () => {
    const witness = open(server.configurationFor('ageing'));
    await holderAfter(witness, 'check');
    vi.setSystemTime(Date.now() + 400 * dayMs);
    onTestFinished(() => void vi.useRealTimers());
    expect(await witness.ask('check', 60_000)).toMatchObject({ problem: { code: 'qnetd-certificate-expired' } });
  });

  it('reports a certificate for another name, a wrong key, and damaged or missing files', async () => {
    const configuration = server.configurationFor('pair', { commonName: 'other' });
    const witness = open(configuration);
    await expectProblem(witness, 'qnetd-certificate-name');
    copyFileSync(fileOf(server.configurationFor('pair'), 'cert.pem'), fileOf(configuration, 'cert.pem'));
    await expectProblem(witness, 'qnetd-key-wrong');
    writeFileSync(fileOf(configuration, 'cert.pem'), '');
    await expectProblem(witness, 'qnetd-not-a-certificate');
    expect(expiryIn(configuration)).toBeUndefined();
    rmSync(fileOf(configuration, 'ca.pem'));
    await expectProblem(witness, 'qnetd-file-unreadable');
  });

  it.each<[string, (pem: string) => string | Buffer]>([
    ['DER', (pem) => Buffer.from(pem.replace(/-----.*-----/g, ''), 'base64')],
    ['indented text with CRLF', (pem) => `Certificate:\n${pem}`.replaceAll('\n', ' \r\n  ')],
    ['UTF-16', (pem) => Buffer.from(`\ufeff${pem}`, 'utf16le')],
  ])('accepts files that were saved as %s', (_title, save) => {
    const configuration = server.configurationFor('pair');
    const saved = (name: string) => save(readFileSync(fileOf(configuration, name), 'utf8'));
    const checked = checkCredentials({ ca: saved('ca.pem'), cert: saved('cert.pem'), key: saved('key.pem') }, 'pair');
    expect(checked).toEqual(readCredentials(configuration.credentialsDirectory, 'pair'));
    expect(checked.ok && parseCertificates(checked.value.cert)).toHaveLength(1);
  });
});
