/**
 * An event of the history: one decision, failure, commit or failover, as a sentence with its time and node. The history
 * is the small, long-lived companion of the step journal, and each node stores the events of both nodes.
 *
 * The same JSON is a line on disk, travels to the peer, and is returned by the daemon's sockets. So fields may only be
 * added, and a reader accepts those that it does not know.
 */
import { type JsonParser, jsonParser } from '../../base/json.ts';
import type { FailoverReport } from '../waterfall.ts';

export interface HistoryEvent {
  /**
   * Increases with each event of a node. It is never below `atMs`, so it also increases after the node has lost its
   * files.
   */
  readonly id: number;
  /** Milliseconds since 1970, by the clock of `node`. */
  readonly atMs: number;
  readonly node: string;
  /** A log level: `notice`, `warning`, `error` or `critical`. */
  readonly level: string;
  /** The problem code of the message. */
  readonly code: string;
  readonly text: string;
  /** The resource, group, link, device or user that the event is about. */
  readonly subject?: string;
  /** The user and the CIB version of a commit. */
  readonly who?: string;
  readonly version?: string;
  /** Present if this is the last of `count` similar events since `sinceMs`, and the others were not stored. */
  readonly folded?: { readonly count: number; readonly sinceMs: number };
  readonly failover?: Omit<FailoverReport, 'agoMs'>;
}

export const parseHistoryEvent: JsonParser<HistoryEvent> = jsonParser({
  type: 'object',
  properties: {
    id: { type: 'integer', minimum: 0, maximum: Number.MAX_SAFE_INTEGER },
    // The maximum is the last millisecond of the year 9999.
    atMs: { type: 'integer', minimum: 0, maximum: 253_402_300_799_999 },
    node: { type: 'string' },
    level: { type: 'string' },
    code: { type: 'string' },
    text: { type: 'string' },
    subject: { type: 'string' },
    who: { type: 'string' },
    version: { type: 'string' },
    folded: {
      type: 'object',
      properties: { count: { type: 'integer' }, sinceMs: { type: 'integer' } },
      required: ['count', 'sinceMs'],
    },
  },
  required: ['id', 'atMs', 'node', 'level', 'code', 'text'],
});

/** Orders the events of both nodes by time. */
export const byTime = (left: Pick<HistoryEvent, 'atMs' | 'id'>, right: Pick<HistoryEvent, 'atMs' | 'id'>): number =>
  left.atMs - right.atMs || left.id - right.id;

/**
 * Divides the journal's size limit, which is `journal_max_bytes` times `journal_segments`. The step journal gets three
 * quarters, and the history of each node an eighth.
 */
export function journalShares(maxBytes: number, segments: number): { segmentBytes: number; historyBytes: number } {
  return { segmentBytes: Math.floor((maxBytes * 3) / 4), historyBytes: Math.floor((maxBytes * segments) / 8) };
}
