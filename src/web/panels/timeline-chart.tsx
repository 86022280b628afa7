/** The chart above the timeline: the number of events over time as bars, and a dot above each bar with a failover. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import uPlot from 'uplot';
import type { HistoryEvent } from '../../core/journal/history/event.ts';
import { countText } from '../data/format.ts';
import { axisStyle, colour, Plot } from '../parts/plot.tsx';

export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

interface Props extends Period {
  readonly events: readonly HistoryEvent[];
  /** Called when the user has dragged over a part of the chart. */
  readonly select: (period: Period) => void;
}

const bars = 60;

export function TimelineChart({ events, fromMs, toMs, select }: Props): JSX.Element {
  const data = useMemo(() => columnsOf(events, { fromMs, toMs }), [events, fromMs, toMs]);
  const failovers = events.filter(({ failover }) => failover !== undefined).length;
  const options = (): Omit<uPlot.Options, 'width' | 'height'> => ({
    padding: [8, 24, 0, 24],
    cursor: { y: false, points: { show: false }, drag: { setScale: false } },
    scales: { y: { range: (_plot, _least, most) => [0, Math.max(1, most) * 1.1] } },
    axes: [
      {
        ...axisStyle(),
        size: 26,
        space: 80,
        values: (_plot, times, _axis, _space, stepMs) => times.map((atMs) => tickText(atMs, stepMs)),
      },
      { show: false },
    ],
    series: [
      {},
      { fill: colour('bar'), width: 0, paths: uPlot.paths.bars!({ size: [0.7, 14] }), points: { show: false } },
      { paths: () => null, points: { show: true, size: 9, fill: colour('accent'), stroke: colour('accent') } },
    ],
    hooks: {
      setSelect: [
        (plot) => {
          const { left, width } = plot.select;
          if (width < 4) return;
          select({ fromMs: plot.posToVal(left, 'x'), toMs: plot.posToVal(left + width, 'x') });
          plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
        },
      ],
    },
  });
  return (
    <Plot
      label={`${countText(events.length, 'event')} and ${countText(failovers, 'failover')} in this period`}
      height={96}
      data={data}
      options={options}
    />
  );
}

function columnsOf(events: readonly HistoryEvent[], { fromMs, toMs }: Period): uPlot.AlignedData {
  const widthMs = (toMs - fromMs) / bars;
  const counts = Array<number>(bars).fill(0);
  const withFailover = new Set<number>();
  for (const { atMs, failover } of events) {
    const bar = Math.max(0, Math.min(bars - 1, Math.floor((atMs - fromMs) / widthMs)));
    counts[bar]!++;
    if (failover !== undefined) withFailover.add(bar);
  }
  const dotHeight = 1.2 * Math.max(...counts);
  return [
    counts.map((_count, bar) => fromMs + (bar + 0.5) * widthMs),
    counts.map((count) => count || null),
    counts.map((_count, bar) => (withFailover.has(bar) ? dotHeight : null)),
  ];
}

function tickText(atMs: number, stepMs: number): string {
  const date = new Date(atMs);
  if (stepMs >= 86_400_000) return date.toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });
  return date.toLocaleTimeString('en-GB', { timeStyle: stepMs >= 60_000 ? 'short' : 'medium' });
}
