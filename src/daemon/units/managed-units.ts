/** Connects the start markers, the unit guard and the alarms about units to the running daemon. */

import { statSync } from 'node:fs';
import type { Engine } from '../../core/engine.ts';
import { markerOf, setMarker } from '../../io/agents/start-markers.ts';
import { systemdDirectory } from '../../io/agents/unit-drop-in.ts';
import type { Operation } from '../../ports/agents.ts';
import type { UnitGuardReport } from '../../protocol/unit-guard.ts';
import type { Activity } from '../activity.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { type GuardUpdateParts, GuardUpdates } from './guard-updates.ts';
import { MarkerUpdates } from './marker-updates.ts';
import { type UnitAlarmParts, UnitAlarms } from './unit-alarms.ts';
import type { UnitPrograms } from './unit-programs.ts';
import { hasDatabase, runsAtPeer, startRulesOf, unitResourcesOf } from './unit-resources.ts';

export interface ManagedUnitParts extends Pick<UnitAlarmParts, 'clock' | 'log'>, Pick<GuardUpdateParts, 'directories'> {
  readonly engine: Pick<Engine, 'node'>;
  readonly activity: Activity;
  readonly programs: UnitPrograms;
  readonly channel: PeerChannel;
}

const followIntervalMs = 250;
const checkIntervalMs = 15_000;

export class ManagedUnits {
  readonly #parts: ManagedUnitParts;
  readonly #markers: MarkerUpdates;
  readonly guard: GuardUpdates;
  readonly alarms: UnitAlarms;
  /** It is defined between `begin` and `close`. */
  #stopTimers: (() => void) | undefined;
  #reloadedMs: number | undefined;

  constructor(parts: ManagedUnitParts) {
    this.#parts = parts;
    const { engine, channel } = parts;
    this.#markers = new MarkerUpdates(parts.directories.runDir);
    this.guard = new GuardUpdates({
      ...parts,
      resources: () => {
        if (!this.#isActive() || !engine.node.hostReady) return undefined;
        return engine.node.options.awaitsCib === true ? 'unknown' : unitResourcesOf(engine.node);
      },
      hasDatabase: () => hasDatabase(engine.node),
      changed: () => this.afterStep(),
    });
    const isAtPeer = (marker: string): boolean => runsAtPeer(engine.node, marker);
    this.alarms = new UnitAlarms({ ...parts, self: channel.self, updates: this.guard, isAtPeer });
  }

  /** Called once the node has booted. */
  begin(): void {
    const run = (): undefined => {
      this.guard.update();
      this.guard.announce();
    };
    const stopFollowing = this.#parts.activity.follow({ intervalMs: followIntervalMs, run });
    const timer = setInterval(() => this.#check(), checkIntervalMs).unref();
    this.#stopTimers = () => {
      stopFollowing();
      clearInterval(timer);
    };
    this.#reloadedMs = this.#lastReloadMs();
    this.afterStep();
  }

  close(): void {
    this.#stopTimers?.();
    this.#stopTimers = undefined;
  }

  /** The agent host sets the resource's own marker too, unless it is from an earlier release. */
  beforeOperation({ action, resource }: Operation): void {
    const marker = action === 'start' || action === 'stop' ? markerOf(resource) : undefined;
    if (marker === undefined) return;
    const { directories, engine } = this.#parts;
    setMarker(directories.runDir, marker, action === 'start');
    for (const { first, next } of this.guard.applied?.earlyStarts ?? [])
      if (first === marker && (action === 'start' || startRulesOf(engine.node).get(next) === 'refused'))
        setMarker(directories.runDir, next, action === 'start');
  }

  afterStep(): void {
    if (!this.#isActive() || this.#parts.engine.node.options.awaitsCib === true) return;
    const rules = startRulesOf(this.#parts.engine.node);
    // The unit of a deleted resource is free at once, although its drop-in is removed only later.
    for (const { marker } of this.guard.applied?.resources ?? []) if (!rules.has(marker)) rules.set(marker, 'allowed');
    this.#markers.update(rules);
    this.alarms.update(rules);
  }

  report(): UnitGuardReport | undefined {
    const { applied } = this.guard;
    if (applied === undefined) return undefined;
    const { isOn, serial } = applied.setting;
    return { isOn, isChosen: serial > 0, units: applied.units.map(({ unit }) => unit) };
  }

  #isActive(): boolean {
    return this.#stopTimers !== undefined;
  }

  #check(): void {
    const { progress, applied } = this.guard;
    const reloadedMs = this.#lastReloadMs();
    const hasUnits = applied?.resources.length !== 0 || hasDatabase(this.#parts.engine.node);
    const mayHaveChanged = reloadedMs !== this.#reloadedMs && hasUnits;
    this.#reloadedMs = reloadedMs;
    this.#markers.repair();
    this.guard.announce(true);
    void this.alarms.search();
    if (mayHaveChanged || progress.kind === 'failed') this.guard.repeat();
  }

  /** At each reload, systemd creates the output directories of its generators anew. */
  #lastReloadMs(): number | undefined {
    return statSync(systemdDirectory(this.#parts.directories.runDir), { throwIfNoEntry: false })?.mtimeMs;
  }
}
