/**
 * Finds out whether this machine's `sbd` daemon would reset it, and which disks its SBD devices write to. The daemon of
 * Pairbeat asks every second while the pair has such a device.
 *
 * The answer comes from the running processes, and not from a settings file. The main process of `sbd` holds the
 * watchdog open, and has a child for each disk whose title names the disk, the slot and the disk's UUID. The `sbd`
 * command is run only for what is not known yet: the header of a disk, and the name on a slot.
 */

import { readdir, readFile, readlink } from 'node:fs/promises';
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';
import { parseSbdHeader, type SbdHeader, sbdDisksOf, usesSbd } from '../../core/config/fencing/sbd.ts';
import { isTwoStage, unlistedDriver, type WatchdogDriver } from '../../core/config/runtime/watchdog-driver.ts';
import type { SbdDaemon, SbdObservation } from '../../core/node/fencing/sbd-state.ts';
import { createFenceRun, type FenceEnvironment } from './fence-run.ts';

/** Runs `sbd -d DISK COMMAND`, and returns its output, or '' if it fails. */
export type SbdCommand = (disk: string, command: 'dump' | 'list') => Promise<string>;

const commandTimeoutMs = 10_000;
/** A disk that could not be read is asked again after this time. */
const retryMs = 10_000;

export function sbdCommand(environment: FenceEnvironment): SbdCommand {
  return async (disk, command) => {
    const run = createFenceRun(environment, commandTimeoutMs);
    const end = await run.call({ file: '/usr/sbin/sbd', args: ['-d', disk, command] });
    return end.kind === 'exited' && end.exitCode === 0 ? end.output : '';
  };
}

export interface SbdObserverParts {
  readonly node: string;
  readonly command: SbdCommand;
  /** Returns the disks of the daemon's settings, for a device whose parameters name none. */
  readonly defaultDisks: () => readonly string[];
  readonly listedDriver: (device: string) => WatchdogDriver | undefined;
  readonly isReliable: (driver: WatchdogDriver) => boolean;
  readonly nowMs: () => number;
  readonly procDir?: string;
}

interface Watcher {
  readonly disk: string;
  readonly slot: string;
  readonly uuid: string;
}

export class SbdObserver {
  readonly #parts: SbdObserverParts;
  readonly #procDir: string;
  /** The daemon's main process, or 0. */
  #pid = 0;
  /** The disks on which that process has read this node's slot. A disk stays listed while it fails. */
  readonly #watched = new Set<string>();
  readonly #headers = new Map<string, SbdHeader>();
  /** When each command was last run, by disk and command. */
  readonly #askedMs = new Map<string, number>();

  constructor(parts: SbdObserverParts) {
    this.#parts = parts;
    this.#procDir = parts.procDir ?? '/proc';
  }

