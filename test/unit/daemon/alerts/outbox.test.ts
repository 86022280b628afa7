/** Tests the retries of mails and webhooks on fake timers. A function stands in for the sender process. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { failure, type Problem } from '../../../../src/core/base/result.ts';
import { Activity } from '../../../../src/daemon/activity.ts';
import { createAlerts } from '../../../../src/daemon/alerts/alerts.ts';
import { alertLifetimeMs, alertsWaitingMax } from '../../../../src/daemon/alerts/outbox.ts';
import { type Receipt, writeReceipt } from '../../../../src/io/files/alert-receipt.ts';
import type { HookCall } from '../../../../src/ports/agents.ts';
import type { Disk } from '../../../../src/ports/disk.ts';
import type { Alert, Message } from '../../../../src/protocol/alerts.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { configurationWith, memoryDisk } from './alerts-fixture.ts';

let runDir: string;
beforeEach(() => {
  runDir = temporaryDirectory();
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

const pass = (milliseconds: number) => vi.advanceTimersByTimeAsync(milliseconds);
const lost = (text: string): Alert => ({ kind: 'node', node: 'node2', state: 'lost', text });
const away: Receipt = { outcome: 'failed', reason: 'connect ECONNREFUSED' };
const delivered: Receipt = { outcome: 'delivered' };
const webhook = 'alert_webhook https://ops:s3cret@example.com/T0KEN\n';

/** Starts the alerts of one daemon. `answer` gives the result of each attempt, or undefined if the sender dies. */
function daemon(answer: (message: Message) => Receipt | undefined, disk: Disk = memoryDisk(), lines = webhook) {
  const state = { answer, configuration: configurationWith(lines) };
  const attempts: { readonly atMs: number; readonly message: Message }[] = [];
  const arrived: string[] = [];
  const logged: Problem[] = [];
  function runHook(call: HookCall, ended?: () => void): void {
    const message = JSON.parse(call.environment['PAIRBEAT_ALERT']!) as Message;
    attempts.push({ atMs: Date.now(), message });
    const receipt = state.answer(message);
    if (receipt !== undefined) writeReceipt(message.receiptFile!, receipt);
    if (receipt?.outcome === 'delivered') arrived.push(message.text);
    ended?.();
  }
  const alerts = createAlerts({
    activity: new Activity(),
    configuration: () => state.configuration,
    host: { runHook },
    log: { write: (_level, problem) => void logged.push(problem) },
    runDir,
    disk,
    nowMs: () => performance.now(),
  });
  void alerts.open();
  const send = (...texts: string[]) => {
    for (const text of texts) alerts.send(lost(text));
  };
  return { state, alerts, send, attempts, arrived, logged, codes: () => logged.map(({ code }) => code) };
}

it('delivers in order after an outage, with growing pauses, and logs the outage once', async () => {
  const { state, send, attempts, arrived, logged, codes } = daemon(() => away);
  send('first', 'second');
  await pass(20 * 60_000);
  const pauses = attempts.slice(1, 9).map(({ atMs }, index) => (atMs - attempts[index]!.atMs) / 1000);
  expect(pauses).toEqual([1, 2, 4, 8, 16, 32, 60, 60]);
  expect(new Set(attempts.map(({ message }) => `${message.id} ${message.time}`)).size).toBe(1);
  state.answer = () => delivered;
  send('third');
  await pass(60_000);
  expect(arrived).toEqual(['first', 'second', 'third']);
  expect(codes()).toEqual(['alert-delayed', 'alert-delivery-resumed']);
  expect(JSON.stringify(logged)).not.toMatch(/s3cret|T0KEN/);
});

it('tries again if the sender leaves no receipt', async () => {
  const { state, send, arrived } = daemon(() => undefined);
  send('first');
  await pass(100);
  state.answer = () => delivered;
  await pass(1000);
  expect(arrived).toEqual(['first']);
});

