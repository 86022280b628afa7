/**
 * Tests what is particular to qnetd's vote against a real server: it lasts only as long as a connection.
 *
 * A test that expects the vote to stay lets no timeout expire by itself, in the client or in the server. The tests
 * with real timeouts expect only what holds after a stall of any length.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it, type TestContext, vi } from 'vitest';
import type { WitnessRequest } from '../../../../../src/core/lease/witness-request.ts';
import { Connection } from '../../../../../src/io/witness/qnetd/connection.ts';
import { openQnetd } from '../../../../../src/io/witness/qnetd/qnetd-witness.ts';
import type { Witness } from '../../../../../src/ports/witness.ts';
import { needs } from '../../../../support/needs.ts';
import { soon } from '../../../../support/soon.ts';
import { holderAfter } from '../conformance.ts';
import { holdTimeouts, shortestTimeoutMs } from './held-timers.ts';
import { type QnetdServer, qnetdPrograms, startQnetd } from './qnetd-server.ts';
import { type Relay, startRelay } from './relay.ts';

const first = { ok: true, holder: 'self', source: expect.objectContaining({ id: expect.any(String) }) };
const unbroken = { ...first, isUnbroken: true };
let pairs = 0;

/** Opens both nodes of a new pair. Alpha, which is the tie-breaker, connects through a relay. */
async function openPair(
  server: QnetdServer,
  context: TestContext,
  delayMs = 0,
  deadtimeMs = 1000,
): Promise<{ name: string; alpha: Witness; beta: Witness; relay: Relay }> {
  const configuration = server.configurationFor(`pair${++pairs}`);
  const relay = await startRelay(server, delayMs);
  const alpha = openQnetd(
    { ...configuration, addresses: [relay.address] },
    { self: 'alpha', peer: 'beta' },
    { deadtimeMs: () => deadtimeMs },
  );
  const beta = openQnetd(configuration, { self: 'beta', peer: 'alpha' });
  context.onTestFinished(() => {
    for (const part of [alpha, beta, relay]) part.close();
  });
  return { name: configuration.name, alpha, beta, relay };
}

const wins = (node: Witness): Promise<void> => soon(async () => expect(await holderAfter(node, 'claim')).toBe('self'));

