/** Formats the events of the history, for `pairbeat timeline` and `crm history`. Times are in the local time zone. */
import { withReadableTimes } from '../../core/base/duration-text.ts';
import type { HistoryEvent } from '../../core/journal/history/event.ts';
import { plainText } from '../../messages/plain-text.ts';
import type { Terminal } from './terminal.ts';
import { paint, type Tone, wrap } from './text.ts';
import { formatTime } from './time.ts';

const tones: Readonly<Record<string, Tone>> = { warning: 'doubtful', error: 'bad', critical: 'bad' };

/** Returns the sentence of an event, with the number of similar events that it stands for. */
export function historyEventText({ text, folded }: Pick<HistoryEvent, 'text' | 'folded'>): string {
  const count = folded ? ` (${folded.count} times since ${formatTime(folded.sinceMs / 1000, 0)})` : '';
  return withReadableTimes(text) + count;
}

/** Lists the events. Without a terminal each is one line, so that grep finds it whole. */
export function historyText(terminal: Terminal, events: readonly HistoryEvent[]): string {
  const width = events.reduce((widest, { node }) => Math.max(widest, node.length), 0);
  const lines = events.map((event) => {
    const head = `${formatTime(event.atMs / 1000, 0)}  ${plainText(event.node).padEnd(width)}  `;
    const text = historyEventText(event);
    if (!terminal.interactive) return `${head}${plainText(text)}\n`;
    return paint(terminal, tones[event.level], wrap(text, terminal.columns, ' '.repeat(head.length), head));
  });
  return lines.join('');
}
