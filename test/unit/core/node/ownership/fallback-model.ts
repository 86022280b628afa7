/**
 * An exhaustive model of a pair that changes between its witness and its fence devices, around the real ownership gate.
 * Each node may begin either change at any moment, which covers every way in which a witness or a device can come and
 * go. lease-model.ts covers the kinds of vote, so this model has one lasting vote.
 */
import type { FenceProof } from '../../../../../src/core/node/evidence.ts';
import { isStartPermitted, type LeaseExploration, pathTo } from './lease-model.ts';

export const fallbackRules = {
  /** A node keeps to its lease until the peer has answered the withdrawal of the terms. */
  awaitsPeer: true,
  /** The peer answers only when its disk no longer has the terms. */
  awaitsPeerDisk: true,
  /** The answer to an earlier withdrawal does not count. */
  awaitsCurrentAnswer: true,
  /** A node that returns to the witness announces terms only when its binding is on its own disk. */
  storesBindingFirst: true,
  /** A vote permits no takeover from a peer without terms. */
  needsTermsOfPeer: true,
  /** A device's confirmation does not free a node, because the peer may boot with the terms on its disk. */
  staysBoundAfterFencing: true,
};
export type FallbackRules = typeof fallbackRules;

const leaseTicks = 1;
/** The enforcement takes one tick. */
const waitTicks = leaseTicks + 1;

interface Node {
  binding: 'bound' | 'withdrawing' | 'free';
  hasPeerTerms: boolean;
  isBoundOnDisk: boolean;
  hasPeerTermsOnDisk: boolean;
  lease: number;
  promise: number;
  resource: 'stopped' | 'running' | 'ending';
  hasFencedPeer: boolean;
  /** The peer's answer to a withdrawal is on its way here. */
  isAnswered: boolean;
}

interface World {
  nodes: [Node, Node];
  holder: 0 | 1 | null;
}

type Move = readonly [name: string, isEnabled: boolean, apply: (node: Node, peer: Node, world: World) => unknown];

/** `takeovers` counts those of a node without a lease. */
export function exploreFallback(rules: FallbackRules): LeaseExploration {
  const standby: Node = {
    ...{ binding: 'bound', hasPeerTerms: true, isBoundOnDisk: true, hasPeerTermsOnDisk: true },
    ...{ lease: leaseTicks, promise: waitTicks, resource: 'stopped', hasFencedPeer: false, isAnswered: false },
  };
  const queue: World[] = [{ nodes: [{ ...standby, resource: 'running' }, standby], holder: null }];
  const cameFrom = new Map<string, readonly [string, string] | undefined>([[keyOf(queue[0]!), undefined]]);
  let takeovers = 0;
  for (const world of queue) {
    const key = keyOf(world);
    if (world.nodes.every(({ resource }) => resource !== 'stopped'))
      return { states: cameFrom.size, takeovers, counterexample: pathTo(key, cameFrom) };
    for (const self of [0, 1] as const)
      for (const [name, isEnabled, apply] of movesOf(rules, world, self)) {
        if (!isEnabled) continue;
        const next: World = { nodes: [{ ...world.nodes[0] }, { ...world.nodes[1] }], holder: world.holder };
        apply(next.nodes[self], next.nodes[1 - self]!, next);
        if (name === 'takes over' && world.nodes[self].binding === 'free') takeovers++;
        const nextKey = keyOf(next);
        if (cameFrom.has(nextKey)) continue;
        cameFrom.set(nextKey, [key, `node${self + 1} ${name}`]);
        queue.push(next);
      }
  }
  return { states: cameFrom.size, takeovers };
}

/** Both nodes follow the same rules, so a state and its mirror image have one key. */
const keyOf = ({ nodes, holder }: World): string =>
  nodes
    .map((node, self) => `${Object.values(node)} ${holder === self}`)
    .sort()
    .join();

