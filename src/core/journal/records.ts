/**
 * The record types of the journal, the flight recorder's log of everything that the core received and decided. The
 * daemon writes them as lines of JSON, and `pairbeat replay` and `pairbeat timeline` read them. The format is only ever
 * extended, and a reader skips unknown kinds and fields. It never contains secrets.
 *
 * Times are on the boot-time clock, which restarts with every boot. `segment` records identify the boot and give the
 * wall clock.
 *
 * The core consists of two pure state machines that take events and return effects: the transport machine (packets and
 * liveness) and the node machine (membership, fencing and resources). A segment is one file of the journal. A
 * generation is the increasing number of a daemon's run.
 */

import { type LinkId, type Microseconds, usPerSecond } from '../base/types.ts';
import type { FailoverRecord } from '../node/milestones.ts';

export type JournalRecord =
  | SegmentRecord
  | CheckpointRecord
  | LostRecord
  | PacketsRecord
  // A milestone of a failover, such as a declared silence, a fencing result or a start.
  | FailoverRecord
  | StepRecord
  | QuietStepsRecord
  | DigestRecord
  /** An event or effect of the transport machine, other than a packet. */
  | { readonly kind: 'event' | 'effect'; readonly us: Microseconds; readonly [field: string]: unknown };

/** The first line of every segment. */
export interface SegmentRecord {
  readonly kind: 'segment';
  readonly us: Microseconds;
  readonly format: 1;
  readonly number: number;
  /** The content of /proc/sys/kernel/random/boot_id. Times of different boots cannot be compared. */
  readonly bootId: string;
  readonly wallSeconds: number;
  /** The Pairbeat version that wrote the segment. */
  readonly version?: string;
}

/** The second line of every segment: the whole state, from which a replay can start. */
export interface CheckpointRecord {
  readonly kind: 'checkpoint';
  readonly us: Microseconds;
  readonly state: unknown;
  /** The number of steps that the node machine had made. 0 means that the daemon has just started. */
  readonly step?: number;
  /** The digest of the node machine's state. */
  readonly digest?: string;
}

/** One step of the node machine, with its event and effects. A daemon's steps are numbered from 1. */
export interface StepRecord {
  readonly kind: 'event';
  readonly us: Microseconds;
  /** The machine that received the event. It distinguishes a step from an event of the transport machine. */
  readonly to: 'node';
  readonly step: number;
  readonly event: unknown;
  readonly effects?: readonly unknown[];
  /**
   * A line that summarizes the state after the step (`summaryOf`), so that a replay also notices a different decision
   * that has no effect. If this and `digest` are absent, the daemon ended during the step.
   */
  readonly said?: string;
  /** Older releases wrote a digest of the effects and the summary instead. */
  readonly digest?: string;
}

/**
 * About a second of quiet steps, whose only effects are pings and resource monitors. `us` and `step` are those of the
 * last, and `fromUs` is the time from which their times are counted.
 */
export interface QuietStepsRecord {
  readonly kind: 'steps';
  readonly us: Microseconds;
  readonly fromUs: Microseconds;
  readonly step: number;
  readonly steps: readonly QuietStep[];
}

/**
 * The microseconds since `fromUs`, the packed event, and the digest of the effects if there were any. The packed event
 * is 0 for a timer, the changed fields for a keepalive, and otherwise the event without its time.
 */
export type QuietStep = readonly [Microseconds, unknown, string?];

/** The digest of the node machine's whole state after that step. */
export interface DigestRecord {
  readonly kind: 'digest';
  readonly us: Microseconds;
  readonly step: number;
  readonly digest: string;
}

/** Records were dropped here, because the disk was full or hung, or they were too large. */
export interface LostRecord {
  readonly kind: 'lost';
  readonly us: Microseconds;
  readonly records: number;
}

/** The counts of the datagrams of about a second. Packets are never recorded individually. */
export interface PacketsRecord {
  readonly kind: 'packets';
  readonly us: Microseconds;
  readonly periodUs: Microseconds;
  readonly links: readonly PacketCount[];
  /** The number of rejected or ignored packets in this period, by reason. */
  readonly verdicts?: Readonly<Record<string, number>>;
  /** This node's newest numbered message and its send time, by which the clocks of two journals are compared. */
  readonly said?: { readonly generation: number; readonly sequence: number; readonly us: Microseconds };
}

export interface PacketCount {
  readonly link: LinkId;
  readonly sent: number;
  readonly sentBytes: number;
  readonly received: number;
  readonly receivedBytes: number;
  /** The longest interval between two packets, also across periods. It is 0 until there have been two. */
  readonly longestSendGapUs: Microseconds;
  readonly longestReceiveGapUs: Microseconds;
}

export type JournalRecordKind = JournalRecord['kind'];

/** The items that a journal reader yields, in order. */
export type JournalEntry =
  | { readonly type: 'record'; readonly record: JournalRecord }
  | { readonly type: 'damage'; readonly segment: number; readonly line: number; readonly what: JournalDamage };

export type JournalDamage =
  /** The last line is incomplete: the machine stopped while it was written, or it is being written now. */
  | 'torn'
  /** A line fails its checksum. The rest of the segment is ignored. */
  | 'changed'
  /** Segments before this one are missing, although older ones exist. */
  | 'missing-segment'
  | 'unreadable';

export function isStep(record: JournalRecord): record is StepRecord {
  return record.kind === 'event' && 'to' in record && record.to === 'node' && 'step' in record;
}

/** Converts a boot-time clock value to the wall clock, using the segment's header. */
export function wallSecondsOf({ us: beganUs, wallSeconds }: SegmentRecord, us: Microseconds): number {
  return wallSeconds + (us - beganUs) / usPerSecond;
}
