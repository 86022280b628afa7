/** Tests what is particular to the etcd back end, against real etcd: its writes, its record, and failing members. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { WitnessConfiguration } from '../../../../../src/core/config/runtime/witness.ts';
import { forgetEtcd, inspectEtcd } from '../../../../../src/io/witness/etcd/administration.ts';
import { openEtcd } from '../../../../../src/io/witness/etcd/etcd-witness.ts';
import type { Witness } from '../../../../../src/ports/witness.ts';
import { needs } from '../../../../support/needs.ts';
import { soon } from '../../../../support/soon.ts';
import { holderAfter } from '../conformance.ts';
import { base64, type EtcdServer, etcdPrograms, startEtcd } from './etcd-server.ts';

const longMs = 60_000;
const alphaNode = { self: 'alpha', peer: 'beta' };

function open(configuration: WitnessConfiguration, self = 'alpha', peer = 'beta'): Witness {
  const witness = openEtcd(configuration, { self, peer });
  onTestFinished(witness.close);
  return witness;
}

describe('the etcd back end', () => {
  needs(...etcdPrograms);
  let etcd: EtcdServer;
  let pairs = 0;
  const newPair = (): WitnessConfiguration => etcd.configurationFor(`pair${++pairs}`);
  beforeAll(async () => {
    etcd = await startEtcd();
  });
  afterAll(() => etcd.close());

  /** Stands between a client and etcd. It lists the requests, and can hold one back as a slow network would. */
  async function startProxy(configuration: WitnessConfiguration) {
    const paths: string[] = [];
    let connections = 0;
    let hold: ((deliver: () => Promise<unknown>) => void) | undefined;
    const server = createServer(async (request, response) => {
      const path = request.url?.slice('/v3/'.length) ?? '';
      const body = JSON.parse(await text(request));
      paths.push(path);
      if (hold === undefined || path !== 'kv/txn') return response.end(JSON.stringify(await etcd.call(path, body)));
      hold(() => etcd.call(path, body));
      hold = undefined;
      return response.writeHead(502).end();
    });
    await once(server.on('connection', () => connections++).listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    return {
      configuration: { ...configuration, addresses: [`http://127.0.0.1:${(server.address() as AddressInfo).port}`] },
      paths,
      connections: () => connections,
      /** Makes the write of this request fail for the client, and returns a function that delivers it after all. */
      async delay(witness: Witness, request: 'claim' | 'release' | 'seize'): Promise<() => Promise<unknown>> {
        const held = new Promise<() => Promise<unknown>>((resolve) => {
          hold = resolve;
        });
        expect((await witness.ask(request, longMs)).ok).toBe(false);
        return held;
      },
    };
  }

  it('claims in one round trip on an open connection, and only reads to confirm and to poll', async () => {
    const proxy = await startProxy(newPair());
    const alpha = open(proxy.configuration);
    await soon(() => expect(proxy.paths).toEqual(['kv/range']));
    await alpha.ask('create', longMs);
    const connections = proxy.connections();
    proxy.paths.length = 0;
    for (const request of ['release', 'claim', 'claim', 'check', 'release'] as const) await alpha.ask(request, longMs);
    expect(proxy.paths).toEqual(['kv/range', 'kv/txn', 'kv/range', 'kv/range', 'kv/txn']);
    expect(proxy.connections()).toBe(connections);
  });

  it.each([
    ['claim', 'the same process'],
    ['claim', 'a new process'],
    ['check', 'a new process'],
    ['seize', 'the same process'],
  ] as const)(
    'keeps the vote that a %s of %s confirms, when an earlier release arrives late',
    async (request, asker) => {
      const pair = newPair();
      const proxy = await startProxy(pair);
      const alpha = open(proxy.configuration);
      await holderAfter(alpha, 'seize');
      const deliver = await proxy.delay(alpha, 'release');
      expect(await holderAfter(asker === 'a new process' ? open(pair) : alpha, request)).toBe('self');
      await deliver();
      expect(await holderAfter(open(pair, 'beta', 'alpha'), 'claim')).toBe('peer');
    },
  );

  it.each([
    ['claim', 'create', 'nobody'],
    ['seize', 'seize', 'self'],
  ] as const)('does not get the vote by a %s that arrives after the next release', async (request, first, after) => {
    const pair = newPair();
    const proxy = await startProxy(pair);
    const [alpha, beta] = [open(proxy.configuration), open(pair, 'beta', 'alpha')];
    await holderAfter(beta, first);
    await holderAfter(alpha, 'release');
    const deliver = await proxy.delay(alpha, request);
    await holderAfter(alpha, 'release');
    await deliver();
    expect(await holderAfter(beta, 'check')).toBe(after);
  });

  it("does not take the peer's vote when etcd has lost its data and uses a revision again", async () => {
    const pair = newPair();
    const [alpha, beta] = [open(pair), open(pair, 'beta', 'alpha')];
    await etcd.wipe();
    await holderAfter(alpha, 'create');
    await etcd.wipe();
    await holderAfter(beta, 'seize');
    expect(await holderAfter(alpha, 'claim')).toBe('peer');
  });

  it('gives the record a new ID although the peer has written since the last poll', async () => {
    const pair = newPair();
    const alpha = open(pair);
    const created = await alpha.ask('create', longMs);
    const id = created.ok ? created.source?.id : undefined;
    await holderAfter(open(pair, 'beta', 'alpha'), 'release');
    expect(await alpha.ask('release', longMs, id)).toMatchObject({ source: { formerId: id } });
  });

  it('follows the replacement of a node, which gets no vote before it has been with the other', async () => {
    const pair = newPair();
    await holderAfter(open(pair), 'create');
    const gamma = open(pair, 'gamma', 'alpha');
    expect(await holderAfter(gamma, 'claim')).toBe('unrecorded');
    await holderAfter(open(pair, 'beta', 'alpha'), 'claim');
    expect(await holderAfter(open(pair, 'alpha', 'gamma'), 'claim')).toBe('peer');
    expect(await holderAfter(gamma, 'release')).toBe('nobody');
    expect(await holderAfter(gamma, 'claim')).toBe('self');
  });

  it("leaves another pair's record alone, and names that pair", async () => {
    const pair = newPair();
    await holderAfter(open(pair, 'left', 'right'), 'seize');
    const taken = { problem: { code: 'witness-name-taken', fields: { nodes: 'left and right' } } };
    for (const request of ['check', 'claim', 'release', 'seize'] as const)
      expect(await open(pair).ask(request, longMs)).toMatchObject(taken);
    expect(await forgetEtcd(pair, alphaNode, longMs)).toMatchObject(taken);
    expect(await inspectEtcd(pair, alphaNode, longMs)).toMatchObject({
      value: { record: { nodes: ['left', 'right'], holder: 'left', isOurs: false } },
    });
  });

  it('leaves a value alone that it did not write', async () => {
    const pair = newPair();
    await etcd.call('kv/put', { key: base64(`/pairbeat/${pair.name}`), value: base64('hello') });
    const invalid = { problem: { code: 'witness-record-invalid' } };
    expect(await open(pair).ask('release', longMs)).toMatchObject(invalid);
    expect(await forgetEtcd(pair, alphaNode, longMs)).toMatchObject(invalid);
    expect(await inspectEtcd(pair, alphaNode, longMs)).toMatchObject(invalid);
  });

  it('inspects without creating a record, and forgets its own', async () => {
    const pair = newPair();
    const unused = { ok: true, value: { key: `/pairbeat/${pair.name}`, failedMembers: [] } };
    expect(await inspectEtcd(pair, alphaNode, longMs)).toEqual(unused);
    const alpha = open(pair);
    expect(await holderAfter(alpha, 'check')).toBe('unrecorded');
    await holderAfter(alpha, 'create');
    expect(await inspectEtcd(pair, alphaNode, longMs)).toMatchObject({ value: { record: { isOurs: true } } });
    for (let round = 0; round < 2; round++) expect((await forgetEtcd(pair, alphaNode, longMs)).ok).toBe(true);
    expect(await holderAfter(alpha, 'claim')).toBe('unrecorded');
  });

  describe('with three members', () => {
    let cluster: EtcdServer;
    beforeAll(async () => {
      cluster = await startEtcd({ members: 3 });
    });
    afterAll(() => cluster.close());

    it('notices addresses of different clusters', async () => {
      const pair = newPair();
      const addresses = [...pair.addresses, ...cluster.configurationFor('mixed').addresses];
      expect(await inspectEtcd({ ...pair, addresses }, alphaNode, longMs)).toMatchObject({
        problem: { code: 'witness-different-clusters' },
      });
    });

    it.each(['freeze', 'stop'] as const)(
      'claims within a short timeout after a %s of its first member',
      async (how) => {
        const leader = await cluster.leader();
        const members = [...cluster.members.filter((member) => member !== leader), leader];
        const pair = { ...cluster.configurationFor(how), addresses: members.map(({ address }) => address) };
        await holderAfter(open(pair), 'create');
        await members[0]?.[how]();
        onTestFinished(() => {
          cluster.thaw();
          return cluster.start();
        });
        // Each attempt is by a new client, which begins with the failed member.
        await soon(async () =>
          expect(await open(pair).ask('claim', 250)).toEqual({
            ok: true,
            holder: 'self',
            source: expect.objectContaining({ id: expect.any(String) }),
          }),
        );
        await soon(async () =>
          expect(await inspectEtcd(pair, alphaNode, 500)).toMatchObject({
            value: { failedMembers: [{ fields: { address: pair.addresses[0] } }] },
          }),
        );
      },
    );

    it('confirms no vote through a member that has lost its quorum, and says so', async () => {
      const alpha = open(cluster.configurationFor('minority'));
      await holderAfter(alpha, 'seize');
      await Promise.all(cluster.members.slice(0, 2).map((member) => member.stop()));
      expect((await alpha.ask('claim', 250)).ok).toBe(false);
      await soon(async () =>
        expect(await alpha.ask('claim', 250)).toMatchObject({ problem: { code: 'witness-no-quorum' } }),
      );
    });
  });
});
