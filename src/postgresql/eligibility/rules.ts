/**
 * The rules by which only a copy with every acknowledged write is promoted. docs/internals/postgresql.md has the
 * argument. The instance manager carries out one step at a time, and publishes its message only between steps.
 */

/**
 * - `alone`: this copy has every acknowledged write, and the peer cannot be promoted.
 * - `shared`: this copy is or was the primary, and the peer may hold a grant.
 * - `replica`: this copy follows the primary of its term.
 */
export type Standing = 'alone' | 'shared' | 'replica';

/** The durable state of a node. The term grows whenever the other copy becomes the primary. */
export interface CopyRecord {
  readonly term: number;
  readonly standing: Standing;
  /**
   * Identifies a time in which every commit has waited. The replica records it when it has a grant. So while both
   * records name the same period, the replica has every acknowledged write.
   */
  readonly period?: string | undefined;
}

/** Every acknowledged write either lies before `position`, or has waited for the replica. */
export interface Grant {
  readonly nonce: string;
  readonly position: string;
}

/** The volatile state of a node. Only `run`, `isGranted` and `isPromoted` outlast the manager's process. */
export interface Session {
  /** The run of the instance to which the nonce and the grant belong. */
  readonly run: string;
  readonly nonce: string;
  readonly isGranted: boolean;
  readonly answered?: string | undefined;
  readonly isPromoted: boolean;
  readonly offer?: Grant | undefined;
  readonly challenge?: string | undefined;
}

export interface Message {
  readonly record?: CopyRecord | undefined;
  readonly isPromoted: boolean;
  readonly isGranted: boolean;
  /** A replica asks for a grant with this value. */
  readonly nonce?: string | undefined;
  readonly grant?: Grant | undefined;
  /** Asks the peer to give up its grant. The peer confirms that in `answered`. */
  readonly challenge?: string | undefined;
  readonly answered?: string | undefined;
}

export interface View {
  readonly record: CopyRecord | undefined;
  readonly session: Session;
  /** Changes when the instance stops, or the incarnation of its daemon ends. */
  readonly run: string;
  /** The peer's last message, which may be out of date. */
  readonly peer: Message | undefined;
  /** Whether every run of the peer's instance of which this node has had a message is known to be over. */
  readonly hasPeerEnded: boolean;
  readonly isStrict: boolean;
  readonly wantsPromotion: boolean;
  /** Why this node cannot serve: its server fails to start, or its data is gone. */
  readonly defect: 'server' | 'data' | undefined;
  /** Whether commits wait for the replica. `overridden` means that they should, but a setting was changed. */
  readonly commits: 'waiting' | 'free' | 'unknown' | 'overridden';
  /** The replica as the primary's server sees it. */
  readonly replica: 'current' | 'late' | 'lost';
  /** Whether this node's server streams from the peer. */
  readonly isStreaming: boolean;
  /** Whether it has flushed the position that the peer's grant names. */
  readonly hasGrantedPosition: boolean;
  /** A value that has never been used. */
  readonly freshId: string;
}

export type Step =
  | { readonly type: 'session'; readonly session: Session }
  | { readonly type: 'record'; readonly record: CopyRecord }
  /** Makes commits wait. With `offerTo`, the position read afterwards becomes the session's offer for that nonce. */
  | { readonly type: 'require'; readonly offerTo?: string }
  | { readonly type: 'release' };

export function messageOf(view: View): Message {
  const { record, session } = view;
  const wantsGrant = view.isStreaming || (sharesPeriod(view) && !view.peer?.isPromoted && view.defect === undefined);
  return {
    record,
    isPromoted: session.isPromoted,
    isGranted: session.isGranted,
    nonce: record?.standing === 'replica' && wantsGrant ? session.nonce : undefined,
    grant: record?.standing === 'shared' ? session.offer : undefined,
    challenge: session.challenge,
    answered: session.answered,
  };
}

const termOf = (node: Pick<Message, 'record'> | undefined): number => node?.record?.term ?? 0;

const sharesPeriod = ({ record, peer }: View): boolean =>
  record?.period !== undefined && record.period === peer?.record?.period;

export const isSuperseded = (view: View): boolean => termOf(view.peer) > termOf(view);

export const isEligible = ({ record, isGranted }: Pick<Message, 'record' | 'isGranted'>): boolean =>
  record?.standing === 'alone' || (record?.standing === 'replica' && isGranted);

export interface Promotion {
  /** Whether commits must wait from the first moment. */
  readonly synchronous: boolean;
  /** It is written after the server's promotion, so that a failed promotion leaves the peer's copy usable. */
  readonly record: CopyRecord;
}

/** Returns how to promote this copy, or undefined if it may lack acknowledged writes. */
export function promotionOf(view: View): Promotion | undefined {
  const { record, session } = view;
  const isGranted = session.isGranted && session.run === view.run;
  if (record === undefined || isSuperseded(view) || !isEligible({ record, isGranted })) return undefined;
  if (record.standing === 'alone') return { synchronous: view.isStrict || record.period !== undefined, record };
  return { synchronous: true, record: { term: record.term + 1, standing: 'alone' } };
}

