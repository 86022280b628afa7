import { randomBytes } from 'node:crypto';
import { inflateRawSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { AuthenticationKey } from '../../../../src/core/config/configuration.ts';
import { bytesOf } from '../../../../src/core/transport/codec/message.ts';
import { Activity } from '../../../../src/daemon/activity.ts';
import { Readiness, type RunInputs } from '../../../../src/daemon/readiness/readiness.ts';
import type { Log } from '../../../../src/ports/log.ts';
import type { CheckOutcomes, ReadinessFinding } from '../../../../src/protocol/readiness.ts';
import { TestLink } from '../../../support/peer-channel.ts';

const masked: ReadinessFinding = { resource: 'web', level: 'blocker', text: 'masked' };
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

class Node {
  peer: Node | undefined;
  readonly link: TestLink;
  isLossy = false;
  error: string | undefined;
  placement = 'stopped';
  file = () => 'first';
  found: ReadinessFinding[] = [];
  runMs = 200;
  readonly runs: RunInputs[] = [];
  readonly logged: string[] = [];
  readonly activity = new Activity();
  readonly readiness: Readiness;

  constructor(self: string, peerName: string) {
    this.link = new TestLink(self, peerName, 'readiness,sealed');
    this.link.deliver = (message) => this.isLossy || setTimeout(() => this.peer?.link.receive(message), 1);
    this.readiness = new Readiness({
      ...{ channel: this.link.channel, activity: this.activity, nowMs: Date.now, watchAgents: () => () => {} },
      endProgram: () => {},
      placement: () => this.placement,
      run: (inputs) => this.#run(inputs),
      mask: (text) => text.replace('hunter2', '***'),
      log: { write: (_level, { code }) => void this.logged.push(code) } as Log,
    });
    this.readiness.begin();
  }

  set method(method: AuthenticationKey['method']) {
    this.link.key.method = method;
  }

  set isPeerCurrent(isCurrent: boolean) {
    this.link.capabilities = isCurrent ? 'readiness,sealed' : 'readiness';
  }

  get shown() {
    return this.readiness.nodes.flatMap(({ node, findings }) => findings.map(({ text }) => `${node} ${text}`));
  }

  /** What a reader of the link without the key learns, which is also what release 1.2.0 reads. */
  get readable() {
    const inflated = (bytes: Uint8Array = new Uint8Array()): string => {
      try {
        return inflateRawSync(bytes).toString();
      } catch {
        return Buffer.from(bytes).toString();
      }
    };
    return this.link.sent
      .flatMap((message) => message.fields.map(({ name }) => inflated(bytesOf(message, name))))
      .join();
  }

  async #run(inputs: RunInputs): Promise<CheckOutcomes> {
    this.runs.push(inputs);
    const [forPeer, findings] = [this.file(), [...this.found]];
    if ((inputs.fromPeer['test'] ?? forPeer) !== forPeer)
      findings.push({ resource: 'web', level: 'warning', text: 'differs', differences: ['file'] });
    await new Promise((resolve) => setTimeout(resolve, this.runMs));
    return { test: this.error ? { error: this.error } : { checked: [], findings, forPeer } };
  }
}

let [one, two] = [] as unknown as [Node, Node];

beforeEach(async () => {
  vi.useFakeTimers();
  one = new Node('one', 'two');
  await pass(20_000);
  two = new Node('two', 'one');
  [one.peer, two.peer] = [two, one];
  await pass(10_000);
});
afterEach(() => void vi.useRealTimers());

async function check(waitMs = 5000) {
  const answer = one.readiness.check(waitMs);
  await pass(waitMs + 100);
  return answer;
}

it('shows a finding on both nodes within a minute, without secrets, and logs it once', async () => {
  two.found = [{ ...masked, text: 'bad hunter2' }];
  await pass(50_000);
  expect([one.shown, two.shown]).toEqual([['two bad ***'], ['two bad ***']]);
  await pass(100_000);
  two.found = [];
  await pass(50_000);
  expect([one.shown, two.logged]).toEqual([[], ['readiness-finding', 'readiness-finding-ended']]);
});

it("gives a finding the name of its check as its code, and sends the peer a check's own code and subject", async () => {
  two.found = [masked, { ...masked, code: 'disk', subject: '/srv' }];
  await pass(50_000);
  expect(one.readiness.nodes.flatMap(({ findings }) => findings)).toMatchObject([
    { code: 'test' },
    { code: 'disk', subject: '/srv' },
  ]);
});

it('runs once in each interval while nothing changes', async () => {
  one.runs.length = 0;
  await pass(450_000);
  expect(one.runs).toHaveLength(10);
});

it('reports no difference for a file that has changed on both hosts', async () => {
  one.file = two.file = () => 'second';
  await pass(100_000);
  one.file = two.file = () => 'checked at the same time';
  await check();
  expect([...one.logged, ...two.logged]).toEqual([]);
  two.file = () => 'third';
  await pass(50_000);
  expect(one.shown).toEqual(['one differs', 'two differs']);
});

