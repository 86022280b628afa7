/** Copies of unarchived WAL in the work directory, where no restartpoint, rewind or full copy removes them. */
import { statfsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { withRightsOf } from '../../../io/process/spawn-as-user.ts';
import { ServerError } from '../outcome.ts';
import { runUtility, syncFiles } from '../programs.ts';
import type { ServerOptions } from '../types.ts';
import { ensureDirectory, exists, listDirectory, removeFile } from '../user-files.ts';
import { isWalFile, walPath } from './status-files.ts';

/** `queued` has the files of the queue. `interrupted` has the file on which this node's archiver worked when it ended. */
type Folder = 'queued' | 'interrupted';

/** The server itself matters more than the copies, so they leave it this much space. */
export function hasRoom({ installation, maxRetainedWalMb }: ServerOptions, directory: string): boolean {
  const { bavail, blocks, bsize } = withRightsOf(installation.user, () => statfsSync(directory));
  return bavail >= Math.min(blocks / 5, (2 * maxRetainedWalMb * 2 ** 20) / bsize);
}

export function requireRoom(options: ServerOptions): void {
  const { workDirectory } = options.installation;
  if (!hasRoom(options, workDirectory))
    throw new ServerError('no-space', `The file system of ${workDirectory} is nearly full.`);
}

export class Copies {
  readonly #options: ServerOptions;
  readonly #signal: AbortSignal;
  readonly directory: string;

  constructor(options: ServerOptions, folder: Folder, signal: AbortSignal) {
    this.#options = options;
    this.#signal = signal;
    this.directory = join(options.installation.workDirectory, 'unarchived-wal', folder);
  }

  names(): Set<string> {
    return new Set(listDirectory(this.#options.installation.user, this.directory).filter(isWalFile));
  }

  /** Copies the file from pg_wal, unless `produce` writes it to the given path. */
  async add(name: string, produce?: (path: string) => Promise<void>): Promise<void> {
    const { installation } = this.#options;
    ensureDirectory(installation.user, this.directory);
    await this.#install(
      join(this.directory, name),
      produce ?? ((path) => this.#copy(walPath(installation, name), path)),
    );
  }

  async copyToWal(name: string): Promise<void> {
    await this.#install(walPath(this.#options.installation, name), (path) =>
      this.#copy(join(this.directory, name), path),
    );
  }

  async keepOnly(names: readonly string[]): Promise<void> {
    const kept = new Set(names);
    const paths = [...this.names()].filter((name) => !kept.has(name)).map((name) => join(this.directory, name));
    while (paths.length > 0)
      await runUtility(this.#options.installation, 'rm', ['-f', '--', ...paths.splice(0, 1000)], this.#signal);
  }

  async #copy(source: string, target: string): Promise<void> {
    const { installation } = this.#options;
    await runUtility(installation, 'cp', ['--', source, target], this.#signal);
    // The server renames a segment before it overwrites it.
    if (!exists(installation.user, source)) throw new ServerError('system-error', `${source} was removed meanwhile.`);
  }

  async #install(target: string, produce: (path: string) => Promise<void>): Promise<void> {
    const { installation } = this.#options;
    const temporary = join(dirname(target), 'pairbeat_incomplete');
    try {
      await produce(temporary);
      await syncFiles(installation, [temporary], this.#signal);
      await runUtility(installation, 'mv', ['-T', '--', temporary, target], this.#signal);
      await syncFiles(installation, [dirname(target)], this.#signal);
    } finally {
      removeFile(installation.user, temporary);
    }
  }
}
