/**
 * The port through which the agent host controls resources that are systemd units, such as `systemd::nginx`. `start`
 * and `stop` resolve when the job has finished, not when it is queued. The adapter is `src/io/agents/systemctl.ts`.
 */
export interface ServiceManager {
  start(unit: string): Promise<JobResult>;
  stop(unit: string): Promise<JobResult>;
  state(unit: string): Promise<UnitState | UnitUnknown>;
  /** Returns undefined if the service manager does not answer. */
  definition(unit: string): Promise<UnitDefinition | undefined>;
  /** Starts or stops a target without waiting for any other job. Returns whether it did. */
  setTarget(target: string, isActive: boolean): Promise<boolean>;
  /** Makes the service manager read all unit files and drop-ins again. Returns whether it did. */
  reload(): Promise<boolean>;
}

export interface UnitDefinition {
  /** The main name, which differs from the requested one for an alias. */
  readonly id: string;
  readonly restartsItself: boolean;
  readonly isEnabled: boolean;
  readonly triggeredBy: readonly string[];
  /** The units that it is ordered after. */
  readonly after: readonly string[];
  readonly requires: readonly string[];
  /** The units that it triggers, and those that both start and stop with it. */
  readonly subunits: readonly string[];
  /** For a socket that starts a service for each connection: the beginning of their names, such as `echo@`. */
  readonly instancePrefix?: string;
}

export interface JobResult {
  readonly ok: boolean;
  /** The timeout expired. The job may still be running. */
  readonly timedOut?: true;
  /** The most relevant line of the service manager's output, if any. */
  readonly message?: string;
  readonly exitCode?: number;
}

export interface UnitState {
  readonly kind: 'state';
  /** The load state, such as `loaded`, `not-found` or `masked`. */
  readonly load: string;
  /** The active state, such as `active`, `reloading`, `inactive`, `failed`, `activating` or `deactivating`. */
  readonly active: string;
  /** The more detailed state for this type of unit, such as `running`, `exited` or `dead`. */
  readonly sub: string;
  /** How the last run ended, such as `success`, `exit-code`, `signal` or `timeout`. */
  readonly result: string;
  /** The unit has a process that a stop should end, whatever the active state is. */
  readonly hasProcess: boolean;
}

/** The state could not be read. This must not be taken for "not running". */
export interface UnitUnknown {
  readonly kind: 'unknown';
  readonly timedOut: boolean;
  readonly reason: string;
}