it("answers a command when each node has seen the other's new result", async () => {
  two.file = () => 'second';
  const findings = [{ text: 'differs' }];
  expect(await check()).toMatchObject({ value: { isCurrent: true, nodes: [{ findings }, { findings }] } });
});

it('passes an acceptance to each node once, also beside other commands', async () => {
  const answers = [
    one.readiness.check(9000),
    two.readiness.check(9000),
    one.readiness.accept({ scope: 'present', names: [] }),
  ];
  await pass(100_000);
  for (const answer of answers) expect(await answer).toMatchObject({ value: { isCurrent: true } });
  expect([one, two].map(({ runs }) => runs.filter(({ acceptance }) => acceptance).length)).toEqual([1, 1]);
});

it('does not wait for a peer whose checks hang', async () => {
  two.runMs = 40_000;
  expect(await check()).toMatchObject({ value: { isCurrent: false } });
});

it('repeats a lost report, and one that the peer has dropped', async () => {
  [two.isLossy, two.found] = [true, [masked]];
  await pass(50_000);
  two.isLossy = false;
  await pass(50_000);
  expect(one.shown).toEqual(['two masked']);
  one.link.peer.presence = 'silent';
  expect(one.shown).toEqual([]);
  one.link.peer.presence = 'up';
  one.activity.noteChange();
  await pass(2000);
  expect(one.shown).toEqual(['two masked']);
});

it('drops a result from during a move, and leaves the processor to the move', async () => {
  one.found = [masked];
  void one.readiness.check(0);
  [one.placement, one.found, one.runs.length] = ['running', [], 0];
  one.activity.noteChange();
  await pass(2500);
  expect([one.logged, one.runs]).toEqual([[], []]);
  await pass(3000);
  expect(one.runs).toHaveLength(1);
});

it('keeps the findings of a check that fails, and names a lasting failure', async () => {
  two.found = [masked];
  await check();
  two.error = 'no answer';
  expect(await check()).toMatchObject({ value: { isCurrent: false } });
  expect(one.shown).toEqual(['two masked']);
  await pass(180_000);
  expect(one.shown).toEqual(['two masked', expect.stringContaining('keeps failing')]);
});

it('limits the runs that a file causes which always changes', async () => {
  for (const node of [one, two]) node.file = () => `${node.runs.length}`;
  await pass(450_000);
  expect(one.runs.length).toBeLessThan(100);
});

it('still delivers the findings of a report that is too large', async () => {
  two.file = () => randomBytes(60_000).toString('hex');
  two.found = [masked];
  expect(await check()).toMatchObject({ value: { isCurrent: true } });
  expect(one.shown).toEqual(['two masked', expect.stringContaining('too large')]);
});

const quoting: ReadinessFinding = { ...masked, text: 'It fails: marker.', output: 'marker', summary: 'It fails.' };

it('encrypts the report for a peer of this release', async () => {
  two.found = [quoting];
  await check();
  expect(one.readiness.nodes[1]?.findings).toEqual([{ ...quoting, code: 'test' }]);
  expect(two.readable).not.toMatch(/marker|It fails/);
});

it.each<[string, Partial<Node>]>([
  ['to a peer of release 1.2.0', { isPeerCurrent: false }],
  ['with a weak key', { method: 'sha1' }],
])('sends the report without the output %s', async (_, change) => {
  for (const node of [one, two]) Object.assign(node, change);
  two.found = [quoting];
  expect(await check()).toMatchObject({ value: { isCurrent: true } });
  expect([one.shown, two.shown]).toEqual([[expect.stringMatching(/^two It fails\. Root/)], ['two It fails: marker.']]);
  expect([two.readable.includes('It fails'), two.readable.includes('marker')]).toEqual([true, false]);
  for (const node of [one, two]) Object.assign(node, { isPeerCurrent: true, method: 'sha256' });
  await pass(50_000);
  expect(one.shown).toEqual(['two It fails: marker.']);
});

it('masks and shortens an output, and appends it to a text that does not quote it', async () => {
  two.found = [{ ...masked, text: 'It fails', output: `hunter2\n${'x'.repeat(900)}` }];
  await check();
  const output = `*** ${'x'.repeat(493)}...`;
  expect(one.readiness.nodes[1]?.findings).toEqual([
    { ...masked, code: 'test', text: `It fails: ${output}`, output, summary: 'It fails' },
  ]);
});

it('treats the error of a failing check as output', async () => {
  [two.error, two.isPeerCurrent] = ['marker', false];
  await pass(200_000);
  expect([two.shown[0]?.includes('marker'), one.shown.length, two.readable.includes('marker')]).toEqual([
    true,
    1,
    false,
  ]);
});
