/**
 * Records every step of the node machine in the journal (the daemon's flight recorder), so that replay.ts can repeat
 * it. The node machine is the daemon's pure logic for membership, fencing and resources; in one step it takes an event
 * and returns effects. The daemon calls `before` and `after` around each step, and `settled` when it has no more events
 * to process. Steps that decide nothing are buffered for up to a second (quiet-steps.ts). A checkpoint and the records
 * after it are all that a replay needs.
 *
 * A segment is one file of the journal, and begins with a checkpoint: a copy of the whole state. A digest is a hash, by
 * which a replay compares a state or effects without their full text.
 */

import type { Microseconds } from '../../base/types.ts';
import { usPerMs, usPerSecond } from '../../base/types.ts';
import type { NodeEffect } from '../../node/effects.ts';
import type { NodeEvent } from '../../node/events.ts';
import { encodeOwnership } from '../../node/ownership/state-letters.ts';
import type { NodeState } from '../../node/state.ts';
import type { JournalRecord, QuietStep } from '../records.ts';
import { digestOfNode, dumpNode } from './checkpoint.ts';
import { digestOf } from './digest.ts';
import { areQuiet, type LastStatus, mayBeQuiet, noteStatus, packQuiet } from './quiet-steps.ts';
import { packReconfigure } from './shared-groups.ts';

export interface StepWriter {
  before(state: NodeState, event: NodeEvent): void;
  after(state: NodeState, event: NodeEvent, effects: readonly NodeEffect[]): void;
  settled(state: NodeState, nowUs: Microseconds): void;
  /** Writes the buffered steps, and the event of a step that did not finish. */
  flush(): void;
  /** Returns the checkpoint for a new segment. It must not be called while `stepNode` runs. */
  checkpoint(state: NodeState): NodeCheckpoint;
}

export interface NodeCheckpoint {
  readonly step: number;
  readonly digest: string;
  readonly node: unknown;
}

export interface StepSink {
  append(record: JournalRecord): void;
  /** Called between two steps. */
  isSegmentDue(): boolean;
  beginSegment(): void;
}

/** The most quiet steps on one line, and the longest time that they are buffered. */
const quietMax = 64;
const quietUs = usPerSecond;
/**
 * The state is digested after this many steps or this much time. After a decision it is digested sooner, after
 * `digestPauseUs`.
 */
const digestSteps = 2048;
const digestUs = 10 * usPerSecond;
const digestPauseUs = 500 * usPerMs;
/** With more groups, a digest would delay keepalives. Checkpoints still have theirs. */
const digestGroupsMax = 32;

