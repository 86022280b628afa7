/**
 * Computes the failover waterfall, which shows where the time of a takeover went, from the milestones in the journal,
 * the daemon's recording of its events. The recorder feeds it for `pairbeat status`, and `pairbeat timeline` uses it
 * too. The phases are consecutive:
 *
 *  detect    from the last keepalive until silence is declared, or from the first sign of a trouble until the decision
 *            to move (zero in a handover)
 *  decide    until the first fence attempt, stop or start
 *  fence     until the fence device confirms (zero without fencing)
 *  lease     until the lease of the peer has ended (listed only if the takeover waited for that, with a witness)
 *  stop      until the giving node has stopped the groups (zero after a crash or a fencing)
 *  start     until every started resource serves
 *  announce  until the last address is announced (zero if that happened during its start)
 *
 * An address serves from its first announcement, even if its agent finishes later. Any other resource serves from the
 * end of its start.
 *
 * A start record carries evidence, the reason that allowed it: `peerConfirmedStopped` (the peer reported the group in
 * the state `letter`, such as `offered` for a handover), `heldHere` (the group already runs here) or `unprotected` (a
 * takeover without fencing).
 */

import type { Microseconds } from '../base/types.ts';
import type { FailoverRecord, Move, Trouble } from '../node/milestones.ts';
import { decodeOwnership } from '../node/ownership/state-letters.ts';
import type { Case } from '../node/recovery/recovery-state.ts';
import type { JournalRecord } from './records.ts';

export interface FailoverReport {
  /**
   * `failure`: a group or its host failed, and the group moved. `crash`: the peer fell silent. `standby`: a
   * handover on request. `stop`: a handover for a shutdown. `start`: this daemon started.
   */
  readonly kind: 'crash' | 'standby' | 'stop' | 'start' | 'failure';
  /** The node that fell silent or gave the groups up. For a `start`, it is the node that booted. */
  readonly from: string;
  /** What was wrong in a `failure`, as a clause. Earlier releases lack it. */
  readonly cause?: string;
  /** The kind of complaint behind `cause`. A failed operation has none. */
  readonly source?: Case['source'];
  readonly agoMs: number;
  /** The groups that have started on the node that has measured the failover. */
  readonly groups: readonly string[];
  /** On the giving node, the groups that have gone to the peer. Earlier releases lack it. */
  readonly released?: readonly string[];
  /** The times in milliseconds since the last keepalive, the first sign of the cause, the handover request or the daemon's start. */
  readonly phases: readonly { readonly name: PhaseName; readonly startMs: number; readonly endMs: number }[];
  /**
   * `UNPROTECTED` if the peer may still have run a started group, otherwise `PROTECTED`. Empty if nothing was started.
   * Texts omit `PROTECTED`, which would read as the state of the pair.
   */
  readonly protection: string;
  readonly totalMs: number;
}

export const phaseNames = ['detect', 'decide', 'fence', 'lease', 'stop', 'start', 'announce'] as const;
export type PhaseName = (typeof phaseNames)[number];

/** One failover while its records are read. `observe` returns updated copies, which share the `starts` map. */
export interface Episode {
  readonly kind: FailoverReport['kind'];
  readonly from: string;
  /** The time from which the phases are measured. */
  readonly zeroUs: Microseconds;
  readonly silentUs?: Microseconds;
  readonly trouble?: Trouble & Pick<FailoverReport, 'source'>;
  /** When a group last began to start or to run on its new node. The giving node knows no more of the starts. */
  readonly arrivedUs?: Microseconds;
  readonly fence?: { readonly startedUs: Microseconds; readonly finishedUs: Microseconds };
  readonly leaseEndedUs?: Microseconds;
  readonly moves?: readonly Move[];
  /** The time at which the giving node of a handover had stopped its groups. */
  readonly releasedUs?: Microseconds;
  readonly firstStartUs?: Microseconds;
  /** The episode's starts, by `group/index`. Finished ones have their times. */
  readonly starts: Map<string, Start>;
  readonly unprotected: boolean;
  /** The groups that this node has stopped after the peer had gone. Their next start is a restart. */
  readonly stoppedHere?: readonly string[];
  readonly lastUs: Microseconds;
  /** The node started with nothing to run, or has given a group up. Later starts do not belong to this episode. */
  readonly isOver?: true;
  /** The configuration changed after the peer had gone, and nothing had been started until then. */
  readonly isReconfigured?: boolean;
  /**
   * The name of the recording node, once a `boot` record has been read. It shows whether this node is the giver in a
   * handover.
   */
  readonly self?: string;
}

