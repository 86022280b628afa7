import { appendFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type HistoryEvent, journalShares } from '../../../../src/core/journal/history/event.ts';
import type { Message } from '../../../../src/core/transport/codec/message.ts';
import { EventHistory } from '../../../../src/daemon/history/event-history.ts';
import { HistoryExchange } from '../../../../src/daemon/history/exchange.ts';
import { logChanges } from '../../../../src/daemon/readiness/findings-log.ts';
import { listHistoryFiles, readHistory } from '../../../../src/io/journal/history-files.ts';
import { openHistoryStore } from '../../../../src/io/journal/history-store.ts';
import type { Log } from '../../../../src/ports/log.ts';
import { quoting } from '../../../../src/protocol/readiness.ts';
import { soon } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const beginMs = Date.UTC(2026, 0, 1);
const roundMs = 600_000;
const rounds = 30 * 24 * 6;
const defaultBytes = journalShares(8_388_608, 8).historyBytes;
let directory: string;
beforeEach(() => {
  directory = temporaryDirectory();
  vi.useFakeTimers({ now: beginMs, toFake: ['setTimeout', 'clearTimeout', 'Date'] });
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
});

const open = (historyBytes = defaultBytes, path = directory): EventHistory =>
  new EventHistory({ directory: path, node: 'node1', historyBytes, nowUs: () => Date.now() * 1000 });
const stopped = (history: EventHistory, group: string): void =>
  history.logged('notice', { code: 'group-stopped', fields: { group } });
const stored = async (path = directory) => (await readHistory(path, 0)).events;
const bytesStored = (): number =>
  readdirSync(directory).reduce((sum, name) => sum + statSync(join(directory, name)).size, 0);
const occurrences = (events: readonly HistoryEvent[]): number =>
  events.reduce((sum, { folded }) => sum + (folded?.count ?? 1), 0);

it("has a finding's beginning and end without the test's output, because the history travels in clear text", async () => {
  const history = open();
  const logged: string[] = [];
  const log: Log = {
    write(level, message) {
      logged.push(`${message.fields['text']}`);
      history.logged(level, message);
    },
  };
  const finding = quoting({ level: 'blocker', text: 'The test fails' }, 'secret');
  const [sound, broken] = [[], [finding]].map((findings) => [{ node: 'node1', checked: [], findings }]);
  logChanges(log, 'node1', sound!, broken!);
  logChanges(log, 'node1', broken!, sound!);
  history.flushSync();
  const texts = (await stored()).map(({ text }) => text);
  expect(texts).toEqual([expect.stringContaining('The test fails'), expect.stringContaining('The test fails')]);
  expect([texts.join().includes('secret'), logged[0]]).toEqual([false, 'The test fails: secret']);
});

it('keeps 30 days at the default limit, although ten resources and a link flap every ten minutes', async () => {
  const history = open();
  stopped(history, 'rare');
  for (let round = 0; round < rounds; round++) {
    for (let index = 0; index < 10; index++) {
      const fields = { group: `r${index}`, reason: 'not running', evidence: 'node2 does not run it', tookMs: 12 };
      history.logged('error', { code: 'group-start-failed', fields });
      for (const code of ['group-stopped', 'group-starting', 'group-running'])
        history.logged('notice', { code, fields });
    }
    for (const code of ['link-dead', 'link-up'])
      history.logged('warning', { code, fields: { link: 'eth0', peer: 'node2' } });
    const commit = { version: `0.${round}.0`, who: 'root', tool: 'crm configure' };
    if (round % 6 === 0) history.logged('notice', { code: 'configuration-committed', fields: commit });
    vi.advanceTimersByTime(roundMs);
  }
  history.flushSync();
  const events = await stored();
  expect(events[0]).toMatchObject({ atMs: beginMs, subject: 'rare' });
  expect(events.filter(({ who, version }) => who === 'root' && version !== undefined)).toHaveLength(30 * 24);
  expect(occurrences(events.filter(({ code }) => code === 'link-dead'))).toBe(rounds);
  expect(bytesStored()).toBeLessThan(defaultBytes / 2);
  if (process.env['PRINT_FIGURES'] !== undefined) console.log(`${bytesStored() / 30} bytes a day`);
});

it('keeps the first day although every event has a subject of its own', async () => {
  const history = open(1 << 18);
  stopped(history, 'first');
  for (let round = 0; round < rounds; round++) {
    stopped(history, `r${round}`);
    vi.advanceTimersByTime(roundMs);
  }
  history.flushSync();
  expect((await stored())[0]?.subject).toBe('first');
});

it('does not store each round of a restart loop for ever', async () => {
  for (let round = 0; round < 100; round++) {
    const history = open();
    stopped(history, 'web');
    vi.advanceTimersByTime(10_000);
    history.flushSync();
  }
  expect((await stored()).length).toBeLessThan(30);
});

it('folds the commands of a script, although each has another process ID', async () => {
  const history = open();
  for (let pid = 1; pid <= 100; pid++)
    history.logged('notice', {
      code: 'moment-command',
      fields: { who: `root (pid ${pid}) on oper.sock`, verb: 'cleanup' },
    });
  vi.advanceTimersByTime(120_000);
  history.flushSync();
  const events = await stored();
  expect([events.length, occurrences(events)]).toEqual([21, 100]);
});

