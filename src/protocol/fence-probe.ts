/**
 * Defines the daemon's answer to `pairbeat fence-status`: for each fence device of this node, whether it could fence
 * the peer now. The same object is the command's `--json` output.
 */
export interface FenceProbeReport {
  readonly node: string;
  readonly peer: string;
  readonly devices: readonly FenceProbeAnswer[];
  /** The configured `fence_delay`. It prevents a fence race only if it is longer than the time that a device takes. */
  readonly delayMs?: number;
}

export interface FenceProbeAnswer {
  readonly name: string;
  readonly type: string;
  readonly ok: boolean;
  /** The last line of the fence agent's output, or an empty string. */
  readonly detail: string;
  /**
   * The duration of the status query, if it succeeded. Fencing takes longer, because it queries, switches the power and
   * queries again.
   */
  readonly tookMs?: number;
  /** The peer's power state, if it was requested. */
  readonly power?: 'on' | 'off' | 'unknown';
}
