/** Logs each decision of the manager, with the terms, timelines and positions that it knew at that moment. */
import type { Copy } from '../eligibility/first-record.ts';
import type { CopyRecord, Session, View } from '../eligibility/rules.ts';
import type { RejoinMethod } from '../rejoin/types.ts';
import { formatLsn } from '../server/lsn.ts';
import type { LocalCopy } from './local-copy.ts';
import type { ManagerParts, Situation } from './parts.ts';
import type { ServerWatch } from './server-watch.ts';

export type Decision =
  | { readonly type: 'promotion' | 'adoption' | 'release' }
  | { readonly type: 'refusal'; readonly reason: string }
  | { readonly type: 'record'; readonly record: CopyRecord }
  | { readonly type: 'session'; readonly session: Session }
  | { readonly type: 'wait'; readonly position: bigint; readonly isOffered: boolean }
  | { readonly type: 'rejoin'; readonly method: RejoinMethod };

const rejoins: Readonly<Record<RejoinMethod, string>> = {
  follow: 'This copy follows the primary without a rewind or copy.',
  rewind: 'This copy is rewound, because it has WAL that the primary lacks.',
  copy: 'This copy is replaced by a full copy of the primary.',
};

/** An attempt that keeps failing repeats its decision. */
const repeatMs = 60_000;

export class DecisionLog {
  readonly #parts: ManagerParts;
  readonly #local: LocalCopy;
  readonly #watch: ServerWatch;
  #last = { sentence: '', atMs: 0 };

  constructor(parts: ManagerParts, local: LocalCopy, watch: ServerWatch) {
    this.#parts = parts;
    this.#local = local;
    this.#watch = watch;
  }

  /** `situation` is the one before the decision. It is undefined without a daemon. */
  note(decision: Decision, situation: Situation | undefined): void {
    const sentence = sentenceOf(decision, situation?.view);
    const atMs = this.#parts.clock.nowMs();
    if (sentence === undefined || (sentence === this.#last.sentence && atMs < this.#last.atMs + repeatMs)) return;
    this.#last = { sentence, atMs };
    const { record } = situation?.view ?? this.#local;
    const own = [describeRecord(record), describeCopy(this.#local.copy), ...this.#positions()].join(', ');
    const level = decision.type === 'refusal' ? 'warning' : 'info';
    this.#parts.log(level, `${sentence} This node: ${own}. Peer: ${describePeer(situation)}.`);
  }

  #positions(): string[] {
    const { latest, position } = this.#watch;
    if (position === undefined) return [];
    if (latest?.kind !== 'primary') return [`received ${formatLsn(position)}`];
    const confirmed = latest.replica === undefined ? [] : [`replicated ${formatLsn(latest.replica.flushed)}`];
    return [`flushed ${formatLsn(position)} on timeline ${latest.timeline}`, ...confirmed];
  }
}

function sentenceOf(decision: Decision, view: View | undefined): string | undefined {
  switch (decision.type) {
    case 'promotion':
      return `The server is being promoted, because ${view?.record?.standing === 'alone' ? 'only this copy is current' : 'this copy holds a grant'}.`;
    case 'adoption':
      return 'The running primary is adopted, because only this copy is current.';
    case 'refusal':
      return `The promotion is refused. ${decision.reason}`;
    case 'release':
      return 'Commits do not wait for the replica, which cannot be promoted.';
    case 'wait':
      return `Commits wait for the replica from ${formatLsn(decision.position)} on${decision.isOffered ? ', and it is offered a grant for that position' : ''}.`;
    case 'record':
      return `The record is now ${describeRecord(decision.record)}.`;
    case 'rejoin':
      return rejoins[decision.method];
    case 'session':
      return view && describeChange(view, decision.session);
  }
}

function describeChange(view: View, after: Session): string | undefined {
  const { session: before, peer } = view;
  if (before.isPromoted !== after.isPromoted) return after.isPromoted ? undefined : 'The primary is being demoted.';
  if (after.answered !== before.answered) return "This node answers the peer's challenge, and now holds no grant.";
  if (before.isGranted && !after.isGranted)
    return `This copy gives up its grant, because ${after.run === before.run ? 'its data may change or be out of date' : 'its instance, daemon or data directory has changed'}.`;
  if (after.isGranted && !before.isGranted)
    return `This copy holds a grant, because it has ${peer?.isPromoted ? `flushed ${formatLsn(BigInt(peer.grant?.position ?? 0))}` : "the former primary's period"}.`;
  if (after.challenge !== undefined && after.challenge !== before.challenge)
    return `This node challenges the peer to give up its grant, because ${challengeCause(view)}.`;
  if (!after.isPromoted && after.offer !== undefined && after.offer !== before.offer)
    return `This node offers the peer a grant, because its own ${view.defect === 'data' ? 'data is gone' : 'server does not start'}.`;
  return undefined;
}

function challengeCause({ session, commits }: View): string {
  if (!session.isPromoted) return 'this copy cannot be promoted without an answer';
  return commits === 'overridden' ? 'synchronous commits were switched off' : 'the replica does not receive WAL';
}

function describeRecord(record: CopyRecord | undefined): string {
  if (record === undefined) return 'no record';
  return `${record.standing} in term ${record.term}${record.period === undefined ? '' : ` and period ${record.period.slice(0, 8)}`}`;
}

function describeCopy(copy: Copy): string {
  return 'systemId' in copy
    ? `checkpoint ${formatLsn(BigInt(copy.checkpoint))} on timeline ${copy.timeline}`
    : `${copy.kind} data directory`;
}

function describePeer(situation: Situation | undefined): string {
  if (situation === undefined) return 'unknown';
  const { peer, pair, instance } = situation;
  if (peer !== undefined)
    return `${describeRecord(peer.record)}, ${describeCopy(peer.copy)}${peer.isPromoted ? ', primary' : ''}${peer.isGranted ? ', holds a grant' : ''}`;
  if (pair.peerIs !== 'up') return pair.peerIs === 'ended' ? 'fenced or shut down' : 'silent';
  return instance.peerStoppedAtVersion === undefined ? 'no message yet' : 'instance stopped';
}
