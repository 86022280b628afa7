/**
 * A pair of instance managers that run the real eligibility rules, in a world of which every state is visited. The world
 * knows only whether each copy has all acknowledged writes. Identifiers and terms are renumbered, so the number of states
 * is finite without a limit on the faults.
 */
import type * as realRules from '../../../../src/postgresql/eligibility/rules.ts';
import type { CopyRecord, Message, Session, Step, View } from '../../../../src/postgresql/eligibility/rules.ts';

export type Rules = typeof realRules;

/** An identifier for changed rules that use one twice. It is not renumbered. */
export const reusedId = 'reused';

interface Node {
  readonly record: CopyRecord;
  readonly session: Session;
  readonly run: string;
  /** `waiting` and `free` are primaries whose commits do and do not wait for the replica. */
  readonly server: 'off' | 'standby' | 'waiting' | 'free';
  readonly knowsCommits: boolean;
  readonly isComplete: boolean;
  /** Writes have been acknowledged without the replica since the position of the last offer. */
  readonly wroteSinceOffer: boolean;
  /** The peer's last message. It stays, however old, until another is delivered or it is lost. */
  readonly heard: Message | 'ended' | undefined;
}

type Pair = readonly [Node, Node];
type Move = readonly [name: string, own: Partial<Node>, peer?: Partial<Node>];

const isPrimary = ({ server }: Node): boolean => server === 'waiting' || server === 'free';

export interface Verdict {
  readonly states: number;
  /** The moves that lose an acknowledged write. */
  readonly loss?: readonly string[];
  /** The moves to a state from which the pair cannot get a primary and an eligible replica. */
  readonly deadEnd?: readonly string[];
}

export function explore(rules: Rules, isStrict: boolean): Verdict {
  let ids = 0;
  const fresh = (): string => String(ids++);
  const newSession = (run: string): Session => ({ run, nonce: fresh(), isGranted: false, isPromoted: false });

  const viewOf = ([own, peer]: Pair, isReplicaLost = false): View => ({
    record: own.record,
    session: own.session,
    run: own.run,
    peer: own.heard === 'ended' ? undefined : own.heard,
    hasPeerEnded: own.heard === 'ended',
    isStrict,
    wantsPromotion: isReplicaLost,
    defect: undefined,
    commits: own.knowsCommits && (own.server === 'waiting' || own.server === 'free') ? own.server : 'unknown',
    replica: isReplicaLost ? 'lost' : 'current',
    isStreaming: own.server === 'standby',
    hasGrantedPosition: own.isComplete || peer.wroteSinceOffer,
    freshId: fresh(),
  });

  function effectOf(step: Step, { session }: Node): Partial<Node> {
    if (step.type === 'session') return { session: step.session };
    if (step.type === 'record') return { record: step.record };
    if (step.type === 'release') return { server: 'free', knowsCommits: true };
    if (step.offerTo === undefined) return { server: 'waiting', knowsCommits: true };
    const offer = { nonce: step.offerTo, position: '' };
    return { server: 'waiting', knowsCommits: true, wroteSinceOffer: false, session: { ...session, offer } };
  }

  /** The moves that happen by themselves while both nodes and the network work. */
  function* progress(pair: Pair): Generator<Move> {
    const [own, peer] = pair;
    if (own.server === 'off') return yield ['starts', { server: 'standby' }];
    const view = viewOf(pair);
    const step = rules.nextStep(view);
    if (step !== undefined) yield [`step ${step.type}`, effectOf(step, own)];
    // A message names its run, and the peer ignores one of a run that has ended.
    if (peer.server !== 'off' && (step === undefined || own.session.run === own.run))
      yield ['is heard', {}, { heard: rules.messageOf(view) }];
    if (rules.mayFollow(view) && isPrimary(peer)) yield ['catches up', { isComplete: peer.isComplete }];
    if (isPrimary(own) && !own.session.isPromoted) yield ['is demoted after the failure', { server: 'standby' }];
    yield* promotions(pair).slice(-1);
  }

  /** The promotion, interrupted after each of its parts. The ownership gate permits one primary at a time. */
  function promotions(pair: Pair): Move[] {
    const view = viewOf(pair);
    const promotion = pair.some(isPrimary) ? undefined : rules.promotionOf(view);
    if (promotion === undefined) return [];
    const { record } = promotion;
    const server = promotion.synchronous ? 'waiting' : 'free';
    return [
      ['fails to record its promotion', { server, knowsCommits: false }],
      ['fails to finish its promotion', { server, knowsCommits: false, record }],
      ['is promoted', { server, knowsCommits: true, record, session: rules.afterPromotion(view) }],
    ];
  }

  function* disturbances(pair: Pair): Generator<Move> {
    const [own, peer] = pair;
    if (own.server === 'off') return;
    const view = viewOf(pair, true);
    const step = rules.nextStep(view);
    const { run, isGranted, isPromoted } = own.session;
    const demoted = { server: 'standby', session: rules.beforeDemotion(own.session) } as const;
    if (step !== undefined) yield [`step ${step.type}, without replication`, effectOf(step, own)];
    const handover = isPrimary(own) ? undefined : rules.nextStep({ ...viewOf(pair), defect: 'server' });
    if (handover !== undefined) yield [`step ${handover.type}, unable to start`, effectOf(handover, own)];
    if (own.server === 'free') yield ['acknowledges a write alone', { wroteSinceOffer: true }, { isComplete: false }];
    if (rules.mayFollow(view) && !isPrimary(own))
      yield [
        'begins a rewind',
        { session: rules.withoutGrant(view), record: rules.withoutPeriod(own.record), isComplete: false },
      ];
    if (peer.server === 'off') yield ['learns that the peer has ended', { heard: 'ended' }];
    else yield ['is fenced without a reboot', { ...demoted, run: fresh(), heard: undefined }, { heard: 'ended' }];
    if (isPrimary(own)) yield ['is demoted', demoted];
    yield ['loses the message', { heard: undefined }];
    yield ['restarts its manager', { session: { ...newSession(run), isGranted, isPromoted }, knowsCommits: false }];
    yield ['loses power or stops', { server: 'off', session: newSession(own.run), heard: undefined }];
    yield* promotions(pair).slice(0, -1);
  }

  const first = (record: CopyRecord): Node => ({
    record,
    session: newSession(''),
    run: '',
    server: 'off',
    knowsCommits: false,
    isComplete: record.standing === 'alone',
    wroteSinceOffer: false,
    heard: undefined,
  });
  const pair: Pair = [first({ term: 1, standing: 'alone' }), first({ term: 0, standing: 'replica' })];
  return search(pair, progress, disturbances);
}

