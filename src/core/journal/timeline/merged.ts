/**
 * Merges the journals of both nodes into one timeline on this node's clock, for `pairbeat timeline`. The input is one
 * epoch per boot (epochs.ts). The moments are grouped into incidents, such as a failover or a handover, and the periods
 * in which a resource ran on both nodes are listed.
 *
 * A journal is a daemon's recording of its events, and a moment is one notable event in it, identified by a
 * `moment-...` code. `own-pause` means that the daemon did not run for longer than the deadtime, `boot-adopts` that a
 * new daemon found resources running, `host-lost` that the process that runs the agents died, and `guardian-acted` that
 * this process stopped the resources because the daemon was dead or hung.
 */

import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { wallSecondsOf } from '../records.ts';
import { type Episode, type FailoverReport, reports } from '../waterfall.ts';
import { type ClockComparison, type ClockDifference, compareClocks } from './clocks.ts';
import type { Epoch, Moment } from './epochs.ts';
import type { RunSpan } from './run-spans.ts';

export interface MergedTimeline {
  readonly nodes: readonly string[];
  /** Absent if there is only one journal. */
  readonly clocks?: ClockDifference;
  /** Oldest first. */
  readonly incidents: readonly Incident[];
  readonly both: readonly OwnedByBoth[];
}

export interface Incident {
  readonly fromWallSeconds: number;
  /** The most serious of its causes. `split`: each node declared the other silent. */
  readonly kind: 'split' | 'crash' | 'handover' | 'stop' | 'start' | 'pause' | 'other';
  /** The node on which the incident originated. */
  readonly from: string;
  readonly totalMs: number;
  /** The duration of each phase, from the journal of the node that took over. */
  readonly failover?: Omit<FailoverReport, 'agoMs'>;
  readonly moments: readonly TimedMoment[];
}

export interface TimedMoment extends Omit<Moment, 'us'> {
  /** The time since the start of the incident. */
  readonly atMs: number;
}

export interface OwnedByBoth {
  readonly resource: string;
  readonly fromWallSeconds: number;
  readonly ms: number;
  /** The largest possible error of `ms`. A shorter overlap may not have happened. */
  readonly uncertaintyMs: number;
  /** The node on which the resource ended first, and how it ended. */
  readonly endedOn: string;
  /** `stopped` is a stop by its agent, `guardian` one by the guardian, and `ends` means that the journal ends. */
  readonly end: RunSpan['end'];
}

interface Placed extends Moment {
  /** The time on this node's clock. */
  readonly atUs: Microseconds;
}

/** After a pause of this length with nothing in progress, the next moment begins a new incident. */
const quietUs = 5 * usPerSecond;
/** The shorter pause that suffices before a moment of a kind that begins incidents. */
const shortPauseUs = usPerSecond / 2;
const begins: ReadonlySet<string> = new Set([
  'moment-last-heard',
  'moment-own-pause',
  'moment-command',
  'moment-handover',
  'moment-stop-requested',
  'moment-boot',
  'moment-boot-adopts',
]);

