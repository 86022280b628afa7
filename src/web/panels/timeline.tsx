/** The events of both nodes in the last 30 days, newest first. Each failover opens as a waterfall. */
import type { JSX } from 'preact';
import { useContext, useMemo, useState } from 'preact/hooks';
import { withReadableTimes } from '../../core/base/duration-text.ts';
import type { HistoryEvent } from '../../core/journal/history/event.ts';
import type { Timeline } from '../../protocol/web-api.ts';
import type { Tone } from '../data/cluster.ts';
import { PageContext } from '../data/context.ts';
import { countText, timeText } from '../data/format.ts';
import { useReply } from '../data/request.ts';
import { RefusalText, ReplyView } from '../parts/answer.tsx';
import { Panel } from '../parts/panel.tsx';
import { Icon } from '../parts/state.tsx';
import { type Period, TimelineChart } from './timeline-chart.tsx';
import { Waterfall } from './waterfall.tsx';

const hourMs = 3_600_000;
const spans = { '1 h': hourMs, '24 h': 24 * hourMs, '7 days': 7 * 24 * hourMs, '30 days': 30 * 24 * hourMs };

const kinds = {
  'Failovers and problems': ({ failover, level }: HistoryEvent) => failover !== undefined || level !== 'notice',
  Failovers: ({ failover }: HistoryEvent) => failover !== undefined,
  'All events': () => true,
};
type Kind = keyof typeof kinds;

const rowsPerPage = 30;

export function TimelinePanel({ nowMs }: { readonly nowMs: number }): JSX.Element {
  const { session, revision } = useContext(PageContext);
  const reply = useReply<Timeline>('api/timeline', revision);
  /** A number is the length of a period that ends now. */
  const [chosen, setRange] = useState<number | Period>();
  const range = chosen ?? shortestSpan(reply?.ok === true ? reply.value : undefined, nowMs);
  const [kind, setKind] = useState<Kind>('Failovers and problems');
  const nextMinuteMs = Math.ceil(nowMs / 60_000) * 60_000;
  const period = typeof range === 'number' ? { fromMs: nextMinuteMs - range, toMs: nextMinuteMs } : range;
  const tools = (
    <>
      <select aria-label="Kind of events" value={kind} onChange={(event) => setKind(event.currentTarget.value as Kind)}>
        {Object.keys(kinds).map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <div class="segments">
        {Object.entries(spans).map(([label, spanMs]) => (
          <button key={label} type="button" aria-pressed={range === spanMs} onClick={() => setRange(spanMs)}>
            {label}
          </button>
        ))}
      </div>
    </>
  );
  return (
    <Panel id="timeline" title="Timeline" tools={tools}>
      <ReplyView reply={reply}>
        {(timeline) => (
          <Events timeline={timeline} kind={kind} {...period} endsNow={typeof range === 'number'} select={setRange} />
        )}
      </ReplyView>
      {session?.noDetails && <RefusalText refusal={session.noDetails} />}
    </Panel>
  );
}

/** Returns the shortest span that has all events, so that the chart of a new pair is not a single bar. */
function shortestSpan(timeline: Timeline | undefined, nowMs: number): number {
  const ageMs = nowMs + 60_000 - (timeline?.events[0]?.atMs ?? 0);
  return Object.values(spans).find((spanMs) => spanMs >= ageMs) ?? spans['30 days'];
}

interface EventsProps extends Period {
  readonly timeline: Timeline;
  readonly kind: Kind;
  /** The peer's clock may be ahead, so such a period also has the events after its end. */
  readonly endsNow: boolean;
  readonly select: (period: Period) => void;
}

function Events({ timeline, kind, fromMs, toMs, endsNow, select }: EventsProps): JSX.Element {
  const [rows, setRows] = useState(rowsPerPage);
  const events = useMemo(
    () =>
      timeline.events
        .filter((event) => event.atMs >= fromMs && (endsNow || event.atMs <= toMs) && kinds[kind](event))
        .reverse(),
    [timeline, kind, fromMs, toMs, endsNow],
  );
  return (
    <>
      <TimelineChart events={events} fromMs={fromMs} toMs={toMs} select={select} />
      {events.length === 0 && <p class="muted">There are no such events in this period.</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the list */}
      <ol class="events scroll" tabIndex={0} aria-label="Events">
        {events.slice(0, rows).map((event) => (
          <EventRow key={`${event.node} ${event.id}`} event={event} />
        ))}
      </ol>
      {events.length > rows && (
        <button type="button" onClick={() => setRows(rows + 3 * rowsPerPage)}>
          Show more of {countText(events.length, 'event')}
        </button>
      )}
      {timeline.omitted > 0 && (
        <p class="muted">
          The page leaves out {countText(timeline.omitted, 'older event')}. “pairbeat timeline --since 30d” lists all.
        </p>
      )}
    </>
  );
}

const levelTones: Readonly<Record<string, Tone>> = { warning: 'warning', error: 'bad', critical: 'bad' };

function EventRow({
  event: { atMs, node, level, text, folded, failover },
}: {
  readonly event: HistoryEvent;
}): JSX.Element {
  return (
    <li class={failover === undefined ? '' : 'failover'}>
      <span role="img" aria-label={failover === undefined ? level : 'failover'}>
        <Icon tone={failover === undefined ? (levelTones[level] ?? 'idle') : 'busy'} />
      </span>
      <time class="muted">{timeText(atMs)}</time>
      <span class="muted">{node}</span>
      {failover === undefined ? (
        <span class="event-text">
          {withReadableTimes(text)}{' '}
          {folded && (
            <span class="muted">
              ({folded.count} times since {timeText(folded.sinceMs)})
            </span>
          )}
        </span>
      ) : (
        <details class="event-text">
          <summary>{withReadableTimes(text)}</summary>
          <Waterfall failover={failover} />
        </details>
      )}
    </li>
  );
}
