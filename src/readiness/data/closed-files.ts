/** Observes through fanotify(7) which data files the units write and close between two runs of the checks. */
import { closeSync, fstatSync, readlinkSync } from 'node:fs';
import { dirname } from 'node:path';
import { orElse, textAt } from '../../io/health/kernel-files.ts';
import { Fanotify, type FileEvent, fileActions } from '../fanotify.ts';
import { entryAt, isData, withFolder } from './data-files.ts';
import { EndedWriters, type ObservedUnit } from './ended-writers.ts';

export interface ClosedFile {
  readonly path: string;
  /** It is undefined if the process had ended before its control group was read, and nothing else points to a unit. */
  readonly unit: string | undefined;
  readonly uid: number;
}

interface Pending {
  readonly descriptor: number;
  readonly unit: string | undefined;
  readonly dueTick: number;
}

const tickMs = 500;
/** Further events are dropped, because each holds its file's disk space, and costs CPU time. */
const eventsPerTick = 512;
/** By then, a file has its final name, and a temporary one is deleted. */
const settleTicks = 4;
const foldersMax = 128;
const ignoredMax = 4096;

const folderKey = (unit: string | undefined, path: string): string => `${unit} ${withFolder(path).folder}`;

export class ClosedFiles {
  /** Both have one file for each unit and folder. */
  readonly #pending = new Map<string, Pending>();
  readonly #settled = new Map<string, ClosedFile & { readonly inode: number }>();
  readonly #ended = new EndedWriters();
  #units: readonly ObservedUnit[] = [];
  #mountPoints: readonly string[] = [];
  #group: Fanotify | undefined;
  /** It reports the first write to each file. A busy database must not fill the queue of the closed files. */
  #writes: Fanotify | undefined;
  #ignored = 0;
  #timer: NodeJS.Timeout | undefined;
  #ticks = 0;
  readonly #announced = new Set<string>();
  readonly #onNewFolder: (file: string) => void;

  /** A failover would lose the new data until the next run of the checks, so `onNewFolder` asks for one. */
  constructor(onNewFolder: (file: string) => void = () => {}) {
    this.#onNewFolder = onNewFolder;
  }

  /** A file of these mounts stays open for some seconds, so none may be one that anybody unmounts. */
  observe(units: readonly ObservedUnit[], mountPoints: readonly string[]): void {
    this.#units = units;
    if (`${mountPoints}` === `${this.#mountPoints}`) return;
    this.#mountPoints = mountPoints;
    this.#group = this.#subscribe(this.#group, fileActions.closeWrite);
    this.#writes = this.#subscribe(this.#writes, fileActions.modify);
    for (const { descriptor } of this.#pending.values()) closeSync(descriptor);
    this.#pending.clear();
    clearInterval(this.#timer);
    if (this.#group !== undefined) this.#timer = setInterval(() => this.#tick(), tickMs).unref();
  }

  /** Returns how long a file that may be the first data of its folder needs to settle. A planned move waits for that. */
  settlingMs(): number {
    this.#group?.read((event) => this.#hold(event));
    const isNew = ({ descriptor, unit }: Pending): boolean => {
      const path = orElse('', () => readlinkSync(`/proc/self/fd/${descriptor}`));
      return entryAt(path) !== undefined && isData(path) && !this.#announced.has(folderKey(unit, path));
    };
    return [...this.#pending.values()].some(isNew) ? settleTicks * tickMs + 100 : 0;
  }

  /** Returns the files since the last call that still exist. */
  take(): ClosedFile[] {
    const files = [...this.#settled.values()].filter(({ path, inode }) => entryAt(path)?.ino === inode);
    this.#settled.clear();
    return files;
  }

  /** It also empties the queue. Without fanotify, as in a container, nothing is observed. */
  #subscribe(former: Fanotify | undefined, actions: number): Fanotify | undefined {
    former?.close();
    const group =
      this.#mountPoints.length === 0 ? undefined : orElse(undefined, () => new Fanotify(eventsPerTick, 'limited'));
    for (const path of this.#mountPoints) orElse(undefined, () => group?.watchFileSystem(path, actions));
    return group;
  }

  #tick(): void {
    this.#ticks += 1;
    this.#ended.sample(this.#units);
    if (this.#group?.read((event) => this.#hold(event)) === eventsPerTick)
      this.#group = this.#subscribe(this.#group, fileActions.closeWrite);
    this.#ignored += this.#writes?.read((event) => this.#noteWrite(event)) ?? 0;
    if (this.#ignored > ignoredMax) {
      this.#writes = this.#subscribe(this.#writes, fileActions.modify);
      this.#ignored = 0;
    }
    for (const [key, { descriptor, unit, dueTick }] of this.#pending) {
      if (dueTick > this.#ticks) break;
      orElse(undefined, () => this.#settle(key, descriptor, unit));
      closeSync(descriptor);
      this.#pending.delete(key);
    }
  }

  /** The check itself finds a file that stays open, so this only asks for a check. */
  #noteWrite(event: FileEvent): false {
    this.#writes?.ignore(event);
    const path = readlinkSync(`/proc/self/fd/${event.descriptor}`);
    const { unit } = this.#writerOf(event.pid);
    if (unit !== undefined && entryAt(path)?.isFile() && isData(path)) this.#announce(`open ${unit}`, path);
    return false;
  }

  #writerOf(pid: number): { readonly unit: string | undefined; readonly hasEnded: boolean } {
    const groups = /^0::(.*)/m.exec(textAt(`/proc/${pid}/cgroup`))?.[1]?.split(/\/| \(deleted\)/);
    return { unit: this.#units.find(({ name }) => groups?.includes(name))?.name, hasEnded: groups === undefined };
  }

  /** Returns whether it keeps the descriptor. */
  #hold({ descriptor, pid }: FileEvent): boolean {
    const status = fstatSync(descriptor);
    if (pid === 0 || !status.isFile() || status.nlink === 0 || this.#pending.size >= foldersMax) return false;
    const path = readlinkSync(`/proc/self/fd/${descriptor}`);
    // A mailbox gets its files from a folder named tmp, so the name is judged later.
    if (!isData(`${dirname(dirname(path))}/file`) && !isData(path)) return false;
    const { unit, hasEnded } = this.#writerOf(pid);
    const key = `${unit} ${dirname(path)}`;
    if ((!hasEnded && unit === undefined) || this.#pending.has(key)) return false;
    this.#pending.set(key, {
      descriptor,
      unit: unit ?? this.#ended.unitOf(status.uid),
      dueTick: this.#ticks + settleTicks,
    });
    return true;
  }

  #settle(key: string, descriptor: number, unit: string | undefined): void {
    const { nlink, ino, uid, mtimeMs, ctimeMs } = fstatSync(descriptor);
    const path = readlinkSync(`/proc/self/fd/${descriptor}`);
    // tar, rsync and the package managers give a file an earlier time.
    const isInstalled = unit === undefined && ctimeMs - mtimeMs > settleTicks * tickMs;
    if (nlink === 0 || isInstalled || !isData(path) || this.#settled.size >= foldersMax) return;
    this.#settled.set(key, { path, unit, uid, inode: ino });
    this.#announce(unit, path);
  }

  #announce(writer: string | undefined, path: string): void {
    const folder = folderKey(writer, path);
    if (this.#announced.has(folder) || this.#announced.size >= 2 * foldersMax) return;
    this.#announced.add(folder);
    this.#onNewFolder(path);
  }
}