it('has one line for each request, and for the steps of each task', () => {
  const history = open();
  const journal = history.watching({ isSegmentDue: () => false, beginSegment() {}, append() {} });
  const ask = (who: string, fields: Record<string, string>): void =>
    history.logged('notice', { code: 'operator-request', fields: { who: `${who} on admin.sock`, ...fields } });
  for (const who of ['pairbeat of root (pid 1)', 'procedure-step of root (pid 2)', 'pairbeat of root (pid 3)'])
    for (const step of ['examine', 'apply']) ask(who, { verb: 'procedureStep', table: 'web', step });
  ask('root (pid 4)', { verb: 'cleanup' });
  for (const who of ['root (pid 4) on admin.sock', 'a script'])
    journal.append({
      kind: 'event',
      to: 'node',
      step: 1,
      event: { type: 'command', who, command: { verb: 'cleanup' } },
    } as never);
  expect(history.latest(10).map(({ text }) => text)).toEqual([
    'pairbeat of root (pid 1) on admin.sock asked: procedureStep web.',
    'pairbeat of root (pid 3) on admin.sock asked: procedureStep web.',
    'root (pid 4) on admin.sock asked: cleanup.',
    'a script asks: cleanup.',
  ]);
});

it('stays within its share, and removes the oldest events first', async () => {
  const store = openHistoryStore(directory, 'own', 64 * 1024);
  for (let id = 1; id <= 2000; id++) store.append(eventWith(id));
  store.flushSync();
  vi.useRealTimers();
  await soon(() => expect(bytesStored()).toBeLessThanOrEqual(64 * 1024));
  expect(bytesStored()).toBeGreaterThan(48 * 1024);
  expect((await stored()).at(-1)?.id).toBe(2000);
});

it('continues after a torn last line', async () => {
  for (const group of ['before', 'after']) {
    const history = open();
    stopped(history, group);
    history.flushSync();
    appendFileSync(listHistoryFiles(directory, 'own').at(-1)!.path, `{"id":${beginMs + 9},"atMs":${beginMs},"te`);
  }
  expect((await stored()).map(({ subject }) => subject)).toEqual(['before', 'after']);
});

it('writes its events once the disk takes them again', async () => {
  const path = join(directory, 'blocked');
  writeFileSync(path, '');
  const history = open(defaultBytes, path);
  stopped(history, 'web');
  history.flushSync();
  rmSync(path);
  // A second history creates the directory.
  open(defaultBytes, path);
  history.flushSync();
  expect(await stored(path)).toMatchObject([{ subject: 'web' }]);
});

it('returns each event once, page by page', async () => {
  const history = open();
  for (let index = 0; index < 50; index++) {
    stopped(history, `r${index}`);
    if (index % 3 === 0) vi.advanceTimersByTime(1);
  }
  history.flushSync();
  const events: HistoryEvent[] = [];
  for (let sinceMs: number | undefined = 0; sinceMs !== undefined;) {
    const page = await history.page(sinceMs, 8);
    events.push(...page.events);
    sinceMs = page.nextMs;
  }
  expect(events).toHaveLength(50);
  expect(events).toEqual(await stored());
});

const eventWith = (id: number): HistoryEvent => ({
  id,
  atMs: id,
  node: 'node1',
  level: 'notice',
  code: 'c',
  text: 'x'.repeat(100),
});

it('copies a long backlog in bounded batches over a link that loses and repeats messages', async () => {
  const storeOf = (name: string) => openHistoryStore(join(directory, name), 'own', defaultBytes);
  const [own, copies] = [storeOf('a'), storeOf('b')];
  for (let id = 1; id <= 1500; id++) own.append(eventWith(id));
  own.flushSync();
  let sent = 0;
  const sendTo = (receiver: () => HistoryExchange) => (message: Message) => {
    expect(message.fields.every(({ value }) => value.length <= 4000)).toBe(true);
    for (let copy = [1, 2, 1, 1, 0][sent++ % 5]!; copy > 0; copy--) receiver().receive(message);
  };
  const parts = { peer: 'node1', hasSerialLink: false };
  const sender: HistoryExchange = new HistoryExchange({
    ...parts,
    own,
    copies: storeOf('c'),
    send: sendTo(() => receiver),
  });
  const receiver: HistoryExchange = new HistoryExchange({
    ...parts,
    own: storeOf('d'),
    copies,
    send: sendTo(() => sender),
  });
  sender.setPeer(1);
  // The backlog is read from the real disk, so real time has to pass too.
  while (copies.lastId() < 1500) {
    await vi.advanceTimersByTimeAsync(1000);
    await new Promise(setImmediate);
  }
  copies.flushSync();
  expect(await stored(join(directory, 'b'))).toEqual(await stored(join(directory, 'a')));
});

it('survives an event whose text cannot be built, and stores the others', () => {
  const history = open();
  const broken = {
    group: 'broken',
    get reason(): string {
      throw new Error('a bug');
    },
  };
  history.logged('error', { code: 'group-start-failed', fields: broken });
  stopped(history, 'web');
  vi.advanceTimersByTime(1000);
  expect(history.latest(10).map(({ code }) => code)).toEqual(['group-stopped', 'reporting-fault']);
});
