/**
 * Writes the journal, which records the events that enter the core and the effects that leave it. The steps of the node
 * machine are recorded completely, so that they can be replayed (`core/journal/recording`). Of the transport, events
 * and effects are recorded, but packets only as counts per second and link.
 *
 * It also keeps the timing of recent failovers and the latest log lines in memory, for `pairbeat status` and `pairbeat
 * timeline`. An error while recording a step ends the recording of steps, not the daemon.
 *
 * The core is the daemon's pure logic, which takes events and returns effects. It has two state machines: the transport
 * (packets and keepalives) and the node machine (membership, fencing and resources). A step is the handling of one
 * event. A milestone is a point of a failover, such as a start, and an episode is the milestones of one failover.
 */

import type { Problem } from '../../core/base/result.ts';
import { type LinkId, type Microseconds, type NodeName, usPerSecond } from '../../core/base/types.ts';
import type { Engine, EngineEffect, StepObserver } from '../../core/engine.ts';
import { createStepWriter, type StepSink } from '../../core/journal/recording/step-writer.ts';
import type { JournalRecord, PacketCount, PacketsRecord } from '../../core/journal/records.ts';
import { type Episode, type FailoverReport, observe, reports } from '../../core/journal/waterfall.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import type { FailoverRecord, Move } from '../../core/node/milestones.ts';
import type { CheckpointContent } from '../../io/journal/journal.ts';
import { singleProbeMs } from '../../protocol/link-test.ts';
import type { TimelineEntry, TimelineReport } from '../../protocol/schemas.ts';
import type { DriverJournal } from '../driver/driver-ports.ts';
import { checkpointOf } from './checkpoint.ts';
import { MoveWatch } from './move-watch.ts';
import { newVerdicts } from './packet-verdicts.ts';

export interface FlightRecorder extends DriverJournal {
  /** The observer that the engine calls at every step of the node machine. */
  readonly observer: StepObserver;
  /**
   * Returns a snapshot of the state. Each file of the journal (a segment) begins with one, so a replay can start there.
   */
  checkpoint(): CheckpointContent;
  /** Appends the buffered steps. */
  flush(): void;
  lastFailover(nowUs: Microseconds): FailoverReport | undefined;
  timeline(nowUs: Microseconds, count: number): TimelineReport;
}

export interface FlightRecorderOptions {
  readonly self: NodeName;
  readonly engine: Engine;
  readonly sink: StepSink;
  readonly describeLine: (problem: {
    code: string;
    fields: Readonly<Record<string, string | number | boolean>>;
  }) => string;
  /** Called with each event of the node machine before it is recorded or logged, to find the secrets in it. */
  readonly learnSecrets?: (event: NodeEvent) => void;
  /** Called when the recording of steps has ended because of an error. */
  readonly onFault?: (problem: Problem) => void;
}

type MutablePacketCount = { -readonly [Name in keyof PacketCount]: PacketCount[Name] } & {
  lastSentUs: Microseconds | undefined;
  lastReceivedUs: Microseconds | undefined;
};
type PendingOperation = { readonly group: string; readonly index: number; readonly action: 'start' | 'stop' };

/** The number of log lines kept in memory for `timeline`. */
const entriesMax = 500;
/** Limits the operations that are remembered until their result arrives. A resource never has more than one. */
const operationsMax = 2000;

