/** Extracts the sources of an earlier release from the git history, for tests that run it with the present code. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The commit of release 1.0.0. */
export const previousRelease: string = '6159318d';
/** The commit of the first release. */
export const oldestRelease: string = '838c15b';

/** This file runs from `test` and from `dist/test`. */
function findRoot(folder: string): string {
  if (existsSync(join(folder, 'package-lock.json'))) return folder;
  if (dirname(folder) === folder) throw new Error('the tests are not inside a checkout of Pairbeat');
  return findRoot(dirname(folder));
}

const root: string = findRoot(dirname(fileURLToPath(import.meta.url)));
const cache: string = join(root, 'node_modules/.cache/pairbeat-releases');

/**
 * Naming the repository keeps git from finding an unrelated one above an unpacked archive. It also lets git read a
 * clone that belongs to another user, whose code these tests run anyway.
 */
const repository: string = `--git-dir=${join(root, '.git')}`;

/** Returns the reason why the sources of `commit` are not available, or undefined if they are. */
export function whyNoRelease(commit: string): string | undefined {
  if (existsSync(join(cache, commit))) return undefined;
  const { error, status } = spawnSync('git', [repository, 'cat-file', '-e', `${commit}^{commit}`], { stdio: 'ignore' });
  if (error !== undefined) return `needs git to read commit ${commit}`;
  return status === 0 ? undefined : `needs a clone whose history has commit ${commit}`;
}

/** Returns a folder with the tree of `commit`. Other processes share it, so do not change its files. */
export function releaseSources(commit: string): string {
  const folder = join(cache, commit);
  if (existsSync(folder)) return folder;
  const reason = whyNoRelease(commit);
  if (reason !== undefined) throw new Error(`this test ${reason}`);
  mkdirSync(cache, { recursive: true });
  const scratch = mkdtempSync(`${folder}.partial-`);
  try {
    const archive = join(scratch, 'tree.tar');
    execFileSync('git', [repository, 'archive', '--prefix=tree/', `--output=${archive}`, commit], { cwd: root });
    execFileSync('tar', ['--no-same-owner', '--no-same-permissions', '-xf', archive, '-C', scratch]);
    renameSync(join(scratch, 'tree'), folder);
  } catch (error) {
    // The rename fails if another process has finished first.
    if (!existsSync(folder)) throw error;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
  return folder;
}
