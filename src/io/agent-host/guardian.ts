/**
 * The guardian: when the daemon ends or falls silent, this node lets go before the peer takes over. S2, S9.
 *
 * At the deadline it first reads once more what the daemon may have sent (timers fire before sockets are read), then
 * releases every own address, kills operations in flight, and stops the rest, group by group, last resource first.
 * A connection alone does not move the deadline: only the daemon's word does that it has sent a keepalive. Whether the
 * kernel took the packet (a device that is down refuses it) or the network lost it is not looked at here.
 *
 * Unmanaged resources are left running (left-running.ts), and the peer is told so.
 *
 * The simulator runs this code too, so it uses no promises and no timers but those of `GuardianSystem`.
 */

import type { Problem } from '../../core/base/result.ts';
import type { GroupKey } from '../../core/base/types.ts';
import type { StopOrderTable } from '../../core/config/resources/stop-order.ts';
import type { InventoryEntry, Operation, OperationResult } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { LogLevel } from '../../ports/log.ts';
import type { Executor } from './executor.ts';
import type { GuardianSpeech } from './guardian-speech.ts';
import { stopInOrder } from './guardian-stop-order.ts';
import type { GuardianTimers } from './guardian-timers.ts';
import { acceptBeat, type GuardianClockwork, isDue, newTerms, waitUs } from './guardian-timing.ts';
import type { Inventory } from './inventory.ts';
import { isLeftRunning, markLeftRunning } from './left-running.ts';

export interface GuardianSystem {
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly timers: GuardianTimers;
  readonly inventory: Pick<Inventory, 'entries' | 'isEmpty'>;
  readonly executor: Pick<Executor, 'submit' | 'release' | 'killInFlight' | 'isBusy'>;
  readonly speech: Pick<GuardianSpeech, 'begin' | 'look' | 'gaveUp' | 'afterLastWord'>;
  /** When the daemon last noted a keepalive, beside those that it tells of (`Guardian.beat`). */
  notedBeatUs(): number | undefined;
  servesAddress(entry: InventoryEntry): boolean;
  stopTimeoutMs(): number;
  /** Crm mode: what stops before what. */
  lettingGo?(): StopOrderTable | undefined;
  log(level: LogLevel, message: Problem): void;
  /** Addresses are released; what is listed is still being stopped, or is marked as left running. */
  acted(remaining: readonly InventoryEntry[]): void;
  /** Something is still held that the peer may be starting by now. */
  couldNotLetGo(): void;
  /** The deadline has passed, whatever is held. */
  silent(): void;
  /** No daemon is connected, the deadline has passed, and only unmanaged resources are held. */
  nothingLeft(): void;
  /** Everything else has stopped, and unmanaged resources keep running: the machine must not be reset. */
  onlyUnmanagedLeft?(): void;
  isConnected(): boolean;
}

export interface Guardian {
  /** Sets the deadtime and the margin. Longer ones than those before count from the next keepalive. */
  terms(deadtimeMs: number, marginMs: number): void;
  /** A daemon has connected and has been told in the hello whether the guardian has acted. */
  greeted(deadtimeMs: number, marginMs: number): void;
  /** What the peer was told last; 0 when nothing. */
  promisedDeadtimeMs(): number;
  /** A keepalive was sent (`AgentHost.beat`). */
  beat(sentUs: number): void;
  /** A start of a daemon that is late with its keepalives, or has sent none yet. */
  startBegins(): void;
  disconnected(): void;
  lastBeatUs(): number;
  hasActed(): boolean;
  /** For the hello. It stays true until a daemon is at work again, because the daemon that was told first may fail to start. */
  hasActedSinceKeepalive(): boolean;
  /** The daemon knows: its starts are welcome again. */
  seen(): void;
  /** At once, without waiting for the deadline. `done`: every stop has been tried as often as it is. */
  act(done?: () => void): void;
}

/** As Heartbeat's HA_STOPRETRYMAX: once a second, ten times. */
const stopAttempts = 10;
const stopRetryUs = 1_000_000;
const longestTimerUs = 60_000_000;