function movesOf(rules: FallbackRules, { nodes, holder }: World, self: 0 | 1): Move[] {
  const { binding, hasPeerTerms, promise, lease, resource, hasFencedPeer, isAnswered } = nodes[self];
  const hasVote = binding !== 'free' && holder === self;
  const hasPeerEnded = hasVote && promise === 0 && (hasPeerTerms || !rules.needsTermsOfPeer);
  const mayBeFree = isAnswered || !rules.awaitsPeer || (hasFencedPeer && !rules.staysBoundAfterFencing);
  const mayStart = isStartPermitted(binding === 'free' || lease > 0, hasPeerEnded, hasFencedPeer ? fenced : undefined);
  return [
    ['lets a tick pass', self === 0, (node, peer) => [node, peer].map(tick)],
    ['withdraws its terms', binding === 'bound', (node) => Object.assign(node, { binding: 'withdrawing' })],
    ['becomes free', binding === 'withdrawing' && mayBeFree, free],
    ['returns to the witness', binding !== 'bound', (node) => bind(rules, node)],
    ['sends a message', true, (node, peer) => deliver(rules, node, peer)],
    ['has its lease renewed by the peer', true, (node, peer) => renew(rules, node, peer)],
    [
      'has it renewed, and releases the vote',
      holder === self,
      (node, peer, world) => {
        renew(rules, node, peer);
        world.holder = null;
      },
    ],
    [
      'writes its record',
      true,
      (node) => Object.assign(node, { isBoundOnDisk: binding !== 'free', hasPeerTermsOnDisk: hasPeerTerms }),
    ],
    ['loses power and boots', true, reboot],
    ['claims the vote', holder === null, (_node, _peer, world) => Object.assign(world, { holder: self })],
    [
      'renews its lease alone',
      hasVote && (lease > 0 || hasPeerEnded || hasFencedPeer),
      (node) => Object.assign(node, { lease: leaseTicks }),
    ],
    [
      'fences the peer',
      true,
      (node, peer) => {
        reboot(peer);
        node.hasFencedPeer = true;
      },
    ],
    ['takes over', resource === 'stopped' && mayStart, (node) => Object.assign(node, { resource: 'running' })],
  ];
}

const fenced: FenceProof = {
  ...{ by: 'device', name: 'strip', action: 'reset', verified: true },
  ...{ peerGeneration: 1, requestedUs: 0, confirmedUs: 0 },
};

function tick(node: Node): void {
  node.promise = Math.max(0, node.promise - 1);
  if (node.binding === 'free') return;
  node.lease = Math.max(0, node.lease - 1);
  if (node.resource === 'ending') node.resource = 'stopped';
  if (node.lease > 0) return;
  if (node.resource === 'running') node.resource = 'ending';
  node.hasFencedPeer = false;
}

function free(node: Node): void {
  Object.assign(node, { binding: 'free', lease: 0, isAnswered: false });
  // Nothing enforces the end of the former lease any more.
  if (node.resource === 'ending') node.resource = 'running';
}

function bind(rules: FallbackRules, node: Node): void {
  if (node.binding === 'free') node.lease = leaseTicks;
  node.binding = 'bound';
  node.isAnswered &&= !rules.awaitsCurrentAnswer;
}

function deliver(rules: FallbackRules, sender: Node, receiver: Node): void {
  receiver.hasPeerTerms = sender.binding === 'bound' && (sender.isBoundOnDisk || !rules.storesBindingFirst);
  receiver.hasFencedPeer = false;
  if (receiver.hasPeerTerms) receiver.promise = waitTicks;
  sender.isAnswered ||= sender.binding === 'withdrawing' && !(receiver.hasPeerTermsOnDisk && rules.awaitsPeerDisk);
}

function renew(rules: FallbackRules, node: Node, peer: Node): void {
  deliver(rules, node, peer);
  deliver(rules, peer, node);
  if (node.binding !== 'free') node.lease = leaseTicks;
}

function reboot(node: Node): void {
  node.binding = node.isBoundOnDisk ? 'bound' : 'free';
  node.hasPeerTerms = node.hasPeerTermsOnDisk;
  node.promise = node.hasPeerTerms ? waitTicks : 0;
  Object.assign(node, { lease: 0, resource: 'stopped', hasFencedPeer: false, isAnswered: false });
}
