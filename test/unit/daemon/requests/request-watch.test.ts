/** When a failing request leads to a complaint, in simulated time. The first one is answered with a restart. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { AddressedRequest, RequestFailure } from '../../../../src/core/network/client-request.ts';
import { RequestWatch, type WatchParts } from '../../../../src/daemon/requests/request-watch.ts';
import { noAnswer } from '../../../../src/io/requests/send.ts';
import type { TrialOutcome } from '../../../../src/io/requests/trial.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const answer =
  (afterMs: number, failure?: RequestFailure): WatchParts['send'] =>
  () =>
    new Promise((resolve) => setTimeout(() => resolve(failure), afterMs));
const [passes, hangs] = [answer(1), answer(30_000, noAnswer)];
const errs = answer(1, { kind: 'wrong', cause: 'status 500' });
const refuses = answer(1, { kind: 'unavailable', cause: 'refused' });
const inState =
  (states: string): WatchParts['sample'] =>
  async () => ({ states, cpuMs: 0 });
const trial =
  (outcome: TrialOutcome, afterMs = 0): WatchParts['tryWithoutClients'] =>
  () =>
    new Promise((resolve) => setTimeout(() => resolve(outcome), afterMs));
const held = { send: hangs, tryWithoutClients: trial('passes') };

function service(changes: Partial<AddressedRequest> = {}) {
  const parts: WatchParts = {
    nowMs: () => Date.now(),
    send: passes,
    sample: inState('S'),
    isProxyAlive: async () => false,
    tryWithoutClients: trial('fails'),
    awaitsConfirmation: () => watch.complaint?.isUnconfirmed === true,
  };
  const watch: RequestWatch = new RequestWatch(parts);
  /** Returns what happened in this time. */
  const run = async (seconds: number, world: Partial<WatchParts> = {}): Promise<string[]> => {
    Object.assign(parts, world);
    const events: string[] = [];
    for (const endMs = Date.now() + seconds * 1000; Date.now() < endMs;) {
      const delayMs = watch.serve({ url: 'http://192.0.2.1/', address: '192.0.2.1', accepts: 'below500', ...changes });
      await vi.advanceTimersByTimeAsync(10);
      const shown = watch.isStarting ? 'starting' : watch.failingFor() && 'down';
      if (shown !== undefined && !events.includes(shown)) events.push(shown);
      const confirmed = watch.complaint?.isUnconfirmed ? undefined : watch.complaint;
      if (confirmed?.restart === 'now') events.push(watch.noteStop() ? 'hard restart' : 'restart');
      else if (confirmed !== undefined && !events.includes('move')) events.push('move');
      await vi.advanceTimersByTimeAsync(Math.max(1000, delayMs) - 10);
    }
    return events;
  };
  return { watch, run };
}

it.each<[string, number, Partial<WatchParts>, string[], Partial<AddressedRequest>?]>([
  ['a hang', 20, { send: hangs }, ['down', 'hard restart']],
  ['an error that a restart does not end', 30, { send: errs }, ['down', 'restart', 'move']],
  ['an error for an hour', 3600, { send: errs }, ['down', 'restart', 'move']],
  [
    'a stopped process that the kernel connects to',
    20,
    { sample: inState('T') },
    ['down', 'hard restart'],
    { url: 'tcp://192.0.2.1:1' },
  ],
  ['silence of a unit without a sample', 120, { send: hangs, sample: inState('') }, ['down']],
  ['one lost request', 600, { send: vi.fn(passes).mockImplementationOnce(hangs) }, []],
  ['slow answers', 1800, { send: answer(8000) }, []],
  ['very slow answers under load', 1800, { send: answer(28_000), sample: inState('SR') }, ['down']],
  [
    'silence while it uses the processor',
    120,
    { send: hangs, sample: async () => ({ states: 'S', cpuMs: Date.now() / 10 }) },
    ['down'],
  ],
  ['an endless loop', 200, { send: hangs, sample: inState('R') }, ['down', 'hard restart']],
  ['a wait for the disk', 600, { send: hangs, sample: inState('SD') }, ['down']],
  ['workers that wait for clients', 3600, held, ['down']],
  ['a stopped process with clients', 20, { ...held, sample: inState('ST') }, ['down', 'hard restart']],
  ['load that ends without the clients', 3600, { ...held, sample: inState('SR') }, ['down']],
  ['an error that ends without the clients', 3600, { ...held, send: errs }, ['down']],
  [
    'a hang that outlasts a long trial',
    50,
    { send: hangs, tryWithoutClients: trial('fails', 5000) },
    ['down', 'hard restart', 'move'],
  ],
  ['a proxy whose backends hang', 600, { send: hangs, isProxyAlive: async () => true }, ['down'], { accepts: 'proxy' }],
  ['a proxy that hangs itself', 20, { send: hangs }, ['down', 'hard restart'], { accepts: 'proxy' }],
])('reacts to %s', async (_name, seconds, world, events, request = {}) => {
  const { watch, run } = service(request);
  expect(await run(20)).toEqual([]);
  expect(await run(seconds, world)).toEqual(events);
  const wasHeld = /without its clients/.test(watch.failingFor() ?? '');
  await run(wasHeld ? 25 : 10, { send: passes, sample: inState('S') });
  expect([watch.failingFor(), watch.complaint]).toEqual([undefined, undefined]);
});

it('waits for a slow start, also after its own restart', async () => {
  const { run } = service();
  expect(await run(90, { send: refuses })).toEqual(['down']);
  await run(10, { send: passes });
  expect(await run(110, { send: refuses })).toEqual(['down', 'restart']);
});