export function createFlightRecorder(options: FlightRecorderOptions): FlightRecorder {
  const { engine, sink } = options;
  const operations = new Map<number, PendingOperation>();
  const links = new Map<LinkId, MutablePacketCount>();
  const entries: { readonly us: Microseconds; readonly text: string }[] = [];
  const steps = createStepWriter(sink);
  /** The effects of the node machine, which are recorded with their step and must not be recorded twice. */
  const nodeEffects = new WeakSet<object>();
  let episodes: readonly Episode[] = [];
  let periodBeganUs: Microseconds = 0;
  /** The generation and sequence number of the last message sent. The journal stores it as `said`. */
  let lastSent: PacketsRecord['said'];
  /** The counters of unusual packets, such as bad signatures and duplicates, at the last packet record. */
  let countedVerdicts = newVerdicts(engine.transport.accounts.counters, {}).counters;
  let broken = false;
  const moveWatch = new MoveWatch();
  /** These follow the other milestones of their step, such as the silence that has caused them, and precede its starts. */
  const moves: Move[] = [];

  const milestone = (record: FailoverRecord): void => {
    episodes = observe(episodes, record);
    sink.append(record);
  };
  const recordMoves = (): void => {
    for (const move of moves.splice(0)) milestone(move);
  };
  /**
   * Runs a part of the step recording. After one error all later ones are skipped, since a replay cannot cross a gap.
   */
  const guarded = (write: () => void): void => {
    if (broken) return;
    try {
      write();
    } catch (error) {
      broken = true;
      options.onFault?.({ code: 'recorder-failed', fields: { error: String(error) } });
    }
  };
  const writePackets = (nowUs: Microseconds): void => {
    // `verdicts` has the increase of those counters since the last packet record.
    const { verdicts, counters } = newVerdicts(engine.transport.accounts.counters, countedVerdicts);
    countedVerdicts = counters;
    sink.append({
      ...packetsRecord(nowUs, periodBeganUs, links),
      ...(verdicts === undefined ? {} : { verdicts }),
      ...(lastSent === undefined ? {} : { said: lastSent }),
    });
  };
  const countPackets = (nowUs: Microseconds, link: LinkId, bytes: number, direction: 'sent' | 'received'): void => {
    const { generation, sequence } = engine.transport;
    if (direction === 'sent' && sequence > 0 && (sequence !== lastSent?.sequence || generation !== lastSent.generation))
      lastSent = { generation, sequence, us: nowUs };
    if (nowUs - periodBeganUs >= usPerSecond) {
      if (periodBeganUs > 0 && links.size > 0) writePackets(nowUs);
      periodBeganUs = nowUs;
    }
    tally(links, nowUs, link, bytes, direction);
  };
  const recordEventMilestones = (event: NodeEvent): void => {
    if (event.type === 'boot') milestone({ kind: 'boot', us: event.nowUs, node: options.self });
    if (event.type === 'reconfigure') milestone({ kind: 'configured', us: event.nowUs });
    if (event.type !== 'operationResult') return;
    const pending = operations.get(event.result.id);
    if (pending === undefined) return;
    operations.delete(event.result.id);
    const { outcome, startedUs, finishedUs, announcedUs } = event.result;
    // `announcedUs` is when a started address was announced to the network, for example by gratuitous ARP.
    const announced = announcedUs === undefined ? {} : { announcedUs };
    milestone({ kind: 'operationResult', us: event.nowUs, ...pending, outcome, startedUs, finishedUs, ...announced });
  };
  const recordEffectMilestones = (nowUs: Microseconds, effect: EngineEffect): void => {
    if (effect.type !== 'operation') return;
    const { id, group, index, action } = effect.operation;
    if (action !== 'start' && action !== 'stop') return;
    if (action === 'start') recordMoves();
    if (operations.size < operationsMax) operations.set(id, { group, index, action });
    // The evidence is the reason why the start is safe, for example that the peer has been fenced.
    if (action === 'start' && effect.evidence !== undefined)
      milestone({ kind: 'start', us: nowUs, group, index, evidence: effect.evidence, peer: engine.node.options.peer });
    if (action === 'stop') milestone({ kind: 'stop', us: nowUs, group, index });
  };

  return {
    milestone,
    // In each step the engine calls `before`, then `decided` with the resulting effects, and `after` at the end.
    observer: {
      before(state, event) {
        options.learnSecrets?.(event);
        guarded(() => steps.before(state, event));
      },
      decided(event, effects) {
        for (const effect of effects) nodeEffects.add(effect);
        recordEventMilestones(event);
        guarded(() => void moves.push(...moveWatch.afterStep(engine.node)));
      },
      after: (state, event, effects) => guarded(() => steps.after(state, event, effects)),
    },
    checkpoint: () => checkpointOf(engine, steps),
    // No event is waiting, so there is time to write a digest of the state, against which a replay is checked.
    settled(nowUs) {
      recordMoves();
      guarded(() => steps.settled(engine.node, nowUs));
    },
    flush: () => guarded(() => steps.flush()),
    event(nowUs, { to, event }) {
      if (event.type === 'datagram') return countPackets(nowUs, event.link, event.bytes.length, 'received');
      if (to === 'node') options.learnSecrets?.(event);
      // Events of the node machine are recorded with their step. `environment` (wall clock and load average) and
      // `socketsDrained` (all waiting packets have been read) are routine, and are left out.
      if (to === 'node' || event.type === 'environment' || event.type === 'socketsDrained') return;
      // The witness answers every few seconds. The node machine's steps record what follows from that.
      if (event.type === 'witnessAnswer') return;
      // A `send` from outside the node machine is a message of the configuration store, which is large and
      // confidential.
      if (event.type === 'send') return;
      // An open web page causes one of these every second.
      if (event.type === 'linkTest' && event.durationMs === singleProbeMs) return;
      // Only the fact of a key change is recorded, never the keys.
      const kept = event.type === 'keysChanged' ? { type: event.type } : event;
      sink.append({ kind: 'event', us: nowUs, to, event: kept });
    },
    effect(nowUs, effect) {
      if (effect.type === 'transmit') return countPackets(nowUs, effect.link, effect.bytes.length, 'sent');
      if (!nodeEffects.has(effect)) sink.append({ kind: 'effect', us: nowUs, effect });
      if (effect.type === 'log') remember(entries, { us: nowUs, text: options.describeLine(effect.message) });
      recordEffectMilestones(nowUs, effect);
    },
    lastFailover: (nowUs) => reports(episodes, nowUs).at(-1),
    timeline: (nowUs, count) => ({
      failovers: reports(episodes, nowUs).reverse(),
      entries: entries
        .slice(-count)
        .map((entry): TimelineEntry => ({ agoMs: Math.round((nowUs - entry.us) / 1000), text: entry.text })),
    }),
  };
}

