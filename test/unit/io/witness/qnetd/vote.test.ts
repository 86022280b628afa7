/** Tests what is particular to qnetd's vote against a real server: it lasts only as long as a connection. */
import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it, type TestContext } from 'vitest';
import type { WitnessRequest } from '../../../../../src/core/lease/witness-request.ts';
import { openQnetd } from '../../../../../src/io/witness/qnetd/qnetd-witness.ts';
import type { Witness } from '../../../../../src/ports/witness.ts';
import { soon } from '../../../../support/soon.ts';
import { holderAfter } from '../conformance.ts';
import { type QnetdServer, skipsQnetd, startQnetd } from './qnetd-server.ts';
import { type Relay, startRelay } from './relay.ts';

const first = { ok: true, holder: 'self' };
const unbroken = { ...first, isUnbroken: true };
/** The server drops a member after 1.5 s of silence, which a busy machine can cause. */
const stallable = { retry: 3 };
let pairs = 0;

/** Opens both nodes of a new pair. Alpha, which is the tie-breaker, connects through a relay. */
async function openPair(
  server: QnetdServer,
  context: TestContext,
  delayMs = 0,
): Promise<{ name: string; alpha: Witness; beta: Witness; relay: Relay }> {
  const configuration = server.configurationFor(`pair${++pairs}`);
  const relay = await startRelay(server, delayMs);
  const alpha = openQnetd({ ...configuration, addresses: [relay.address] }, { self: 'alpha', peer: 'beta' });
  const beta = openQnetd(configuration, { self: 'beta', peer: 'alpha' });
  context.onTestFinished(() => {
    for (const part of [alpha, beta, relay]) part.close();
  });
  return { name: configuration.name, alpha, beta, relay };
}

const wins = (node: Witness): Promise<void> => soon(async () => expect(await holderAfter(node, 'claim')).toBe('self'));

