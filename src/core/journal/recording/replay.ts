/**
 * Replays a journal (the daemon's flight recorder) through the node machine, for `pairbeat replay`. The node machine is
 * the daemon's pure logic: in one step it takes an event and returns effects. It starts from a checkpoint, applies each
 * recorded event, and compares the effects and the state summary with the recorded ones. The whole state is compared at
 * digests and at later checkpoints. After a gap it resumes at the next checkpoint, and it stops at the first
 * divergence.
 *
 * A segment is one file of the journal, and begins with a checkpoint, a copy of the whole state. A digest is a hash.
 * The state summary is a short text that each step records as `said`. Quiet steps decide nothing, like most keepalives
 * and timers, and are recorded packed, many to a record.
 */

import type { Microseconds } from '../../base/types.ts';
import type { NodeEffect } from '../../node/effects.ts';
import type { NodeEvent } from '../../node/events.ts';
import type { NodeState } from '../../node/state.ts';
import { stepNode } from '../../node/step.ts';
import { recordedEffects } from '../recorded-names.ts';
import type { CheckpointRecord, JournalRecord, QuietStepsRecord, SegmentRecord, StepRecord } from '../records.ts';
import { isStep, wallSecondsOf } from '../records.ts';
import { predatesAddedEffects, withoutAddedEffects } from './added-effects.ts';
import {
  digestInFormerNames,
  digestOfCheckpoint,
  namesVersionOf,
  restoreNode,
  settingsInPresentNames,
} from './checkpoint.ts';
import { digestOf } from './digest.ts';
import { areQuiet, type LastStatus, noteStatus, unpackQuiet } from './quiet-steps.ts';
import { unpackReconfigure } from './shared-groups.ts';
import { summaryOf } from './step-writer.ts';

export interface ReplayOptions {
  /** Replaces `stepNode`, in tests. */
  readonly step?: typeof stepNode;
  /** The replay stops at this wall-clock time. */
  readonly untilWallSeconds?: number;
  /** Called for every replayed step that has effects. */
  readonly onStep?: (step: ReplayedStep) => void;
}

export interface ReplayedStep {
  readonly step: number;
  readonly wallSeconds: number;
  readonly event: NodeEvent;
  readonly effects: readonly NodeEffect[];
  readonly state: NodeState;
}

export interface ReplayReport {
  readonly segments: number;
  /** The number of runs of the daemon that the journal covers. */
  readonly daemons: number;
  readonly events: number;
  /** The number of effects that change something: starts, stops, releases, fencing, writes, rejoins and exits. */
  readonly decisions: number;
  /** The number of steps, and of whole states, that matched the journal. */
  readonly stepsCompared: number;
  readonly statesCompared: number;
  /** The wall-clock times of the first and the last replayed event. */
  readonly fromWallSeconds: number | undefined;
  readonly untilWallSeconds: number | undefined;
  /** The Pairbeat versions that wrote the segments. */
  readonly versions: readonly string[];
  /** The recorded state has other fields than this release's, whatever its version number is. */
  readonly otherRelease: boolean;
  /** The parts that could not be replayed, in order. */
  readonly gaps: readonly Gap[];
  readonly divergence: Divergence | undefined;
}

export interface Gap {
  readonly wallSeconds: number;
  /**
   * `lost`: records were not written. `damage`: lines were altered or segments are missing. `ended`: the last line is
   * incomplete, because the writer was killed. `headless`: there is no checkpoint to start from. `masked`: the records held a secret.
   */
  readonly what: 'lost' | 'damage' | 'ended' | 'headless' | 'masked';
  readonly records: number;
}

export interface Divergence {
  readonly step: number;
  readonly us: Microseconds;
  readonly wallSeconds: number;
  readonly event: NodeEvent | undefined;
  /**
   * `effects`: the step decided differently. `quiet`: a quiet step had other effects. `state`: the effects match, but
   * the state differs. `fault`: only one of the recorded and the replayed step threw.
   */
  readonly what: 'effects' | 'quiet' | 'state' | 'fault';
  /** The recorded effects, or `undefined` if the journal has only their digest. */
  readonly recorded: readonly unknown[] | undefined;
  readonly replayed: readonly unknown[];
  /** The last step at which the whole state matched. */
  readonly agreedAtStep: number;
  readonly fault?: string;
}

export interface Replay {
  take(record: JournalRecord): void;
  /** Reports damaged lines, after which the next segment follows. `torn` means an incomplete last line. */
  damage(torn: boolean): void;
  /** True once a divergence is found or the time limit is reached. */
  readonly done: boolean;
  report(): ReplayReport;
}

