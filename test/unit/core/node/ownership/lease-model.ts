/**
 * An exhaustive model of a pair with a witness, around the real ownership gate. It tries every order of renewals, votes,
 * cessions, delays, losses and clock ticks, and looks for a state in which both nodes run the resource.
 *
 * A node need never act, which stands for a frozen daemon or a cut cable. Only the clock is forced: it ends leases, and
 * a countdown later the enforcement ends the resource. The first node's agent host may die, which repeats that
 * countdown, and its terms may change. All times are relative, so the number of states is finite.
 */
import { nodeName } from '../../../../../src/core/base/types.ts';
import type { FenceProof } from '../../../../../src/core/node/evidence.ts';
import { evidenceFor } from '../../../../../src/core/node/ownership/gate.ts';

export const allRules = {
  /** A lease is counted from the request, and not from the arrival of the answer. */
  countsFromRequest: true,
  /** The winner waits for the enforcement too, and not only for the lease. */
  waitsForEnforcement: true,
  /** A lasting vote is released only after the peer has granted a request that followed the last use of the vote. */
  releasesAfterGrant: true,
  /** A vote that the peer may have had is followed by the whole wait. */
  waitsOutContestedVote: true,
  /** Such a vote is confirmed once more after the peer's lease has ended. */
  confirmsContestedVote: true,
  /** A node that has ceded its vote does not use the witness. */
  cededUsesNoWitness: true,
  /** A cession ends only when the peer has returned the vote. */
  awaitsReturn: true,
  /** The winner waits for the second countdown, which the death of the agent host begins. */
  waitsForSecondCountdown: true,
  /** A new agent host opens the watchdog, which feeds it, only under a lease. */
  opensOnlyUnderLease: true,
  /** The countdown is lengthened only as far as the peer is known to expect. */
  weakensAfterPeer: true,
  /** The peer is known to expect terms only when they are on its disk. */
  awaitsStoredTerms: true,
  /** The peer may rely on stricter terms as soon as they are sent. */
  keepsSentTerms: true,
  /** A node with a longer countdown than the peer may expect takes no lease from the peer. */
  weakenedTakesNoGrant: true,
  /** Nor does it take one from a witness without state. */
  weakenedTakesNoVote: true,
  /** A node that abstains releases its vote only when its lease has ended. */
  abstainsAfterLease: true,
  /** And only if it runs nothing. */
  abstainsOnlyIdle: true,
  /** The witness's vote is taken only from a peer that has ceded it. */
  seizesOnlyCededVote: true,
  /** A ceded vote is not returned while such a request may be on its way. */
  keepsCessionWhileSeizing: true,
  /** A daemon keeps a ceded vote through a restart, so it returns the vote only when that is on its disk. */
  storesReturn: true,
};
export type LeaseRules = typeof allRules;

/** The length of a node's countdown in ticks, as its files, its watchdog, the node itself and its peer have it. */
type Terms = Record<'configured' | 'armed' | 'reliedOn' | 'heard' | 'stored', number>;

interface Node {
  lease: number;
  /** `ending`: the lease has ended, and the enforcement acts when `countdown` has passed. */
  resource: 'stopped' | 'running' | 'ending';
  countdown?: { readonly ticks: number; readonly isRepeated: boolean } | undefined;
  /** Absent if the countdown always lasts one tick. */
  terms?: Readonly<Terms> | undefined;
  /** The ticks until the last lease that this node granted, and its enforcement, are over. */
  promise: number;
  /** `wait` is the rest of the wait after a contested vote. */
  vote: { wait: number; isConfirmed: boolean } | null;
  mayRelease: boolean;
  cession: 'none' | 'offered' | 'recalled';
  holdsCession: boolean;
  /** Only a model that corrects the witness's record has this. */
  survivor?: { readonly isSeizing: boolean; readonly isCessionStored: boolean } | undefined;
  /** The node has noted the end of the peer's lease, which outlasts the vote. Only a model with abstentions has this. */
  hasProof?: boolean | undefined;
  /** The peer's grant on its way here. `isCurrent`: it answers a request that followed the last drop or recall. */
  grant: { age: number; isCurrent: boolean } | null;
  /** The vote of a witness without state on its way here. `isLate`: asked after the peer's lease had ended. */
  answer: { age: number; isUnbroken: boolean; isLate: boolean } | null;
}