describe.skipIf(skipsQnetd)("qnetd's vote", () => {
  let server: QnetdServer;
  beforeAll(async () => {
    server = await startQnetd();
  });
  afterAll(() => server.close());

  it.for(['alpha', 'beta'] as const)(
    'stays with %s while the other node comes and goes',
    stallable,
    async (winner, context) => {
      const pair = await openPair(server, context);
      const [holder, loser] = [pair[winner], winner === 'alpha' ? pair.beta : pair.alpha];
      expect(await holder.ask('claim', 60_000)).toEqual(first);
      for (const request of ['check', 'claim', 'seize', 'release', 'claim', 'check'] as const) {
        expect(await holderAfter(loser, request)).toBe(request === 'claim' || request === 'seize' ? 'peer' : 'nobody');
        expect(await holder.ask('claim', 60_000)).toEqual(unbroken);
      }
    },
  );

  it("makes no member of a node that only checks, and adds nothing to the server's log", stallable, async (context) => {
    const { name, alpha } = await openPair(server, context);
    await holderAfter(alpha, 'check');
    const log = server.log();
    for (let round = 0; round < 5; round++) await holderAfter(alpha, 'release');
    expect(server.clients(name)).toBe('');
    expect(server.log()).toBe(log);
  });

  it('is not unbroken after a release', async (context) => {
    const { alpha } = await openPair(server, context);
    await holderAfter(alpha, 'claim');
    void alpha.ask('release', 60_000);
    expect(await alpha.ask('claim', 60_000)).toEqual(first);
  });

  it.concurrent('lasts between claims that are 2.5 s apart', stallable, async (context) => {
    const { alpha, beta } = await openPair(server, context);
    await holderAfter(beta, 'claim');
    await holderAfter(alpha, 'claim');
    await sleep(2500);
    expect(await beta.ask('claim', 60_000)).toEqual(unbroken);
  });

  it.concurrent('passes to the peer when the holder stops claiming', async (context) => {
    const { alpha, beta } = await openPair(server, context);
    await holderAfter(alpha, 'claim');
    await wins(beta);
  });

  it.concurrent(
    'passes to the peer when the holder is frozen or cut off, and stays there',
    stallable,
    async (context) => {
      const { alpha, beta, relay } = await openPair(server, context);
      await holderAfter(alpha, 'claim');
      relay.silence();
      expect(await alpha.ask('claim', 100)).toMatchObject({ problem: { code: 'witness-timeout' } });
      await wins(beta);
      expect(await holderAfter(alpha, 'claim')).toBe('peer');
    },
  );

  it.concurrent('is not disturbed by a loser that freezes', stallable, async (context) => {
    const { name, alpha, beta, relay } = await openPair(server, context);
    await holderAfter(beta, 'claim');
    await holderAfter(alpha, 'claim');
    relay.silence();
    while (server.clients(name).match(/Node ID \d+:/g)?.length === 2) {
      expect(await beta.ask('claim', 60_000)).toEqual(unbroken);
      await sleep(200);
    }
    expect(await beta.ask('claim', 60_000)).toEqual(unbroken);
  });

  it.concurrent(
    'returns to a node whose old connection the server still has, but not unbroken',
    stallable,
    async (context) => {
      const { alpha, relay } = await openPair(server, context);
      await holderAfter(alpha, 'claim');
      relay.resetClients();
      expect(await alpha.ask('claim', 60_000)).toEqual(first);
      expect(server.log()).toContain('duplicate');
    },
  );

  it.concurrent('is reached over a link on which a handshake takes longer than a request may', async (context) => {
    const { alpha } = await openPair(server, context, 50);
    for (const request of ['check', 'release', 'claim'] as const)
      await soon(async () => expect(await alpha.ask(request, 300)).toMatchObject({ ok: true }));
  });

  it('stays with the holder when the server is killed and restarts during a split', stallable, async (context) => {
    const { alpha, beta } = await openPair(server, context);
    await holderAfter(beta, 'claim');
    await holderAfter(alpha, 'claim');
    await server.wipe();
    expect(await holderAfter(alpha, 'claim')).toBe('peer');
    expect(await beta.ask('claim', 60_000)).toEqual(first);
  });

  it('is not confirmed by a frozen server, and is not unbroken once that has dropped its members', async (context) => {
    const { beta } = await openPair(server, context);
    await holderAfter(beta, 'claim');
    await server.freeze();
    context.onTestFinished(() => server.thaw());
    expect(await beta.ask('claim', 60_000)).toMatchObject({ problem: { code: 'witness-timeout' } });
    server.thaw();
    expect(
      await soon(async () => {
        const answer = await beta.ask('claim', 60_000);
        expect(answer.ok).toBe(true);
        return answer;
      }),
    ).toEqual(first);
  });

  it('is never confirmed to one node while the other holds it unbroken, under random requests and faults', async (context) => {
    const { alpha, beta, relay } = await openPair(server, context);
    const seconds = Number(process.env['QNETD_SECONDS'] ?? 4);
    const endMs = performance.now() + seconds * 1000;
    /** The requests that were answered with `self`, and the periods in which the node claims to have had the vote. */
    const run = async (node: Witness, seed: number): Promise<{ confirmations: number[][]; tenures: number[][] }> => {
      const requests = fc.sample(
        fc.oneof({ weight: 12, arbitrary: fc.constant('claim') }, fc.constantFrom('release', 'check')),
        { seed, numRuns: 1000 },
      );
      const confirmations: number[][] = [];
      const tenures: number[][] = [];
      for (let count = 0; performance.now() < endMs || confirmations.length < 20; count++) {
        const askedMs = performance.now();
        const answer = await node.ask(requests[count % requests.length] as WitnessRequest, count % 7 === 0 ? 1 : 500);
        if (answer.ok && answer.holder === 'self') {
          confirmations.push([askedMs, performance.now()]);
          const tenure = tenures.at(-1);
          if (answer.isUnbroken && tenure !== undefined) tenure[1] = askedMs;
          else tenures.push([performance.now(), 0]);
        }
        await sleep(count % 3);
      }
      return { confirmations, tenures };
    };
    const injectFaults = async (): Promise<void> => {
      for (let count = 0; performance.now() < endMs; count++) {
        await sleep(900);
        if (count % 4 === 2) relay.resetClients();
        else await server.wipe();
      }
    };
    const [ofAlpha, ofBeta] = await Promise.all([run(alpha, 1), run(beta, 2), injectFaults()]);
    const within = (requests: number[][], periods: number[][]): number[][] =>
      requests.filter(([asked = 0, answered = 0]) =>
        periods.some(([from = 0, to = 0]) => from <= asked && answered <= to),
      );
    for (const { tenures } of [ofAlpha, ofBeta]) expect(tenures.some(([from = 0, to = 0]) => from < to)).toBe(true);
    expect(within(ofAlpha.confirmations, ofBeta.tenures)).toEqual([]);
    expect(within(ofBeta.confirmations, ofAlpha.tenures)).toEqual([]);
  });
});