interface Start {
  readonly group: string;
  readonly finishedUs?: Microseconds;
  readonly announcedUs?: Microseconds;
  readonly failed?: boolean;
}

/** Older episodes are dropped from memory, but remain in the journal. */
const episodesMax = 20;
/** A record that comes this long after an episode's last one does not belong to it. */
const quietUs = 60_000_000;
/** Neither does a start that comes this long after all of the episode's starts have finished. */
const pauseUs = 2_000_000;

/** Returns the episodes, newest last, updated with one record. Records other than milestones change nothing. */
export function observe(episodes: readonly Episode[], record: JournalRecord): readonly Episode[] {
  const opened = openedBy(record as FailoverRecord, episodes.at(-1));
  if (opened !== undefined) return [...episodes, opened].slice(-episodesMax);
  const current = episodes.at(-1);
  if (current === undefined) return episodes;
  // With a long deadtime, the wait for the lease is longer than the quiet time.
  const isAwaited = (record.kind === 'peerLeaseEnded' && !happened(current)) || record.kind === 'moved';
  if (record.us - current.lastUs > quietUs && !isAwaited) return episodes;
  const next = continuedBy(current, record as FailoverRecord);
  return next === current ? episodes : [...episodes.slice(0, -1), next];
}

/**
 * Returns every failover in the records that led to a start or, on the giving node, to a release. The oldest is first.
 */
export function failovers(records: readonly JournalRecord[], nowUs: Microseconds): FailoverReport[] {
  return reports(records.reduce<readonly Episode[]>(observe, []), nowUs);
}

export function reports(episodes: readonly Episode[], nowUs: Microseconds): FailoverReport[] {
  return episodes.filter(happened).map((episode) => report(episode, nowUs));
}

/** A silence or a boot after which nothing was started is not a failover. */
function happened(episode: Episode): boolean {
  return episode.firstStartUs !== undefined || episode.releasedUs !== undefined;
}

/** Returns the new episode that the record begins, or `undefined` if it begins none. */
function openedBy(record: FailoverRecord, current: Episode | undefined): Episode | undefined {
  const self = current?.self === undefined ? {} : { self: current.self };
  const opened = { starts: new Map<string, Start>(), unprotected: false, lastUs: record.us, ...self };
  switch (record.kind) {
    case 'boot':
      return { ...opened, kind: 'start', from: record.node, zeroUs: record.us, self: record.node };
    case 'start':
      if (!isAfterFailure(record) || continues(current, record)) return undefined;
      return continuedBy(
        { ...opened, kind: 'failure', from: record.peer ?? current?.from ?? '', zeroUs: record.us },
        record,
      );
    case 'moved': {
      // A group that had been stopped on purpose has not moved.
      if (includesMove(current, record) || (!record.trouble && record.us - record.releasedUs > quietUs))
        return undefined;
      return continuedBy({ ...opened, kind: 'standby', from: record.from, zeroUs: record.leftUs }, record);
    }
    case 'givenUp':
      if (current?.trouble && current.from === record.from && current.lastUs >= record.failedUs) return undefined;
      return {
        ...opened,
        kind: 'failure',
        from: record.from,
        zeroUs: record.failedUs,
        firstStartUs: record.us,
        isOver: true,
      };
    case 'peerSilent':
      return { ...opened, kind: 'crash', from: record.node, zeroUs: record.lastHeardUs, silentUs: record.us };
    case 'handoverRequested': {
      const kind = record.reason === 'stop' ? 'stop' : 'standby';
      // A request that is repeated before anything was released belongs to the same handover, which is measured from
      // the first.
      const repeated = current?.kind === kind && current.from === record.from && !happened(current);
      return repeated ? undefined : { ...opened, kind, from: record.from, zeroUs: record.us };
    }
    default:
      return undefined;
  }
}

/** In a crash or a shutdown, the node has lost all its groups. */
const isLossOfNode = ({ kind, silentUs }: Episode): boolean => kind === 'stop' || silentUs !== undefined;

/** Returns whether the group has left its node in the episode. A handover may stop its groups slowly. */
function includesMove(episode: Episode | undefined, { us, from, leftUs, releasedUs }: Move): boolean {
  if (episode?.from !== from || episode.kind === 'start') return false;
  // A resource that starts after another one has stopped before it.
  if (releasedUs < episode.zeroUs) return !isLossOfNode(episode) && us - episode.lastUs < pauseUs;
  const isStopping = episode.kind === 'stop' || (episode.kind === 'standby' && !happened(episode));
  return leftUs - episode.lastUs < (isStopping ? quietUs : pauseUs);
}

