/** What administrators leave in a data directory, and the part of a manager that looks after it. */
import { execFileSync, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import type { Finding } from '../../../src/core/findings/report.ts';
import { FilesCheck } from '../../../src/postgresql/findings/files.ts';
import { attempt } from '../../../src/postgresql/server/outcome.ts';
import { type Node, never, ownDirectory, patienceMs } from './servers.ts';

export const at = (node: Node, path: string): string => join(node.installation.pgdata, path);

/** Creates a file of root whose content differs between the nodes. */
export function plant(node: Node, path: string, mode = 0o600, folderMode = 0o755): string {
  fs.mkdirSync(dirname(at(node, path)), { recursive: true, mode: folderMode });
  fs.writeFileSync(at(node, path), `# ${node.port}\n`, { mode });
  return path;
}

/** Describes entries so that any replacement or change shows. */
export const snapshot = (node: Node, paths: readonly string[]): unknown[] =>
  paths.map((path) => {
    const status = fs.lstatSync(at(node, path), { throwIfNoEntry: false });
    return [path, status?.ino, status?.uid, status?.mode, status?.isFile() && fs.readFileSync(at(node, path), 'utf8')];
  });

export async function findings(server: Node, check: FilesCheck = new FilesCheck()): Promise<readonly Finding[]> {
  const seen = await server.observe(patienceMs);
  return check.run({ server, seen, signal: never, isManaged: true, upstream: { hosts: [] } });
}

/** Repeats the check until the end of the test, or until the returned function is called. */
export function manage(node: Node): () => Promise<void> {
  const check = new FilesCheck();
  let isRunning = true;
  const ended = (async () => {
    while (isRunning) await attempt(() => findings(node, check)).then(() => sleep(check.intervalMs));
  })();
  const stop = (): Promise<void> => {
    isRunning = false;
    return ended;
  };
  onTestFinished(stop);
  return stop;
}

export interface Volume {
  mount(): void;
  unmount(): void;
  erase(): void;
}

/** Moves a directory's contents to a volume with a lost+found, and mounts that in their place. */
export function moveToVolume(node: Node, path: string): Volume {
  const disk = fs.mkdtempSync(join(node.home, 'disk'));
  fs.renameSync(path, disk);
  ownDirectory(path);
  fs.mkdirSync(join(disk, 'lost+found'), 0o700);
  const volume: Volume = {
    mount: () => void execFileSync('mount', ['--bind', disk, path]),
    unmount: () => void spawnSync('umount', ['-l', path]),
    erase: () => void execFileSync('find', [disk, '-mindepth', '1', '!', '-name', 'lost+found', '-delete']),
  };
  volume.mount();
  onTestFinished(() => node.stop({ fastMs: 0 }).then(volume.unmount));
  return volume;
}
