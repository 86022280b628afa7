/** The steps of `pairbeat init` that change this host, and their undo. Each change is recorded before it is made. */

import { existsSync, lstatSync, readdirSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { makeDirectoryDurably, removeDurably, removeEmptyDirectoryDurably } from '../../../durable/files.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { readRehearsal, writeRehearsal } from '../../../readiness/rehearsal/record.ts';
import type { Argv, FirewallBlock } from '../../firewall.ts';
import { sleepDropIn, sleepDropInText, unitFile } from '../../local/unit-file.ts';
import { guardChanges } from '../../local/unit-guard/guard-files.ts';
import { replaceFile } from '../../replace-file.ts';
import { stopEarlierContainers, undoUnit, unitNameOf, writeUnit } from './compose-unit.ts';
import type { Host, NewFiles, UnitFacts } from './host.ts';
import { type InitRecord, readRecord, recordPath, textAt, writeRecord } from './record.ts';
import { setAside } from './set-aside.ts';
import { daemonUnit, logLine, type RunProgram, readUnit, readUnits, runEach, runningTriggered } from './systemd.ts';

export interface HostPlaces extends Omit<Directories, 'logDir'> {
  readonly unitDir: string;
}

const done = success(undefined);
const isThere = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;
const entriesOf = (folder: string): string[] =>
  existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
export const systemctl = (verb: string, unit: string): Argv => ['systemctl', verb, '--', unit];

export function disabling({ id, isEnabled }: UnitFacts, unitDir: string): Argv[] {
  // Disabling also removes the link to a unit file that lies outside systemd's directories.
  const link = join(unitDir, id);
  const isLinked = existsSync(link) && lstatSync(link).isSymbolicLink();
  const relink = isLinked ? [systemctl('link', realpathSync(link))] : [];
  return isEnabled ? [systemctl('disable', id), ...relink] : [];
}

export class HostChanges {
  readonly #places: HostPlaces;
  readonly #run: RunProgram;
  readonly #cibDir: string;
  #record: InitRecord | undefined;

  constructor(places: HostPlaces, run: RunProgram) {
    this.#places = places;
    this.#run = run;
    this.#cibDir = join(places.stateDir, 'crm');
  }

  get record(): InitRecord | undefined {
    return this.#record;
  }

  existing(): string[] {
    const files = ['ha.cf', 'haresources', 'pairbeat.conf', 'nodeinfo'].map((name) => join(this.#places.haDir, name));
    const hasCib = entriesOf(this.#cibDir).some((path) => path.endsWith('.xml'));
    return [...files.filter(isThere), ...(hasCib ? [this.#cibDir] : [])];
  }

  /** Reads the record of an earlier run. If the administrator has built on an unfinished one, it is never undone. */
  load(daemon: UnitFacts): void {
    const record = readRecord(this.#places.stateDir);
    const hasHaCf = isThere(join(this.#places.haDir, 'ha.cf'));
    const isInUse =
      record?.stage === 'begun' && hasHaCf && (daemon.isEnabled || (daemon.isActive && !record.hasStarted));
    const applies = record?.stage === 'done' ? hasHaCf : record !== undefined && !isInUse && !this.#isEdited(record);
    this.#record = applies ? record : undefined;
  }

  #isEdited({ written, newPaths, purpose }: InitRecord): boolean {
    // Adding the witness sets the watchdog, and commits one version that enables fencing.
    const core = (text: string): string => text.replace(/^watchdog .*$/m, '').trim();
    const cib = join(this.#cibDir, 'cib.xml');
    const epoch = Number(/\sepoch="(\d+)"/.exec(textAt(cib) ?? '')?.[1] ?? 0);
    return (
      epoch > (purpose.witness === '' ? 1 : 2) ||
      this.existing().some((path) => !newPaths.includes(path === this.#cibDir ? cib : path)) ||
      Object.entries(written).some(([path, text]) => core(textAt(path) ?? text) !== core(text))
    );
  }

  #daemonPaths(): string[] {
    return [this.#cibDir, this.#places.stateDir, this.#places.runDir].flatMap(entriesOf);
  }

  #save(record: InitRecord): Result<void> {
    const saved = writeRecord(this.#places.stateDir, record);
    if (saved.ok) this.#record = record;
    return saved;
  }

  async #change(note: Partial<InitRecord>, commands: readonly Argv[]): Promise<Result<void>> {
    if (this.#record === undefined) return failure('init-step-failed', { reason: 'No run has begun' });
    const saved = this.#save({ ...this.#record, ...note });
    return saved.ok ? runEach(this.#run, commands) : saved;
  }

  async begin(run: Parameters<Host['begin']>[0]): Promise<Result<void>> {
    const { haDir, stateDir, runDir } = this.#places;
    const daemon = await readUnit(this.#run, daemonUnit);
    if (!daemon.ok) return daemon;
    return this.#save({
      ...run,
      stage: 'begun',
      wasDaemonEnabled: daemon.value.isEnabled,
      formerPaths: [haDir, stateDir, runDir].filter(isThere).concat(this.#daemonPaths()),
      newPaths: [],
      written: {},
      closeFirewall: [],
      units: [],
      hasStarted: false,
    });
  }

  openFirewall(blocks: readonly FirewallBlock[]): Promise<Result<void>> {
    return this.#change(
      { closeFirewall: blocks.flatMap(({ undo }) => undo) },
      blocks.flatMap(({ open }) => open),
    );
  }

  async writeFiles(files: NewFiles): Promise<Result<void>> {
    const { haDir, unitDir } = this.#places;
    const daemon = await readUnit(this.#run, daemonUnit);
    if (!daemon.ok) return daemon;
    // The plan may have waited long for its confirmation.
    if (this.existing().length > 0)
      return failure('init-configured', { node: 'This host', paths: this.existing().join(', ') });
    const unit = daemon.value.load === 'not-found' ? unitFile('heartbeat') : undefined;
    const file = (folder: string, name: string, text: string | undefined, mode = 0o644) =>
      text === undefined || isThere(join(folder, name)) ? [] : [{ path: join(folder, name), text, mode }];
    const settings = [...file(haDir, 'haresources', files.haresources), ...file(haDir, 'ha.cf', files['ha.cf'])];
    const all = [
      ...file(unitDir, daemonUnit, unit),
      ...file(unitDir, sleepDropIn, unit && sleepDropInText()),
      ...file(haDir, 'authkeys', files.authkeys, 0o600),
      ...file(this.#cibDir, 'cib.xml', files['cib.xml'], 0o600),
      ...settings,
    ];
    const ofWitness = this.#record?.purpose.witness ? [join(haDir, 'pairbeat.conf'), join(haDir, 'witness')] : [];
    const noted = await this.#change(
      {
        newPaths: [...ofWitness.filter((path) => !isThere(path)), ...all.map(({ path }) => path)],
        written: Object.fromEntries(settings.map(({ path, text }) => [path, text])),
        ...(files['cib.xml'] !== undefined && { cib: files['cib.xml'] }),
      },
      // After a power cut, half a pair must not start by itself.
      daemon.value.isEnabled ? [systemctl('disable', daemonUnit)] : [],
    );
    if (!noted.ok) return noted;
    for (const { path, text, mode } of all) {
      makeDirectoryDurably(dirname(path), dirname(path) === this.#cibDir ? 0o700 : 0o755);
      const written = replaceFile(path, text, mode);
      if (!written.ok) return written;
    }
    for (const project of this.#record?.projects ?? []) {
      const written = await writeUnit(this.#run, unitDir, project);
      if (!written.ok) return written;
    }
    return runEach(this.#run, unit === undefined ? [] : [['systemctl', 'daemon-reload']]);
  }

  async releaseUnits(): Promise<Result<void>> {
    const units = await readUnits(this.#run, this.#record?.purpose.units ?? []);
    if (!units.ok) return units;
    const commands = units.value
      .toReversed()
      .flatMap((unit) => [systemctl('stop', unit.id), ...disabling(unit, this.#places.unitDir)]);
    const triggered = await runningTriggered(this.#run, units.value);
    if (!triggered.ok) return triggered;
    commands.push(...triggered.value.map(({ id }) => systemctl('stop', id)));
    // The undo must neither repeat the job of a timer, nor start the instance of a closed connection.
    const lasting = triggered.value.filter(({ id, endsAtOnce }) => !endsAtOnce && !id.includes('@'));
    // A Compose project has run without its unit, and the undo must be as careful with it.
    const running = this.#record?.projects?.filter(({ former }) => former.some(({ isRunning }) => isRunning)) ?? [];
    const own = units.value.map((unit) =>
      running.some(({ name }) => unitNameOf(name) === unit.id) ? { ...unit, isActive: true } : unit,
    );
    let released = await this.#change({ units: [...own, ...lasting] }, commands);
    for (const { id } of own.toReversed())
      if (released.ok) released = await stopEarlierContainers(this.#places.unitDir, id, this.#places.runDir);
    for (const { id } of units.value) await this.#run(systemctl('reset-failed', id));
    return released;
  }

  start(): Promise<Result<void>> {
    // The unacknowledged crashes of a removed pair would keep the new one from becoming ready.
    removeDurably(join(this.#places.runDir, 'daemon.json'));
    return this.#change({ hasStarted: true }, [systemctl('start', daemonUnit)]);
  }

  async keep(stage: 'tested' | 'done'): Promise<Result<void>> {
    if (this.#record?.stage === 'done') return done;
    if (stage === 'done') return this.#change({ stage }, []);
    // A rehearsal that began earlier would slow the drill down.
    const { stateDir } = this.#places;
    const { serial, isOn } = readRehearsal(stateDir, 'setting');
    if (this.#record?.rehearses && !isOn) writeRehearsal(stateDir, 'setting', { serial: serial + 1, isOn: true });
    return this.#change({ stage }, [systemctl('enable', daemonUnit), systemctl('start', daemonUnit)]);
  }

  async stop(): Promise<Result<void>> {
    if (this.#record?.hasStarted !== true || this.#record.stage === 'done') return done;
    const daemon = await readUnit(this.#run, daemonUnit);
    // An interrupted undo may have removed the unit already.
    if (daemon.ok && daemon.value.load === 'not-found') return done;
    const disable = this.#record.stage === 'tested' ? [systemctl('disable', daemonUnit)] : [];
    const stopped = await runEach(this.#run, [...disable, systemctl('stop', daemonUnit)]);
    await this.#run(systemctl('reset-failed', daemonUnit));
    // A full disk must not prevent the undo, so the result is ignored.
    this.#save({ ...this.#record, stage: 'begun' });
    if (!stopped.ok) return stopped;
    // A daemon that has failed may leave a unit running, which the undo would then start on the peer too.
    const units = await readUnits(this.#run, this.#record.purpose.units);
    if (!units.ok) return units;
    const stops = units.value.filter(({ isActive }) => isActive).map(({ id }) => systemctl('stop', id));
    return runEach(this.#run, stops.toReversed());
  }

  /** It can be repeated. The record is removed last, and only if the host boots as it did before. */
  async restore(): ReturnType<Host['restore']> {
    const record = this.#record;
    if (record === undefined || record.stage === 'done') return done;
    const { haDir, stateDir, runDir, unitDir } = this.#places;
    const isNew = (path: string): boolean => !record.formerPaths.includes(path) && path !== recordPath(stateDir);
    const ofDaemon = record.hasStarted ? this.#daemonPaths().filter(isNew) : [];
    const removed = [...record.newPaths.toReversed(), ...ofDaemon];
    const kept = setAside(
      removed.filter((path) => dirname(path) !== runDir),
      record,
      this.#places,
    );
    if (kept !== undefined) await logLine(this.#run, { code: 'init-files-kept', fields: { folder: kept } });
    for (const path of removed) removeDurably(path, { recursive: true });
    const guardRemovals = guardChanges(unitDir, new Map());
    for (const remove of guardRemovals) remove();
    const needsReload = guardRemovals.length > 0 || record.newPaths.includes(join(unitDir, daemonUnit));
    const commands: Argv[] = [
      ...(needsReload ? [['systemctl', 'daemon-reload'] as const] : []),
      ...(record.wasDaemonEnabled && record.newPaths.length > 0 ? [systemctl('enable', daemonUnit)] : []),
      ...record.units.filter(({ isEnabled }) => isEnabled).map(({ id }) => systemctl('enable', id)),
    ];
    const enabled = await runEach(this.#run, commands);
    // A unit that no longer starts, or a firewall that has been stopped since, must not block every later run.
    const results = [enabled];
    for (const project of record.projects ?? []) {
      const undone = await undoUnit(this.#run, unitDir, project);
      if (!undone.ok) return undone;
    }
    const written = record.projects?.map(({ name }) => unitNameOf(name)) ?? [];
    for (const { id, isActive } of record.units.filter((unit) => !written.includes(unit.id))) {
      await this.#run(systemctl('reset-failed', id));
      results.push(await runEach(this.#run, [systemctl(isActive ? 'start' : 'stop', id)]));
    }
    for (const argv of record.closeFirewall) results.push(await runEach(this.#run, [argv]));
    if (!enabled.ok) return enabled;
    removeDurably(recordPath(stateDir));
    this.#record = undefined;
    for (const folder of [this.#cibDir, haDir, stateDir, runDir])
      if (isNew(folder) && existsSync(folder) && entriesOf(folder).length === 0) removeEmptyDirectoryDurably(folder);
    return results.find((result) => !result.ok) ?? success(kept);
  }
}
