/** Counts the mails of both nodes during planned work, and of the faults that it must not hide. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { nodeName } from '../../../../src/core/base/types.ts';
import { Activity } from '../../../../src/daemon/activity.ts';
import { type Alerts, createAlerts } from '../../../../src/daemon/alerts/alerts.ts';
import * as delivery from '../../../../src/daemon/alerts/delivery.ts';
import { withoutExpectedWarnings } from '../../../../src/daemon/alerts/planned-work.ts';
import { type Alert, reportsProblem } from '../../../../src/protocol/alerts.ts';
import type { Verdict } from '../../../../src/protocol/cluster-model.ts';
import type { WorkNote } from '../../../../src/protocol/planned-work.ts';
import { configurationWith, memoryDisk } from './alerts-fixture.ts';

vi.mock('../../../../src/daemon/alerts/delivery.ts', { spy: true });
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const names = ['node1', 'node2'] as const;
type Name = (typeof names)[number];
const other = (name: Name): Name => (name === 'node1' ? 'node2' : 'node1');
const began = '"pairbeat patch" has begun. Until its result, only unplanned events are mailed';
const finished = '"pairbeat patch" has finished, and the cluster is healthy';
const runs: Alert = { kind: 'group', node: 'node1', group: 'web', text: 'web runs' };

/** The command runs on node1. A host that is off sends nothing, and its disk keeps its content. */
class Pair {
  readonly mails: string[] = [];
  readonly webhook: Alert[] = [];
  readonly daemons = new Map<Name, Alerts>();
  readonly rechecked: Name[] = [];
  isCommandRunning = true;
  readonly #disks = { node1: memoryDisk(), node2: memoryDisk() };
  readonly #activity = new Activity();
  #codes: string[] = [];
  #hasLeft = false;
  #boots = 0;
  #note: WorkNote | undefined;

  static async up(): Promise<Pair> {
    const pair = new Pair();
    vi.mocked(delivery.attemptDelivery).mockImplementation(async (_, { kind }, { alert }) => {
      if (kind === 'mail') pair.mails.push(`${reportsProblem(alert) ? 'PROBLEM ' : ''}${alert.text}`);
      else pair.webhook.push(alert);
      return { outcome: 'delivered' };
    });
    for (const name of names) await pair.boot(name);
    pair.mails.length = 0;
    return pair;
  }

