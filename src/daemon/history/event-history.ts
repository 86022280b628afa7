/**
 * The daemon's event history: the decisions, failures, commits and failovers of both nodes, kept for a month or more.
 * The step journal beside it has every step, and so lasts only hours.
 *
 * The events are the log messages from the level `notice` up, and what `journal-watcher.ts` adds. Successful monitors
 * and keepalives log nothing, so an idle pair writes and sends nothing. Noting an event only queues it. Its text is
 * built, stored and sent to the peer a moment later, so that none of this delays a takeover.
 */

import type { LogLevel } from '../../core/base/log-level.ts';
import type { Problem } from '../../core/base/result.ts';
import { maskData } from '../../core/base/secret.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import type { Engine } from '../../core/engine.ts';
import { byTime, type HistoryEvent } from '../../core/journal/history/event.ts';
import { Folding } from '../../core/journal/history/folding.ts';
import type { StepSink } from '../../core/journal/recording/step-writer.ts';
import { isStep } from '../../core/journal/records.ts';
import type { FailoverReport } from '../../core/journal/waterfall.ts';
import type { NodeEffect } from '../../core/node/effects.ts';
import { historyCapability, historyMessageType } from '../../core/transport/codec/history-message.ts';
import { type HistoryPage, readHistoryPage } from '../../io/journal/history-files.ts';
import { type HistoryStore, openHistoryStore } from '../../io/journal/history-store.ts';
import { maskMessage } from '../../io/log/masked-message.ts';
import { describe, describeLine } from '../../messages/catalogue.ts';
import type { Log } from '../../ports/log.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { guardedReport } from '../reporting-guard.ts';
import { LastDrill } from '../state/last-drill.ts';
import { createLostCommits, type LostCommits } from '../state/lost-commits.ts';
import { HistoryExchange } from './exchange.ts';
import { JournalWatcher } from './journal-watcher.ts';

export interface EventHistoryOptions {
  readonly directory: string;
  readonly node: string;
  /** The space for the events of each node. */
  readonly historyBytes: number;
  readonly nowUs: () => number;
  /** Masks the known secrets in the output of a program that a message quotes. */
  readonly maskOutput?: (line: string) => string;
  /** Gets the internal errors of the history. By default, only the history itself records them. */
  readonly log?: Log;
}

interface Noted extends Pick<HistoryEvent, 'atMs' | 'code' | 'subject' | 'folded' | 'failover'> {
  readonly level: LogLevel;
  readonly fields: Problem['fields'];
}

/** Agents change attributes all the time, and the values may be confidential. */
const routineCodes: ReadonlySet<string> = new Set(['attribute-changed']);
/** The first of these fields that a message has is its subject. */
const subjectFields = ['group', 'resource', 'link', 'device', 'who'];
const storeDelayMs = 100;
/** The number of events that are stored before other work gets its turn. */
const eventsPerTurn = 16;
const shortRunUs = 600_000_000;
const textMax = 600;
const subjectMax = 200;

export class EventHistory {
  /** The commits that a split has cost, which the status shows as alarms. */
  readonly lostCommits: LostCommits;
  readonly lastDrill: LastDrill;
  readonly #options: EventHistoryOptions;
  readonly #own: HistoryStore;
  readonly #copies: HistoryStore;
  readonly #folding: Folding<Noted>;
  readonly #watcher: JournalWatcher;
  /** The events that are not stored yet. Folding bounds their number. */
  readonly #queue: Noted[] = [];
  /** The driver defers the core's log lines, most of all in a failover. Each gets the time of its step instead. */
  readonly #decidedMs = new WeakMap<Problem, number>();
  readonly #activityListeners = new Set<() => void>();
  #engine: Engine | undefined;
  #channel: PeerChannel | undefined;
  #exchange: HistoryExchange | undefined;
  #storeTimer: NodeJS.Timeout | undefined;
  #foldTimer: NodeJS.Timeout | undefined;
  #dropped = 0;
  #task = '';
  readonly #openedUs: number;
  /** Stores the first events of the queue. An exception costs only the event that has caused it. */
  readonly #storeSome: () => void;