export function createReplay(options: ReplayOptions = {}): Replay {
  const presentStep = options.step ?? stepNode;
  /** The step function for the release that wrote the current segment. */
  let step = presentStep;
  // The peer's last keepalive. A packed keepalive holds only its differences from that one.
  const last: LastStatus = { event: undefined };
  const counts = { segments: 0, daemons: 0, events: 0, decisions: 0, stepsCompared: 0, statesCompared: 0 };
  const gaps: Gap[] = [];
  let segment: SegmentRecord | undefined;
  let state: NodeState | undefined;
  let stepNumber = 0;
  let lastUs: Microseconds = 0;
  let agreedAtStep = 0;
  let divergence: Divergence | undefined;
  let ended = false;
  /**
   * False if another release wrote the segment and its state has other fields. Only the decisions can be compared then.
   */
  let isOwnShape = true;
  let otherRelease = false;
  /** The version of the property names in the current segment (former-names.ts). */
  let namesVersion = 0;
  const versions = new Set<string>();
  let fromWallSeconds: number | undefined;
  let untilWallSeconds: number | undefined;

  const wallSecondsAt = (us: Microseconds): number => (segment === undefined ? 0 : wallSecondsOf(segment, us));

  /** Records a gap, or extends the previous one of the same kind, and drops the state until the next checkpoint. */
  function gap(what: Gap['what'], us: Microseconds, records: number): void {
    const before = gaps.at(-1);
    // The steps after a masked record lack a checkpoint for that same reason.
    const isSameGap = before?.what === what || (before?.what === 'masked' && what === 'headless');
    if (state === undefined && before !== undefined && isSameGap)
      gaps[gaps.length - 1] = { ...before, records: before.records + records };
    else gaps.push({ what, wallSeconds: wallSecondsAt(us), records });
    state = undefined;
  }

  function diverge(found: Omit<Divergence, 'agreedAtStep' | 'wallSeconds'>): void {
    divergence = { ...found, wallSeconds: wallSecondsAt(found.us), agreedAtStep };
  }

  /**
   * Runs one step and returns its effects, or `undefined` if it threw or should have. `unfinished` means that the
   * recorded step threw.
   */
  function replayStep(
    event: NodeEvent,
    recorded: readonly unknown[] | undefined,
    unfinished: boolean,
  ): readonly NodeEffect[] | undefined {
    stepNumber += 1;
    counts.events += 1;
    const { nowUs: us } = event;
    untilWallSeconds = wallSecondsAt(us);
    fromWallSeconds ??= untilWallSeconds;
    try {
      const effects = step(state!, event);
      if (unfinished) diverge({ step: stepNumber, us, event, what: 'fault', recorded, replayed: effects });
      return unfinished ? undefined : effects;
    } catch (error) {
      const fault = error instanceof Error ? error.message : String(error);
      if (!unfinished) diverge({ step: stepNumber, us, event, what: 'fault', recorded, replayed: [], fault });
      return undefined;
    }
  }

  /** Counts a step that matched the journal, and passes it to `onStep` if it had effects. */
  function noteAgreement(event: NodeEvent, effects: readonly NodeEffect[]): void {
    counts.stepsCompared += 1;
    counts.decisions += effects.filter(isDecision).length;
    if (effects.length > 0)
      options.onStep?.({ step: stepNumber, wallSeconds: wallSecondsAt(event.nowUs), event, effects, state: state! });
  }

  /** Compares the replayed state with a checkpoint that continues it, and then resumes from that checkpoint. */
  function begin(record: CheckpointRecord): void {
    // The checkpoint continues the replayed daemon if it has the current step number. Step 0 is a new daemon.
    const continues = state !== undefined && record.step !== undefined && record.step > 0 && record.step === stepNumber;
    if (continues) compareState(record.us, record.digest ?? '');
    if (divergence !== undefined) return;
    state = undefined;
    last.event = undefined;
    const content = record.state as { readonly node?: unknown } | undefined;
    if (record.step === undefined || record.digest === undefined || content?.node === undefined) return;
    const restored = tryRestore(content.node, record.digest);
    if (restored === undefined) return;
    namesVersion = namesVersionOf(content.node);
    // Releases rename fields of the state, so the digest is computed with the names that the writer used.
    isOwnShape = digestInFormerNames(restored, namesVersion) === record.digest;
    otherRelease ||= !isOwnShape;
    // An old journal lacks the effects that were added since, so those are left out of the comparison.
    step = predatesAddedEffects(content.node) ? withoutAddedEffects(presentStep) : presentStep;
    if (!continues) counts.daemons += record.step === 0 || counts.daemons === 0 ? 1 : 0;
    state = restored;
    stepNumber = record.step;
    agreedAtStep = stepNumber;
  }

  function compareState(us: Microseconds, digest: string): void {
    if (!isOwnShape) return;
    if (digestInFormerNames(state!, namesVersion) !== digest)
      return diverge({ step: stepNumber, us, event: undefined, what: 'state', recorded: undefined, replayed: [] });
    counts.statesCompared += 1;
    agreedAtStep = stepNumber;
  }

  function takeStep(record: StepRecord): void {
    if (state === undefined) return gap('headless', record.us, 1);
    // The segment's checkpoint already includes this step.
    if (record.step === stepNumber && agreedAtStep === stepNumber) return;
    if (record.step !== stepNumber + 1) return gap('lost', record.us, Math.max(1, record.step - stepNumber - 1));
    const event = unpackEvent(state, record.event as NodeEvent, namesVersion);
    // A step that threw left no summary. The state after it is unknown, so the replay waits for a checkpoint.
    const unfinished = record.said === undefined && record.digest === undefined;
    const effects = replayStep(event, record.effects, unfinished);
    // If the event is a keepalive, it becomes the one from which later packed keepalives are restored.
    noteStatus(last, event);
    if (unfinished) state = undefined;
    if (effects === undefined) return;
    if (!matchesRecord(record, effects, summaryOf(state!)))
      return diverge({
        step: stepNumber,
        us: record.us,
        event,
        what: 'effects',
        recorded: record.effects,
        replayed: effects,
      });
    noteAgreement(event, effects);
  }

  function takeQuiet(record: QuietStepsRecord): void {
    if (state === undefined) return gap('headless', record.us, record.steps.length);
    if (record.step - record.steps.length !== stepNumber) return gap('lost', record.us, 1);
    for (const quiet of record.steps) {
      const event = unpackQuiet(last, quiet, record.fromUs);
      if (event === undefined) return gap('damage', record.us, 1);
      if (isAfter(event.nowUs)) return;
      const before = summaryOf(state);
      // `quiet[2]` is the digest of the recorded effects, and is absent if there were none.
      const effects = replayStep(event, quiet[2] === undefined ? [] : undefined, false);
      if (effects === undefined) return;
      const digest = effects.length === 0 ? undefined : digestOf(effects);
      if (!areQuiet(effects) || digest !== quiet[2] || summaryOf(state) !== before) {
        const recorded = quiet[2] === undefined ? [] : undefined;
        return diverge({ step: stepNumber, us: event.nowUs, event, what: 'quiet', recorded, replayed: effects });
      }
      noteAgreement(event, effects);
    }
  }

  function isAfter(us: Microseconds): boolean {
    const limit = options.untilWallSeconds;
    if (limit !== undefined && wallSecondsAt(us) > limit) ended = true;
    return ended;
  }

  return {
    take(record) {
      if (divergence !== undefined || ended) return;
      lastUs = record.us;
      if (record.kind === 'segment') {
        segment = record;
        counts.segments += 1;
        versions.add(record.version ?? '');
        return;
      }
      // The machine saw the secret, and not the mask that was written in its place.
      if ('isMasked' in record && record.kind !== 'effect' && (record.kind !== 'event' || isStep(record)))
        return gap('masked', record.us, 1);
      if (record.kind === 'checkpoint') return begin(record);
      if (record.kind === 'lost') return gap('lost', record.us, record.records);
      if (record.kind === 'steps') return takeQuiet(record);
      if (isAfter(record.us)) return;
      if (record.kind === 'digest') {
        if (state !== undefined && record.step === stepNumber) compareState(record.us, record.digest);
      } else if (isStep(record)) takeStep(record);
    },
    damage(torn) {
      if (divergence === undefined && !ended) gap(torn ? 'ended' : 'damage', lastUs, 1);
    },
    get done() {
      return divergence !== undefined || ended;
    },
    report: () => ({
      ...counts,
      fromWallSeconds,
      untilWallSeconds,
      versions: [...versions],
      otherRelease,
      gaps,
      divergence,
    }),
  };
}