  /** Returns the state of the daemon, and the headers that are known. It waits for no disk. */
  async observe(devices: readonly FenceDevice[]): Promise<SbdObservation> {
    const daemon = await this.#daemon();
    const headers: Record<string, SbdHeader[]> = {};
    for (const device of devices.filter(({ type }) => usesSbd(type))) {
      const named = sbdDisksOf(device);
      const disks = named.length > 0 ? named : this.#parts.defaultDisks();
      const known = disks.flatMap((disk) => this.#headerOf(disk) ?? []);
      if (known.length > 0 && known.length === disks.length) headers[device.name] = known;
    }
    return { daemon, headers };
  }

  #headerOf(disk: string): SbdHeader | undefined {
    if (!this.#headers.has(disk))
      this.#ask(disk, 'dump', (output) => {
        const header = parseSbdHeader(output);
        if (header !== undefined) this.#headers.set(disk, header);
      });
    return this.#headers.get(disk);
  }

  /** Runs the command in the background, unless it was run a short while ago. */
  #ask(disk: string, command: 'dump' | 'list', answered: (output: string) => void): void {
    const key = `${command} ${disk}`;
    const nowMs = this.#parts.nowMs();
    if (nowMs < (this.#askedMs.get(key) ?? -retryMs) + retryMs) return;
    this.#askedMs.set(key, nowMs);
    const pid = this.#pid;
    void this.#parts.command(disk, command).then((output) => {
      if (pid === this.#pid) answered(output);
    });
  }

  async #daemon(): Promise<SbdDaemon> {
    if (this.#pid === 0 || !(await this.#isMainProcess(this.#pid))) this.#follow(await this.#findMainProcess());
    const pid = this.#pid;
    if (pid === 0) return { kind: 'not-running' };
    for (const watcher of await this.#watchers(pid)) this.#checkSlot(watcher);
    const device = await this.#heldWatchdog(pid);
    if (device === undefined) return { kind: 'no-watchdog' };
    const driver = this.#parts.listedDriver(device) ?? unlistedDriver;
    if (!this.#parts.isReliable(driver)) return { kind: 'weak-watchdog' };
    if (this.#watched.size === 0) return { kind: 'no-slot' };
    return { kind: 'watching', pid, disks: [...this.#watched].sort(), ...(isTwoStage(driver) && { isTwoStage: true }) };
  }

  /** Forgets everything when the daemon changes, because its disks may have been initialised again. */
  #follow(pid: number): void {
    if (pid === this.#pid) return;
    this.#pid = pid;
    this.#watched.clear();
    this.#headers.clear();
    this.#askedMs.clear();
  }

  /** A message to a node's name goes to the slot with that name, which need not be the one that the daemon reads. */
  #checkSlot({ disk, slot, uuid }: Watcher): void {
    if (this.#watched.has(uuid)) return;
    this.#ask(disk, 'list', (output) => {
      const rows = output.split('\n').map((row) => row.trim().split(/\s+/));
      if (rows.some(([number, name]) => number === slot && name?.toLowerCase() === this.#parts.node))
        this.#watched.add(uuid);
    });
  }

  async #findMainProcess(): Promise<number> {
    const names = await readdir(this.#procDir).catch(() => []);
    for (const name of names) if (/^\d+$/.test(name) && (await this.#isMainProcess(Number(name)))) return Number(name);
    return 0;
  }

  /** Any user can give a process this title, so it must also belong to root, or to the user of this process. */
  async #isMainProcess(pid: number): Promise<boolean> {
    // The name is read first, because reading the title of a process that hangs can block.
    if ((await this.#read(pid, 'comm')).trim() !== 'sbd') return false;
    if (!(await this.#read(pid, 'cmdline')).startsWith('sbd: inquisitor')) return false;
    const userId = /^Uid:\s+(\d+)/m.exec(await this.#read(pid, 'status'))?.[1];
    return userId === '0' || userId === String(process.getuid?.());
  }

  async #watchers(pid: number): Promise<Watcher[]> {
    const children = (await this.#read(pid, `task/${pid}/children`)).match(/\d+/g) ?? [];
    const titles = await Promise.all(children.map((child) => this.#read(Number(child), 'cmdline')));
    return titles.flatMap((title) => {
      const match = /^sbd: watcher: (\S+) - slot: (\d+) - uuid: ([0-9a-f-]{36})/.exec(title);
      return match === null ? [] : [{ disk: match[1]!, slot: match[2]!, uuid: match[3]! }];
    });
  }

  async #heldWatchdog(pid: number): Promise<string | undefined> {
    const directory = `${this.#procDir}/${pid}/fd`;
    const names = await readdir(directory).catch(() => []);
    const files = await Promise.all(names.map((name) => readlink(`${directory}/${name}`).catch(() => '')));
    return files.find((file) => /^\/dev\/watchdog\d*$/.test(file));
  }

  #read(pid: number, file: string): Promise<string> {
    return readFile(`${this.#procDir}/${pid}/${file}`, 'latin1').catch(() => '');
  }
}
