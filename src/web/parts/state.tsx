/** Shows a state as an icon and a word, so that its meaning never depends on colour. */
import type { JSX } from 'preact';
import type { Label, Tone } from '../data/cluster.ts';

/** The outline and the sign of each icon, in a square of 16 units. */
const circle = 'M8 1.5a6.5 6.5 0 1 0 0 13a6.5 6.5 0 1 0 0-13';
const paths: Readonly<Record<Tone, string>> = {
  good: `${circle}M5 8.2l2.1 2.1L11 6`,
  warning: 'M8 1.8l6.6 12H1.4zM8 6.4v3M8 11.6v.1',
  bad: 'M5.3 1.5h5.4l3.8 3.8v5.4l-3.8 3.8H5.3l-3.8-3.8V5.3zM5.8 5.8l4.4 4.4M10.2 5.8l-4.4 4.4',
  busy: `${circle}M8 4.5V8l2.4 1.5`,
  idle: 'M5 8h6',
  unknown: `${circle}M6.2 6.3a1.8 1.8 0 1 1 1.8 2v.7M8 11.4v.1`,
};

export function Icon({ tone }: { readonly tone: Tone }): JSX.Element {
  return (
    <svg class={`icon ${tone}`} viewBox="0 0 16 16" aria-hidden="true">
      <path d={paths[tone]} />
    </svg>
  );
}

export function State({ tone, text }: Label): JSX.Element {
  return (
    <span class={`state ${tone}`}>
      <Icon tone={tone} />
      <span>{text}</span>
    </span>
  );
}
