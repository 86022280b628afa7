/**
 * Defines the result of `pairbeat link-test`: packet loss, round-trip time and size limit of each heartbeat link. The
 * daemon produces it, or the command itself if no daemon runs. The same object is the command's `--json` output.
 */
export interface LinkTestReport {
  readonly node: string;
  readonly peer: string;
  /** The software on the peer. It is `unknown` if no packet arrived from the peer. */
  readonly product: 'pairbeat' | 'heartbeat' | 'unknown';
  readonly durationMs: number;
  readonly keepaliveMs: number;
  readonly deadtimeMs: number;
  /** The separate UDP port that the test used on both nodes. It is set only for a test without a daemon. */
  readonly sidePort?: number;
  /** Set if both nodes split large messages into small packets. Otherwise large messages depend on IP fragmentation. */
  readonly avoidsFragments?: true;
  readonly links: readonly LinkTestLink[];
}

export interface LinkTestLink {
  readonly link: string;
  readonly device: string;
  /** The number of probes sent. It is 0 if the peer cannot answer probes, because it runs Heartbeat 3 or is offline. */
  readonly sent: number;
  /** The number of probes that the peer reports to have received. It is absent if that report arrived on no link. */
  readonly reached?: number;
  readonly answered: number;
  /** The number of probes that were answered later than one keepalive interval. */
  readonly late: number;
  readonly roundTripMs?: { readonly least: number; readonly median: number; readonly most: number };
  /**
   * The number of the peer's messages that arrived on this link during the test. `expected` is the number that the peer
   * sent.
   */
  readonly heard: number;
  readonly expected: number;
  /**
   * Set if large packets to the peer are dropped: the largest UDP payload that passed (0: none), and the next one
   * tried.
   */
  readonly sizeLimit?: { readonly passesBytes: number; readonly dropsBytes: number };
}

/** The duration of a test that sends one probe on each link, for `linkQuality`. A real test lasts at least a second. */
export const singleProbeMs = 1;