export function createStepWriter(sink: StepSink): StepWriter {
  // The peer's last keepalive. A buffered keepalive is stored as its differences from that one.
  const last: LastStatus = { event: undefined };
  let step = 0;
  let lastSummary = '';
  let quiet: { readonly fromUs: Microseconds; lastUs: Microseconds; readonly steps: QuietStep[] } | undefined;
  let underWay: { readonly event: NodeEvent; readonly packed: unknown } | undefined;
  let digested: { readonly step: number; readonly us: Microseconds } = { step: 0, us: 0 };
  let decided = false;
  // The value of `state.idle` before the current step, which `after` compares with the value afterwards.
  let idleBefore: NodeState['idle'];

  function writeQuiet(): void {
    if (quiet === undefined) return;
    const { fromUs, lastUs, steps } = quiet;
    quiet = undefined;
    sink.append({ kind: 'steps', us: lastUs, fromUs, step, steps });
  }

  /** Buffers a step that decided nothing. `digest` stands for its effects, if it had any. */
  function hold(event: NodeEvent, digest: string | undefined): void {
    quiet ??= { fromUs: event.nowUs, lastUs: event.nowUs, steps: [] };
    quiet.steps.push(packQuiet(last, event, quiet.fromUs, digest));
    quiet.lastUs = event.nowUs;
    step += 1;
    if (quiet.steps.length >= quietMax) writeQuiet();
  }

  /** Begins a new segment if one is due. The buffered steps are written first, since they belong to the old one. */
  function boundary(): void {
    if (!sink.isSegmentDue()) return;
    writeQuiet();
    sink.beginSegment();
  }

  function isDigestDue(state: NodeState, nowUs: Microseconds): boolean {
    if (step === digested.step || state.groups.length > digestGroupsMax) return false;
    // An early digest must not delay a start, a stop or a handover.
    const isSoon =
      decided && state.handover === undefined && state.groups.every(({ inFlight }) => inFlight === undefined);
    const pauseUs = isSoon ? digestPauseUs : digestUs;
    return step - digested.step >= digestSteps || nowUs - digested.us >= pauseUs;
  }

  return {
    before(state, event) {
      // `settled` has not run before the first step, so a segment that is due already has to begin here.
      if (step === 0) boundary();
      idleBefore = state.idle;
      // A reload shares objects with the state, and is packed so that a replay sees the same identities.
      underWay = { event, packed: event.type === 'reconfigure' ? packReconfigure(state, event) : event };
    },
    after(state, event, effects) {
      const packed = underWay?.packed ?? event;
      underWay = undefined;
      // `state.idle` is set while the node has nothing to decide, and lets routine events skip the rules
      // (node/idle.ts). If it is still the same object, the event took that fast path and nothing has changed.
      if (idleBefore !== undefined && state.idle === idleBefore && effects.length === 0) return hold(event, undefined);
      const now = summaryOf(state);
      if (now === lastSummary && mayBeQuiet(event) && areQuiet(effects)) {
        hold(event, effects.length === 0 ? undefined : digestOf(effects));
        return;
      }
      writeQuiet();
      lastSummary = now;
      step += 1;
      decided ||= effects.some(({ type }) => decisive.has(type));
      // If the event is a keepalive of the peer, it becomes the one that buffered keepalives are compared with.
      noteStatus(last, event);
      sink.append({
        kind: 'event',
        us: event.nowUs,
        to: 'node',
        step,
        event: packed,
        effects,
        said: now,
      });
    },
    settled(state, nowUs) {
      if (quiet !== undefined && nowUs - quiet.fromUs >= quietUs) writeQuiet();
      if (isDigestDue(state, nowUs)) {
        writeQuiet();
        sink.append({ kind: 'digest', us: nowUs, step, digest: digestOfNode(state) });
        digested = { step, us: nowUs };
        decided = false;
      }
      boundary();
    },
    flush() {
      writeQuiet();
      if (underWay === undefined) return;
      const { event, packed } = underWay;
      underWay = undefined;
      sink.append({ kind: 'event', us: event.nowUs, to: 'node', step: step + 1, event: packed });
    },
    checkpoint(state) {
      // A replay may begin at this checkpoint, so no later keepalive may be stored as differences from an earlier one.
      last.event = undefined;
      // A step whose effects are being executed has already changed the state. Its record follows the checkpoint.
      return { step: underWay === undefined ? step : step + 1, digest: digestOfNode(state), node: dumpNode(state) };
    },
  };
}

/**
 * The effects that count as a decision. `record` marks a milestone of a failover, and `rejoin` follows a stall. A stall
 * means that the daemon did not run for longer than the deadtime.
 */
const decisive: ReadonlySet<NodeEffect['type']> = new Set([
  'operation',
  'releaseAddresses',
  'record',
  'fence',
  'exit',
  'rejoin',
]);

/**
 * Returns a short summary of the state, in which every decision without an effect shows. It has the membership stage,
 * one letter per group (with `*` after a takeover without fencing), the handover phase, whether the peer is up, whether
 * its list of group states is current (`fresh`), and the version of our own list. It is recorded as `said`, so its text
 * must stay. A handover is the orderly transfer of groups from one live node to the other.
 */
export function summaryOf(state: NodeState): string {
  const letters = state.groups
    .map((group) => encodeOwnership(group.ownership) + (group.takenUnfenced ? '*' : ''))
    .join('');
  const { presence, fresh } = state.peer;
  return `${state.membership.value} ${letters} ${state.handoverPhase.value} ${presence} ${fresh} ${state.reportVersion}`;
}
