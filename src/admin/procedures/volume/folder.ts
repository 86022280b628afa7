/** Examines the folder that becomes a volume, and exchanges it for an empty mount point. */
import { existsSync, lstatSync, opendirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { isWithin } from '../../../core/kept-files/entries.ts';
import { restrictionsIn } from '../../../core/volume/settings.ts';
import { makeDirectoryDurably, removeEmptyDirectoryDurably, renameDurably } from '../../../durable/files.ts';
import { syncFileSystemOf } from '../../../durable/programs.ts';
import { namesIn, orElse, textAt } from '../../../io/health/kernel-files.ts';
import { mountOf, parseMounts } from '../../../io/health/volumes.ts';
import { isSandboxed } from '../../../io/process/sandboxed.ts';
import { untrustedInput } from '../../../readiness/trusted-run.ts';
import { runEach, runProgram } from '../init/systemd.ts';

export interface Content {
  readonly bytes: number;
  readonly files: number;
  readonly uids: readonly number[];
  readonly gids: readonly number[];
  /** A folder with another device number. A Btrfs subvolume has one, but no entry in the mount table. */
  readonly nested?: string;
}

const ancestorsOf = (path: string): string[] => (path === '/' ? [] : [dirname(path), ...ancestorsOf(dirname(path))]);

/** Returns why root cannot safely mount a file system there. */
function obstacleAt(directory: string): string | undefined {
  const parents = ancestorsOf(directory).filter(existsSync);
  const isListed = existsSync(`${dirname(directory)}/.`) && lstatSync(directory, { throwIfNoEntry: false });
  const existing = isListed ? directory : parents[0]!;
  if (!existsSync(existing) || !lstatSync(realpathSync(existing)).isDirectory()) return `${existing} is not a folder`;
  if (realpathSync(existing) !== existing) return `${existing} leads through a link to ${realpathSync(existing)}`;
  const foreign = untrustedInput({ paths: [dirname(directory)] })?.path;
  if (foreign !== undefined) return `a user other than root can change ${foreign}, and could redirect the mount`;
  const mount = parseMounts(readFileSync('/proc/self/mountinfo', 'utf8')).find(({ path }) => isWithin(directory, path));
  return mount && `${mount.source} is mounted at ${mount.path}`;
}

export function checkFolder(node: string, directory: string): Result<void> {
  const reason = obstacleAt(directory);
  return reason === undefined ? success(undefined) : failure('volume-folder-unsuitable', { node, directory, reason });
}

/** Returns the restrictions of the file system that holds the folder, such as `nosuid,nodev`. */
export const restrictionsAt = (directory: string): string =>
  restrictionsIn(mountOf(parseMounts(textAt('/proc/self/mountinfo')), directory)?.options ?? []).join();

/** A running service may delete files during the walk. */
export function measureFolder(directory: string): Content {
  const [uids, gids, linked] = [new Set<number>(), new Set<number>(), new Set<number>()];
  let [bytes, files] = [0, 0];
  const { dev } = lstatSync(directory);
  const pending = [Buffer.from(directory)];
  for (let path = pending.pop(); path !== undefined; path = pending.pop()) {
    const entry = lstatSync(path, { throwIfNoEntry: false });
    if (entry?.isDirectory() && entry.dev !== dev) return { bytes, files, uids: [], gids: [], nested: String(path) };
    if (entry === undefined || linked.has(entry.ino)) continue;
    if (entry.nlink > 1 && !entry.isDirectory()) linked.add(entry.ino);
    [bytes, files] = [bytes + 512 * entry.blocks, files + 1];
    uids.add(entry.uid);
    gids.add(entry.gid);
    if (!entry.isDirectory() || !existsSync(path)) continue;
    // Latin-1 keeps the bytes of a name that is not UTF-8.
    const folder = opendirSync(path, { encoding: 'latin1' });
    for (let child = folder.readSync(); child !== null; child = folder.readSync())
      pending.push(Buffer.concat([path, Buffer.from(`/${child.name}`, 'latin1')]));
    folder.closeSync();
  }
  return { bytes, files, uids: [...uids], gids: [...gids] };
}

/** Returns the mounts of a process that show a part of the folder at another path, as those of a container do. */
function bindMountsOf(directory: string): (mountinfo: string) => string[] {
  const own = readFileSync('/proc/self/mountinfo', 'utf8');
  const home = mountOf(parseMounts(own), directory);
  const fieldsIn = (text: string): string[][] => text.split('\n').map((line) => line.split(' ').slice(2, 5));
  const [, root = '/'] = fieldsIn(own).findLast(([, , path]) => path === home?.path) ?? [];
  const inner = join(root, relative(home?.path ?? '/', directory));
  return (mountinfo) =>
    fieldsIn(mountinfo).flatMap(([device, from = '', at = '']) =>
      device === home?.device && isWithin(inner, from) ? at : [],
    );
}

/** The kernel opens other processes' files for an observer, such as our check of the data or a virus scanner, which only reads. */
function filesOpenIn(pid: string): string[] {
  const links = namesIn(`/proc/${pid}/fd`).map((fd) => `/proc/${pid}/fd/${fd}`);
  const paths = links.map((link) => orElse('', () => readlinkSync(link)));
  const isWritable = (link: string): boolean => orElse(false, () => (lstatSync(link).mode & 0o200) !== 0);
  return paths.includes('anon_inode:[fanotify]') ? paths.filter((_, at) => isWritable(links[at]!)) : paths;
}

/** Returns the processes that have a file of the folder open or mounted. Their later writes would reach only the original. */
export function processesUsing(directory: string): string[] {
  const bindMountsIn = bindMountsOf(directory);
  return namesIn('/proc').flatMap((pid) => {
    if (!/^\d+$/.test(pid)) return [];
    const [mount] = bindMountsIn(textAt(`/proc/${pid}/mountinfo`));
    const hasFile = [...filesOpenIn(pid), ...textAt(`/proc/${pid}/maps`).split(/\s/)].some((path) =>
      path.startsWith(`${directory}/`),
    );
    if ((!hasFile && mount === undefined) || isSandboxed(pid)) return [];
    return `${textAt(`/proc/${pid}/comm`).trim()} (pid ${pid}${hasFile ? '' : `, by its mount at ${mount}`})`;
  });
}

/**
 * Only root can enter `kept`, because a web server may publish the folder's parent. The immutable attribute keeps even root
 * from writing into the mount point.
 */
export async function setAside(directory: string, kept: string): Promise<Result<unknown>> {
  const original = join(kept, basename(directory));
  if (!existsSync(original)) {
    makeDirectoryDurably(directory, 0o755);
    makeDirectoryDurably(kept, 0o700);
    renameDurably(directory, original);
  }
  makeDirectoryDurably(directory, 0o755);
  return runEach(runProgram, [['chattr', '+i', directory], syncFileSystemOf(directory)]);
}

export async function putBack(directory: string, kept: string): Promise<Result<unknown>> {
  const original = join(kept, basename(directory));
  if (existsSync(original)) {
    if (existsSync(directory)) {
      await runProgram(['chattr', '-i', directory]);
      removeEmptyDirectoryDurably(directory);
    }
    renameDurably(original, directory);
  }
  if (existsSync(kept)) removeEmptyDirectoryDurably(kept);
  return success(undefined);
}
