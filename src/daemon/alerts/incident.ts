/** Collects the events of one incident, so that they make one mail together with the verdict that follows them. */
import { type Alert, reportsProblem } from '../../protocol/alerts.ts';
import { remember } from './pending.ts';

export interface TimedAlert {
  readonly alert: Alert;
  readonly wallMs: number;
}

export interface IncidentParts {
  readonly nowMs: () => number;
  readonly awaitsVerdict: () => boolean;
  /** It is to `take` the events. */
  readonly ended: () => void;
}

/** This exceeds the interval at which the verdict is watched. */
const quietMs = 4000;
const longestMs = 30_000;
/** A failure that recurs within this time of its last occurrence has the same cause. */
export const repeatMs = 600_000;
const eventsMax = 2000;
const textsMax = 20;

/** After these, the node may be fenced or reset, or the takeover waits for an administrator. */
const isUrgent = (alert: Alert): boolean =>
  reportsProblem(alert) &&
  (alert.kind === 'fencing' || alert.kind === 'witness' || (alert.kind === 'resource' && alert.task === 'stop'));

/** These alarms last for a moment while a command changes one node after the other, or while the links return. */
const briefAlarms: readonly string[] = ['configuration-differs', 'peer-does-not-hear-us'];

const isEndOf = (end: Alert, begin: Alert): boolean =>
  end.kind === 'alarm' && end.isOver && begin.kind === 'alarm' && !begin.isOver && begin.code === end.code;

export class Incident {
  readonly #parts: IncidentParts;
  readonly #lastSeenMs = new Map<string, number>();
  #events: TimedAlert[] = [];
  #sinceMs: number | undefined;
  #hasRepetition = false;
  #hasSeenPeer = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(parts: IncidentParts) {
    this.#parts = parts;
  }

  add(event: TimedAlert): void {
    const { alert } = event;
    // The peer has not returned if it is this node that has started.
    const isOwnStart = alert.kind === 'node' && alert.state === 'member' && !this.#hasSeenPeer;
    this.#hasSeenPeer ||= alert.kind === 'node';
    if (isOwnStart) return;
    const isBrief = alert.kind === 'alarm' && briefAlarms.includes(alert.code);
    const begin = isBrief ? this.#events.findIndex((one) => isEndOf(alert, one.alert)) : -1;
    if (begin >= 0) return void this.#events.splice(begin, 1);
    this.#sinceMs ??= this.#parts.nowMs();
    const isRepeated = this.#isRepeated(alert);
    if (isRepeated) this.#hasRepetition = true;
    else this.#events.push(event);
    this.#endOrWait((isUrgent(alert) && !isRepeated) || this.#events.length >= eventsMax);
  }

  /** The events that are worth a mail. */
  get events(): readonly TimedAlert[] {
    const isRetry = this.#hasRepetition && this.#events.every(({ alert }) => alert.kind === 'group');
    return isRetry ? [] : this.#events;
  }

  /** Returns the events, and begins a new incident. */
  take(): readonly TimedAlert[] {
    const { events } = this;
    clearTimeout(this.#timer);
    this.#events = [];
    this.#sinceMs = undefined;
    this.#hasRepetition = false;
    return events;
  }

  #endOrWait(isOver: boolean): void {
    const { nowMs, awaitsVerdict, ended } = this.#parts;
    clearTimeout(this.#timer);
    const leftMs = (this.#sinceMs ?? 0) + longestMs - nowMs();
    if (isOver || leftMs <= 0) ended();
    else this.#timer = setTimeout(() => this.#endOrWait(!awaitsVerdict()), Math.min(quietMs, leftMs)).unref();
  }

  #isRepeated(alert: Alert): boolean {
    if (!reportsProblem(alert) || (alert.kind !== 'resource' && alert.kind !== 'fencing')) return false;
    const key = alert.kind === 'resource' ? `${alert.task} ${alert.resource}` : alert.text;
    const [lastMs, nowMs] = [this.#lastSeenMs.get(key), this.#parts.nowMs()];
    remember(this.#lastSeenMs, key, nowMs);
    return lastMs !== undefined && nowMs - lastMs < repeatMs;
  }
}

/** Returns one alert for all. Its text begins with the first problem, which becomes the subject. */
export function combined(events: readonly TimedAlert[]): TimedAlert | undefined {
  const first = events.find(({ alert }) => reportsProblem(alert)) ?? events[0];
  if (first === undefined) return undefined;
  const isRoutine = ({ alert }: TimedAlert): boolean => events.length > textsMax && alert.kind === 'group';
  const ordered = [first, ...events.filter((one) => !isRoutine(one)), ...events];
  const texts = [...new Set(ordered.map(({ alert }) => alert.text))];
  const verdict = events.find(({ alert }) => alert.kind === 'verdict') ?? first;
  const shown = new Set([...texts.slice(0, textsMax), verdict.alert.text]);
  const more = texts.length > shown.size ? [`and ${texts.length - shown.size} more events`] : [];
  return { ...first, alert: { ...first.alert, text: [...shown, ...more].join('; ') } };
}