/** A trouble is the cause of the silence or the handover with which the episode has begun. */
function withMove(episode: Episode, move: Move): Episode {
  const { us, leftUs, releasedUs, trouble: found } = move;
  const trouble = episode.trouble ?? found;
  return {
    ...episode,
    lastUs: us,
    moves: [...(episode.moves ?? []).filter(({ group }) => group !== move.group), move],
    zeroUs: Math.min(episode.zeroUs, found?.sinceUs ?? leftUs),
    ...(!isLossOfNode(episode) && { releasedUs: Math.max(releasedUs, episode.releasedUs ?? 0) }),
    ...(trouble && { kind: 'failure', trouble, arrivedUs: us }),
  };
}

/** Returns whether the peer has given up the group because it failed there. */
function isAfterFailure({ evidence }: Extract<FailoverRecord, { kind: 'start' }>): boolean {
  return evidence.kind === 'peerConfirmedStopped' && decodeOwnership(evidence.letter) === 'startFailed';
}

/** Returns whether the start continues a takeover after a failure, with the next resource or another group. */
function continues(current: Episode | undefined, record: Extract<FailoverRecord, { kind: 'start' }>): boolean {
  return current?.kind === 'failure' && current.isOver !== true && record.us - current.lastUs < pauseUs;
}

/** A start does not belong to the episode if this node was the giver, or if all its starts finished long ago. */
function isPartOf(episode: Episode, { us, evidence }: Extract<FailoverRecord, { kind: 'start' }>): boolean {
  if (episode.isOver === true) return false;
  const isHandover = episode.kind === 'standby' || episode.kind === 'stop';
  if ((isHandover || episode.trouble) && episode.from === episode.self) return false;
  // The start of an offered group belongs to the handover even after a pause, because the giver may stop its groups
  // slowly.
  const isOffered =
    isHandover && evidence.kind === 'peerConfirmedStopped' && decodeOwnership(evidence.letter) === 'offered';
  // The commit has caused this start, unless it had been waiting for the peer's stop or for an operator.
  if (episode.isReconfigured === true && !isOffered && evidence.kind !== 'operator' && episode.starts.size === 0)
    return false;
  if (isOffered || us - episode.lastUs < pauseUs || episode.starts.size === 0) return true;
  return [...episode.starts.values()].some(({ finishedUs, failed }) => finishedUs === undefined && failed !== true);
}

function continuedBy(episode: Episode, record: FailoverRecord): Episode {
  // `touched` is returned for a record that belongs to the episode, and so extends it. For any other record, `episode`
  // is returned unchanged.
  const touched = { ...episode, lastUs: record.us };
  switch (record.kind) {
    case 'moved':
      return includesMove(episode, record) ? withMove(episode, record) : episode;
    case 'peerFenced': {
      // A sick peer is fenced before its silence begins the next episode.
      if (happened(episode) && episode.kind !== 'crash') return episode;
      const { startedUs, finishedUs, confirmed } = record;
      return confirmed ? { ...touched, fence: { startedUs, finishedUs }, isReconfigured: false } : touched;
    }
    case 'peerLeaseEnded':
      return happened(episode) ? episode : { ...touched, leaseEndedUs: record.us, isReconfigured: false };
    // This record marks a new configuration. If nothing was started since the boot, the boot's episode is over.
    case 'configured':
      if ((episode.kind === 'crash' || episode.kind === 'stop') && record.us - episode.lastUs >= pauseUs)
        return { ...episode, isReconfigured: true };
      return episode.kind === 'start' && episode.firstStartUs === undefined ? { ...episode, isOver: true } : episode;
    case 'handoverReleased':
      return record.from === episode.from && episode.releasedUs === undefined
        ? { ...touched, releasedUs: record.us }
        : episode;
    case 'stop':
      if (!happened(episode) && !isLossOfNode(episode)) return episode;
      // The next attempt after a failed start still belongs to the episode.
      if ([...episode.starts.values()].some(({ group, failed }) => failed && group === record.group)) return episode;
      return { ...episode, stoppedHere: [...new Set([...(episode.stoppedHere ?? []), record.group])] };
    case 'start': {
      // A restart in place is no failover.
      if (episode.stoppedHere?.includes(record.group)) return episode;
      if (record.evidence.kind === 'heldHere' || !isPartOf(episode, record)) return episode;
      episode.starts.set(key(record), { group: record.group });
      const unprotected = episode.unprotected || record.evidence.kind === 'unprotected';
      const { evidence } = record;
      const fence =
        evidence.kind === 'peerFenced' && episode.trouble && !episode.fence
          ? { fence: { startedUs: evidence.requestedUs, finishedUs: record.us } }
          : {};
      return { ...touched, ...fence, firstStartUs: episode.firstStartUs ?? record.us, unprotected };
    }
    case 'operationResult':
      return withResult(episode, touched, record);
    default:
      return episode;
  }
}