function remember<Entry>(entries: Entry[], entry: Entry): void {
  entries.push(entry);
  if (entries.length > entriesMax) entries.splice(0, entries.length - entriesMax);
}

function tally(
  links: Map<LinkId, MutablePacketCount>,
  nowUs: Microseconds,
  link: LinkId,
  bytes: number,
  direction: 'sent' | 'received',
): void {
  let counted = links.get(link);
  if (counted === undefined) {
    counted = {
      link,
      sent: 0,
      sentBytes: 0,
      received: 0,
      receivedBytes: 0,
      longestSendGapUs: 0,
      longestReceiveGapUs: 0,
      lastSentUs: undefined,
      lastReceivedUs: undefined,
    };
    links.set(link, counted);
  }
  if (direction === 'sent') {
    counted.sent++;
    counted.sentBytes += bytes;
    counted.longestSendGapUs = Math.max(counted.longestSendGapUs, nowUs - (counted.lastSentUs ?? nowUs));
    counted.lastSentUs = nowUs;
    return;
  }
  counted.received++;
  counted.receivedBytes += bytes;
  counted.longestReceiveGapUs = Math.max(counted.longestReceiveGapUs, nowUs - (counted.lastReceivedUs ?? nowUs));
  counted.lastReceivedUs = nowUs;
}

/** Returns the packet counts of the period that has ended, and resets them for the next. */
function packetsRecord(
  nowUs: Microseconds,
  beganUs: Microseconds,
  links: Map<LinkId, MutablePacketCount>,
): JournalRecord {
  const counts = [...links.values()].map(({ lastSentUs: _sent, lastReceivedUs: _received, ...count }) => count);
  for (const counted of links.values()) {
    Object.assign(counted, {
      sent: 0,
      sentBytes: 0,
      received: 0,
      receivedBytes: 0,
      longestSendGapUs: 0,
      longestReceiveGapUs: 0,
    });
  }
  return { kind: 'packets', us: nowUs, periodUs: nowUs - beganUs, links: counts };
}
