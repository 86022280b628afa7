/**
 * Formats the incidents that `pairbeat timeline` has read from the journals of one or both nodes. An incident, such as
 * a crash or a handover, is a list of moments, each with its time, node, phase and description. The end of the output
 * states how well the clocks were aligned, and whether a resource was ever owned by both nodes.
 *
 * A journal is a daemon's recording of its events and decisions.
 */
import type { ClockDifference } from '../../../core/journal/timeline/clocks.ts';
import type { Incident, MergedTimeline, OwnedByBoth, TimedMoment } from '../../../core/journal/timeline/merged.ts';
import { describe } from '../../../messages/catalogue.ts';
import { plainText } from '../../../messages/plain-text.ts';
import { evidenceText } from '../../common/journal-text.ts';
import type { Terminal } from '../../common/terminal.ts';
import { paint, span, type Tone, wrap } from '../../common/text.ts';
import { formatTime } from '../../common/time.ts';
import { backText, phaseBars } from './timeline-text.ts';

/** Formats incidents without the notes on clocks and ownership. */
export function incidentsText(terminal: Terminal, { nodes, incidents }: MergedTimeline): string {
  return incidents.map((incident) => incidentText(terminal, incident, nodes)).join('\n');
}

export function mergedText(terminal: Terminal, timeline: MergedTimeline): string {
  const { nodes, clocks, both } = timeline;
  return `${incidentsText(terminal, timeline)}\n${clocksText(terminal, nodes, clocks)}${doubleOwnershipText(terminal, clocks, both)}`;
}

/** Returns the timeline for `--json`, with a description added to each moment. */
export function withMomentTexts(timeline: MergedTimeline): object {
  const { nodes, incidents } = timeline;
  return {
    ...timeline,
    incidents: incidents.map((incident) => ({
      ...incident,
      moments: incident.moments.map((moment) => ({
        ...moment,
        text: describeMoment(moment, otherThan(moment.node, nodes)),
      })),
    })),
  };
}

const otherThan = (node: string, nodes: readonly string[]): string => nodes.find((name) => name !== node) ?? 'the peer';

/**
 * The title of each kind of incident, after the node's name. `pause` is a stall: the daemon did not run for longer than
 * the deadtime.
 */
const kinds = {
  split: 'lost contact with the peer',
  crash: 'went silent',
  handover: 'handed over',
  stop: 'stopped',
  start: 'started',
  pause: 'stalled',
  other: 'changed',
} as const;

function incidentText(terminal: Terminal, incident: Incident, nodes: readonly string[]): string {
  // `from` is the node on which the incident began. `failover` holds the times that the node which took over has
  // measured for each phase, and `phaseBars` draws them as a bar chart.
  const { from, kind, fromWallSeconds, failover, moments } = incident;
  const back = failover?.groups.length ? `; ${backText(failover)}` : '';
  const what = kind === 'split' && nodes.length > 1 ? `${nodes.join(' and ')} lost contact` : `${from} ${kinds[kind]}`;
  const title = `${formatTime(fromWallSeconds)}  ${failover?.cause ?? what}${back}`;
  const bars = failover === undefined ? '' : phaseBars(terminal, failover);
  const width = Math.max(0, ...nodes.map(({ length }) => length));
  const lines = moments.map((moment) => momentText(terminal, moment, width, nodes)).join('');
  return `${paint(terminal, 'strong', wrap(title, terminal.columns, '  ', ''))}${bars}\n${lines}`;
}

function momentText(terminal: Terminal, moment: TimedMoment, width: number, nodes: readonly string[]): string {
  // `atMs` is the time since the start of the incident.
  const { atMs, node, phase } = moment;
  const head = `${atMs.toFixed(1).padStart(11)}  ${plainText(node).padEnd(width)}  ${phase.padEnd(8)}  `;
  const text = describeMoment(moment, otherThan(node, nodes));
  return paint(terminal, toneOf(moment), wrap(text, terminal.columns, ' '.repeat(head.length), head));
}

/** Describes a moment in one sentence. For a start, it adds the evidence that made it safe. */
export function describeMoment({ code, fields, evidence }: TimedMoment, peer: string): string {
  const shown = Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [
      name,
      typeof value === 'number' && name === 'ms' ? value.toFixed(1) : value,
    ]),
  );
  const { what } = describe({ code, fields: shown });
  return evidence === undefined ? what : `${what.replace(/\.$/, '')}: ${evidenceText(evidence, peer)}`;
}

/**
 * Chooses the colour of a moment: `bad` for failures, and `doubtful` for a takeover without fencing (`unprotected`),
 * the end of a journal and a stall.
 */
function toneOf({ code, evidence }: TimedMoment): Tone | undefined {
  // `moment-core-broke` means that the daemon found its own state inconsistent, and exited.
  if (code === 'moment-failed' || code === 'moment-fence-failed' || code === 'moment-core-broke') return 'bad';
  if (evidence?.kind === 'unprotected' || code === 'moment-journal-ends' || code === 'moment-own-pause')
    return 'doubtful';
  return undefined;
}

/**
 * Says how the peer's times were converted to this node's clock: by `messages` that both journals record, or else by
 * the wall clocks.
 */
function clocksText(terminal: Terminal, nodes: readonly string[], clocks: ClockDifference | undefined): string {
  const [own = 'this node', other = 'the peer'] = nodes;
  if (clocks === undefined) {
    const text = `This is only the journal of ${own}. To add the peer's, run "pairbeat timeline --export FILE" there, and use --peer FILE here.`;
    return wrap(text, terminal.columns, '  ', '');
  }
  const text =
    clocks.by === 'messages'
      ? `Times are by the clock of ${own}. The clock of ${other} was aligned using ${clocks.messages} messages in both journals, to within ${uncertainty(clocks)}.`
      : `Times are by the clock of ${own}. The journals share no messages in both directions, so ${other} is aligned by wall clock, with an unknown error.`;
  return wrap(text, terminal.columns, '  ', '');
}

function uncertainty({ uncertaintyUs }: ClockDifference): string {
  return `${(Math.ceil(uncertaintyUs / 100) / 10).toFixed(1)} ms`;
}

/**
 * Reports the periods in which both nodes owned a resource. Without `clocks` only one journal was read, and nothing can
 * be said.
 */
function doubleOwnershipText(
  terminal: Terminal,
  clocks: ClockDifference | undefined,
  both: readonly OwnedByBoth[],
): string {
  if (clocks === undefined) return '';
  if (both.length === 0)
    return wrap(
      'No resource was owned by both nodes in the period that both journals cover.',
      terminal.columns,
      '  ',
      '',
    );
  // How the overlap ended. The guardian is the process that stops a node's resources if its daemon dies or hangs.
  const ends = {
    stopped: (node: string) => `until ${node} had stopped it`,
    guardian: (node: string) => `at most until the guardian of ${node} had released it`,
    ends: (node: string) => `until the journal of ${node} ends; what that machine did afterwards is unknown`,
  };
  return both
    .map(({ resource, fromWallSeconds, ms, uncertaintyMs, endedOn, end }) => {
      const doubtful =
        ms <= uncertaintyMs ? ' This is within the clock uncertainty, so there may have been no overlap.' : '';
      const text = `BOTH OWNED ${resource} for ${span(ms)} (+/- ${uncertaintyMs.toFixed(1)} ms) from ${formatTime(fromWallSeconds)}, ${ends[end](endedOn)}.${doubtful}`;
      return paint(terminal, 'bad', wrap(text, terminal.columns, '  ', ''));
    })
    .join('');
}
