/** Tests `pairbeat witness add` and `remove` with a real etcd (TLS and a password) and two fake daemons. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { type AddOptions, addWitness } from '../../../../../src/admin/procedures/witness/add.ts';
import { removeWitness } from '../../../../../src/admin/procedures/witness/remove.ts';
import { runPairbeat } from '../../../../../src/cli/pairbeat/pairbeat.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { credentialNames } from '../../../../../src/core/config/runtime/witness.ts';
import { examineCredentials, witnessSecrets } from '../../../../../src/daemon/configuration/witness-credentials.ts';
import { takeLock } from '../../../../../src/io/files/command-lock.ts';
import { markEtcd } from '../../../../../src/io/witness/etcd/administration.ts';
import { openWitness } from '../../../../../src/io/witness/open-witness.ts';
import { needs } from '../../../../support/needs.ts';
import { run } from '../../../cli/run-command.ts';
import { base64, type EtcdServer, etcdPrograms, startEtcd } from '../../../io/witness/etcd/etcd-server.ts';
import { type FakeNode, startFakePair } from './fake-pair.ts';

describe('pairbeat witness', () => {
  needs(...etcdPrograms);
  let etcd: EtcdServer;
  let given: AddOptions['given'];
  let node1: FakeNode;
  let node2: FakeNode;

  beforeAll(async () => {
    etcd = await startEtcd({ isSecure: true });
    const folder = etcd.configurationFor('any').credentialsDirectory;
    given = Object.fromEntries(credentialNames.map((name) => [name, readFileSync(join(folder, name))]));
  });
  afterAll(() => etcd.close());
  beforeEach(async () => {
    [node1, node2] = await startFakePair();
  });
  afterEach(() => Promise.all([node1.end(), node2.end()]));

  const add = (options: Partial<AddOptions> = {}, node = node1) =>
    addWitness({
      ...node.options(),
      kind: 'etcd',
      addresses: etcd.members.map(({ address }) => address),
      given,
      localCommand: ({ name }) => `add ${name}`,
      ...options,
    });
  const allFiles = () => [node1.files(), node2.files()];

  /** Does what a daemon does once it is bound. */
  async function createRecord(name: string): Promise<void> {
    const witness = openWitness(etcd.configurationFor(name), { self: 'node1', peer: 'node2' });
    expect(await witness.ask('create', 60_000)).toMatchObject({ ok: true });
    witness.close();
  }
  const hasRecord = async (name: string): Promise<boolean> =>
    'kvs' in (await etcd.call<object>('kv/range', { key: base64(`/pairbeat/${name}`) }));

  it('gives both nodes the same witness and private credentials, and keeps their other lines', async () => {
    node2.write('pairbeat.conf', '# ours\r\nalert_timeout 30');
    expect(await add()).toMatchObject({
      ok: true,
      value: { status: { witness: { nodes: [{ bound: true }, { bound: true }] } } },
    });
    const name = node1.active?.witness?.name;
    expect(name).toMatch(/^node1-node2-[0-9a-f]{8}$/);
    const line = `witness etcd ${etcd.members[0]?.address} name=${name}`;
    expect(node1.files()['pairbeat.conf']).toBe(`644 ${line}\n`);
    expect(node2.files()['pairbeat.conf']).toBe(`600 # ours\r\nalert_timeout 30\r\n${line}\r\n`);
    expect(node2.files()['witness/user']).toBe('600 pair:pair secret\n');
    expect(node2.files()['witness/key.pem']).toMatch(/^600 -----BEGIN/);
    const folder = join(node2.haDir, 'witness');
    expect(witnessSecrets(folder)).toEqual(['pair secret']);
    expect(examineCredentials(folder)?.map(({ fault }) => fault)).toEqual(credentialNames.map(() => undefined));
  });

  it('changes nothing when it is repeated, on either node and without the credentials', async () => {
    await add({ name: 'repeated' });
    await createRecord('repeated');
    const before = allFiles();
    expect(await add({ given: {} }, node2)).toMatchObject({ ok: true });
    expect(allFiles()).toEqual(before);
  });

  describe('with separate etcd servers that have the same cluster ID', () => {
    let servers: EtcdServer[];
    let addresses: string[];
    beforeAll(async () => {
      servers = await Promise.all([0, 1, 2].map(() => startEtcd({ isStandalone: true })));
      addresses = servers.map(({ members }) => members[0]!.address);
    });
    afterAll(() => Promise.all(servers.map((server) => server.close())));

    it.each([false, true])('refuses their addresses, and changes nothing (--local: %s)', async (isLocal) => {
      const before = allFiles();
      expect(await add({ addresses, given: {}, isLocal })).toMatchObject({
        problem: { code: 'witness-different-clusters' },
      });
      expect(allFiles()).toEqual(before);
    });

    it('refuses an address that leads the peer to another of them', async () => {
      const before = allFiles();
      const ssh: AddOptions['ssh'] = (target, command, input) =>
        node1.options().ssh!(target, command, input?.replace(addresses[0]!, addresses[1]!));
      expect(await add({ addresses: [addresses[0]!], given: {}, ssh })).toMatchObject({
        problem: { code: 'witness-different-servers' },
      });
      expect(allFiles()).toEqual(before);
    });
  });

  it('accepts the three members of one cluster', async ({ onTestFinished }) => {
    const cluster = await startEtcd({ members: 3 });
    onTestFinished(cluster.close);
    expect(await add({ addresses: cluster.members.map(({ address }) => address), given: {} })).toMatchObject({
      ok: true,
    });
  });

  it('can leave its marker as a user who may write only the key of the pair', async () => {
    const mark = () => markEtcd(etcd.configurationFor('any'), '4711');
    expect([await mark(), await mark()]).toEqual([1, 0]);
  });

  const exitsWith = (code: number) => async () => success({ code, stdout: '', stderr: '', output: '' });
  const accidents: Record<string, () => Promise<Partial<AddOptions>> | Partial<AddOptions>> = {
    'witness-address-invalid': () => ({ addresses: ['192.0.2.999'] }),
    'witness-address-has-user': () => ({ addresses: ['https://pair:secret@127.0.0.1'] }),
    'witness-refused': () => ({ addresses: [etcd.members[0]!.address, etcd.members[0]!.address.replace(/\d+$/, '1')] }),
    'witness-address-loopback': () => {
      node1.device = 'eth0';
      return {};
    },
    'witness-wrong-password': () => ({ given: { ...given, user: Buffer.from('pair:wrong') } }),
    'witness-option-file': () => {
      const { cert, key } = etcd.authority.issue('/O=pairbeat', { days: -1 });
      return { given: { ...given, 'cert.pem': readFileSync(cert), 'key.pem': readFileSync(key) } };
    },
    'witness-name-taken': async () => {
      await createRecord('taken');
      return { name: 'taken' };
    },
    'witness-peer-down': () => {
      node1.peerStatus = 'dead';
      return {};
    },
    'witness-peer-too-old': () => ({ ssh: exitsWith(64) }),
    'witness-no-ssh': () => ({ ssh: async () => failure('ssh-failed', { host: 'node2', reason: 'refused' }) }),
    'witness-wrong-peer': () => ({ ssh: node2.options().ssh! }),
    'witness-watchdog-missing': () => ({ watchdog: join(node1.haDir, 'ha.cf') }),
    'witness-unapplied-edit': () => {
      node2.write('haresources', 'node1 127.0.9.8/8/lo\n');
      return {};
    },
    'witness-interrupted': () => ({ interrupted: AbortSignal.abort() }),
  };
  it.each(Object.entries(accidents))('fails with %s, and changes nothing', async (code, prepare) => {
    const options = await prepare();
    const before = allFiles();
    expect(await add(options)).toMatchObject({ ok: false, problem: { code } });
    expect(allFiles()).toEqual(before);
    expect([node1.active?.witness, node2.active?.witness]).toEqual([undefined, undefined]);
  });

  it('does not ask for a certificate of qnetd if nothing listens at its address', async () => {
    const addresses = [`${new URL(etcd.members[0]!.address).hostname}:1`];
    expect(await add({ kind: 'qnetd', addresses, given: {} })).toMatchObject({ problem: { code: 'witness-refused' } });
  });

  it('restores every byte on both nodes if the second daemon refuses the witness', async () => {
    node1.write('pairbeat.conf', Buffer.from('\ufeff# saved on Windows\r\n', 'utf16le'));
    node2.isOld = true;
    const before = allFiles();
    const problem = { code: 'witness-daemon-too-old', node: 'node2', rollback: 'complete' };
    expect(await add({ watchdog: '/dev/null' })).toMatchObject({ problem });
    expect(allFiles()).toEqual(before);
    expect(node1.active).not.toHaveProperty('witness');
    expect(node1.active).not.toHaveProperty('watchdog');
  });

  it('adds a watchdog with one restart of each daemon', async () => {
    for (let round = 0; round < 2; round++) expect(await add({ watchdog: '/dev/null' })).toMatchObject({ ok: true });
    for (const node of [node1, node2]) expect([node.active?.watchdog, node.restarts]).toEqual(['/dev/null', 1]);
  });

  it('lets one of two simultaneous commands win', async () => {
    const results = await Promise.all([add(), add({}, node2)]);
    expect(results.some(({ ok }) => ok)).toBe(true);
    expect(node1.active?.witness?.name).toBeDefined();
    expect(node1.active?.digest).toBe(node2.active?.digest);
  });

  it('works node by node without ssh, and the second node finds the name', async () => {
    const local = { isLocal: true, ssh: exitsWith(255) };
    expect(await add(local)).toEqual({ ok: true, value: { witness: expect.anything() } });
    expect(node2.active?.witness).toBeUndefined();
    expect(await add(local, node2)).toMatchObject({
      value: { status: { witness: { nodes: [{ bound: true }, { bound: true }] } } },
    });
    expect(await removeWitness({ ...node1.options(), ...local })).toMatchObject({ value: { remaining: 'node2' } });
    expect(await removeWitness({ ...node2.options(), ...local })).not.toHaveProperty('value.remaining');
    expect(node2.active?.witness).toBeUndefined();
  });

  it('takes the last protection of a volume only with a confirmation, and not beside another command', async () => {
    await add({ name: 'last' });
    node1.dataAgent = 'ocf:pairbeat:Volume';
    const before = allFiles();
    const remove = (...flags: string[]) =>
      run((terminal) =>
        runPairbeat(['witness', 'remove', '--local', '--run-dir', node1.runDir, ...flags], terminal, {} as never),
      );
    const refused = await remove();
    expect([refused.code, refused.error]).toEqual([107, expect.stringMatching(/hold\s+all\s+writes/)]);
    const unlock = await takeLock(node1.runDir);
    expect((await remove('--force', '--json').finally(unlock)).out).toContain('procedure-busy');
    expect(allFiles()).toEqual(before);
    expect((await remove('--force')).code).toBe(0);
    expect(node1.active?.witness).toBeUndefined();
  });

  it('asks before it takes the last protection of a database, but lets a script go on', async () => {
    await add({ name: 'database' });
    node1.dataAgent = 'ocf:pairbeat:PostgreSQL';
    const declined = await removeWitness({ ...node1.options(), accepts: async () => false });
    expect(declined).toMatchObject({ problem: { code: 'witness-protects-database' } });
    expect(node1.active?.witness).toBeDefined();
    const words = ['witness', 'remove', '--local', '--json', '--run-dir', node1.runDir];
    expect((await run((terminal) => runPairbeat(words, terminal, {} as never))).code).toBe(0);
  });

  it('deletes the record of a name that has been replaced', async () => {
    await add({ name: 'former' });
    await createRecord('former');
    expect(await add({ name: 'later' })).toMatchObject({ ok: true });
    expect(await hasRecord('former')).toBe(false);
  });

  it('removes the line, the credentials and the record, and can be repeated', async () => {
    for (const node of [node1, node2]) node.write('pairbeat.conf', '# ours\n');
    const before = allFiles();
    await add({ name: 'removed' });
    await createRecord('removed');
    expect(await removeWitness(node2.options())).toMatchObject({ value: { nodes: ['node2', 'node1'] } });
    expect(allFiles()).toEqual(before);
    expect(await hasRecord('removed')).toBe(false);
    expect(await removeWitness(node2.options())).toMatchObject({ value: { nodes: [] } });
  });
});