export function createGuardian(system: GuardianSystem): Guardian {
  const { timers } = system;
  // Until the first keepalive, the time when the latest start began counts.
  let clockwork: GuardianClockwork = { lastBeatUs: system.clock.nowUs(), deadtimeMs: 0, marginMs: 0 };
  let reportedBeatUs = 0;
  let acted = false;
  let actedWhileSilent = false;
  /** The deadline has passed; the next keepalive arms it again. */
  let silent = false;
  let cancelTimer = (): void => undefined;
  let operationIds = 0;
  /** Starts that were let through. */
  let starts = 0;
  /** Whether the guardian left an unmanaged resource running when it last acted. */
  let hasSpared = false;
  /** While it is stopping things. */
  let waitingForEnd: (() => void)[] | undefined;

  const arm = (): void => {
    cancelTimer();
    cancelTimer = timers.after(Math.min(longestTimerUs, waitUs(clockwork, system.clock.nowUs())), look);
  };

  const heard = (sentUs: number): void => {
    clockwork = acceptBeat(clockwork, sentUs, system.clock.nowUs());
    reportedBeatUs = Math.max(reportedBeatUs, clockwork.lastBeatUs);
  };

  /** Before anything is concluded from the last keepalive, or counted from it. */
  const readNote = (): void => {
    // Without terms it would count by none, and be overdue.
    const notedUs = clockwork.deadtimeMs === 0 ? undefined : system.notedBeatUs();
    if (notedUs !== undefined) heard(notedUs);
  };

  const look = (): void => {
    readNote();
    if (isDue(clockwork, system.clock.nowUs())) timers.afterReading(decide);
    else arm();
  };

  const decide = (): void => {
    // Terms that came during the last reading have set the timer once more.
    if (silent) return;
    readNote();
    if (!isDue(clockwork, system.clock.nowUs())) {
      arm();
      return;
    }
    silent = true;
    system.silent();
    if (!isIdle() || !system.inventory.isEmpty()) return act();
    // A daemon that only hangs, and holds nothing, may go on.
    if (!system.isConnected()) system.speech.begin();
    endIfIdle();
  };

  const armAgain = (): void => {
    silent = false;
    actedWhileSilent = false;
    arm();
  };

  const isSpared = (entry: InventoryEntry): boolean => isLeftRunning(entry, system.lettingGo?.());

  const toStop = (): InventoryEntry[] => system.inventory.entries().filter((entry) => !isSpared(entry));

  const isIdle = (): boolean => toStop().length === 0 && !system.executor.isBusy();

  const endIfIdle = (): void => {
    const isOver = (): boolean => isIdle() && !system.isConnected();
    if (!isOver()) return;
    system.speech.afterLastWord(() => {
      if (isOver()) system.nothingLeft();
    });
  };

  /** Once the operation that has just ended is off the books. */
  const tell = (): void => timers.soon(() => system.speech.look());

  const act = (done: () => void = () => undefined): void => {
    // Before anything else: the peer is about to count this node as dead.
    system.speech.begin();
    // Nothing was started since it began, and all that is in flight are its own stops.
    if (acted && waitingForEnd !== undefined) return void waitingForEnd.push(done);
    acted = true;
    actedWhileSilent = silent;
    const waiting = [done];
    waitingForEnd = waiting;
    const entries = toStop();
    hasSpared = system.inventory.entries().some(isSpared);
    const addresses = entries.filter(system.servesAddress);
    system.executor.release(addresses.map(stopOperation), (result) => {
      report(result, 'address-release-failed');
      if (result.outcome !== 'done') system.couldNotLetGo();
    });
    system.executor.killInFlight();
    // Releases run to their end before this callback: they do not wait for anything.
    timers.soon(() => {
      system.log('warning', { code: 'guardian-acted', fields: { held: entries.length, addresses: addresses.length } });
      system.acted(markLeftRunning(system.inventory.entries(), system.lettingGo?.()));
      tell();
      stopInOrder(toStop(), system.lettingGo?.(), stopGroup, () => {
        if (waitingForEnd === waiting) waitingForEnd = undefined;
        if (hasSpared) endSparing();
        for (const then of waiting) then();
      });
    });
  };

  const endSparing = (): void => {
    if (!silent || toStop().length > 0) return;
    system.onlyUnmanagedLeft?.();
    // A probe that was killed a moment ago may still count as an operation in flight.
    if (system.executor.isBusy()) timers.after(stopRetryUs, endSparing);
    else endIfIdle();
  };

  const stopGroup = (entries: readonly InventoryEntry[], done: () => void): void => {
    const startsBefore = starts;
    const stopFrom = (at: number): void => {
      const entry = entries[at];
      if (entry !== undefined) return stopEntry(entry, startsBefore, 1, () => stopFrom(at + 1));
      tell();
      endIfIdle();
      done();
    };
    stopFrom(0);
  };

  const stopEntry = (entry: InventoryEntry, startsBefore: number, attempt: number, done: () => void): void => {
    // A daemon that starts anything again has stopped everything itself before: this may be what it has just started.
    if (starts !== startsBefore || isSpared(entry)) return done();
    const retry = (): void => {
      // A daemon that came back takes over from here: it knows the entry from its inventory. One that has only greeted may give up.
      if (!acted && !silent) return done();
      if (attempt < stopAttempts) return stopEntry(entry, startsBefore, attempt + 1, done);
      system.speech.gaveUp(entry.group);
      system.couldNotLetGo();
      done();
    };
    system.executor.submit(stopOperation(entry), (result) => {
      // The executor counts as busy until this callback has returned.
      if (result.outcome === 'done') return timers.soon(done);
      report(result, 'guardian-stop-failed', entry);
      timers.after(stopRetryUs, retry);
    });
  };

  const stopOperation = (entry: InventoryEntry): Operation => {
    operationIds -= 1;
    const { group, index, resource } = entry;
    const timeoutMs = system.lettingGo?.()?.[group]?.timeoutMs ?? system.stopTimeoutMs();
    return { id: operationIds, group, index, resource, action: 'stop', timeoutMs };
  };

  const report = (result: OperationResult, code: string, entry?: InventoryEntry): void => {
    if (result.outcome === 'done') return;
    const resource = entry === undefined ? {} : { group: entry.group as GroupKey, resource: entry.resource.written };
    system.log('critical', { code, fields: { ...resource, outcome: result.outcome, reason: result.reason ?? '' } });
  };

  const terms = (deadtimeMs: number, marginMs: number): void => {
    // What was sent before these terms still said the former ones. S2.
    readNote();
    const next = { deadtimeMs, marginMs };
    // Before the first keepalive the peer counts nothing.
    clockwork = reportedBeatUs === 0 ? { ...clockwork, ...next } : newTerms(clockwork, next);
    if (!silent) arm();
  };

  const promisedDeadtimeMs = (): number => (reportedBeatUs === 0 ? 0 : clockwork.deadtimeMs);

  return {
    terms,
    greeted(deadtimeMs, marginMs) {
      acted = false;
      // The peer uses the longer deadtime until a keepalive announces another, so the new daemon starts with that one.
      if (deadtimeMs >= promisedDeadtimeMs()) terms(deadtimeMs, marginMs);
    },
    promisedDeadtimeMs,
    beat(sentUs) {
      heard(sentUs);
      if (silent) armAgain();
    },
    startBegins() {
      if (!acted) starts += 1;
      if (reportedBeatUs === 0) clockwork = { ...clockwork, lastBeatUs: system.clock.nowUs() };
      if (silent) armAgain();
    },
    disconnected() {
      if (!silent) return;
      // This daemon has ended maintenance and has gone before its first keepalive.
      if (hasSpared && waitingForEnd === undefined && toStop().length > 0) return act();
      // If a daemon was connected when the deadline passed and nothing was held, the peer has not been told yet.
      system.speech.begin();
      endIfIdle();
    },
    lastBeatUs() {
      readNote();
      return reportedBeatUs;
    },
    hasActed: () => acted,
    hasActedSinceKeepalive: () => acted || actedWhileSilent,
    seen() {
      acted = false;
    },
    act,
  };
}
