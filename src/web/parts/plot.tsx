/** Draws a uPlot chart over time that fills the width of its panel, and follows the light or dark theme. */
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import uPlot from 'uplot';

/** Returns the value of a colour variable of page.css, which a canvas cannot use by its name. */
export const colour = (name: string): string =>
  getComputedStyle(document.documentElement).getPropertyValue(`--${name}`);

export const axisStyle = (): uPlot.Axis => ({
  stroke: colour('muted'),
  font: `12px ${getComputedStyle(document.body).fontFamily}`,
  grid: { stroke: colour('line'), width: 1 },
  ticks: { show: false },
});

interface Props {
  /** Says in words what the chart shows. */
  readonly label: string;
  readonly height: number;
  /** The first series has the times, in milliseconds since 1970. */
  readonly data: uPlot.AlignedData;
  /** Called again only if `optionsKey` or the theme changes. */
  readonly options: () => Omit<uPlot.Options, 'width' | 'height'>;
  readonly optionsKey?: string;
}

export function Plot({ label, height, data, options, optionsKey }: Props): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | undefined>(undefined);
  const isDark = useDarkTheme();
  useLayoutEffect(() => {
    const parent = element.current!;
    const chart = new uPlot(
      { ms: 1, legend: { show: false }, ...options(), width: parent.clientWidth, height },
      data,
      parent,
    );
    const observer = new ResizeObserver(() => chart.setSize({ width: parent.clientWidth, height }));
    observer.observe(parent);
    plot.current = chart;
    return () => {
      observer.disconnect();
      chart.destroy();
    };
  }, [isDark, optionsKey, height]);
  useLayoutEffect(() => plot.current?.setData(data), [data]);
  return <div ref={element} class="plot" role="img" aria-label={label} />;
}

function useDarkTheme(): boolean {
  const [query] = useState(() => matchMedia('(prefers-color-scheme: dark)'));
  const [isDark, setDark] = useState(query.matches);
  useEffect(() => {
    const update = (): void => setDark(query.matches);
    query.addEventListener('change', update);
    return () => query.removeEventListener('change', update);
  }, [query]);
  return isDark;
}