interface State {
  readonly pair: Pair;
  readonly from?: State;
  readonly move: string;
  /** The states that lead here without a disturbance. */
  readonly sources: State[];
}

type Moves = (pair: Pair) => Iterable<Move>;

const traceOf = ({ from, move }: State): string[] => (from === undefined ? [] : [...traceOf(from), move]);

function search(start: Pair, progress: Moves, disturbances: Moves): Verdict {
  const states = new Map<string, State>([[keyOf(start), { pair: start, move: '', sources: [] }]]);
  for (const from of states.values())
    for (const [node, own, peer] of [
      ['A', ...from.pair],
      ['B', from.pair[1], from.pair[0]],
    ] as const)
      for (const moves of [progress, disturbances])
        for (const [name, ownChange, peerChange] of moves([own, peer])) {
          const changed: Pair = [{ ...own, ...ownChange }, peerChange ? { ...peer, ...peerChange } : peer];
          const pair: Pair = node === 'A' ? changed : [changed[1], changed[0]];
          const key = keyOf(pair);
          const state = states.get(key) ?? { pair, from, move: `${node} ${name}`, sources: [] };
          states.set(key, state);
          if (moves === progress) state.sources.push(from);
          if (hasLostWrite(pair)) return { states: states.size, loss: traceOf(state) };
        }
  const recovering = new Set([...states.values()].filter(({ pair }) => isRedundant(pair)));
  for (const { sources } of recovering) for (const source of sources) recovering.add(source);
  const stuck = [...states.values()].find((state) => !recovering.has(state));
  return { states: states.size, ...(stuck && { deadEnd: traceOf(stuck) }) };
}

const hasLostWrite = (pair: Pair): boolean =>
  pair.some((node) => isPrimary(node) && !node.isComplete) || pair.every(({ isComplete }) => !isComplete);

const isRedundant = (pair: Pair): boolean =>
  pair.some(({ session, server }) => session.isPromoted && server === 'waiting' && session.challenge === undefined) &&
  pair.some(({ session, run }) => session.isGranted && session.run === run);

/** The rules compare identifiers only for equality, and terms only by their order. The nodes are interchangeable. */
function keyOf([one, other]: Pair): string {
  const keys = [halfKey(one, other), halfKey(other, one)].sort();
  return `${keys[0]}|${keys[1]}`;
}

const isSamePeriod = ({ period }: CopyRecord, other?: CopyRecord): boolean =>
  period !== undefined && period === other?.period;

/** Describes a node, and the way of its nonce and its challenge to the peer and back. */
function halfKey(own: Node, peer: Node): string {
  const { record, session } = own;
  const [heard, told] = [own.heard, peer.heard].map((message) => (message === 'ended' ? undefined : message));
  const nonces = [session.nonce, told?.nonce, peer.session.offer?.nonce];
  const challenges = [session.challenge, told?.challenge];
  const isChallenge = (id: string | undefined): number => (id === undefined ? -1 : challenges.indexOf(id));
  const flags = [
    own.isComplete,
    own.wroteSinceOffer && !peer.isComplete,
    own.knowsCommits && isPrimary(own),
    own.heard === 'ended',
    session.isGranted,
    session.isPromoted,
    session.run === own.run,
    record.standing !== 'replica' && record.period !== undefined,
    isSamePeriod(record, peer.record),
    isSamePeriod(record, heard?.record),
    heard?.grant?.nonce === session.nonce && isSamePeriod(peer.record, heard.record),
    heard?.isGranted,
    heard?.isPromoted,
    heard?.grant?.nonce === session.nonce,
    isChallenge(heard?.answered) === 0,
    heard?.answered === reusedId,
    session.answered === reusedId,
  ];
  return [
    record.standing,
    own.server,
    record.term - peer.record.term,
    heard?.record && Math.max(-1, heard.record.term - record.term),
    flags.reduce((bits, flag) => 2 * bits + (flag ? 1 : 0), 0),
    nonces.map((id) => id && nonces.indexOf(id)),
    [...challenges, peer.session.answered].map(isChallenge),
  ].join();
}