  constructor(options: EventHistoryOptions) {
    this.#options = options;
    this.#openedUs = options.nowUs();
    const log: Log = options.log ?? { write: (level, message) => this.logged(level, message) };
    this.#storeSome = guardedReport('the event history', log, () => this.#storeUnguarded());
    this.lostCommits = createLostCommits(options.nowUs);
    this.lastDrill = new LastDrill(options.node, () => this.#exchange?.drillRecorded());
    this.#own = openHistoryStore(options.directory, 'own', options.historyBytes);
    this.#copies = openHistoryStore(options.directory, 'peer', options.historyBytes);
    this.#folding = new Folding(options.historyBytes);
    for (const event of this.#own.recent()) this.#folding.restore(event);
    this.#watcher = new JournalWatcher((message, details) => {
      const { agoMs = 0, ...rest } = details ?? {};
      this.#note('notice', message, { atMs: Date.now() - agoMs, ...rest });
    }, options.nowUs);
  }

  /** Takes each message of the daemon's log. */
  logged(level: LogLevel, message: Problem): void {
    if (level === 'debug' || level === 'info' || routineCodes.has(message.code)) return;
    if (message.code === 'operator-request' && this.#isFurtherStep(message.fields)) return;
    this.lostCommits.logged(message);
    // The history travels in clear text, so it gets a finding without a program's output.
    const { summary } = message.fields;
    const open = summary === undefined ? message : { ...message, fields: { ...message.fields, text: summary } };
    this.#note(level, open, { atMs: this.#decidedMs.get(message) ?? Date.now() });
  }

  /** Returns a sink that writes to the step journal, and shows each record to the history. */
  watching(journal: StepSink): StepSink {
    return {
      isSegmentDue: () => journal.isSegmentDue(),
      beginSegment: () => journal.beginSegment(),
      append: (record) => {
        journal.append(record);
        this.#watcher.take(record);
        if (!isStep(record)) return;
        for (const effect of (record.effects ?? []) as readonly NodeEffect[])
          if (effect.type === 'log') this.#decidedMs.set(effect.message, Date.now());
        this.#reportActivity();
      },
    };
  }

  /** Begins the exchange with the peer. */
  connect(engine: Engine, channel: PeerChannel): void {
    this.#engine = engine;
    this.#channel = channel;
    this.#exchange = new HistoryExchange({
      own: this.#own,
      copies: this.#copies,
      peer: channel.peer,
      lastDrill: this.lastDrill,
      hasSerialLink: channel.hasSerialLink,
      send: (message) => channel.sendMessage(message),
    });
    channel.listen(historyMessageType, (_, message) => this.#exchange?.receive(message));
  }

  /** Called after each step of the core, to notice that the peer has come or gone. */
  afterStep(): void {
    this.#exchange?.setPeer(this.#channel?.has(historyCapability) ? this.#channel.generation : undefined);
  }