interface World {
  nodes: [Node, Node];
  holder: 0 | 1 | null;
}

export interface LeaseExploration {
  readonly states: number;
  readonly takeovers: number;
  /** The shortest sequence of steps that runs the resource twice. */
  readonly counterexample?: readonly string[];
}

export interface LeaseModel {
  readonly keepsState: boolean;
  readonly hasCessions: boolean;
  /** Without this, a grant arrives at once or never, which keeps the larger models quick. */
  readonly delaysGrants: boolean;
  readonly leaseTicks: number;
  readonly killsHost?: boolean;
  readonly hasAbstentions?: boolean;
  readonly hasSurvivors?: boolean;
  /** It needs grants that are not delayed. */
  readonly changesTerms?: 'once' | 'freely';
  readonly rules: LeaseRules;
}

type Move = readonly [name: string, isEnabled: boolean, apply: (node: Node, peer: Node, world: World) => void];

export function exploreLeases(model: LeaseModel): LeaseExploration {
  const idle = {
    vote: null,
    mayRelease: false,
    cession: 'none',
    holdsCession: false,
    grant: null,
    answer: null,
    hasProof: model.hasAbstentions ? false : undefined,
  } as const;
  const together = { ...idle, lease: model.leaseTicks, promise: waitTicks(model, {}) };
  const terms = model.changesTerms ? { configured: 1, armed: 1, reliedOn: 1, heard: 1, stored: 1 } : undefined;
  const first: World = {
    nodes: [
      { ...together, resource: 'running', terms },
      {
        ...together,
        resource: 'stopped',
        ...(model.hasSurvivors && { survivor: { isSeizing: false, isCessionStored: false } }),
      },
    ],
    holder: null,
  };
  const cameFrom = new Map<string, readonly [string, string] | undefined>([[JSON.stringify(first), undefined]]);
  let takeovers = 0;
  // A Map iterates over the entries that are added meanwhile, which makes this a breadth-first search.
  for (const key of cameFrom.keys()) {
    const world: World = JSON.parse(key);
    if (world.nodes.every(({ resource }) => resource !== 'stopped'))
      return { states: cameFrom.size, takeovers, counterexample: pathTo(key, cameFrom) };
    for (const [name, next] of successors(model, world)) {
      if (name.endsWith('takes over')) takeovers++;
      const nextKey = JSON.stringify(normalized(next));
      if (!cameFrom.has(nextKey)) cameFrom.set(nextKey, [key, name]);
    }
  }
  return { states: cameFrom.size, takeovers };
}

/** Clears what no longer matters, so that equal states are found equal. */
function normalized(world: World): World {
  for (const [self, node] of world.nodes.entries()) node.mayRelease &&= world.holder === self;
  return world;
}

export function pathTo(key: string, cameFrom: Map<string, readonly [string, string] | undefined>): string[] {
  const step = cameFrom.get(key);
  return step === undefined ? [] : [...pathTo(step[0], cameFrom), step[1]];
}

const enforcementTicks = ({ rules, killsHost }: LeaseModel, { terms }: Pick<Node, 'terms'>): number =>
  (terms?.heard ?? 1) * (killsHost && rules.waitsForSecondCountdown ? 2 : 1);

/** Returns how long the other node waits for this one. */
const waitTicks = (model: LeaseModel, node: Pick<Node, 'terms'>): number =>
  model.leaseTicks + (model.rules.waitsForEnforcement ? enforcementTicks(model, node) : 0);

const isWeakened = ({ terms }: Node): boolean => terms !== undefined && terms.armed > terms.reliedOn;

/** Each message carries the terms of its sender, and begins a new promise. */
function deliver(model: LeaseModel, sender: Node, receiver: Node): void {
  const { terms } = sender;
  if (terms !== undefined) {
    const heard = Math.max(terms.configured, terms.armed);
    sender.terms = {
      ...terms,
      heard,
      reliedOn: Math.min(terms.reliedOn, model.rules.keepsSentTerms ? heard : Infinity),
    };
  }
  receiver.hasProof &&= false;
  receiver.promise = Math.max(receiver.promise, waitTicks(model, sender));
}

