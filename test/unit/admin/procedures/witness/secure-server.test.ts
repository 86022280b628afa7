/** Only the pair can vote. The servers are real. Stand-ins for ssh and systemctl give the scripts a private /etc/default. */
import { once } from 'node:events';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type AddOptions, addWitness } from '../../../../../src/admin/procedures/witness/add.ts';
import { checkServer, secureQnetd } from '../../../../../src/admin/procedures/witness/secure-server.ts';
import { findOpening, watchOpening } from '../../../../../src/io/witness/opening.ts';
import { Connection } from '../../../../../src/io/witness/qnetd/connection.ts';
import { initMessage, memberOf } from '../../../../../src/io/witness/qnetd/member.ts';
import { mountNamespace } from '../../../../support/abilities.ts';
import { needs } from '../../../../support/needs.ts';
import { until } from '../../../../support/soon.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { etcdPrograms, startEtcd } from '../../../io/witness/etcd/etcd-server.ts';
import {
  type QnetdOptions,
  type QnetdServer,
  qnetdPrograms,
  startQnetd,
} from '../../../io/witness/qnetd/qnetd-server.ts';
import { startFakePair } from './fake-pair.ts';

// The servers of this file count as remote.
vi.mock('../../../../../src/core/config/syntax/witness-address.ts', async (original) => ({
  ...(await original<object>()),
  isLoopback: () => false,
}));
afterEach(() => void vi.unstubAllEnvs());

async function add(options: Pick<AddOptions, 'kind' | 'addresses'> & Partial<AddOptions>) {
  const [node1, node2] = await startFakePair();
  onTestFinished(async () => void (await Promise.all([node1.end(), node2.end()])));
  const result = await addWitness({ ...node1.options(), given: {}, localCommand: () => '', ...options });
  return result.ok ? 'added' : result.problem.code;
}

describe('etcd', () => {
  needs(...etcdPrograms);

  it('is refused over http before anything is sent', async () => {
    let connections = 0;
    const server = createServer((socket) => socket.destroy())
      .on('connection', () => connections++)
      .listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const addresses = [`http://127.0.0.1:${(server.address() as { port: number }).port}`];
    const code = await add({ kind: 'etcd', addresses, given: { user: Buffer.from('pair:secret\n') } });
    expect([code, connections]).toEqual(['witness-etcd-plain', 0]);
  });

  it.each([
    ['needs a password', false, true, 'added'],
    ['needs a client certificate', true, false, 'added'],
    ['ignores both', false, false, 'witness-etcd-open'],
  ])('over https that %s', async (_, needsCertificate, needsPassword, outcome) => {
    const etcd = await startEtcd({ isSecure: true, admitsWithoutCertificate: !needsCertificate });
    onTestFinished(() => etcd.close());
    if (!needsPassword) await etcd.call('auth/disable', {});
    const { addresses, credentialsDirectory } = etcd.configurationFor('any');
    const names = ['ca.pem', 'cert.pem', 'key.pem', 'user'];
    const given = Object.fromEntries(names.map((name) => [name, readFileSync(join(credentialsDirectory, name))]));
    expect(await add({ kind: 'etcd', addresses, given })).toBe(outcome);
  });
});

describe('qnetd', () => {
  needs(...qnetdPrograms, mountNamespace);
  const before = '# ours\nCOROSYNC_QNETD_OPTIONS="-4"\n';

  async function start(options: QnetdOptions) {
    const server = await startQnetd({ keepsSilentMembers: true, ...options });
    onTestFinished(() => server.close());
    const host = temporaryDirectory();
    for (const folder of ['bin', 'default', 'run/corosync-qnetd']) mkdirSync(join(host, folder), { recursive: true });
    symlinkSync(join(server.directory, 'socket'), join(host, 'run/corosync-qnetd/corosync-qnetd.sock'));
    const mounts = 'mount --bind default /etc/default && mount -n --bind run /run';
    const ssh = `for command; do :; done; cd ${host}; exec unshare --mount sh -c '${mounts} && exec sh -c "$1"' sh "$command"`;
    for (const [name, script] of Object.entries({ ssh, systemctl: `echo "$*" >>${host}/calls` }))
      writeFileSync(join(host, 'bin', name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    writeFileSync(join(host, 'default/corosync-qnetd'), before);
    vi.stubEnv('PATH', `${join(host, 'bin')}:${process.env['PATH']}`);
    const settings = () => readFileSync(join(host, 'default/corosync-qnetd'), 'utf8');
    return { server, witness: server.configurationFor('web'), settings };
  }

  /** Returns whether the server lets a cluster without a certificate join. */
  async function joins({ host, port }: QnetdServer, name: string, ca?: string): Promise<boolean> {
    const connection = new Connection('', connect(port, host));
    onTestFinished(() => void connection.end());
    connection.setReplyTimeout(60_000);
    await connection.greet(name);
    if (ca !== undefined) await connection.startTls({ ca } as never);
    const reply = await connection.request(initMessage(memberOf('', name, { self: 'a', peer: 'b' })));
    return reply.ok && reply.value.type === 'initReply' && reply.value.error === 0;
  }

  it.each([
    [{ tls: 'on' }, true],
    [{ tls: 'req', admitsWithoutCertificate: true }, true],
    [{ tls: 'req' }, false],
  ] as const)('with %j is found open exactly if it admits a client without a certificate', async (options, isOpen) => {
    const { server, witness } = await start(options);
    const ca = readFileSync(join(witness.credentialsDirectory, 'ca.pem'), 'utf8');
    expect((await joins(server, 'plain')) || (await joins(server, 'anonymous', ca))).toBe(isOpen);
    expect((await findOpening(witness, undefined))?.code).toBe(isOpen ? 'qnetd-open' : undefined);
  });

  it('stays as it is without consent, without a login, and if another cluster would be locked out', async () => {
    const { server, witness, settings } = await start({ tls: 'on' });
    const request = { kind: 'qnetd', addresses: witness.addresses, name: 'web' } as const;
    const maySecure = async () => true;
    expect(await add(request)).toBe('qnetd-open');
    expect(await add({ ...request, maySecure, given: { 'ca.pem': Buffer.from('own') } })).toBe('qnetd-open');
    await joins(server, 'web');
    expect(await checkServer(witness, { given: {} })).toEqual({ ok: true, value: true });
    await joins(server, 'mail');
    expect(await add({ ...request, maySecure })).toBe('qnetd-locks-out');
    expect(settings()).toBe(before);
  });

  it('keeps its other options, and gets its former file back if the new ones have no effect', async () => {
    const ignoring = await start({ tls: 'on' });
    expect(await secureQnetd(ignoring.witness)).toMatchObject({ problem: { code: 'qnetd-open' } });
    expect(ignoring.settings()).toBe(before);
    const { witness, settings } = await start({ tls: 'req' });
    expect(await secureQnetd(witness)).toMatchObject({ ok: true });
    expect(settings()).toBe(`${before}# Added by Pairbeat.\nCOROSYNC_QNETD_OPTIONS="-4 -s req -c on"\n`);
  });

  it('is reported as open in the answers to the daemon, which keep their vote', async () => {
    const withOpening = watchOpening((await start({ tls: 'on' })).witness, {});
    await until(() => 'isOpen' in withOpening({ ok: true, holder: 'self' }));
    expect(withOpening({ ok: true, holder: 'self' })).toEqual({ ok: true, holder: 'self', isOpen: true });
  });
});