/** Merges the epoch `ours` with those of the peer's epochs that overlap it. */
export function mergeEpochs(ours: Epoch, theirs: readonly Epoch[]): MergedTimeline {
  // `clocks.ours` converts a time of the peer to our clock, and `clocks.at` returns the offset at one of our times.
  const pairs = theirs.map((epoch) => ({ epoch, clocks: compareClocks(ours, epoch) }));
  const overlapping = pairs.filter(({ epoch, clocks }) => overlaps(ours, epoch, clocks.at(ours.lastUs)));
  const placed: Placed[] = ours.moments.map((moment) => ({ ...moment, atUs: moment.us }));
  for (const { epoch, clocks } of overlapping)
    for (const moment of epoch.moments) placed.push({ ...moment, atUs: clocks.ours(moment.us) });
  placed.sort((left, right) => left.atUs - right.atUs);
  const newestUs = Math.max(...placed.map(({ atUs }) => atUs));
  // The end of a journal is shown only if the other journal continues.
  const shown = placed.filter(({ code, atUs }) => code !== 'moment-journal-ends' || newestUs - atUs > shortPauseUs);
  const episodes = [
    ...ours.episodes.map((episode) => ({ episode, zeroUs: episode.arrivedUs ?? episode.zeroUs })),
    ...overlapping.flatMap(({ epoch, clocks }) =>
      epoch.episodes.map((episode) => ({ episode, zeroUs: clocks.ours(episode.arrivedUs ?? episode.zeroUs) })),
    ),
  ];
  const both = overlapping.flatMap(({ epoch, clocks }) => ownedByBoth(ours, epoch, clocks));
  const newest = overlapping.at(-1);
  return {
    nodes: [ours.node, ...overlapping.map(({ epoch }) => epoch.node)].filter(
      (node, at, all) => all.indexOf(node) === at,
    ),
    ...(newest === undefined ? {} : { clocks: newest.clocks.at(ours.lastUs) }),
    incidents: splitIntoIncidents(shown).map((moments) => incidentOf(ours, moments, episodes)),
    both: both.sort((left, right) => left.fromWallSeconds - right.fromWallSeconds),
  };
}

/**
 * Returns whether two epochs ran at the same time: they share a message, or else their wall-clock periods overlap.
 * `messages` counts the messages in both journals, `by` says whether they or the wall clocks gave the offset, and
 * `segment.us` is the beginning of an epoch.
 */
function overlaps(ours: Epoch, theirs: Epoch, { offsetUs, by, messages }: ClockDifference): boolean {
  if (by === 'messages' || messages > 0) return true;
  return theirs.segment.us + offsetUs <= ours.lastUs && theirs.lastUs + offsetUs >= ours.segment.us;
}

/** Splits the moments into incidents, at pauses in which no operation is in progress. */
function splitIntoIncidents(moments: readonly Placed[]): Placed[][] {
  const incidents: Placed[][] = [];
  const underWay = new Set<string>();
  let lastUs = Number.NEGATIVE_INFINITY;
  for (const moment of moments) {
    const pauseUs = begins.has(moment.code) ? shortPauseUs : quietUs;
    if (moment.atUs - lastUs > pauseUs && underWay.size === 0) incidents.push([]);
    incidents.at(-1)!.push(moment);
    lastUs = moment.atUs;
    trackOperations(underWay, moment);
  }
  return incidents;
}

/** Updates the set of things in progress: agent operations, the waits for the deadtime and a lease, and fencing. */
function trackOperations(underWay: Set<string>, { node, code, fields }: Placed): void {
  const operation = `${node} ${String(fields['resource'] ?? '')}`;
  if (code === 'moment-starts' || code === 'moment-stops') underWay.add(operation);
  else if (code === 'moment-started' || code === 'moment-stopped' || code === 'moment-failed')
    underWay.delete(operation);
  else if (code === 'moment-last-heard') underWay.add(`${node} waits`);
  else if (code === 'moment-peer-silent') underWay.delete(`${node} waits`);
  else if (code === 'moment-awaits-lease') underWay.add(`${node} awaits lease`);
  else if (code === 'peer-lease-ended') underWay.delete(`${node} awaits lease`);
  else if (code === 'moment-fences') underWay.add(`${node} fences`);
  else if (code === 'moment-fenced' || code === 'moment-fence-failed') underWay.delete(`${node} fences`);
  else if (ends.has(code)) for (const each of [...underWay]) if (each.startsWith(`${node} `)) underWay.delete(each);
}

/** The moments after which nothing is in progress on that node any more. */
const ends: ReadonlySet<string> = new Set([
  'moment-journal-ends',
  'moment-exit',
  'moment-host-lost',
  'moment-guardian-acted',
  'moment-boot',
  'moment-boot-adopts',
]);

/** An episode is one failover as waterfall.ts measured it. `zeroUs` is its beginning, on this node's clock, or its
 * arrival if a trouble has preceded the incident. */
interface PlacedEpisode {
  readonly episode: Episode;
  readonly zeroUs: Microseconds;
}