const copyNode = (node: Node): Node => ({
  ...node,
  vote: node.vote && { ...node.vote },
  grant: node.grant && { ...node.grant },
  answer: node.answer && { ...node.answer },
});
const copy = ({ nodes, holder }: World): World => ({ nodes: [copyNode(nodes[0]), copyNode(nodes[1])], holder });

function* successors(model: LeaseModel, world: World): Generator<readonly [string, World]> {
  const later = copy(world);
  for (const node of later.nodes) tick(node);
  yield ['tick', later];
  if (!model.keepsState && world.holder !== null) yield ['the witness restarts', { ...copy(world), holder: null }];
  for (const self of [0, 1] as const) {
    const moves = [
      ...leaseMoves(model, world.nodes[self]),
      ...(model.keepsState ? lastingVoteMoves(model, world, self) : renewedVoteMoves(model, world, self)),
      ...(model.hasCessions ? cessionMoves(model, world.nodes[self]) : []),
      ...(model.killsHost && self === 0 ? hostMoves(model, world.nodes[self]) : []),
      ...(model.hasAbstentions ? abstentionMoves(model, world, self) : []),
      ...survivorMoves(model, world, self),
      ...termsMoves(model, world.nodes[self]),
    ];
    for (const [name, isEnabled, apply] of moves) {
      if (!isEnabled) continue;
      const next = copy(world);
      apply(next.nodes[self], next.nodes[1 - self]!, next);
      yield [`node${self + 1} ${name}`, next];
    }
  }
}

function tick(node: Node): void {
  if (node.countdown !== undefined) node.countdown = { ...node.countdown, ticks: node.countdown.ticks - 1 };
  if (node.countdown?.ticks === 0) [node.resource, node.countdown] = ['stopped', undefined];
  node.lease = Math.max(0, node.lease - 1);
  node.hasProof &&= node.lease > 0;
  if (node.lease === 0 && node.resource === 'running')
    [node.resource, node.countdown] = ['ending', { ticks: node.terms?.armed ?? 1, isRepeated: false }];
  node.promise = Math.max(0, node.promise - 1);
  if (node.vote !== null) node.vote.wait = Math.max(0, node.vote.wait - 1);
  // An answer takes at most one tick. One that is slower counts as lost.
  if (node.grant !== null) node.grant = node.grant.age === 0 ? { ...node.grant, age: 1 } : null;
  if (node.answer !== null) node.answer = node.answer.age === 0 ? { ...node.answer, age: 1 } : null;
}

function extend({ rules, leaseTicks }: LeaseModel, node: Node, age: number): void {
  node.lease = Math.max(node.lease, leaseTicks - (rules.countsFromRequest ? age : 0));
}

function dropVote(node: Node): void {
  if (node.vote === null) return;
  node.vote = null;
  node.mayRelease = false;
  if (node.grant !== null) node.grant.isCurrent = false;
}

function hasPeerEnded({ rules }: LeaseModel, node: Node): boolean {
  if (node.promise > 0 || (node.cession !== 'none' && rules.cededUsesNoWitness)) return false;
  return node.holdsCession || (node.vote !== null && node.vote.wait === 0 && node.vote.isConfirmed);
}

function readGrant(model: LeaseModel, node: Node, peer: Node): void {
  const { age, isCurrent } = node.grant!;
  node.grant = null;
  // Every message is also a request. Without that, this node could take over under the lease that it has just been given.
  deliver(model, peer, node);
  const { terms } = node;
  if (terms !== undefined && (terms.stored === terms.heard || !model.rules.awaitsStoredTerms))
    node.terms = { ...terms, reliedOn: terms.heard };
  if (isWeakened(node) && model.rules.weakenedTakesNoGrant) return;
  extend(model, node, age);
  if (isCurrent && node.cession === 'recalled' && !withholdsReturn(model, peer)) node.cession = 'none';
  if (isCurrent && model.keepsState) node.mayRelease = node.vote === null;
}

