/**
 * Notices a device that reports a running peer as off. It probably watches another outlet, and would confirm a fencing
 * that switches nothing, so the pair is not PROTECTED. It stays in use, because the peer may just have lost power.
 */
import { type Field, type Message, textOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';
import { fencePhaseOf } from './fencing-state.ts';

/** Returns whether the devices are asked for the power of a peer that is up (late-peer.ts). */
export function asksAboutLivePeer({ options, peer, lease, fallback }: NodeState): boolean {
  const { delayMs = 0, fixedDelayMs = 0 } = options.fencing ?? {};
  const isRace = lease === undefined && delayMs + fixedDelayMs > 0;
  return peer.presence === 'up' && (isRace || fallback === 'pending' || fallback === 'active');
}

export function noteOutlet(state: NodeState, device: string, power: 'on' | 'off'): void {
  const { fencing } = state;
  if (power === 'on') return void fencing.wrongOutlets?.delete(device);
  if (!asksAboutLivePeer(state) || fencePhaseOf(fencing) !== 'idle' || fencing.reportedOn?.has(device) !== false)
    return;
  fencing.wrongOutlets ??= new Set();
  fencing.wrongOutlets.add(device);
}

export function wrongOutletFields({ fencing }: NodeState): Field[] {
  const [device] = fencing.wrongOutlets ?? [];
  return device === undefined ? [] : [{ name: 'pboutlet', value: device }];
}

export function readWrongOutlet({ fencing }: NodeState, status: Message): void {
  const device = textOf(status, 'pboutlet')?.slice(0, 200);
  if (device !== fencing.wrongOutletAtPeer) fencing.wrongOutletAtPeer = device;
}

/** Returns such a device of either node, with the node that uses it and its target. */
export function wrongOutletOfPair({
  fencing,
  options,
}: NodeState): Record<'device' | 'node' | 'other', string> | undefined {
  const [own] = fencing.wrongOutlets ?? [];
  if (own !== undefined) return { device: own, node: options.self, other: options.peer };
  const device = fencing.wrongOutletAtPeer;
  return device === undefined ? undefined : { device, node: options.peer, other: options.self };
}