/**
 * A margin for the error of the clock offset, so that a failover is matched with the incident of its last keepalive.
 */
const marginUs = 10 * usPerMs;

function failoverOf(moments: readonly Placed[], episodes: readonly PlacedEpisode[]): Incident['failover'] {
  const [fromUs, toUs] = [moments[0]!.atUs - marginUs, moments.at(-1)!.atUs + marginUs];
  const inside = episodes.filter(({ zeroUs }) => zeroUs >= fromUs && zeroUs <= toUs).map(({ episode }) => episode);
  // `reports` computes the phases of each failover. The current time is given as 0, because the age is dropped below.
  const shown = reports(inside, 0);
  // Both nodes record a handover. The report that lists started groups is preferred, since it is the taker's.
  const found = shown.findLast(({ groups }) => groups.length > 0) ?? shown.at(-1);
  if (found === undefined) return undefined;
  const { agoMs: _sinceWhen, ...failover } = found;
  return failover;
}

function incidentOf(ours: Epoch, moments: readonly Placed[], episodes: readonly PlacedEpisode[]): Incident {
  const first = moments[0]!;
  const failover = failoverOf(moments, episodes);
  const cause = causes.flatMap(({ code }) => moments.find((moment) => moment.code === code) ?? []).at(0);
  const silent = new Set(moments.filter(({ code }) => code === 'moment-peer-silent').map(({ node }) => node));
  const kind = causes.find(({ code }) => code === cause?.code)?.kind ?? 'other';
  return {
    fromWallSeconds: wallSecondsOf(ours.segment, first.atUs),
    kind: silent.size > 1 ? 'split' : kind,
    // A silence or a fencing originates on the `peer` that it names, and a handover on the giving node (`from`).
    from: String(cause?.fields['peer'] ?? cause?.fields['from'] ?? cause?.node ?? first.node),
    totalMs: (moments.at(-1)!.atUs - first.atUs) / usPerMs,
    ...(failover === undefined ? {} : { failover }),
    moments: moments.map(({ us: _us, atUs, ...moment }) => ({ ...moment, atMs: (atUs - first.atUs) / usPerMs })),
  };
}

/** The causes of an incident, most serious first. */
const causes: readonly { readonly code: string; readonly kind: Incident['kind'] }[] = [
  { code: 'moment-peer-silent', kind: 'crash' },
  { code: 'moment-fences', kind: 'crash' },
  { code: 'moment-own-pause', kind: 'pause' },
  { code: 'moment-lease-ended', kind: 'split' },
  { code: 'moment-stop-requested', kind: 'stop' },
  { code: 'moment-handover', kind: 'handover' },
  { code: 'moment-boot', kind: 'start' },
  { code: 'moment-boot-adopts', kind: 'start' },
  { code: 'moment-starts', kind: 'start' },
];

/**
 * Intersects the periods in which resources ran (`held`) on the two nodes. Clone instances (`isShared`) do not count.
 */
function ownedByBoth(ours: Epoch, theirs: Epoch, clocks: ClockComparison): OwnedByBoth[] {
  const found: OwnedByBoth[] = [];
  for (const here of ours.held) {
    for (const there of theirs.held) {
      if (here.resource !== there.resource || here.isShared === true || there.isShared === true) continue;
      const [thereFromUs, thereToUs] = [clocks.ours(there.fromUs), clocks.ours(there.toUs)];
      const fromUs = Math.max(here.fromUs, thereFromUs);
      const toUs = Math.min(here.toUs, thereToUs);
      if (toUs <= fromUs) continue;
      const isHere = here.toUs <= thereToUs;
      found.push({
        resource: here.resource,
        fromWallSeconds: wallSecondsOf(ours.segment, fromUs),
        ms: (toUs - fromUs) / usPerMs,
        uncertaintyMs: clocks.at(fromUs).uncertaintyUs / usPerMs,
        endedOn: isHere ? ours.node : theirs.node,
        end: isHere ? here.end : there.end,
      });
    }
  }
  return found;
}