it('drops a refused alert at once, and sends the next', async () => {
  const refused: Receipt = { outcome: 'refused', reason: 'HTTP status 400' };
  const { send, attempts, arrived, logged } = daemon(({ text }) => (text === 'first' ? refused : delivered));
  send('first', 'second');
  await pass(60_000);
  expect([attempts.length, arrived]).toEqual([2, ['second']]);
  expect(logged).toMatchObject([{ code: 'alert-dropped', fields: { alert: 'first' } }]);
});

it('does not let a dead recipient delay another, and gives up after an hour', async () => {
  const answer = ({ to }: Message) => (to.kind === 'mail' ? delivered : away);
  const { send, attempts, arrived, codes } = daemon(answer, memoryDisk(), `${webhook}alert_mail ops@example.com\n`);
  send('first', 'second');
  await pass(1);
  expect(arrived).toEqual(['first', 'second']);
  await pass(alertLifetimeMs + 60_000);
  expect(codes()).toEqual(['alert-delayed', 'alert-dropped', 'alert-dropped']);
  attempts.length = 0;
  await pass(alertLifetimeMs);
  expect(attempts).toEqual([]);
});

it('keeps the alert of a failover when routine alerts fill the queue', async () => {
  const { state, alerts, send, arrived, codes } = daemon(() => away);
  send('first', 'failover');
  for (let count = 0; count < alertsWaitingMax; count++)
    alerts.send({ kind: 'group', node: 'node1', group: 'web', text: `restart ${count}` });
  await pass(1);
  state.answer = () => delivered;
  await pass(1000);
  expect(arrived.slice(0, 3)).toEqual(['first', 'failover', 'restart 2']);
  expect(arrived).toHaveLength(alertsWaitingMax);
  expect(codes().filter((code) => code === 'alert-dropped')).toHaveLength(2);
});

it('drops the alerts of a recipient that a reload has removed', async () => {
  const { state, send, codes } = daemon(() => away);
  send('first');
  await pass(1);
  state.configuration = configurationWith('');
  await pass(1000);
  expect(codes()).toEqual(['alert-delayed', 'alert-dropped']);
});

it.each([
  ['before its own', 60_000, ['first', 'second', 'third']],
  ['unless they are too old', alertLifetimeMs, ['third']],
])('the next daemon sends the waiting alerts %s', async (_name, downMs, expected) => {
  const files = new Map<string, Uint8Array>();
  daemon(() => away, memoryDisk(files)).send('first', 'second');
  await pass(1500);
  vi.clearAllTimers();
  expect(Buffer.concat([...files.values()]).toString()).not.toMatch(/s3cret|T0KEN/);
  await pass(downMs);
  const next = daemon(() => delivered, memoryDisk(files));
  next.send('third');
  await pass(1500);
  expect(next.arrived).toEqual(expected);
  const last = daemon(() => delivered, memoryDisk(files));
  await pass(1500);
  expect(last.arrived).toEqual([]);
});

it('saves at a stop without waiting for a dead recipient', async () => {
  const files = new Map<string, Uint8Array>();
  const { alerts, send } = daemon(() => away, memoryDisk(files));
  send('first');
  await pass(1);
  const finished = vi.fn();
  void alerts.finish().then(finished);
  await pass(10);
  expect(finished).toHaveBeenCalled();
  expect(Buffer.concat([...files.values()]).toString()).toContain('first');
});

it.each<[string, Disk]>([
  ['hangs', { ...memoryDisk(), read: () => new Promise(() => {}), write: () => new Promise(() => {}) }],
  ['is full', { ...memoryDisk(), write: async () => failure('disk-full') }],
  ['holds a damaged file', memoryDisk(new Map([['outbox', Buffer.from('[{"id":')]]))],
])('delivers although the disk %s', async (_name, disk) => {
  const { state, send, arrived } = daemon(() => away, disk);
  send('first');
  await pass(5000);
  state.answer = () => delivered;
  await pass(10_000);
  expect(arrived).toEqual(['first']);
});