it.each<[string, Partial<WatchParts>, number]>([
  ['answers slowly', { send: answer(8000) }, 0],
  ['waits for the disk', { send: hangs, sample: inState('D') }, 0],
  ['is restarted once, and then given up', { send: errs }, 2],
])('drops clients only in place of a recovery, if the unit %s', async (_name, world, count) => {
  const tryWithoutClients = vi.fn(trial('fails'));
  await service().run(3600, { ...world, tryWithoutClients });
  expect(tryWithoutClients).toHaveBeenCalledTimes(count);
});

it.each(['passes', 'fails'] as const)('drops no client until a recovery is due, for a trial that %s', async (end) => {
  const { watch, run } = service();
  const tryWithoutClients = vi.fn(trial(end, 3000));
  expect(await run(3600, { send: hangs, tryWithoutClients, awaitsConfirmation: () => false })).toEqual(['down']);
  expect([tryWithoutClients.mock.calls.length, watch.complaint?.isUnconfirmed]).toEqual([0, true]);
  const events = await run(10, { awaitsConfirmation: () => true });
  expect([tryWithoutClients.mock.calls.length, events.includes('hard restart')]).toEqual([1, end === 'fails']);
});

it('names the clients as the cause, and recovers a hang that follows', async () => {
  const { watch, run } = service();
  watch.noteStart();
  expect((await run(200, held)).filter((event) => event !== 'starting')).toEqual(['down']);
  expect(watch.failingFor()).toMatch(/only without its clients/);
  await run(10, { send: passes });
  expect(await run(20, { send: hangs, tryWithoutClients: trial('fails') })).toEqual(['down', 'hard restart']);
  expect(watch.failingFor()).toBe(noAnswer.cause);
});

it.each([
  ['silence', hangs, 3000],
  ['silence', hangs, 12_000],
  ['errors', errs, 3000],
])('reports one outage while clients return and cause %s (%#)', async (_name, blocked, returnMs) => {
  const { watch, run } = service();
  await run(20);
  let freeUntilMs = 0;
  await run(25, {
    send: (request) => (Date.now() < freeUntilMs ? passes : blocked)(request),
    async tryWithoutClients() {
      freeUntilMs = Date.now() + returnMs;
      return 'passes';
    },
  });
  const causes = new Set<string | undefined>();
  for (let turn = 0; turn < 300; turn += 1) causes.add(await run(1).then(() => watch.failingFor()));
  expect([...causes]).toEqual([expect.stringMatching(/only without its clients/)]);
  await run(40, { send: answer(2000) });
  expect(watch.failingFor()).toBeUndefined();
});

it('does not blame the clients of an earlier run of the unit', async () => {
  const { watch, run } = service();
  await run(200, held);
  watch.rest(true);
  expect(await run(5, { send: passes })).toEqual([]);
});

it.each<[string, number, Partial<WatchParts>, string[]]>([
  ['answers at once', 20, {}, []],
  ['refuses connections', 110, { send: refuses }, ['starting']],
  ['is silent', 110, { send: hangs }, ['starting']],
  ['never answers', 140, { send: refuses }, ['starting', 'down', 'restart', 'move']],
  ['computes and never answers', 140, { send: hangs, sample: inState('R') }, ['starting', 'down']],
  ['answers with an error', 12, { send: errs }, ['down']],
  ['has no process', 12, { send: refuses, sample: inState('') }, ['down']],
  ['is stopped by a signal', 12, { send: hangs, sample: inState('T') }, ['down']],
])('reports a unit that %s after its start', async (_name, seconds, world, events) => {
  const { watch, run } = service();
  watch.noteStart();
  expect(await run(seconds, world)).toEqual(events);
});

it('does not report a start after the first answer, or after a restart for an outage', async () => {
  const { watch, run } = service();
  watch.noteStart();
  await run(10);
  expect(await run(20, { send: refuses })).toEqual(['down', 'restart']);
  watch.noteStart();
  expect(await run(5)).toEqual(['down']);
});

it.each([
  [errs, 'never'],
  [hangs, 'later'],
])('says whether another restart may help, until the unit has run on the peer', async (send, restart) => {
  const { watch, run } = service();
  await run(20);
  await run(40, { send });
  expect(watch.complaint).toMatchObject({ restart });
  watch.noteStop();
  watch.rest(true);
  expect(watch.complaint).toBeUndefined();
  expect(await run(125)).toContainEqual(expect.stringContaining('restart'));
});

it("treats an administrator's stop of a hung unit as a recovery, although the arbiter has asked for no test", async () => {
  const { watch, run } = service();
  await run(20);
  await run(40, { send: hangs, awaitsConfirmation: () => false });
  expect([watch.complaint?.isUnconfirmed, watch.noteStop()]).toEqual([true, true]);
});

it('does not take the work of answering with errors for load', async () => {
  const { run } = service();
  await run(20);
  let sentMs = 0;
  const send: WatchParts['send'] = async () => {
    sentMs = Date.now();
    return { kind: 'unavailable', cause: 'status 503' };
  };
  const sample: WatchParts['sample'] = async () => {
    await new Promise((resolve) => setTimeout(resolve, 2));
    return { states: Date.now() - sentMs < 100 ? 'R' : 'S', cpuMs: Date.now() / 10 };
  };
  expect(await run(30, { send, sample })).toEqual(['down', 'restart', 'move']);
});
