/** Publishes the attributes of an instance: its message to the peer, its promotion score, its replication report and its findings. */

import { findingsAttribute, formatFindings } from '../../core/findings/report.ts';
import {
  formatReplicationReport,
  type ReplicationReport,
  replicationAttribute,
} from '../../core/replication/report.ts';
import { findingCodes } from '../../protocol/readiness.ts';
import type { ManagerParts, Situation } from './parts.ts';
import { messageAttribute, type PeerMessage } from './peer-message.ts';

/** The primary's lead outweighs an ordinary location preference, so the role does not move back by itself. */
export const scores = { primary: '1000', alone: '500', granted: '100', shared: '10', never: '-INFINITY' } as const;
export type Score = keyof typeof scores;

const figuresMs = 2000;
/** Most states pass within moments, and are not worth a line in the log. */
const lastingMs = 1000;

export class Publisher {
  readonly #parts: ManagerParts;
  #id: string | undefined;
  #score: Score | undefined;
  #heldUntilMs = 0;
  #report = { gist: '', text: '', atMs: 0, sinceMs: 0 };
  #logged = '';
  /** Whether the daemon has the last score. */
  hasScore = false;

  constructor(parts: ManagerParts) {
    this.#parts = parts;
  }

  get isPromotable(): boolean {
    return this.#score !== undefined && this.#score !== 'never';
  }

  /** Keeps the score for a moment, because a change would abort the scheduler's plan in the middle of a move. */
  holdScore(milliseconds: number): void {
    this.#heldUntilMs = this.#parts.clock.nowMs() + milliseconds;
  }

  /** Without a `score`, the last one stays. */
  publish(
    { pair: { self }, instance: { id } }: Situation,
    message: PeerMessage,
    score: Score | undefined,
    report: ReplicationReport,
    hasStartFailed: boolean,
  ): void {
    const { link, resource, checks: { findings = [] } = {} } = this.#parts;
    if (this.#id !== undefined && this.#id !== id) link.publish(self, messageAttribute(this.#id), undefined, true);
    this.#id = id;
    // The status names these findings in its note about `pairbeat upgrade`.
    const others = findings.filter(({ code }) => code !== findingCodes.plainDatabase);
    const isPlain = others.length < findings.length;
    link.publish(self, messageAttribute(id), JSON.stringify({ ...message, isPlain }), true);
    // The primary must have its score before the replica can get one.
    if (this.#parts.clock.nowMs() >= this.#heldUntilMs || message.grant !== undefined)
      this.#score = score ?? this.#score;
    this.hasScore = this.#score !== undefined && link.publish(self, `master-${resource}`, scores[this.#score], false);
    link.publish(self, replicationAttribute(resource), this.#textOf(report), true);
    link.publish(self, findingsAttribute(resource), formatFindings(others), true);
    this.#log(report, hasStartFailed);
  }

  #textOf(report: ReplicationReport): string {
    const nowMs = this.#parts.clock.nowMs();
    const gist = `${report.state} ${report.role} ${report.detail}`;
    const isNew = gist !== this.#report.gist;
    if (isNew || nowMs >= this.#report.atMs + figuresMs)
      this.#report = {
        gist,
        text: formatReplicationReport(report),
        atMs: nowMs,
        sinceMs: isNew ? nowMs : this.#report.sinceMs,
      };
    return this.#report.text;
  }

  #log({ state, detail }: ReplicationReport, hasStartFailed: boolean): void {
    const { gist, sinceMs } = this.#report;
    if (gist === this.#logged || this.#parts.clock.nowMs() < sinceMs + lastingMs) return;
    this.#logged = gist;
    this.#parts.log(
      hasStartFailed || state === 'failed' || state === 'waiting' ? 'warning' : 'info',
      detail ?? `The replica is ${state}.`,
    );
  }
}
