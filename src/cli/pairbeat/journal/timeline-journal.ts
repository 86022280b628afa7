/**
 * Reads the incidents for `pairbeat timeline --last` and `--since` from this node's journal, and optionally merges them
 * with the peer's. It returns the last incident, or all since a given time, and any periods in which both nodes owned a
 * resource.
 *
 * A journal is a daemon's recording of its events, and an incident is an episode in it, such as a crash or a handover.
 * The journal is read as epochs, one for each boot of the machine, because its times are comparable only within a boot.
 */

import { failure, type Result, success } from '../../../core/base/result.ts';
import type { JournalEntry } from '../../../core/journal/records.ts';
import { createEpochReader, type Epoch } from '../../../core/journal/timeline/epochs.ts';
import { type Incident, type MergedTimeline, mergeEpochs } from '../../../core/journal/timeline/merged.ts';
import { formatTime } from '../../common/time.ts';
import type { PairbeatServices } from '../session.ts';

export interface TimelineQuery {
  readonly journal: string;
  readonly peer?: string;
  /** The earliest time, in seconds since 1970. Without it, only the last incident is returned. */
  readonly sinceSeconds?: number;
}

export async function timelineOf(
  services: Pick<PairbeatServices, 'openJournal'>,
  { journal, peer, sinceSeconds }: TimelineQuery,
): Promise<Result<MergedTimeline>> {
  const ours = await epochsOf(services, journal);
  if (!ours.ok) return ours;
  const theirs = peer === undefined ? success<Epoch[]>([]) : await epochsOf(services, peer);
  if (!theirs.ok) return theirs;
  const own = ours.value.at(-1);
  const other = theirs.value.at(-1);
  if (own === undefined) return failure('journal-empty', { path: journal });
  if (other !== undefined && own.peer !== '' && other.node !== own.peer)
    return failure('timeline-other-pair', { theirs: other.node || 'nobody', peer: own.peer });
  const merged = ours.value.map((epoch) => mergeEpochs(epoch, theirs.value));
  const reportable = merged.flatMap(({ incidents }) => incidents).filter(isReportable);
  const incidents =
    sinceSeconds === undefined
      ? reportable.slice(-1)
      : reportable.filter(({ fromWallSeconds, totalMs }) => fromWallSeconds + totalMs / 1000 >= sinceSeconds);
  if (incidents.length === 0)
    return failure('timeline-nothing', sinceSeconds === undefined ? {} : { since: formatTime(sinceSeconds, 0) });
  const fromSeconds = sinceSeconds ?? incidents[0]!.fromWallSeconds;
  // The periods in which both nodes owned a resource.
  const both = merged
    .flatMap((entry) => entry.both)
    .filter((entry) => entry.fromWallSeconds + entry.ms / 1000 >= fromSeconds);
  // `clocks` is the estimated difference between the clocks of the two nodes. It is absent without the peer's journal.
  const clocks = merged.at(-1)?.clocks;
  return success({ nodes: merged.at(-1)!.nodes, ...(clocks === undefined ? {} : { clocks }), incidents, both });
}

/**
 * An incident of the kind `other` is no crash, handover or the like. It is shown only if something started or stopped.
 */
function isReportable({ kind, moments }: Incident): boolean {
  return kind !== 'other' || moments.some(({ phase }) => phase === 'start' || phase === 'stop');
}

async function epochsOf(services: Pick<PairbeatServices, 'openJournal'>, path: string): Promise<Result<Epoch[]>> {
  const opened = await services.openJournal(path);
  return opened.ok ? success(await read(opened.value)) : opened;
}

async function read(entries: AsyncIterable<JournalEntry>): Promise<Epoch[]> {
  const reader = createEpochReader();
  for await (const entry of entries) if (entry.type === 'record') reader.take(entry.record);
  return [...reader.end()];
}
