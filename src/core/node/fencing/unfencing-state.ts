/**
 * The state of storage fencing on this node. unfencing.ts changes it, and ../storage-access.ts evaluates it.
 *
 * A storage device takes away a node's access to the shared disks, and leaves the node running. Unfencing gives a node
 * that access, and is run on the node itself. An own device is one that acts on this node.
 */
import type { Microseconds } from '../../base/types.ts';

/** `identify` reads the agent's metadata, `on` unfences this node, and `status` asks whether it has access. */
export type UnfenceAction = 'identify' | 'on' | 'status';

/**
 * `storage` and `power` answer `identify`. `open`: this node has access. `cut`: it has none. `failed`: the agent gave
 * no clear result.
 */
export type UnfenceOutcome = 'storage' | 'power' | 'open' | 'cut' | 'failed';

export interface OwnDevice {
  readonly type: string;
  /** Changes with the device's parameters. */
  readonly version: string;
  /** `unanswered`: the agent has not printed its metadata in time. It counts as `power` until it does. */
  kind: 'unidentified' | 'unanswered' | 'storage' | 'power';
  /** `on` has succeeded with these parameters, and this node has not been fenced since. */
  isUnfenced: boolean;
  /** The device last confirmed that this node has access. */
  hasAccess: boolean;
  /** The daemon began with this device, and has not seen yet that the node has access. */
  isAccessUnknown?: boolean;
  /** Why the last `on` failed. */
  failure?: string | undefined;
  request?: { readonly id: number; readonly action: UnfenceAction; readonly askedUs: Microseconds } | undefined;
  /** When the last answered `on` or `status` was requested, and when its answer arrived. */
  askedUs: Microseconds;
  answeredUs: Microseconds;
}

export interface UnfencingState {
  readonly devices: Map<string, OwnDevice>;
  nextRequestId: number;
  /** This node was fenced while it ran, and has not been unfenced since. */
  wasFenced: boolean;
  /** Until this time, the peer may be fencing this node, so its access is checked often. */
  contestedUntilUs: Microseconds;
  /** The peer's last `pbunf`: `pending` or `failed DEVICE`. It is absent while the peer is unfenced. */
  peerUnfencing?: string | undefined;
}