  /** Returns the newest events of both nodes, oldest first. */
  latest(count: number): HistoryEvent[] {
    while (this.#queue.length > 0) this.#storeSome();
    return [...this.#own.recent(), ...this.#copies.recent()].sort(byTime).slice(-count);
  }

  /** Returns the pair's last failover. The recorder, which has measured `own`, misses those during an absence of this node. */
  lastFailover(own: FailoverReport | undefined): FailoverReport | undefined {
    const { atMs = 0, failover } =
      [...this.#own.recent(), ...this.#copies.recent()]
        .filter(({ failover }) => failover?.kind !== 'start' && failover?.groups.length)
        .sort(byTime)
        .at(-1) ?? {};
    const agoMs = Date.now() - atMs;
    if (failover === undefined || agoMs < 0) return own;
    return own && own.kind !== 'start' && own.agoMs <= agoMs + failover.totalMs ? own : { ...failover, agoMs };
  }

  /** Changes whenever an event of either node is stored. */
  revision(): string {
    return `${this.#own.lastId()}.${this.#copies.lastId()}`;
  }

  /**
   * Calls the listener after each stored event, and each step of the core that is not routine, until the returned
   * function is called. It may be called inside a step, so it must only take note.
   */
  onActivity(listener: () => void): () => void {
    this.#activityListeners.add(listener);
    return () => this.#activityListeners.delete(listener);
  }

  page(sinceMs: number, count: number): Promise<HistoryPage> {
    return readHistoryPage(this.#options.directory, sinceMs, count);
  }

  /** Writes everything that is queued or counted, before the process exits. */
  flushSync(): void {
    this.#watcher.noteFailover();
    // A daemon in a restart loop would otherwise store each of its events as a count of one.
    if (this.#options.nowUs() - this.#openedUs >= shortRunUs) this.#queueFolded(Number.POSITIVE_INFINITY);
    while (this.#queue.length > 0) this.#storeSome();
    this.#own.flushSync();
    this.#copies.flushSync();
  }

  /** The first step of a task stands for the others, also for those that `procedure-step` requests on its behalf. */
  #isFurtherStep({ who, table, step }: Problem['fields']): boolean {
    if (step === undefined) return false;
    const former = this.#task;
    if (!String(who).startsWith('procedure-step of ')) this.#task = `${who} ${table}`;
    return this.#task === former;
  }

  #note(level: LogLevel, { code, fields }: Problem, details: Pick<Noted, 'atMs' | 'failover'>): void {
    const name = subjectFields.find((field) => field in fields);
    // A caller is named with its process ID, which would make each command of a script a series of its own.
    const subject =
      name === undefined
        ? {}
        : {
            subject: String(fields[name])
              .replace(/ \(pid \d+\)/, '')
              .slice(0, subjectMax),
          };
    const noted = { level, code, fields, ...subject, ...details };
    if (this.#folding.admit(noted)) this.#enqueue(noted);
    else this.#checkFoldedLater();
  }

  #enqueue(noted: Noted): void {
    this.#queue.push(noted);
    this.#storeAfter(storeDelayMs);
  }

  /** The timer runs only while events are being counted. A minute is the shortest window of folding. */
  #checkFoldedLater(): void {
    this.#foldTimer ??= setTimeout(() => {
      this.#foldTimer = undefined;
      this.#queueFolded(Date.now());
      if (Number.isFinite(this.#folding.nextDueMs())) this.#checkFoldedLater();
    }, 60_000).unref();
  }

  #queueFolded(nowMs: number): void {
    for (const { last, count, sinceMs } of this.#folding.takeDue(nowMs))
      this.#enqueue(count > 1 ? { ...last, folded: { count, sinceMs } } : last);
  }

  #storeAfter(delayMs: number): void {
    this.#storeTimer ??= setTimeout(() => {
      this.#storeTimer = undefined;
      this.#storeSome();
      if (this.#queue.length > 0) this.#storeAfter(1);
    }, delayMs).unref();
  }

  #storeUnguarded(): void {
    for (let left = eventsPerTurn; left > 0; left--) {
      const noted = this.#queue.shift();
      if (noted === undefined) break;
      // The gap that a full disk has left is reported before the first event that fits again.
      const gap = { atMs: noted.atMs, code: 'history-gap', fields: { count: this.#dropped } };
      if (this.#dropped > 0 && this.#own.append(this.#eventOf({ ...gap, level: 'warning' }))) this.#dropped = 0;
      if (!this.#own.append(this.#eventOf(noted))) this.#dropped += 1;
    }
    this.#exchange?.eventsAdded();
    this.#reportActivity();
  }

  #reportActivity(): void {
    for (const listener of this.#activityListeners) listener();
  }

  #eventOf({ fields, ...details }: Noted): HistoryEvent {
    // The subject and the steps of a failover may name a resource of haresources with its arguments.
    const noted = maskData(details);
    const id = Math.max(noted.atMs, this.#own.lastId() + 1, (this.#exchange?.peerHas ?? 0) + 1);
    const message = maskMessage({ code: noted.code, fields }, this.#options.maskOutput);
    // The meaning is worth its space only for the serious events.
    const isSerious = noted.level === 'error' || noted.level === 'critical';
    const text = this.#withResourceIds(isSerious ? describeLine(message) : describe(message).what);
    const { who, version } = message.fields;
    return {
      ...noted,
      id,
      node: this.#options.node,
      text: text.length > textMax ? `${text.slice(0, textMax)}...` : text,
      ...(who === undefined ? {} : { who: String(who) }),
      ...(version === undefined ? {} : { version: String(version) }),
    };
  }

  /** In crm mode, the core names an address as haresources would, such as `IPaddr2::10.0.0.1`. Users know its ID. */
  #withResourceIds(text: string): string {
    const node = this.#engine?.node;
    if (node?.options.crm === undefined) return text;
    return text.replace(/\w+::[^\s,]*[^\s,.:]/g, (written) => {
      const group = node.groups.find(({ configuration }) => configuration.resources[0]?.written === written);
      return instanceOf(group?.configuration.key ?? written);
    });
  }
}
