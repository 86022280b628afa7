/** The alarms about managed units: a copy that the cluster has not started, and faults of the unit guard. */
import type { Problem } from '../../core/base/result.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { Activity } from '../activity.ts';
import type { DaemonAlarm } from '../daemon-alarms.ts';
import type { GuardUpdates } from './guard-updates.ts';
import type { UnitPrograms } from './unit-programs.ts';
import type { StartRule } from './unit-resources.ts';

export interface UnitAlarmParts {
  readonly self: string;
  readonly updates: GuardUpdates;
  readonly programs: Pick<UnitPrograms, 'findRunning' | 'stop'>;
  isAtPeer(marker: string): boolean;
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly activity: Pick<Activity, 'noteChange'>;
  readonly log: Pick<Log, 'write'>;
}

export class UnitAlarms {
  readonly #parts: UnitAlarmParts;
  #alarms = new Map<string, DaemonAlarm>();
  #refused: ReadonlySet<string> = new Set();
  /** During a search: the units that the cluster has not run at any time since it began. */
  #searched: readonly string[] | undefined;
  #running: readonly string[] = [];
  #failure: Problem | undefined;

  constructor(parts: UnitAlarmParts) {
    this.#parts = parts;
  }

  list(): readonly DaemonAlarm[] {
    return [...this.#alarms.values()];
  }

  update(rules: ReadonlyMap<string, StartRule>): void {
    const { applied, progress } = this.#parts.updates;
    const isRefused = (marker: string): boolean => (rules.get(marker) ?? 'refused') === 'refused';
    const early = new Set(applied?.earlyStarts.filter(({ first }) => !isRefused(first)).map(({ next }) => next));
    const isStopped = (marker: string): boolean => isRefused(marker) && !early.has(marker);
    this.#refused = new Set(applied?.units.filter(({ markers }) => markers.every(isStopped)).map(({ unit }) => unit));
    this.#searched &&= this.#searched.filter((unit) => this.#refused.has(unit));
    this.#running = this.#running.filter((unit) => this.#refused.has(unit));
    if (progress.kind !== 'pending') this.#failure = progress.kind === 'failed' ? progress.problem : undefined;
    this.#raise();
  }

  /** Asks systemd whether a unit runs that the cluster takes for stopped on this node, and stops a second copy. */
  async search(): Promise<void> {
    if (this.#searched !== undefined) return;
    this.#searched = [...this.#refused];
    const found = await this.#parts.programs.findRunning(this.#searched);
    this.#running = this.#searched.filter((unit) => (found ?? this.#running).includes(unit));
    this.#searched = undefined;
    const { updates, programs, isAtPeer } = this.#parts;
    // A copy that the peer does not run may be an administrator's last resort.
    for (const { unit, markers } of updates.setting.current.isOn ? (updates.applied?.units ?? []) : [])
      if (this.#running.includes(unit) && markers.some(isAtPeer)) programs.stop(unit);
    this.#raise();
  }

  #raise(): void {
    const { self: node, updates, clock, activity, log } = this.#parts;
    const { isOn } = updates.setting.current;
    const code = isOn ? 'unit-runs-outside-cluster' : 'unit-runs-unguarded';
    const problems: Problem[] = this.#running.map((unit) => ({ code, fields: { unit, node } }));
    // The administrator relies on a guard that the peer has turned on, although this node may lack it.
    const isWanted = isOn || updates.setting.pending?.isOn === true;
    if (isWanted && this.#failure !== undefined) problems.push(this.#failure);
    if (isOn) for (const fields of updates.applied?.unordered ?? []) problems.push({ code: 'unit-unordered', fields });
    const former = this.#alarms;
    this.#alarms = new Map();
    for (const problem of problems) {
      const key = `${problem.code} ${problem.fields['unit']}`;
      if (!former.has(key)) log.write('error', problem);
      this.#alarms.set(key, { problem, sinceUs: former.get(key)?.sinceUs ?? clock.nowUs() });
    }
    if (`${[...former.keys()]}` !== `${[...this.#alarms.keys()]}`) activity.noteChange();
  }
}
