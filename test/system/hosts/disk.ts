/** The disk of a test host: ext4 on a loop device in memory, as the upper layer over the image. */
import { execFileSync, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { libc } from '../../../src/io/system/libc.ts';
import { must, script } from './commands.ts';

const size: string = '8g';
/** EXT4_IOC_SHUTDOWN, and its flag to write neither data nor the journal. */
const shutdownRequest: number = 0x8004587d;
const withoutFlush: Uint8Array = new Uint8Array(Uint32Array.of(2).buffer);

export class Disk {
  /** The folder that becomes the host's root. */
  readonly root: string;
  readonly #file: string;
  readonly #mountPoint: string;
  readonly #image: readonly string[];
  #state: 'working' | 'hung' | 'failed' = 'working';
  #isFull: boolean = false;

  private constructor(folder: string, owner: string, image: readonly string[]) {
    this.root = join(folder, 'root');
    this.#file = join(folder, owner);
    this.#mountPoint = join(folder, 'disk');
    this.#image = image;
  }

  /** `owner` names the file of the loop device, by which remove-cgroups.sh finds a disk that a killed run has left hung. */
  static async create(folder: string, owner: string, image: readonly string[]): Promise<Disk> {
    const disk = new Disk(folder, owner, image);
    fs.mkdirSync(folder);
    await must(['mount', '-t', 'tmpfs', '-o', `size=${size}`, 'disk', folder]);
    await must(['mkfs.ext4', '-q', '-m', '0', '-E', 'lazy_itable_init,lazy_journal_init', disk.#file, size]);
    disk.#mount();
    // A process that waits for a hung disk cannot be killed, so the lab would never end.
    process.on('exit', () => disk.unhang());
    return disk;
  }

  /** Syncs every write, including those of the product. */
  async sync(): Promise<void> {
    await must(['sync', '--file-system', this.#mountPoint]);
  }

  /** Syncs the files that a test has made with commands. Pairbeat's state directory and the logs stay unsynced. */
  async syncSetUp(): Promise<void> {
    const upper = join(this.#mountPoint, 'upper');
    const omitted = ['var/lib/heartbeat', 'var/log'].flatMap((path) => ['-path', join(upper, path), '-prune', '-o']);
    const found = await must(['find', upper, '-ignore_readdir_race', ...omitted, '-type', 'f,d', '-print0']);
    for (const path of found.split('\0')) syncPath(path);
  }

  /** Slows the disk's writes. Returns the function that ends this, or undefined on a machine without cgroup v1's blkio. */
  async throttle(bytesPerSecond: number): Promise<(() => void) | undefined> {
    const rules = '/sys/fs/cgroup/blkio/blkio.throttle.write_bps_device';
    if (!fs.existsSync(rules)) return undefined;
    const device = (await must(['findmnt', '-no', 'MAJ:MIN', '--mountpoint', this.#mountPoint])).trim();
    const end = (): void => fs.writeFileSync(rules, `${device} 0`);
    // The rule would also apply to the next user of the loop device.
    process.on('exit', end);
    fs.writeFileSync(rules, `${device} ${bytesPerSecond}`);
    return end;
  }

  /** Makes every write wait, until `unhang` or a power cut. The test itself must not write to the disk meanwhile. */
  async hang(): Promise<void> {
    if (this.#state !== 'working') return;
    this.#state = 'hung';
    // A power cut must not come between the state and the freeze.
    execFileSync('fsfreeze', ['--freeze', this.#mountPoint]);
  }

  unhang(): void {
    if (this.#state !== 'hung') return;
    spawnSync('fsfreeze', ['--unfreeze', this.#mountPoint]);
    this.#state = 'working';
  }

  /** Drops the unsynced writes, and answers with I/O errors until `recover`. */
  fail(): void {
    if (this.#state === 'failed') return;
    const fd = fs.openSync(this.#mountPoint, 'r');
    const result = libc()?.ioctl(fd, shutdownRequest, withoutFlush);
    fs.closeSync(fd);
    if (result !== 0) throw new Error(`The file system in ${this.#mountPoint} could not be shut down.`);
    this.unhang();
    this.#state = 'failed';
  }

  /** Mounts a failed disk again, which replays its journal. The host must be down. */
  recover(): void {
    if (this.#state !== 'failed') return;
    this.#mount();
    this.#state = 'working';
    if (this.#isFull) this.fill();
  }

  /** Keeps a copy of the synced contents. The host must be down. */
  saveSnapshot(name: string): Promise<void> {
    return this.#copy(this.#file, `${this.#file}.${name}`);
  }

  /** The host must be down. */
  restoreSnapshot(name: string): Promise<void> {
    return this.#copy(`${this.#file}.${name}`, this.#file);
  }

  /** Leaves no free block, also after a power cut. /run, /tmp and /mnt/shared are not on the disk. */
  fill(): void {
    const ballast = join(this.#mountPoint, 'ballast');
    this.#isFull = true;
    // Both commands fail when the disk is full. The first one uses no memory, but may leave a few blocks.
    spawnSync('fallocate', ['--length', size, ballast]);
    spawnSync('dd', ['if=/dev/zero', `of=${ballast}`, 'bs=4k', 'oflag=append', 'conv=notrunc']);
  }

  free(): void {
    this.#isFull = false;
    // The next mount removes the ballast.
    if (this.#state === 'failed') return;
    fs.rmSync(join(this.#mountPoint, 'ballast'), { force: true });
    syncPath(this.#mountPoint);
  }

  async #copy(from: string, to: string): Promise<void> {
    this.fail();
    // The old loop device keeps the removed file, and so cannot write into the copy.
    await must(['cp', '--sparse=always', '--remove-destination', from, to]);
    this.recover();
  }

  /** This blocks, so that no timer of a test finds the host without its files. */
  #mount(): void {
    execFileSync(script('mount-disk.sh'), [this.#file, this.#mountPoint, this.#image.join(':'), this.root]);
  }
}

/** Syncs one file or folder, if it exists. The contents of other files stay unsynced. */
export function syncPath(path: string): void {
  let fd: number | undefined;
  try {
    fd = fs.openSync(path, 'r');
    fs.fsyncSync(fd);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  } finally {
    if (fd !== undefined) fs.closeSync(fd);
  }
}
