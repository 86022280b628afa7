/** How often running resources are asked for their status, and what follows from failures. */
export interface MonitoringOptions {
  /** How often each running resource is asked; 0: never, except by `manage`. */
  readonly intervalMs: number;
  /** Other intervals: by resource word as written, by group key, or by resource type. */
  readonly intervalsMs: Readonly<Record<string, number>>;
  /** Failures within the window after which this node gives the group up. */
  readonly failuresMax: number;
  readonly failureWindowMs: number;
}
