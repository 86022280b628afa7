/**
 * The monitoring settings from pairbeat.conf: how often the daemon checks the status of running resources, and after
 * how many failures a group (a line of haresources) moves to the peer.
 */
export interface MonitoringOptions {
  /** The default monitor interval. With 0, a resource is checked only by `pairbeat manage`. */
  readonly intervalMs: number;
  /**
   * The intervals that override the default, by resource as written in haresources, by group key or by resource type.
   */
  readonly intervalsMs: Readonly<Record<string, number>>;
  /** The number of failures within `failureWindowMs` at which this node hands the group over. */
  readonly failuresMax: number;
  readonly failureWindowMs: number;
}
