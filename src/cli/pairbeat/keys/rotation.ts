/**
 * Decides the next step of a key rotation from the key status of both nodes. There are three steps, and both nodes
 * finish one before the next begins: accept the new key (`add`), sign with it (`sign`), and drop the old key
 * (`remove`). Each node always accepts the key that its peer signs with, so the rotation can be interrupted and resumed
 * at any point.
 */
import type { KeyRotation, RotationStep } from '../../../admin/keys/authkeys-text.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { KeysOfNode, NodeReport, StatusReport } from '../../../protocol/status.ts';

/** The step that the peer must perform before this node can continue. */
export type Awaited = 'peer-accepts' | 'peer-signs' | 'peer-removes';

/** What this node does next. In each case, `exchange` names the two keys. */
export type Plan =
  /** No rotation has begun. `next` is an unused key number. */
  | { readonly kind: 'step'; readonly step: 'add'; readonly exchange: KeyRotation }
  | { readonly kind: 'step'; readonly step: 'sign' | 'remove'; readonly exchange: KeyRotation }
  | { readonly kind: 'wait'; readonly awaited: Awaited; readonly exchange: KeyRotation }
  | { readonly kind: 'done'; readonly exchange: KeyRotation };

export interface RotationFacts {
  readonly self: NodeReport & { readonly keys: KeysOfNode };
  readonly peer: NodeReport & { readonly keys: KeysOfNode };
  /** The rotation in progress, as recorded in the file or given with `--to`. */
  readonly exchange: Partial<KeyRotation>;
}

/** Problem codes: rotation-peer-not-heard, rotation-daemon-too-old. */
export function factsFrom({ nodes }: StatusReport, rotation: Partial<KeyRotation>): Result<RotationFacts> {
  const [self, peer] = [nodes.find((node) => node.self), nodes.find((node) => !node.self)];
  if (self?.keys === undefined) return failure('rotation-daemon-too-old');
  if (peer?.keys === undefined || peer.status === 'dead') {
    return failure('rotation-peer-not-heard', { peer: peer?.name ?? '' });
  }
  return success({ self: { ...self, keys: self.keys }, peer: { ...peer, keys: peer.keys }, exchange: rotation });
}

/**
 * Problem codes: rotation-files-differ, rotation-unclear, rotation-key-missing, rotation-key-differs.
 */
export function planRotation(facts: RotationFacts): Result<Plan> {
  const { self, peer, exchange: rotation } = facts;
  if (rotation.next === undefined) return planBeginning(facts);
  const { next } = rotation;
  const old = rotation.old ?? oldOf(facts, next);
  if (old === undefined) return failure('rotation-unclear', { keys: numbersOf(self.keys).join(' ') });
  const begun = { next, old };
  if (!numbersOf(self.keys).includes(next)) return failure('rotation-key-missing', { index: next });
  return self.keys.signsWith === next ? planEnd(facts, begun) : planSigning(facts, begun, peer);
}

/** Begins a rotation only from a clean state: this node has a single key, and the peer has the same one. */
function planBeginning({ self, peer }: RotationFacts): Result<Plan> {
  const ours = numbersOf(self.keys);
  if (ours.length > 1) return failure('rotation-unclear', { keys: ours.join(' ') });
  const old = self.keys.signsWith;
  const theirs = peer.keys.accepts;
  const isSame = theirs === undefined || (theirs.length === 1 && theirs[0]!.agreement === 'same');
  if (peer.keys.signsWith !== old || !isSame) return failure('rotation-files-differ', { peer: peer.name });
  const next = Array.from({ length: 15 }, (_, index) => index + 1).find((number) => number !== old)!;
  return success({ kind: 'step', step: 'add', exchange: { next, old } });
}

function planSigning({ self }: RotationFacts, rotation: KeyRotation, peer: RotationFacts['peer']): Result<Plan> {
  const { next } = rotation;
  const { accepts, signsWith } = peer.keys;
  const sign: Plan = { kind: 'step', step: 'sign', exchange: rotation };
  // Heartbeat 3 does not report the keys that it accepts. Signing with the new key is the only proof that it has it.
  if (accepts === undefined) {
    return success(signsWith === next ? sign : { kind: 'wait', awaited: 'peer-signs', exchange: rotation });
  }
  const stated = accepts.find(({ index }) => index === next);
  if (stated === undefined) return success({ kind: 'wait', awaited: 'peer-accepts', exchange: rotation });
  // `agreement` says whether the peer's key of this number has the same method and secret as this node's.
  if (stated.agreement !== 'same') {
    return failure('rotation-key-differs', { index: next, node: self.name, peer: peer.name });
  }
  return success(sign);
}

function planEnd({ self, peer }: RotationFacts, rotation: KeyRotation): Result<Plan> {
  const { next, old } = rotation;
  if (peer.keys.signsWith !== next) return success({ kind: 'wait', awaited: 'peer-signs', exchange: rotation });
  if (numbersOf(self.keys).includes(old)) return success({ kind: 'step', step: 'remove', exchange: rotation });
  if (numbersOf(peer.keys).includes(old)) return success({ kind: 'wait', awaited: 'peer-removes', exchange: rotation });
  return success({ kind: 'done', exchange: rotation });
}

/** Finds the number of the old key, if only the new one was named. */
function oldOf({ self, peer }: RotationFacts, next: number): number | undefined {
  const signing = [self.keys.signsWith, peer.keys.signsWith].find((number) => number !== next);
  if (signing !== undefined) return signing;
  const others = numbersOf(self.keys).filter((number) => number !== next);
  return others.length === 1 ? others[0] : undefined;
}

function numbersOf(keys: KeysOfNode): number[] {
  return keys.accepts?.map(({ index }) => index) ?? [];
}

/** Fails if the step requested with `--step` is not the next one. */
export function isDue(plan: Plan, asked: RotationStep | undefined, peer: string): Result<void> {
  if (asked === undefined) return success(undefined);
  if (plan.kind === 'step' && plan.step === asked) return success(undefined);
  const { next, old } = plan.exchange;
  const fields = { step: asked, peer, next, old };
  if (plan.kind === 'wait' && plan.awaited === 'peer-accepts' && asked === 'sign') {
    return failure('rotation-peer-lacks-key', fields);
  }
  if (plan.kind === 'wait' && plan.awaited === 'peer-signs' && asked === 'remove') {
    return failure('rotation-peer-signs-old', fields);
  }
  return failure('rotation-other-step', { step: asked, due: dueStepName(plan) });
}

function dueStepName(plan: Plan): string {
  return plan.kind === 'step' ? plan.step : plan.kind === 'wait' ? plan.awaited : 'done';
}