/** Returns whether a replayed step had the recorded effects and left the recorded state summary. */
function matchesRecord(record: StepRecord, effects: readonly NodeEffect[], summary: string): boolean {
  if (record.digest === undefined) return digestOf([effects, summary]) === digestOf([record.effects, record.said]);
  // Only older releases wrote a digest, and they computed it over the recorded names.
  return digestOf([effects.map((effect) => recordedEffects.encode(effect)), summary]) === record.digest;
}

/**
 * Restores a `reconfigure` event. The journal has it with the writer's field names, and with references in place of the
 * parts of its groups that the state already holds.
 */
function unpackEvent(state: NodeState, event: NodeEvent, namesVersion: number): NodeEvent {
  if (event.type !== 'reconfigure') return event;
  return unpackReconfigure(state, { ...event, settings: settingsInPresentNames(event.settings, namesVersion) });
}

export function isDecision(effect: NodeEffect): boolean {
  // A status check or the announcement of an address does not change where a resource runs.
  if (effect.type === 'operation')
    return effect.operation.action !== 'status' && effect.operation.action !== 'announce';
  return (
    effect.type === 'releaseAddresses' ||
    effect.type === 'exit' ||
    effect.type === 'rejoin' ||
    effect.type === 'fence' ||
    effect.type === 'persist'
  );
}

/** Returns `undefined` if the checkpoint does not match its digest or is not a node state. */
function tryRestore(plain: unknown, digest: string): NodeState | undefined {
  try {
    return digestOfCheckpoint(plain) === digest ? restoreNode(plain) : undefined;
  } catch {
    return undefined;
  }
}