/** Returns whether this copy may follow the peer. A rewind or copy must be preceded by `withoutGrant` and `withoutPeriod`. */
export const mayFollow = (view: View): boolean =>
  view.peer?.isPromoted === true && view.record?.standing === 'replica' && termOf(view.peer) === termOf(view);

/** The new nonce also voids a grant that is still on its way. */
export const withoutGrant = ({ session, freshId }: View): Session => ({ ...session, isGranted: false, nonce: freshId });

export const withoutPeriod = ({ term, standing }: CopyRecord): CopyRecord => ({ term, standing });

export const afterPromotion = (view: View): Session => ({ ...withoutGrant(view), isPromoted: true });

export const beforeDemotion = (session: Session): Session => ({ ...session, isPromoted: false, offer: undefined });

export function nextStep(view: View): Step | undefined {
  if (view.defect === 'data') return replicaStep(view) ?? handoverStep(view);
  return replicaStep(view) ?? revocationStep(view) ?? handoverStep(view) ?? primaryStep(view);
}

const change = (session: Session): Step => ({ type: 'session', session });
const write = (term: number, standing: Standing, period?: string): Step => ({
  type: 'record',
  record: { term, standing, period },
});

function replicaStep(view: View): Step | undefined {
  const { session, peer, run } = view;
  if (session.run !== run) return change({ ...withoutGrant(view), run });
  if (peer === undefined) return undefined;
  if (peer.challenge !== undefined && peer.challenge !== session.answered)
    return change({ ...withoutGrant(view), answered: peer.challenge });
  if (peer.isPromoted && isSuperseded(view))
    return session.isGranted || session.isPromoted
      ? change(beforeDemotion(withoutGrant(view)))
      : write(termOf(peer), 'replica');
  const isComplete = peer.isPromoted ? view.hasGrantedPosition : sharesPeriod(view);
  const isGranted = peer.grant?.nonce === session.nonce && isComplete;
  if (!isGranted || view.record?.standing !== 'replica') return undefined;
  if (!session.isGranted) return change({ ...session, isGranted });
  return view.record.period === peer.record?.period ? undefined : write(termOf(view), 'replica', peer.record?.period);
}

/** The two ways from `shared` to `alone`. */
function revocationStep(view: View): Step | undefined {
  const { record, session, peer } = view;
  const { challenge, isPromoted } = session;
  if (record?.standing !== 'shared')
    return challenge === undefined ? undefined : change({ ...session, challenge: undefined });
  if (isPromoted && view.hasPeerEnded) return write(record.term, 'alone');
  if (isPromoted && view.commits === 'overridden' && record.period !== undefined) return write(record.term, 'shared');
  if (challenge === undefined)
    return needsChallenge(view) ? change({ ...session, offer: undefined, challenge: view.freshId }) : undefined;
  // A peer that has lost its record may have been the primary meanwhile.
  const wasNeverPromoted = isPromoted || termOf(peer) === record.term;
  return peer?.answered === challenge && wasNeverPromoted
    ? write(record.term, 'alone', isPromoted ? undefined : record.period)
    : undefined;
}

function needsChallenge(view: View): boolean {
  const { session, peer } = view;
  if (session.isPromoted) return view.commits === 'overridden' || (view.replica === 'lost' && !view.isStrict);
  if (mayHandOver(view)) return false;
  // After a demotion the peer keeps its grant, unless the scheduler chooses this node again.
  return peer !== undefined && !isSuperseded(view) && (view.wantsPromotion || !peer.isGranted);
}

const mayHandOver = (view: View): boolean =>
  view.defect !== undefined &&
  !view.session.isPromoted &&
  !view.wantsPromotion &&
  sharesPeriod(view) &&
  view.peer?.nonce !== undefined;

/** A former primary that cannot serve grants again, to a replica that has lost its grant but no write. */
function handoverStep(view: View): Step | undefined {
  const { record, session } = view;
  const nonce = view.peer?.nonce;
  if (!mayHandOver(view) || record === undefined || nonce === undefined) return undefined;
  if (record.standing === 'alone') return write(record.term, 'shared', record.period);
  if (record.standing === 'replica' || session.offer?.nonce === nonce) return undefined;
  return change({ ...session, challenge: undefined, offer: { nonce, position: '0' } });
}

function primaryStep(view: View): Step | undefined {
  const { record, session, peer, commits, replica } = view;
  if (!session.isPromoted || record === undefined || record.standing === 'replica') return undefined;
  if (record.standing === 'alone' && record.period !== undefined) return write(record.term, 'alone');
  const mayOffer = session.challenge === undefined && replica !== 'lost' && termOf(peer) === record.term;
  const nonce = mayOffer ? peer?.nonce : undefined;
  if (nonce !== undefined && session.offer?.nonce === nonce && commits === 'waiting')
    return record.standing === 'alone' ? write(record.term, 'shared', view.freshId) : undefined;
  if (session.offer !== undefined) return change({ ...session, offer: undefined });
  if (nonce !== undefined && replica === 'current') return { type: 'require', offerTo: nonce };
  if (record.standing === 'shared' || view.isStrict) return commits === 'waiting' ? undefined : { type: 'require' };
  return commits === 'free' ? undefined : { type: 'release' };
}