describe("qnetd's vote", () => {
  needs(...qnetdPrograms);
  let server: QnetdServer;
  /** This server has the default settings, so it drops a member after 1.5 s of silence. */
  let stockServer: QnetdServer;
  beforeAll(async () => {
    server = await startQnetd({ keepsSilentMembers: true });
    stockServer = await startQnetd();
  });
  afterAll(() => Promise.all([server.close(), stockServer.close()]));
  const memberCount = (name: string): number => server.clients(name).match(/Node ID \d+:/g)?.length ?? 0;

  it.for(['alpha', 'beta'] as const)('stays with %s while the other node comes and goes', async (winner, context) => {
    holdTimeouts();
    const pair = await openPair(server, context);
    const [holder, loser] = [pair[winner], winner === 'alpha' ? pair.beta : pair.alpha];
    expect(await holder.ask('claim', 60_000)).toEqual(first);
    for (const request of ['check', 'claim', 'seize', 'release', 'claim', 'check'] as const) {
      expect(await holderAfter(loser, request)).toBe(request === 'claim' || request === 'seize' ? 'peer' : 'nobody');
      expect(await holder.ask('claim', 60_000)).toEqual(unbroken);
    }
  });

  it("makes no member of a node that only checks, and adds nothing to the server's log", async (context) => {
    holdTimeouts();
    const { name, alpha } = await openPair(server, context);
    await holderAfter(alpha, 'check');
    const log = server.log();
    for (let round = 0; round < 5; round++) await holderAfter(alpha, 'release');
    expect(server.clients(name)).toBe('');
    expect(server.log()).toBe(log);
  });

  it('is not unbroken after a release', async (context) => {
    holdTimeouts();
    const { alpha } = await openPair(server, context);
    await holderAfter(alpha, 'claim');
    void alpha.ask('release', 60_000);
    expect(await alpha.ask('claim', 60_000)).toEqual(first);
  });

  it('lasts between claims that are 2.5 s apart', async (context) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
    const send = vi.spyOn(Connection.prototype, 'send');
    context.onTestFinished(() => {
      send.mockRestore();
      vi.useRealTimers();
    });
    const { alpha, beta } = await openPair(server, context);
    await holderAfter(beta, 'claim');
    await holderAfter(alpha, 'claim');
    const receivers = [...new Set(send.mock.contexts as Connection[])].map((one) => vi.spyOn(one, 'onMessages'));
    // A stock server keeps a member that sends a message in each interval that the member has announced.
    const stepMs = 500;
    expect(send.mock.calls.flat().find((message) => message.type === 'init')?.heartbeatMs).toBeGreaterThanOrEqual(
      2 * stepMs,
    );
    for (let elapsedMs = 0; elapsedMs < 2500; elapsedMs += stepMs) {
      for (const spy of [send, ...receivers]) spy.mockClear();
      vi.advanceTimersByTime(stepMs);
      expect(new Set(send.mock.contexts).size).toBe(2);
      for (const receiver of receivers) await soon(() => expect(receiver).toHaveBeenCalled());
    }
    expect(await beta.ask('claim', 60_000)).toEqual(unbroken);
  });

  it('passes to the peer when the holder is frozen or cut off, and stays there', async (context) => {
    holdTimeouts();
    const { alpha, beta, relay } = await openPair(server, context);
    await holderAfter(alpha, 'claim');
    relay.silence();
    expect(await alpha.ask('claim', 100)).toMatchObject({ problem: { code: 'witness-timeout' } });
    expect(await holderAfter(beta, 'claim')).toBe('peer');
    relay.dropSilent();
    await wins(beta);
    relay.resetClients();
    expect(await holderAfter(alpha, 'claim')).toBe('peer');
  });

  it('is not disturbed by a loser that freezes', async (context) => {
    holdTimeouts();
    const { name, alpha, beta, relay } = await openPair(server, context);
    await holderAfter(beta, 'claim');
    await holderAfter(alpha, 'claim');
    relay.silence();
    expect(await beta.ask('claim', 60_000)).toEqual(unbroken);
    expect(memberCount(name)).toBe(2);
    relay.dropSilent();
    await soon(() => expect(memberCount(name)).toBe(1));
    expect(await beta.ask('claim', 60_000)).toEqual(unbroken);
  });

  it('returns to a node whose old connection the server still has, but not unbroken', async (context) => {
    holdTimeouts();
    const { alpha, relay } = await openPair(server, context);
    await holderAfter(alpha, 'claim');
    const logged = server.log().length;
    relay.resetClients();
    const answer = alpha.ask('claim', 60_000);
    await soon(() => expect(server.log().slice(logged)).toContain('duplicate'));
    relay.dropSilent();
    expect(await answer).toEqual(first);
  });

  it.concurrent('passes to the peer when the holder stops claiming', async (context) => {
    const { alpha, beta } = await openPair(stockServer, context);
    await holderAfter(alpha, 'claim');
    await wins(beta);
  });

  it.concurrent('passes to the peer when the server drops a silent holder', async (context) => {
    const { alpha, beta, relay } = await openPair(stockServer, context);
    await wins(alpha);
    relay.silence();
    alpha.close();
    await wins(beta);
  });

  it.concurrent('survives a loss of packets and a pause of the claims that are short for the deadtime', async (context) => {
    const { alpha, beta, relay } = await openPair(stockServer, context, 0, 600_000);
    await wins(alpha);
    expect(await holderAfter(beta, 'claim')).toBe('peer');
    await relay.interrupt(5500);
    expect(await alpha.ask('claim', 60_000)).toEqual(unbroken);
  });

  it.concurrent('is given by a server that refuses the heartbeat interval of a long deadtime', async (context) => {
    const limited = await startQnetd({ heartbeatMaxMs: 2000 });
    context.onTestFinished(() => limited.close());
    await wins((await openPair(limited, context, 0, 30_000)).alpha);
  });

  it.concurrent('is reached over a link on which a handshake takes longer than a request may', async (context) => {
    const { alpha } = await openPair(stockServer, context, 50);
    for (const request of ['check', 'release', 'claim'] as const)
      await soon(async () => expect(await alpha.ask(request, 300)).toMatchObject({ ok: true }));
  });

  it('stays with the holder when the server is killed and restarts during a split', async (context) => {
    const timers = holdTimeouts();
    const { name, alpha, beta } = await openPair(server, context);
    await holderAfter(beta, 'claim');
    await holderAfter(alpha, 'claim');
    // The loser waits for 500 ms. The holder must return by itself, with shorter timers only.
    timers.holdFrom(500);
    await server.wipe();
    const ofLoser = holderAfter(alpha, 'claim');
    await soon(() => expect(server.clients(name)).toMatch(/\bACK\b/));
    expect(await Promise.race([ofLoser, sleep(200, 'waiting')])).toBe('waiting');
    timers.holdFrom(shortestTimeoutMs);
    expect(await ofLoser).toBe('peer');
    expect(await beta.ask('claim', 60_000)).toEqual(first);
  });

  it('is not confirmed by a frozen server, and is not unbroken once that has dropped its members', async (context) => {
    const { beta } = await openPair(stockServer, context);
    await holderAfter(beta, 'claim');
    await stockServer.freeze();
    context.onTestFinished(() => stockServer.thaw());
    expect(await beta.ask('claim', 60_000)).toMatchObject({ problem: { code: 'witness-timeout' } });
    stockServer.thaw();
    expect(
      await soon(async () => {
        const answer = await beta.ask('claim', 60_000);
        expect(answer.ok).toBe(true);
        return answer;
      }),
    ).toEqual(first);
  });

  it('is never confirmed to one node while the other holds it unbroken, under random requests and faults', async (context) => {
    const { alpha, beta, relay } = await openPair(stockServer, context);
    const seconds = Number(process.env['QNETD_SECONDS'] ?? 4);
    const endMs = performance.now() + seconds * 1000;
    /** The requests that were answered with `self`, and the periods in which the node claims to have had the vote. */
    const run = async (node: Witness, seed: number): Promise<{ confirmations: number[][]; tenures: number[][] }> => {
      const requests = await fc.sample(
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
        else await stockServer.wipe();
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