function leaseMoves(model: LeaseModel, current: Node): Move[] {
  const hasLastingRight = current.holdsCession || (model.keepsState && current.vote !== null);
  return [
    [
      'asks the peer',
      current.grant === null,
      (node, peer) => {
        deliver(model, node, peer);
        peer.holdsCession = node.cession === 'offered';
        node.grant = { age: 0, isCurrent: true };
        if (!model.delaysGrants) readGrant(model, node, peer);
      },
    ],
    ['reads the grant', current.grant !== null, (node, peer) => readGrant(model, node, peer)],
    [
      'renews its lease alone',
      hasLastingRight && (current.lease > 0 || hasPeerEnded(model, current)),
      (node) => extend(model, node, 0),
    ],
    [
      'takes over',
      current.resource === 'stopped' &&
        isStartPermitted(current.lease > 0, current.hasProof === true || hasPeerEnded(model, current)),
      (node) => {
        node.resource = 'running';
      },
    ],
  ];
}

const mayClaim = ({ rules }: LeaseModel, node: Node) => node.cession === 'none' || !rules.cededUsesNoWitness;

function lastingVoteMoves(model: LeaseModel, { nodes, holder }: World, self: 0 | 1): Move[] {
  const current = nodes[self];
  return [
    ['drops the vote', current.vote !== null, dropVote],
    [
      'claims the vote',
      mayClaim(model, current) && current.vote === null && holder !== 1 - self,
      (node, _peer, world) => {
        world.holder = self;
        node.vote = { wait: 0, isConfirmed: true };
        node.mayRelease = false;
      },
    ],
    [
      'releases the vote',
      holder === self && current.vote === null && (current.mayRelease || !model.rules.releasesAfterGrant),
      (_node, _peer, world) => {
        world.holder = null;
      },
    ],
  ];
}

function renewedVoteMoves(model: LeaseModel, { nodes, holder }: World, self: 0 | 1): Move[] {
  const current = nodes[self];
  const { rules } = model;
  return [
    [
      'claims the vote',
      mayClaim(model, current) && current.answer === null && holder !== 1 - self,
      (node, peer, world) => {
        // The machine learns of a break with the next answer. The model cannot lose that answer and go on as before.
        if (holder !== self) node.vote = null;
        world.holder = self;
        const isLate = Math.max(node.promise, node.vote?.wait ?? Infinity) <= enforcementTicks(model, peer);
        node.answer = { age: 0, isUnbroken: holder === self, isLate };
      },
    ],
    [
      'reads the vote',
      current.answer !== null,
      (node, peer) => {
        const { age, isUnbroken, isLate } = node.answer!;
        node.answer = null;
        const isConfirmed = !rules.confirmsContestedVote;
        if (node.vote !== null && isUnbroken) node.vote.isConfirmed = isLate || isConfirmed;
        else node.vote = { wait: rules.waitsOutContestedVote ? waitTicks(model, peer) : 0, isConfirmed };
        if (isWeakened(node) && rules.weakenedTakesNoVote) return;
        if (node.lease > 0 || hasPeerEnded(model, node)) extend(model, node, age);
      },
    ],
  ];
}

function cessionMoves({ rules }: LeaseModel, current: Node): Move[] {
  return [
    [
      'cedes its vote',
      current.cession !== 'offered',
      (node) => {
        node.cession = 'offered';
        dropVote(node);
      },
    ],
    [
      'recalls its vote',
      current.cession === 'offered',
      (node) => {
        node.cession = rules.awaitsReturn ? 'recalled' : 'none';
        if (node.grant !== null) node.grant.isCurrent = false;
      },
    ],
  ];
}

function abstentionMoves(model: LeaseModel, { nodes, holder }: World, self: 0 | 1): Move[] {
  const { lease, resource, vote } = nodes[self];
  const { abstainsAfterLease, abstainsOnlyIdle } = model.rules;
  const isHarmless = (lease === 0 || !abstainsAfterLease) && (resource === 'stopped' || !abstainsOnlyIdle);
  return [
    [
      "notes the end of the peer's lease",
      lease > 0 && hasPeerEnded(model, nodes[self]),
      (node) => Object.assign(node, { hasProof: true }),
    ],
    [
      'releases the vote alone',
      holder === self && vote === null && isHarmless,
      (_node, _peer, world) => Object.assign(world, { holder: null }),
    ],
  ];
}

function withholdsReturn({ rules }: LeaseModel, { survivor }: Node): boolean {
  if (survivor === undefined) return false;
  return (survivor.isSeizing && rules.keepsCessionWhileSeizing) || (survivor.isCessionStored && rules.storesReturn);
}