  async boot(name: Name): Promise<void> {
    const configuration = configurationWith('alert_mail ops@example.com\nalert_webhook https://chat.example.com/a\n');
    const none = { ...configuration.alerting, targets: [] };
    let daemon: Alerts | undefined;
    const isOn = (): boolean => this.daemons.get(name) === daemon;
    const [disk, lost] = [this.#disks[name], memoryDisk()];
    daemon = createAlerts({
      ...{ activity: this.#activity, runDir: '', nowMs: Date.now, host: { runHook() {} }, log: { write() {} } },
      disk: {
        read: disk.read,
        write: (...call) => (isOn() ? disk : lost).write(...call),
        remove: (file) => (isOn() ? disk : lost).remove(file),
      },
      configuration: () => ({ ...configuration, ...(!isOn() && { alerting: none }), localNode: nodeName(name) }),
      model: () => ({ nodes: this.#nodes(), resources: [], verdict: this.#verdict() }),
      toPeer: (message) => void this.daemons.get(other(name))?.receive(message),
      workHost: {
        bootId: String(++this.#boots),
        hasPeerLeft: () => this.#hasLeft,
        isCommandRunning: async () => this.isCommandRunning,
        recheck: () => void this.rechecked.push(name),
      },
    });
    this.daemons.set(name, daemon);
    await daemon.open();
    for (const one of this.daemons.size === 2 ? names : [])
      this.daemons.get(one)!.send({ kind: 'node', node: other(one), state: 'member', text: 'joined' });
  }

  stop(name: Name, how: 'shutdown' | 'power cut'): void {
    this.daemons.delete(name);
    this.#hasLeft = how === 'shutdown';
    this.daemons.get(other(name))?.send({ kind: 'node', node: name, state: 'lost', text: `${name} is lost` });
  }

  async note(change: Partial<WorkNote> = {}): Promise<void> {
    this.#note = { task: 'patch', owner: 'node1', phase: 'running', ...change };
    for (const daemon of this.daemons.values()) await daemon.noteWork(this.#note);
    if (this.#note.phase !== 'running' || this.#note.away === 'node1') this.#note = undefined;
  }

  /** Lets the time pass with these reasons in the verdict. */
  async wait(seconds: number, ...codes: string[]): Promise<void> {
    this.#codes = codes;
    for (let left = seconds; left > 0; left -= 10) {
      if (this.#note && this.isCommandRunning && this.daemons.has('node1'))
        await this.daemons.get('node2')?.noteWork(this.#note);
      this.#activity.noteChange();
      await vi.advanceTimersByTimeAsync(1000 * Math.min(left, 10));
    }
  }

  #nodes() {
    return names.map((name) => ({ name, online: this.daemons.has(name), standby: false, maintenance: false }));
  }

  #verdict(): Verdict {
    const codes = this.daemons.size === 2 ? this.#codes : ['alone', ...this.#codes];
    const state = codes.includes('outage') ? 'down' : 'degraded';
    const reasons = codes.map((code) => ({ state, code, text: code, advice: '' }) as const);
    return { state: codes.length === 0 ? 'ok' : state, canFailOver: this.daemons.size === 2, reasons };
  }
}

async function rebootBoth(pair: Pair): Promise<void> {
  for (const name of ['node2', 'node1'] as const) {
    await pair.note({ away: name });
    pair.stop(name, 'shutdown');
    await pair.wait(300);
    await pair.boot(name);
    await pair.wait(30, 'readiness-difference');
    await pair.note();
    pair.daemons.get(name)!.send(runs);
  }
}

it('two reboots send two mails, and a webhook gets each event with a mark', async () => {
  const pair = await Pair.up();
  await pair.note();
  pair.webhook.length = 0;
  await rebootBoth(pair);
  await pair.note({ phase: 'done' });
  await pair.wait(200);
  expect(pair.mails).toEqual([began, finished]);
  expect(pair.webhook.filter(({ text }) => /is lost|fail over/.test(text))).toHaveLength(4);
  expect(pair.webhook.filter(({ planned }) => planned !== 'patch')).toEqual([]);
  expect(pair.webhook.at(-1)).toMatchObject({ condition: 'healthy' });
});

it('work without a visible effect sends nothing, and hides nothing afterwards', async () => {
  const pair = await Pair.up();
  await pair.note();
  await pair.wait(100);
  await pair.note({ phase: 'done' });
  await pair.wait(20, 'link');
  expect(pair.mails).toEqual(['PROBLEM the cluster is degraded: link']);
});

it('a finding that outlasts the work is reported once, and so is its end', async () => {
  const pair = await Pair.up();
  await pair.note();
  await pair.wait(100, 'link');
  await pair.note({ phase: 'done' });
  await pair.wait(50, 'link');
  await pair.wait(50);
  expect(pair.mails.sort()).toEqual([
    began,
    '"pairbeat patch" has finished. The status says: link',
    'PROBLEM the cluster is degraded: link',
    'the cluster is healthy again',
  ]);
});

it('the result stands for the all-clear after a replacement', async () => {
  const pair = await Pair.up();
  pair.stop('node2', 'power cut');
  await pair.wait(60);
  pair.mails.length = 0;
  await pair.note();
  await pair.boot('node2');
  await pair.wait(60, 'standby');
  await pair.note({ phase: 'done' });
  await pair.wait(200);
  expect(pair.mails).toEqual([began, finished]);
});

it('sends the all-clear after a replacement whose result has still named a reason', async () => {
  const pair = await Pair.up();
  pair.stop('node2', 'power cut');
  await pair.wait(60);
  await pair.note();
  await pair.boot('node2');
  await pair.wait(60, 'standby');
  await pair.note({ phase: 'done' });
  await pair.wait(25, 'standby');
  await pair.wait(8, 'readiness-difference');
  await pair.wait(200);
  expect(pair.mails.slice(-2)).toEqual([
    expect.stringMatching(/has finished.*readiness-difference/),
    'the cluster is healthy again',
  ]);
});

it.each(['add postgresql', 'add volume'])('"%s" mails no outage of the service that it stops', async (task) => {
  const pair = await Pair.up();
  await pair.note({ task });
  await pair.wait(300, 'outage');
  await pair.note({ task, phase: 'done' });
  await pair.wait(200);
  expect(pair.mails).toEqual([began, finished].map((text) => text.replace('patch', task)));
});

it.each<[string, (pair: Pair) => unknown]>([
  ['outlasts the command', (pair) => pair.note({ task: 'add volume', phase: 'done' })],
  ['follows a failure', (pair) => send({ kind: 'resource', task: 'start', outcome: 'failed' })(pair)],
])('"add volume" mails an outage that %s', async (_, event) => {
  const pair = await Pair.up();
  await pair.note({ task: 'add volume' });
  await pair.wait(60, 'outage');
  await event(pair);
  await pair.wait(60, 'outage');
  expect(pair.mails).toContainEqual(expect.stringMatching(/PROBLEM.*is down/));
});

const send = (alert: object) => (pair: Pair) =>
  pair.daemons.get('node2')!.send({ node: 'node2', text: 'fault', ...alert } as Alert);
const faults: [string, number, RegExp, (pair: Pair) => unknown][] = [
  ['a power cut of the peer', 30, /node2 is lost/, (pair) => pair.stop('node2', 'power cut')],
  ['a power cut of the own host', 30, /node1 is lost/, (pair) => pair.stop('node1', 'power cut')],
  ['a shutdown that was not announced', 30, /node2 is lost/, (pair) => pair.stop('node2', 'shutdown')],
  [
    'a power cut in place of a reboot',
    30,
    /node2 is lost/,
    (pair) => pair.note({ away: 'node2' }).then(() => pair.stop('node2', 'power cut')),
  ],
  ['a power cut of both hosts', 1, /crash/, (pair) => Promise.all(names.map((name) => pair.boot(name)))],
  ['a failed resource', 30, /fault/, send({ kind: 'resource', task: 'monitor', outcome: 'failed' })],
  ['a failed fencing', 1, /fault/, send({ kind: 'fencing', succeeded: false })],
  ['an alarm', 30, /fault/, send({ kind: 'alarm', isOver: false })],
  ['a service that stays down', 0, /is down/, (pair) => pair.wait(20, 'outage')],
  ...['condition-link-dead', 'condition-no-ping-node'].map((code): (typeof faults)[number] => [
    `the lasting reason ${code}`,
    0,
    new RegExp(code),
    (pair) => pair.wait(130, 'standby', code),
  ]),
  ['a killed command', 3, /without a result/, (pair) => Object.assign(pair, { isCommandRunning: false })],
  ['a failed step', 1, /failed at the step "Move"/, (pair) => pair.note({ phase: 'failed', step: 'Move' })],
  ['work that lasts over an hour', 0, /degraded/, (pair) => pair.wait(3630, 'link')],
  ...names.map((away): (typeof faults)[number] => [
    `${away} not returning from its reboot`,
    610,
    new RegExp(`still waits for ${away}`),
    (pair) => pair.note({ away }).then(() => pair.stop(away, 'shutdown')),
  ]),
  [
    'a command that does not continue after its reboot',
    130,
    /without a result/,
    async (pair) => {
      await pair.note({ away: 'node1' });
      pair.stop('node1', 'shutdown');
      pair.isCommandRunning = false;
      await pair.boot('node1');
    },
  ],
];

it('has the host checked as soon as its command was killed, so that the status shows the record', async () => {
  const pair = await Pair.up();
  await pair.note();
  await pair.wait(100);
  expect(pair.rechecked).toEqual([]);
  pair.isCommandRunning = false;
  await pair.wait(3);
  expect(pair.rechecked).toEqual(['node1']);
});

it.each(faults)('%s sends a PROBLEM within %i s', async (_, seconds, news, cause) => {
  const pair = await Pair.up();
  await pair.note();
  await pair.wait(100);
  await cause(pair);
  await pair.wait(seconds);
  expect(pair.mails.filter((mail) => mail.startsWith('PROBLEM'))[0]).toMatch(news);
});

it('a link that returns soon after each reboot sends no PROBLEM', async () => {
  const pair = await Pair.up();
  await pair.note();
  for (const _ of names) {
    await pair.wait(100, 'standby', 'condition-link-dead');
    await pair.wait(100, 'standby');
  }
  expect(pair.mails).toEqual([began]);
});

it('a link that was dead before the work does not end its quiet', async () => {
  const pair = await Pair.up();
  await pair.wait(60, 'condition-link-dead');
  pair.mails.length = 0;
  await pair.note();
  await pair.wait(300, 'readiness-difference', 'condition-link-dead');
  expect(pair.mails).toEqual([began]);
});

it('a test of a fence device is planned', async () => {
  const pair = await Pair.up();
  await pair.note({ away: 'node2', isReset: true });
  pair.stop('node2', 'power cut');
  pair.daemons.get('node1')!.send({ kind: 'fencing', node: 'node2', action: 'reset', succeeded: true, text: 'fenced' });
  await pair.wait(60);
  await pair.boot('node2');
  await pair.note({ phase: 'done' });
  await pair.wait(100);
  expect(pair.mails).toEqual([began, finished]);
});

it('the task that the peer performs for a removal sends nothing, and the last mail precedes the stop', async () => {
  const pair = await Pair.up();
  await pair.note({ away: 'node2' });
  for (const phase of ['running', 'last'] as const) await pair.note({ owner: 'node2', phase });
  pair.stop('node2', 'shutdown');
  await pair.note({ phase: 'last' });
  await pair.wait(1);
  expect(pair.mails).toEqual([
    began,
    '"pairbeat patch" has finished. Pairbeat stops on node1, and sends no more alerts',
  ]);
});

it.each([
  ['add service', 'notice'],
  ['patch', 'warning'],
])('during %s, a resource that is found running is a %s', async (task, level) => {
  const pair = await Pair.up();
  await pair.note({ task });
  const write = vi.fn();
  const log = withoutExpectedWarnings({ write }, pair.daemons.get('node1')!.work);
  log.write('warning', { code: 'found-running-stray', fields: {} });
  expect(write.mock.calls[0]![0]).toBe(level);
});

it.each([
  ['add witness', []],
  ['patch', ['PROBLEM configuration-differs', 'configuration-differs']],
])('holds the alarm about different configurations only for add witness, in "%s"', async (task, mails) => {
  const pair = await Pair.up();
  await pair.note({ task });
  await raiseFor(pair, 'configuration-differs', 10);
  expect(pair.mails).toEqual(mails);
});

async function raiseFor(pair: Pair, code: string, seconds: number): Promise<void> {
  for (const isOver of [false, true]) {
    pair.daemons.get('node2')!.send({ kind: 'alarm', node: 'node2', code, isOver, text: code });
    await pair.wait(isOver ? 30 : seconds);
  }
}

it.each([
  ['configuration-differs', 1, []],
  ['peer-does-not-hear-us', 1, []],
  ['peer-does-not-hear-us', 10, ['PROBLEM peer-does-not-hear-us', 'peer-does-not-hear-us']],
  ['fencing-failed', 1, ['PROBLEM fencing-failed']],
])('outside planned work, the alarm %s of %d s sends the mails %j', async (code, seconds, mails) => {
  const pair = await Pair.up();
  await raiseFor(pair, code, seconds);
  expect(pair.mails).toEqual(mails);
  expect(pair.webhook.filter(({ kind }) => kind === 'alarm')).toHaveLength(2);
});

it.each([
  ['add fencing AGENT', 0],
  ['add fencing', 2],
])('during "%s", a BMC that fails to fence sends %d PROBLEM mails', async (task, count) => {
  const pair = await Pair.up();
  await pair.note({ task });
  pair.daemons
    .get('node2')!
    .send({ kind: 'fencing', node: 'node1', action: 'reset', succeeded: false, text: 'failed' });
  await raiseFor(pair, 'fencing-called-back', 10);
  expect(pair.mails.filter((mail) => mail.startsWith('PROBLEM'))).toHaveLength(count);
});
