/** Runs the program `unit-guard` whenever the resources, the setting or systemd's unit files have changed. */
import type { Problem } from '../../core/base/result.ts';
import type { Directories } from '../../protocol/directories.ts';
import {
  type GuardRequest,
  type GuardResult,
  type GuardSetting,
  initialSetting,
  newerSetting,
  rankOf,
  type UnitResource,
} from './guard-request.ts';
import type { UnitPrograms } from './unit-programs.ts';

export interface GuardUpdateParts {
  readonly directories: Pick<Directories, 'haDir' | 'stateDir' | 'runDir'>;
  readonly programs: Pick<UnitPrograms, 'applyGuard'>;
  /** Returns undefined while no program can run. */
  readonly resources: () => GuardRequest['resources'] | undefined;
  readonly hasDatabase: () => boolean;
  readonly finished: () => void;
}

export type GuardProgress =
  | { readonly kind: 'pending' }
  | { readonly kind: 'applied' }
  | { readonly kind: 'failed'; readonly problem: Problem };

export class GuardUpdates {
  readonly #parts: GuardUpdateParts;
  #isRunning = false;
  /** The resources of the last run, unless another run is due. */
  #requested: string | undefined;
  #setting: GuardSetting = initialSetting;
  #progress: GuardProgress = { kind: 'pending' };
  #applied: (GuardResult & { readonly resources: readonly UnitResource[] }) | undefined;

  constructor(parts: GuardUpdateParts) {
    this.#parts = parts;
  }

  get setting(): GuardSetting {
    return this.#setting;
  }

  get progress(): GuardProgress {
    return this.#progress;
  }

  /** The result of the last run that succeeded. */
  get applied(): (GuardResult & { readonly resources: readonly UnitResource[] }) | undefined {
    return this.#applied;
  }

  /** Adopts the setting if it is newer. */
  adopt(setting: GuardSetting): void {
    if (rankOf(setting) <= rankOf(this.#setting)) return;
    this.#setting = setting;
    this.repeat();
  }

  repeat(): void {
    this.#requested = undefined;
    this.#progress = { kind: 'pending' };
    this.update();
  }

  /** Starts a run if one is due. */
  update(): void {
    const resources = this.#isRunning ? undefined : this.#parts.resources();
    if (resources === undefined) return;
    const hasDatabase = this.#parts.hasDatabase();
    const requested = JSON.stringify([resources, hasDatabase]);
    if (requested === this.#requested) return;
    this.#requested = requested;
    void this.#run(resources, hasDatabase);
  }

  async #run(resources: GuardRequest['resources'], hasDatabase: boolean): Promise<void> {
    const { directories, programs, finished } = this.#parts;
    this.#isRunning = true;
    this.#progress = { kind: 'pending' };
    const result = await programs.applyGuard({ ...directories, setting: this.#setting, resources, hasDatabase });
    this.#isRunning = false;
    if (result.ok) {
      this.#applied = { ...result.value, resources: resources === 'unknown' ? [] : resources };
      this.#setting = newerSetting(this.#setting, result.value.setting);
    }
    this.#progress = result.ok ? { kind: 'applied' } : { kind: 'failed', problem: result.problem };
    this.update();
    finished();
  }
}
