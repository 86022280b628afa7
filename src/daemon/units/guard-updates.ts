/**
 * Keeps the setting of the unit guard, and runs the program `unit-guard` whenever the resources, the setting or
 * systemd's unit files have changed. A node that cannot store the peer's newer setting keeps its drop-ins as they are.
 */

import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { pause } from '../../io/system/within.ts';
import type { Directories } from '../../protocol/directories.ts';
import { type UnitGuardAnswer, unitGuardCapability, unitGuardWaitMs } from '../../protocol/unit-guard.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { type Announcement, formatSwitch, PairSetting, parseSwitch, pollMs } from '../peer/setting.ts';
import {
  type GuardRequest,
  type GuardResult,
  type GuardSetting,
  initialSetting,
  rankOf,
  type UnitResource,
} from './guard-request.ts';
import type { UnitPrograms } from './unit-programs.ts';

export interface GuardUpdateParts {
  readonly channel: PeerChannel;
  readonly directories: Pick<Directories, 'haDir' | 'stateDir' | 'runDir'>;
  readonly programs: Pick<UnitPrograms, 'applyGuard'>;
  /** Returns undefined while no program can run. */
  readonly resources: () => GuardRequest['resources'] | undefined;
  readonly hasDatabase: () => boolean;
  readonly changed: () => void;
}

export type GuardProgress =
  { readonly kind: 'pending' } | { readonly kind: 'applied' } | { readonly kind: 'failed'; readonly problem: Problem };

export class GuardUpdates {
  readonly #parts: GuardUpdateParts;
  readonly setting: PairSetting<GuardSetting>;
  #isRunning = false;
  /** The resources of the last run, unless another run is due. */
  #requested: string | undefined;
  /** The rank of the setting that the last run has used. */
  #runRank = 0;
  #received: Announcement<GuardSetting> | undefined;
  #sent = '';
  #progress: GuardProgress = { kind: 'pending' };
  #applied: (GuardResult & { readonly resources: readonly UnitResource[] }) | undefined;

  constructor(parts: GuardUpdateParts) {
    this.#parts = parts;
    this.setting = new PairSetting({
      channel: parts.channel,
      capability: unitGuardCapability,
      initial: initialSetting,
      format: formatSwitch,
      write: (setting) => this.#write(setting),
      ofPeer: () => this.#received,
      announce: () => {
        this.update();
        this.announce();
        parts.changed();
      },
      waitMs: unitGuardWaitMs,
      unconfirmed: 'unit-guard-unconfirmed',
    });
    parts.channel.listen('unitguard', (text) => {
      this.#received = parseSwitch(text) ?? this.#received;
      this.setting.update();
    });
  }

  get progress(): GuardProgress {
    const { failure: problem, pending, current } = this.setting;
    if (problem !== undefined) return { kind: 'failed', problem };
    const isBehind = rankOf(pending ?? current) > this.#runRank;
    return isBehind && this.#progress.kind === 'applied' ? { kind: 'pending' } : this.#progress;
  }

  /** The result of the last run that succeeded. */
  get applied(): (GuardResult & { readonly resources: readonly UnitResource[] }) | undefined {
    return this.#applied;
  }

  /** Sends this node's setting if the peer does not have it yet. A pair that never used the guard sends nothing. */
  announce(repeats = false): void {
    const { channel } = this.#parts;
    const setting = this.setting.pending ?? this.setting.current;
    if (!channel.has(unitGuardCapability) || rankOf(setting) === 0) return;
    const text = `${formatSwitch(setting)} ${this.progress.kind}`;
    if (repeats || this.#sent !== `${channel.generation} ${text}`) channel.send('unitguard', text);
    this.#sent = `${channel.generation} ${text}`;
  }

  /** Answers `pairbeat guard-units`. If this node cannot update its drop-ins, the former setting returns. */
  async change(isOn: boolean): Promise<Result<UnitGuardAnswer>> {
    if (!this.setting.isLoaded && this.#progress.kind === 'failed')
      return { ok: false, problem: this.#progress.problem };
    const change = await this.setting.change(() => ({ isOn }));
    if (!change.ok) return change;
    for (let ms = 0; this.progress.kind === 'pending' && ms < unitGuardWaitMs / 2; ms += pollMs) await pause(pollMs);
    const { former, peer } = change.value;
    const [progress, applied, changed] = [this.#progress, this.#applied, former.isOn !== isOn];
    if (progress.kind !== 'failed' && applied?.setting.isOn === isOn)
      return success({ isOn, changed, units: applied.units.map(({ unit }) => unit), peer });
    if (changed) await this.setting.change(() => ({ isOn: former.isOn }));
    if (progress.kind === 'failed') return { ok: false, problem: progress.problem };
    return failure('unit-guard-unconfirmed', { node: this.#parts.channel.self });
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
    const isOutdated = rankOf(this.setting.current) > this.#runRank;
    if (requested === this.#requested && !isOutdated) return;
    this.#requested = requested;
    void this.#run(resources, hasDatabase);
  }

  /** Without resources, the program only stores the setting, unless it finds a newer one. */
  #write(setting: GuardSetting): Promise<Result<GuardResult>> {
    const { directories, programs } = this.#parts;
    return programs.applyGuard({ ...directories, setting, resources: 'unknown', hasDatabase: false });
  }

  async #run(resources: GuardRequest['resources'], hasDatabase: boolean): Promise<void> {
    const { directories, programs } = this.#parts;
    const setting = this.setting.current;
    this.#isRunning = true;
    this.#runRank = rankOf(setting);
    this.#progress = { kind: 'pending' };
    const result = await programs.applyGuard({ ...directories, setting, resources, hasDatabase });
    // The guard may be the cause of the failure, and it can be turned off only once its setting is known.
    const stored = result.ok || this.setting.isLoaded ? undefined : await this.#write(setting);
    if (stored?.ok) this.setting.load(stored.value.setting);
    this.#isRunning = false;
    this.#progress = result.ok ? { kind: 'applied' } : { kind: 'failed', problem: result.problem };
    if (!result.ok) return this.setting.update();
    this.#applied = { ...result.value, resources: resources === 'unknown' ? [] : resources };
    this.#runRank = rankOf(result.value.setting);
    this.setting.load(result.value.setting);
  }
}
