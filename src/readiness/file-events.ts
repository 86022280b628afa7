/** Reports when files have changed and then stayed unchanged. A change that inotify misses waits for the next regular run. */
import { type FSWatcher, watch } from 'node:fs';
import { dirname, join } from 'node:path';

/** An editor, a package manager or a deployment writes several files, and a reload usually follows. */
const quietMs = 10_000;
const foldersMax = 256;

export class FileEvents {
  readonly #changed: () => void;
  #watchers: FSWatcher[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  /** Replaces the watched paths. Their folders are watched, because editors replace a file and do not write to it. */
  watch(paths: readonly string[]): void {
    const wanted = new Set(paths);
    const former = this.#watchers;
    this.#watchers = [...new Set(paths.map((path) => dirname(path)))].slice(0, foldersMax).flatMap((folder) => {
      const onEvent = (_kind: string, name: string | null): void => {
        if (!wanted.has(folder) && !wanted.has(join(folder, name ?? ''))) return;
        clearTimeout(this.#timer);
        this.#timer = setTimeout(this.#changed, quietMs);
      };
      try {
        return watch(folder, onEvent).on('error', () => {});
      } catch {
        return [];
      }
    });
    for (const watcher of former) watcher.close();
  }
}
