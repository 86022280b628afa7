/** The rule by which the end of a lease waits for the fence devices. device-wait.ts applies it. */

export interface DeviceProgress {
  readonly devices: number;
  /** The attempts that have begun, including a running one. */
  readonly attempts: number;
  readonly isAttempting: boolean;
  readonly waitedMs: number;
}

/** Returns whether a device is at work or has not been tried, and the wait is still within its bound. */
export function mayDeviceStillConfirm(progress: DeviceProgress, boundMs: number): boolean {
  if (progress.waitedMs >= boundMs) return false;
  return progress.isAttempting || progress.attempts < progress.devices;
}

export interface PeerKnowledge {
  /** The last incarnation of the peer that this daemon has heard. */
  readonly incarnation: string;
  /** The incarnation that has said that it runs on a physical host. */
  readonly physicalIncarnation: string | undefined;
  /** For how long the peer had been silent when this node, which had the vote by then, began to fence it. */
  readonly unheardMs: number;
}

/** Returns whether the peer cannot be paused. After a silence of `trustMs`, it may have started as a guest unheard. */
export function isKnownPhysical(peer: PeerKnowledge, trustMs: number): boolean {
  return peer.physicalIncarnation === peer.incarnation && peer.unheardMs <= trustMs;
}