function withResult(
  episode: Episode,
  touched: Episode,
  record: Extract<FailoverRecord, { kind: 'operationResult' }>,
): Episode {
  const start = episode.starts.get(key(record));
  if (record.action !== 'start' || start === undefined) return episode;
  // This is the result of a restart in place. The episode already has the result of its own start.
  if (start.finishedUs !== undefined || start.failed === true) return episode;
  const { finishedUs, announcedUs } = record;
  const finished =
    record.outcome === 'done'
      ? { ...start, finishedUs, ...(announcedUs === undefined ? {} : { announcedUs }) }
      : { ...start, failed: true };
  episode.starts.set(key(record), finished);
  return touched;
}

function report(episode: Episode, nowUs: Microseconds): FailoverReport {
  const starts = [...episode.starts.values()];
  const failed = new Set(starts.filter((start) => start.failed === true).map(({ group }) => group));
  const ends = phaseEnds(episode, starts);
  const millisecondsAt = (us: Microseconds): number => (us - episode.zeroUs) / 1000;
  const names = phaseNames.filter((name) => name !== 'lease' || episode.leaseEndedUs !== undefined);
  const phases = names.map((name, position) => ({
    name,
    startMs: millisecondsAt(position === 0 ? episode.zeroUs : ends[names[position - 1]!]),
    endMs: millisecondsAt(ends[name]),
  }));
  return {
    kind: episode.kind,
    from: episode.from,
    ...(episode.trouble && { cause: episode.trouble.cause }),
    ...(episode.trouble?.source && { source: episode.trouble.source }),
    agoMs: Math.round((nowUs - ends.announce) / 1000),
    groups: [...new Set(starts.map(({ group }) => group))].filter((group) => !failed.has(group)),
    ...(episode.moves && episode.from === episode.self && { released: episode.moves.map(({ group }) => group) }),
    phases,
    protection: starts.length === 0 ? '' : episode.unprotected ? 'UNPROTECTED' : 'PROTECTED',
    totalMs: millisecondsAt(ends.announce),
  };
}

/** Returns the end of each phase. None is earlier than the previous one, whatever the order of the records. */
function phaseEnds(episode: Episode, starts: readonly Start[]): Readonly<Record<PhaseName, Microseconds>> {
  const { zeroUs, silentUs, fence, leaseEndedUs, releasedUs, firstStartUs, trouble, arrivedUs = 0 } = episode;
  const handover = episode.kind === 'standby' || episode.kind === 'stop' || (trouble && !fence && !silentUs);
  const detect = Math.max(zeroUs, trouble?.noticedUs ?? silentUs ?? zeroUs);
  const actedUs = fence?.startedUs ?? (leaseEndedUs === undefined ? firstStartUs : detect);
  // A move that has been ordered may still wait for the other node, for example until its standby ends.
  const leftUs = trouble && episode.moves ? Math.min(...episode.moves.map((move) => move.leftUs)) : zeroUs;
  const decided = handover ? leftUs : (actedUs ?? detect);
  const decide = Math.max(detect, decided);
  const fenced = Math.max(decide, fence?.finishedUs ?? decide);
  const lease = Math.max(fenced, leaseEndedUs ?? fenced);
  const stop = Math.max(lease, handover ? (releasedUs ?? firstStartUs ?? fenced) : fenced);
  const start = Math.max(stop, firstStartUs ?? arrivedUs, ...starts.map(servesUs));
  const announce = Math.max(start, ...starts.map(({ announcedUs }) => announcedUs ?? start));
  return { detect, decide, fence: fenced, lease, stop, start, announce };
}

/**
 * Returns when the resource began to serve. A start that failed or has not finished gives 0, and so extends no phase.
 */
function servesUs({ finishedUs, announcedUs }: Start): Microseconds {
  return Math.min(finishedUs ?? 0, announcedUs ?? Number.POSITIVE_INFINITY);
}

function key({ group, index }: { readonly group: string; readonly index: number }): string {
  return `${group}/${index}`;
}