function survivorMoves(model: LeaseModel, { nodes, holder }: World, self: 0 | 1): Move[] {
  const { survivor, holdsCession, cession } = nodes[self];
  if (survivor === undefined) return [];
  const set = (node: Node, changes: Partial<typeof survivor>): void => {
    node.survivor = { ...survivor, ...changes };
  };
  return [
    [
      'sends a request that seizes the vote',
      holder === 1 - self && cession === 'none' && (holdsCession || !model.rules.seizesOnlyCededVote),
      (node) => set(node, { isSeizing: true }),
    ],
    [
      'has that request take effect',
      survivor.isSeizing,
      (node, _peer, world) => {
        world.holder = self;
        set(node, { isSeizing: false });
      },
    ],
    [
      'writes its record',
      survivor.isCessionStored !== holdsCession,
      (node) => set(node, { isCessionStored: holdsCession }),
    ],
    [
      'restarts its service',
      survivor.isCessionStored,
      (node, peer) => {
        dropVote(node);
        Object.assign(node, { lease: 0, resource: 'stopped', countdown: undefined, mayRelease: false });
        Object.assign(node, { holdsCession: true, promise: waitTicks(model, peer) });
      },
    ],
  ];
}

function hostMoves({ rules }: LeaseModel, { countdown, terms }: Node): Move[] {
  const isOpen = countdown?.isRepeated === false || !rules.opensOnlyUnderLease;
  const repeated = { ticks: 1 + (terms?.armed ?? 1), isRepeated: true };
  return [
    [
      'loses its agent host just before the reset',
      countdown?.ticks === 1 && isOpen,
      (node) => Object.assign(node, { countdown: repeated }),
    ],
  ];
}

function termsMoves(model: LeaseModel, { terms, resource }: Node): Move[] {
  if (terms === undefined) return [];
  const { configured, armed, reliedOn, heard, stored } = terms;
  const set =
    (changes: Partial<Terms>) =>
    (node: Node): void => {
      node.terms = { ...terms, ...changes };
    };
  const restart = (node: Node, peer: Node): void => {
    dropVote(node);
    Object.assign(node, { answer: null, mayRelease: false, promise: waitTicks(model, peer) });
  };
  const mayApply = resource !== 'ending' && (configured <= reliedOn || !model.rules.weakensAfterPeer);
  return [
    [
      'gets another timeout in its files',
      configured === 1 || model.changesTerms === 'freely',
      set({ configured: configured === 1 ? 2 : 1 }),
    ],
    ['gives the timeout to its watchdog', configured !== armed && mayApply, set({ armed: configured })],
    ['has its terms stored by the peer', stored !== heard, set({ stored: heard })],
    [
      'has its terms forgotten by a peer that restarts',
      stored !== heard,
      (node, peer) => {
        set({ heard: stored })(node);
        restart(peer, node);
      },
    ],
    [
      'boots with a slower watchdog',
      configured > armed,
      (node, peer) => {
        set({ armed: configured })(node);
        restart(node, peer);
        Object.assign(node, { lease: 0, resource: 'stopped', countdown: undefined });
      },
    ],
  ];
}

/** Asks the real gate about a silent peer. */
export function isStartPermitted(hasLease: boolean, hasEnded: boolean, fenced?: FenceProof): boolean {
  const times = { peerGeneration: 1, requestedUs: 0, confirmedUs: 0 };
  return evidenceFor({
    mayAct: hasLease,
    ownState: 'stopped',
    withdrawnAtVersion: 0,
    ownerByUs: nodeName('node1'),
    self: nodeName('node1'),
    confirmedStoppedBy: undefined,
    peer: {
      ...{ presence: 'silent', generation: 1, fresh: false, reportVersion: 0, ack: 0, statement: undefined },
      ...{ failedStop: false, guardian: 'unknown', guardianIncarnation: '', silentSinceUs: 0, deadtimeMs: 1000 },
      ...{ linkViewVersion: 0, initdeadPassed: true, fencingRequired: true },
      proof: hasEnded ? { by: 'witness', name: 'witness', action: 'watchdog', verified: false, ...times } : fenced,
    },
  }).ok;
}
