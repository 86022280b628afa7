/**
 * Formats the default output of `pairbeat timeline`: a bar chart of the phases of each recent failover, followed by the
 * latest events of both nodes. Other users than operators, and an earlier daemon, get only this daemon's own.
 */

import { groupsText } from '../../../core/config/crm-configuration.ts';
import { plainText } from '../../../messages/plain-text.ts';
import type { TimelineReport } from '../../../protocol/schemas.ts';
import type { FailoverReport } from '../../../protocol/status.ts';
import { historyText } from '../../common/history-text.ts';
import type { Terminal } from '../../common/terminal.ts';
import { age, paint, span, wrap } from '../../common/text.ts';

export function timelineText(terminal: Terminal, { failovers, entries, history = [] }: TimelineReport): string {
  const drawn = failovers.map((failover) => waterfall(terminal, failover)).join('\n');
  const head = drawn === '' ? 'No failover since this daemon started.\n' : drawn;
  if (history.length > 0) return `${head}\n${historyText(terminal, history)}`;
  const list = entries.map((entry) => {
    const when = `${age(entry.agoMs)} ago`.padStart(12);
    return wrap(entry.text, terminal.columns, ' '.repeat(14), `${when}  `);
  });
  return list.length === 0 ? head : `${head}\n${list.join('')}`;
}

const kinds = {
  // A silent peer may have crashed, or only be cut off.
  crash: 'Loss',
  standby: 'Handover',
  stop: 'Graceful stop',
  start: 'Start',
  failure: 'Failure',
} as const;

/** A phase that did not happen, such as fencing in a handover, has no duration and is omitted. */
const shortestShownMs = 0.001;

export const backText = ({ groups, totalMs, protection }: Omit<FailoverReport, 'agoMs'>): string =>
  `${groupsText(groups)} back after ${span(totalMs)}${protection === 'UNPROTECTED' ? ' (UNPROTECTED)' : ''}`;

/** Formats one failover: a title and its phase bars. */
function waterfall(terminal: Terminal, failover: FailoverReport): string {
  const { kind, from, agoMs, groups, totalMs, cause } = failover;
  // The node that handed over knows only when it had stopped. The peer alone knows when the resources started.
  const result = groups.length > 0 ? backText(failover) : `handed over after ${span(totalMs)}`;
  const title = `${kinds[kind] ?? kind} of ${from}, ${age(agoMs)} ago: ${result}${cause ? `, because ${cause}` : ''}`;
  return paint(terminal, 'strong', wrap(title, terminal.columns, '  ', '')) + phaseBars(terminal, failover);
}

/** Draws one line per phase, with its start, its duration and a bar to scale. */
export function phaseBars(
  terminal: Terminal,
  { phases: all, totalMs }: Pick<FailoverReport, 'phases' | 'totalMs'>,
): string {
  const phases = all.filter(({ startMs, endMs }) => endMs - startMs >= shortestShownMs);
  const names = Math.max(8, ...phases.map(({ name }) => name.length));
  const barColumns = Math.max(10, Math.min(40, terminal.columns - names - 30));
  const scale = (ms: number) =>
    Math.round((Math.min(Math.max(ms, 0), totalMs) / Math.max(totalMs, 0.001)) * barColumns);
  const rows = phases.map(({ name, startMs, endMs }) => {
    const startColumn = scale(startMs);
    // Even a very short phase gets one character.
    const bar = ' '.repeat(Math.min(startColumn, barColumns - 1)) + '#'.repeat(Math.max(1, scale(endMs) - startColumn));
    const times = `${span(startMs).padStart(10)} ${`+${span(endMs - startMs)}`.padStart(12)}`;
    return `  ${plainText(name).padEnd(names)}${times}  ${bar}\n`;
  });
  return rows.join('');
}
