/**
 * The types with which the node machine judges SBD devices (sbd.ts): what the daemon has observed of this machine's
 * `sbd` daemon and disks, and what the peer has announced of its own.
 */
import type { Microseconds } from '../../base/types.ts';
import type { SbdHeader } from '../../config/fencing/sbd.ts';

/**
 * Why a node's `sbd` daemon would not reset it. `no-slot`: it reads no slot under the node's name. `weak-watchdog`: its
 * watchdog cannot be relied on (config/runtime/watchdog-driver.ts).
 */
export const sbdDaemonFaults = ['not-running', 'no-watchdog', 'no-slot', 'weak-watchdog'] as const;

/** `disks` are the sorted UUIDs of the disks that the daemon reads. `isTwoStage`: its watchdog may need two timeouts. */
export type SbdDaemon =
  | { readonly kind: 'watching'; readonly pid: number; readonly disks: readonly string[]; readonly isTwoStage?: true }
  | { readonly kind: (typeof sbdDaemonFaults)[number] };

export interface SbdObservation {
  readonly daemon: SbdDaemon;
  /** The headers of the disks of each SBD device, by its name. A device is missing while any of them is unknown. */
  readonly headers: Readonly<Record<string, readonly SbdHeader[]>>;
}

/**
 * Why an SBD device proves nothing about its target. `unknown`: the target has announced nothing. `unreadable`: this
 * node has not read the device's disks. `msgwait-short`: the device reports success before the watchdog has run out.
 * `timeout-short`: every attempt would be ended before `msgwait`.
 */
export const sbdObstacles = [
  ...sbdDaemonFaults,
  'unknown',
  'unreadable',
  'other-disks',
  'msgwait-short',
  'timeout-short',
] as const;

export type SbdObstacle = (typeof sbdObstacles)[number];

export interface SbdState {
  own?: SbdObservation;
  /** The peer's last announcement (`pbsbd`), as text. */
  peer?: string | undefined;
  /** The peer's last `pbsbdack`. It is present if the peer has an SBD device. */
  peerAck?: string | undefined;
  /** When an `sbd` daemon ended here on which the peer may still count. */
  lapsedUs?: Microseconds | undefined;
}
