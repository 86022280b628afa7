/**
 * Answers `api/timeline`. The daemon's history is read page by page and kept, so that a later request reads only its
 * end. A visitor without the right to details gets the failovers, which the daemon tells every user.
 */
import { ask, connect } from '../../client/connection.ts';
import { type Result, success } from '../../core/base/result.ts';
import { byTime, type HistoryEvent } from '../../core/journal/history/event.ts';
import { describe } from '../../messages/catalogue.ts';
import type { FailoverReport } from '../../protocol/status.ts';
import type { Timeline } from '../../protocol/web-api.ts';
import { sharedReading } from './shared-reading.ts';

const periodMs = 30 * 86_400_000;
const eventsMax = 2000;
const failoversMax = 2000;
/** A page has 200 events. The next request continues a longer history. */
const pagesMax = 500;
/** A failover is stored after its end, with the time of its beginning. */
const overlapMs = 15 * 60_000;
/** After this time everything is read again, which also finds events that a step of a clock has misplaced. */
const keepMs = 10 * 60_000;

interface Kept {
  readonly readMs: number;
  readonly events: readonly HistoryEvent[];
  readonly omitted: number;
  /** The time of the newest event that was left out. Reading again begins after it, so that none is counted twice. */
  readonly omittedUntilMs: number;
  /** Where the next reading begins. */
  readonly nextMs: number;
}

export class TimelineReader {
  readonly #runDir: string;
  #kept: Kept | undefined;
  readonly #readReport = sharedReading(() => ask(this.#runDir, 'timeline', { count: 1 }));
  readonly read = sharedReading(() => this.#readHistory());

  constructor(runDir: string) {
    this.#runDir = runDir;
  }

  async readFailovers(node: string): Promise<Result<Timeline>> {
    const report = await this.#readReport();
    if (!report.ok) return report;
    const recent = report.value.failovers.filter(({ agoMs }) => agoMs < periodMs);
    return success({ events: recent.map((failover) => eventOf(failover, node)).sort(byTime), omitted: 0 });
  }

  async #readHistory(): Promise<Result<Timeline>> {
    const connection = await connect(this.#runDir, 'operate');
    if (!connection.ok) return connection;
    const nowMs = Date.now();
    const empty = { readMs: nowMs, events: [], omitted: 0, omittedUntilMs: 0, nextMs: nowMs - periodMs };
    const before = this.#kept !== undefined && Math.abs(nowMs - this.#kept.readMs) < keepMs ? this.#kept : empty;
    let kept: Kept = { ...before, events: before.events.filter(({ atMs }) => atMs < before.nextMs) };
    try {
      for (let pages = 0; pages < pagesMax; pages++) {
        const page = await connection.value.request('history', { sinceMs: kept.nextMs, count: 200 });
        if (!page.ok) return page;
        const { events, nextMs } = page.value;
        kept = trimmed({ ...kept, events: [...kept.events, ...events] });
        kept = { ...kept, nextMs: nextMs ?? Math.max(resumeMs(kept, nowMs), nowMs - periodMs) };
        if (nextMs === undefined) break;
      }
    } finally {
      connection.value.close();
    }
    // If the part to read again has lost events, only a complete reading counts them correctly.
    this.#kept = kept.omittedUntilMs < kept.nextMs ? kept : undefined;
    return success({ events: kept.events, omitted: kept.omitted });
  }
}

/** A peer that returns sends what it has recorded meanwhile, so reading resumes at the node that is furthest behind. */
function resumeMs({ events }: Kept, nowMs: number): number {
  const newest = new Map(events.map(({ node, atMs }) => [node, atMs]));
  return Math.min(nowMs - overlapMs, ...[...newest.values()].map((atMs) => atMs + 1));
}

function trimmed(kept: Kept): Kept {
  const others = kept.events.filter(({ failover }) => failover === undefined).slice(0, -eventsMax);
  const failovers = kept.events.filter(({ failover }) => failover !== undefined).slice(0, -failoversMax);
  const dropped = new Set([...others, ...failovers]);
  return {
    ...kept,
    events: kept.events.filter((event) => !dropped.has(event)),
    omitted: kept.omitted + dropped.size,
    omittedUntilMs: Math.max(kept.omittedUntilMs, ...[...dropped].map(({ atMs }) => atMs)),
  };
}

function eventOf({ agoMs, ...failover }: FailoverReport, node: string): HistoryEvent {
  const { kind, from, groups, protection, totalMs, cause = '' } = failover;
  const atMs = Math.round(Date.now() - agoMs);
  const result = groups.length === 0 ? 'nothing started here' : `${groups.join(', ')} started here`;
  const code = 'history-failover';
  const { what } = describe({ code, fields: { kind, from, result, ms: totalMs.toFixed(1), protection, cause } });
  return { id: atMs, atMs, node, level: 'notice', code, text: what, failover };
}
