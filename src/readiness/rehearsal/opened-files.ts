/** Observes which files the units in a sandbox open and write, through fanotify(7). */
import { fstatSync, readFileSync, readlinkSync, readSync } from 'node:fs';
import { readStart } from '../../io/files/file-start.ts';
import { parseMounts } from '../../io/health/volumes.ts';
import { Fanotify, type FileEvent, fileActions } from '../fanotify.ts';
import { isLog } from '../units/provided-paths.ts';

const pathsMax = 20_000;
const logsMax = 32;
const tailBytes = 16 << 10;

export class OpenedFiles {
  /** By path, the first unit that has opened it. */
  readonly opened: Map<string, string> = new Map();
  readonly written: Set<string> = new Set();
  /** These were opened by a process that ended before its unit could be read. */
  readonly uncertain: Set<string> = new Set();
  /** The kernel's descriptors are kept, because the service could replace the path of its log by a link. */
  readonly #logs = new Map<string, { readonly unit: string; readonly descriptor: number }>();
  readonly #units = new Map<number, `${string}.service`>();
  readonly #events = new Fanotify(128, 'unlimited');

  /** Throws if the kernel lacks fanotify. */
  constructor() {
    const { open, modify, closeWrite } = fileActions;
    for (const { type, path } of parseMounts(readFileSync('/proc/self/mountinfo', 'utf8')))
      if (type === 'overlay') this.#events.watchFileSystem(path, open | modify | closeWrite);
  }

  /** Takes the events that have arrived. */
  update(): void {
    for (let reads = 0; reads < 100; reads += 1) if (this.#events.read((event) => this.#note(event)) === 0) break;
  }

  /** Returns the last lines of the logs that the unit has written. */
  logLinesOf(unit: string): string[] {
    return [...this.#logs.values()].flatMap((log) => {
      if (log.unit !== unit && log.unit !== 'ended') return [];
      const tail = Buffer.alloc(tailBytes);
      const position = Math.max(0, fstatSync(log.descriptor).size - tailBytes);
      return tail.toString('utf8', 0, readSync(log.descriptor, tail, 0, tailBytes, position)).split('\n');
    });
  }

  /** Returns whether it keeps the descriptor. */
  #note({ descriptor, pid, actions }: FileEvent): boolean {
    const isWrite = actions !== fileActions.open;
    const unit = this.#unitOf(pid);
    if (unit === 'other' || !fstatSync(descriptor).isFile()) return false;
    const path = readlinkSync(`/proc/self/fd/${descriptor}`);
    if (path.endsWith(' (deleted)') || this.opened.size + this.uncertain.size >= pathsMax) return false;
    if (unit === 'ended') this.uncertain.add(path);
    else if (!this.opened.has(path)) this.opened.set(path, unit);
    if (isWrite) this.written.add(path);
    const isKept = isWrite && isLog(path) && !this.#logs.has(path) && this.#logs.size < logsMax;
    if (isKept) this.#logs.set(path, { unit, descriptor });
    return isKept;
  }

  #unitOf(pid: number): `${string}.service` | 'other' | 'ended' {
    const known = this.#units.get(pid);
    if (known !== undefined) return known;
    const group = /^0::(.*)/m.exec(readStart(`/proc/${pid}/cgroup`, 4096))?.[1];
    if (group === undefined) return 'ended';
    const name = /([^/]+)\.service/.exec(group)?.[1];
    if (name === undefined || /^(systemd-|dbus)/.test(name)) return 'other';
    this.#units.set(pid, `${name}.service`);
    return `${name}.service`;
  }
}
