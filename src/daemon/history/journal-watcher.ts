/**
 * Finds the history events that have no log line, in the records that the daemon writes to its step journal: the start
 * of the daemon, the commands of scripts, and each failover with the duration of its phases.
 */
import { durationText } from '../../core/base/duration-text.ts';
import type { Problem } from '../../core/base/result.ts';
import type { HistoryEvent } from '../../core/journal/history/event.ts';
import { isStep, type JournalRecord } from '../../core/journal/records.ts';
import { type Episode, type FailoverReport, observe, reports } from '../../core/journal/waterfall.ts';
import type { NodeEvent } from '../../core/node/events.ts';

/** `agoMs` is how long before the call the event happened. */
export type NoteEvent = (message: Problem, details?: Pick<HistoryEvent, 'failover'> & { agoMs: number }) => void;

/** Scripts and agents send these all the time, and they decide nothing. */
const routineVerbs: ReadonlySet<string> = new Set(['say', 'askClient', 'attribute']);
/** A failover counts as finished when nothing has been starting for this long. */
const settleMs = 2500;
const groupsMax = 20;

export class JournalWatcher {
  readonly #note: NoteEvent;
  readonly #nowUs: () => number;
  #episode: Episode | undefined;
  /** The number of starts with which the episode was noted. A slow handover may gain more, and is then noted again. */
  #notedStarts: number | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(note: NoteEvent, nowUs: () => number) {
    this.#note = note;
    this.#nowUs = nowUs;
  }

  take(record: JournalRecord): void {
    if (isStep(record)) return this.#takeEvent(record.event as NodeEvent);
    const episodes = observe(this.#episode === undefined ? [] : [this.#episode], record);
    if (episodes.at(-1) === this.#episode) return;
    if (episodes.length > 1) {
      this.noteFailover();
      this.#notedStarts = undefined;
    }
    // The resource that has failed may be the last of its group to arrive.
    if (episodes.at(-1)?.trouble !== this.#episode?.trouble) this.#notedStarts = undefined;
    this.#episode = episodes.at(-1);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.noteFailover(), settleMs).unref();
  }

  /** Notes the latest failover, unless a start is still running. The result of that start brings it back here. */
  noteFailover(): void {
    const episode = this.#episode;
    if (episode === undefined || episode.starts.size === this.#notedStarts) return;
    if ([...episode.starts.values()].some(({ finishedUs, failed }) => finishedUs === undefined && !failed)) return;
    const [report] = reports([episode], this.#nowUs());
    if (report === undefined) return;
    this.#notedStarts = episode.starts.size;
    const { agoMs, released: _released, ...failover } = report;
    const message = failoverMessage(report, episode.starts.size > 0);
    this.#note(message, { agoMs, failover: { ...failover, groups: failover.groups.slice(0, groupsMax) } });
  }

  #takeEvent(event: NodeEvent): void {
    if (event.type === 'boot') this.#note({ code: 'moment-boot', fields: { generation: event.generation } });
    // A request on a socket has a log line already.
    if (event.type !== 'command' || routineVerbs.has(event.command.verb) || event.who.endsWith('.sock')) return;
    this.#note({ code: 'moment-command', fields: { who: event.who, verb: event.command.verb } });
  }
}

function failoverMessage(report: FailoverReport, hasStarts: boolean): Problem {
  const { kind, from, groups, protection, totalMs, cause = '' } = report;
  const more = groups.length > groupsMax ? ` and ${groups.length - groupsMax} more` : '';
  const withoutGroups = hasStarts ? 'every start failed' : 'released here';
  const result = groups.length === 0 ? withoutGroups : `${groups.slice(0, groupsMax).join(', ')}${more} started here`;
  const phases = report.phases
    .filter(({ startMs, endMs }) => endMs > startMs)
    .map(({ name, startMs, endMs }) => `${name} ${durationText(endMs - startMs)}`)
    .join(', ');
  return {
    code: 'history-failover',
    fields: { kind, from, result, ms: totalMs.toFixed(1), phases, protection, cause },
  };
}
