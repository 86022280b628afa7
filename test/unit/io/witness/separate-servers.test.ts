/** Tests against real servers that a pair never takes votes from two of them, and that it follows a replaced one. */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { WitnessConfiguration } from '../../../../src/core/config/runtime/witness.ts';
import { needs } from '../../../support/needs.ts';
import { base64, type EtcdServer, etcdPrograms, startEtcd } from './etcd/etcd-server.ts';
import { type QnetdServer, qnetdPrograms, startQnetd } from './qnetd/qnetd-server.ts';
import { startRelay } from './qnetd/relay.ts';
import { ServedPair } from './served-pair.ts';

let pairs = 0;
const newName = (): string => `pair${++pairs}`;

function endpointOf(server: EtcdServer | QnetdServer): { host: string; port: number } {
  if ('port' in server) return server;
  const { hostname, port } = new URL(server.members[0]!.address);
  return { host: hostname, port: Number(port) };
}

/** Starts a pair whose nodes reach these servers through proxies, and returns a function that redirects node2. */
async function behindProxies<Server extends EtcdServer | QnetdServer>(ofNode1: Server, ofNode2: Server) {
  const configuration = ofNode1.configurationFor(newName());
  const relays = await Promise.all([startRelay(endpointOf(ofNode1)), startRelay(endpointOf(ofNode2))]);
  for (const relay of relays) onTestFinished(relay.close);
  const through = ({ address }: { address: string }): WitnessConfiguration => ({
    ...configuration,
    addresses: [configuration.kind === 'etcd' ? `http://${address}` : address],
  });
  const pair = new ServedPair(through(relays[0]), through(relays[1]));
  return { pair, leadNode2To: (server: Server) => relays[1].redirect(endpointOf(server)) };
}

describe('standalone etcd servers', () => {
  needs(...etcdPrograms);
  let first: EtcdServer;
  let second: EtcdServer;
  let third: EtcdServer;
  beforeAll(async () => {
    const start = () => startEtcd({ isStandalone: true });
    [first, second, third] = await Promise.all([start(), start(), start()]);
  });
  afterAll(() => Promise.all([first, second, third].map((server) => server.close())));

  const headerOf = async (server: EtcdServer) =>
    (await server.call<{ header: { cluster_id: string; revision: string } }>('kv/range', { key: base64('any') }))
      .header;

  it('have the same cluster ID', async () => {
    expect((await headerOf(first)).cluster_id).toBe((await headerOf(second)).cluster_id);
  });

  it('are reported, and give no second vote, if the witness line names all three', async () => {
    const addresses = [first, second, third].map(({ members }) => members[0]!.address);
    const line = { ...first.configurationFor(newName()), addresses };
    const pair = new ServedPair(line, { ...line, addresses: addresses.toReversed() });
    await pair.untilProblem('witness-different-clusters');
    expect(pair.protection('node1')).toMatch(/^CANNOT FAIL OVER/);
    await pair.pass(1000);
    expect(await pair.split()).toEqual(['node1']);
  });

  it('never make a pair PROTECTED whose nodes reach one each, until both reach the same', async () => {
    const { pair, leadNode2To } = await behindProxies(first, second);
    await pair.untilProblem('witness-different-servers');
    expect(await pair.split()).toEqual(['node1']);
    expect(pair.wasProtected).toBe(false);
    pair.network = () => true;
    leadNode2To(first);
    await pair.untilProtected();
    await pair.expectFailover();
  });

  it('give no vote from a former record that a node reaches again in a split', async () => {
    const { pair, leadNode2To } = await behindProxies(first, second);
    await pair.pass(6000);
    leadNode2To(first);
    await pair.untilProtected();
    leadNode2To(second);
    expect(await pair.split()).toEqual(['node1']);
    expect(pair.protection('node2')).toBe('CANNOT FAIL OVER protection-alone-foreign');
  });

  it('are told apart if one was restored from a snapshot of the other', async () => {
    const { pair, leadNode2To } = await behindProxies(first, first);
    await pair.untilProtected();
    await second.restoreFrom(first);
    leadNode2To(second);
    await pair.untilProblem('witness-different-servers');
    expect(await pair.split()).toEqual(['node1']);
  });

  it('protect the pair again without a command after a reinstallation, and after a restore', async () => {
    const { pair } = await behindProxies(first, first);
    await pair.untilProtected();
    await second.restoreFrom(first);
    await first.wipe();
    await pair.untilProtected();
    await first.restoreFrom(second);
    await pair.untilProtected();
    await pair.expectFailover();
  });

  it('leave the vote with its holder if an old snapshot is restored during a split', async () => {
    const { pair, leadNode2To } = await behindProxies(first, first);
    await pair.untilProtected();
    await second.restoreFrom(first);
    // The new connection gives the record a new ID, as an hour would.
    leadNode2To(first);
    await pair.untilProtected();
    await pair.split();
    await first.restoreFrom(second);
    expect(await pair.split()).toEqual(['node1']);
    expect(pair.protection('node2')).toBe('CANNOT FAIL OVER protection-alone-foreign');
  });

  it('get no new revisions from an idle pair', async () => {
    const { pair } = await behindProxies(third, third);
    await pair.untilProtected();
    await pair.pass(6000);
    const { revision } = await headerOf(third);
    await pair.pass(20_000);
    expect((await headerOf(third)).revision).toBe(revision);
  });
});

describe('two qnetd servers', () => {
  needs(...qnetdPrograms);
  let first: QnetdServer;
  let copy: QnetdServer;
  let other: QnetdServer;
  beforeAll(async () => {
    first = await startQnetd({ keepsSilentMembers: true });
    copy = await startQnetd({ keepsSilentMembers: true, copyOf: first });
    other = await startQnetd({ keepsSilentMembers: true });
  });
  afterAll(() => Promise.all([first, copy, other].map((server) => server.close())));

  it.each([
    [
      'different certificates',
      async () => new ServedPair(first.configurationFor('own'), other.configurationFor('own')),
    ],
    ['the same certificate', async () => (await behindProxies(first, copy)).pair],
  ])('with %s never make a pair PROTECTED whose nodes reach one each', async (_what, start) => {
    const pair = await start();
    await pair.untilProblem('witness-different-servers');
    await pair.pass(1000);
    expect(await pair.split()).toEqual(['node1']);
    expect(pair.wasProtected).toBe(false);
  });

  it('are reported when a node is led to the copy later, until it is led back', async () => {
    const { pair, leadNode2To } = await behindProxies(first, first);
    await pair.untilProtected();
    leadNode2To(copy);
    await pair.untilProblem('witness-different-servers');
    leadNode2To(first);
    await pair.untilProtected();
    await pair.expectFailover();
  });

  it('protect a pair whose name permits no trial vote', async () => {
    const line = first.configurationFor('2024');
    const pair = new ServedPair(line, line);
    await pair.untilProtected();
    await pair.expectFailover();
  });
});
