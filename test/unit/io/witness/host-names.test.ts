/** A witness that is configured by name stays usable while the name server is silent. The servers are real. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createDurableFiles } from '../../../../src/io/files/durable-file.ts';
import { endpointOf } from '../../../../src/io/witness/dial/endpoint.ts';
import { NameCache, type Resolve } from '../../../../src/io/witness/dial/name-cache.ts';
import { openWitness } from '../../../../src/io/witness/open-witness.ts';
import type { Witness } from '../../../../src/ports/witness.ts';
import { needs } from '../../../support/needs.ts';
import { soon } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { holderAfter } from './conformance.ts';
import { etcdPrograms, startEtcd } from './etcd/etcd-server.ts';
import { qnetdPrograms, startQnetd } from './qnetd/qnetd-server.ts';
import type { WitnessServer } from './witness-server.ts';

const silent: Resolve = () => new Promise(() => undefined);
const failing: Resolve = () => Promise.reject(new Error('EAI_AGAIN'));
let pairs = 0;

/** Returns a node whose witness is called `Arbiter.test`. At first the name server answers correctly. */
async function nodeOf(server: WitnessServer) {
  const configuration = await server.configurationFor(`pair${++pairs}`);
  const [address = ''] = configuration.addresses;
  const { host } = endpointOf(address);
  const directory = temporaryDirectory();
  const resolve = vi.fn<Resolve>(async () => [host]);
  const start = (): Witness => {
    const names = new NameCache(createDurableFiles(directory), resolve);
    const named = { ...configuration, addresses: [address.replace(host, 'Arbiter.test')] };
    const witness = openWitness(named, { self: 'alpha', peer: 'beta' }, { names });
    onTestFinished(witness.close);
    return witness;
  };
  return { host, resolve, start, file: join(directory, 'witness-addresses.json') };
}

describe.each([
  ['etcd', () => startEtcd({}), etcdPrograms],
  ['qnetd', () => startQnetd(), qnetdPrograms],
] as const)('%s under a host name', (_, startServer, programs) => {
  needs(...programs);
  let server: WitnessServer;
  beforeAll(async () => {
    server = await startServer();
  });
  afterAll(() => server.close());

  it('gives its vote over a new connection while the name server is silent', async () => {
    const { resolve, start } = await nodeOf(server);
    const witness = start();
    await holderAfter(witness, 'create');
    resolve.mockImplementation(silent);
    await server.stop();
    await server.start();
    expect(await holderAfter(witness, 'claim')).toBe('self');
  });

  it.each([
    ['is silent', silent],
    ['fails', failing],
  ])('gives its vote to a node that starts while the name server %s', async (_, fault) => {
    const { resolve, start, file } = await nodeOf(server);
    const earlier = start();
    await holderAfter(earlier, 'create');
    await soon(() => expect(existsSync(file)).toBe(true));
    earlier.close();
    resolve.mockImplementation(fault);
    expect(await holderAfter(start(), 'claim')).toBe('self');
  });

  it('is found at the second of its new addresses, even with a damaged file', async () => {
    const { host, resolve, start, file } = await nodeOf(server);
    writeFileSync(file, 'damaged');
    resolve.mockResolvedValue(['127.0.0.254']);
    const witness = start();
    expect(await witness.ask('check', 60_000)).toMatchObject({ ok: false });
    resolve.mockResolvedValue(['127.0.0.254', host]);
    expect(await holderAfter(witness, 'create')).toBe('nobody');
  });

  it('is not blamed for a name that has never been resolved, and lookups do not pile up', async () => {
    const { resolve, start } = await nodeOf(server);
    resolve.mockImplementation(silent);
    const witness = start();
    for (const request of ['check', 'claim', 'check'] as const)
      expect(await witness.ask(request, 100)).toMatchObject({ problem: { code: 'witness-unknown-host' } });
    expect(resolve).toHaveBeenCalledTimes(1);
  });
});

describe('etcd with TLS under a host name', () => {
  needs(...etcdPrograms);

  it('is not trusted with a certificate that names only the address behind it', async () => {
    const server = await startEtcd({ isSecure: true });
    onTestFinished(() => server.close());
    const witness = (await nodeOf(server)).start();
    await soon(async () =>
      expect(await witness.ask('check', 5000)).toMatchObject({ problem: { code: 'witness-certificate-untrusted' } }),
    );
  });
});
