/** The steps of the everyday commands that differ between haresources mode and crm mode. */
import type { Result } from '../../core/base/result.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import type { Obstacle } from './obstacles.ts';
import type { Unit } from './units.ts';

export interface Mode {
  readonly name: 'haresources' | 'crm';
  /** Whether a node may be unable to take resources only because it, or its carrier, has just returned. */
  readonly isSettling: boolean;
  obstacleToMove(units: readonly Unit[], to: string): Obstacle | undefined;
  /** `units` are those that only this node serves. */
  obstacleToStandby(units: readonly Unit[], node: string): Obstacle | undefined;
  /** Begins the move, and calls `arrive` to wait for it. */
  move(units: readonly Unit[], to: string, arrive: () => Promise<Result<ClusterModel>>): Promise<Result<ClusterModel>>;
  setStandby(node: string, isOn: boolean): Promise<Result<unknown>>;
  /** Without a unit, it applies to the whole cluster. */
  setMaintenance(unit: Unit | undefined, isOn: boolean): Promise<Result<MaintenanceChange>>;
  /** Returns whether the cluster has work ahead that the model does not show. */
  hasPlans(now: ClusterModel): Promise<boolean>;
}

export interface MaintenanceChange {
  readonly changed: boolean;
  /** The names of the units that are to show the new state. */
  readonly awaited: readonly string[];
}

export interface CommandContext {
  readonly runDir: string;
  /** The command's name, for the history of the configuration. */
  readonly tool: string;
  readonly timeoutMs: number;
  readonly interrupted: AbortSignal;
  /** How a command that moves resources treats the readiness of their target. `leavesData` also checks it. */
  readonly readiness?: 'checked' | 'leavesData' | 'ignored' | undefined;
  /** Receives a sentence that belongs to the result. */
  note(text: string): void;
}

export interface Pair extends CommandContext {
  readonly self: string;
  /** The cluster at the beginning of the command. */
  readonly before: ClusterModel;
  readonly mode: Mode;
}
