/**
 * Builds the output of `pairbeat timeline --since` from the event history of both nodes. After an upgrade, the step
 * journal reaches further back than the history, and its incidents from that time are shown first.
 */
import type { HistoryEvent } from '../../../core/journal/history/event.ts';
import type { MergedTimeline } from '../../../core/journal/timeline/merged.ts';
import { historyText } from '../../common/history-text.ts';
import type { Terminal } from '../../common/terminal.ts';
import type { PairbeatServices } from '../session.ts';
import { incidentsText, withMomentTexts } from './incident-text.ts';
import { timelineOf } from './timeline-journal.ts';

export interface HistorySince {
  readonly events: readonly HistoryEvent[];
  /** The time of this node's oldest stored event. */
  readonly beginsMs: number;
  /** The incidents of the step journal. */
  readonly timeline: MergedTimeline;
}

/**
 * Returns undefined if the history has no event in that time. The step journal takes seconds to read, so it is read only
 * if it may add something, or if `needsIncidents` is set.
 */
export async function historySince(
  services: Pick<PairbeatServices, 'openJournal' | 'readHistory'>,
  journal: string,
  sinceSeconds: number,
  needsIncidents: boolean,
): Promise<HistorySince | undefined> {
  const { events, beginsMs } = await services.readHistory(journal, sinceSeconds * 1000);
  if (beginsMs === undefined || events.length === 0) return undefined;
  const isCovered = beginsMs <= sinceSeconds * 1000 && !needsIncidents;
  const read = isCovered ? undefined : await timelineOf(services, { journal, sinceSeconds });
  const nodes = [...new Set(events.map(({ node }) => node))];
  return { events, beginsMs, timeline: read?.ok === true ? read.value : { nodes, incidents: [], both: [] } };
}

export const historyJson = ({ events, beginsMs, timeline }: HistorySince): Record<string, unknown> => ({
  timeline: withMomentTexts(timeline),
  history: { beginsMs, events },
});

export function historySinceText(terminal: Terminal, { events, beginsMs, timeline }: HistorySince): string {
  // The journal's wall clock has whole seconds, so an incident may seem to begin up to a second early.
  const incidents = timeline.incidents.filter(({ fromWallSeconds }) => (fromWallSeconds + 1) * 1000 < beginsMs);
  const earlier = incidents.length === 0 ? '' : `${incidentsText(terminal, { ...timeline, incidents })}\n`;
  return earlier + historyText(terminal, events);
}
