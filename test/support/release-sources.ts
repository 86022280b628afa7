/** Extracts the sources of an earlier release from the git history, for tests that run it with the present code. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from './project-root.ts';

/** The commit of release 1.3.0. */
export const previousRelease: string = '996b05247';
/** The commit of release 1.1.0, the last one without fencing intents, the witness's fallback and guarded units. */
export const secondStableRelease: string = '17060b89';
/** The commit of release 1.0.0. */
export const firstStableRelease: string = '6159318d';
/** The commit of the first release. */
export const oldestRelease: string = '838c15b';

const cache: string = join(projectRoot, 'node_modules/.cache/pairbeat-releases');

/**
 * Naming the repository keeps git from finding an unrelated one above an unpacked archive. It also lets git read a
 * clone that belongs to another user, whose code these tests run anyway.
 */
const repository: string = `--git-dir=${join(projectRoot, '.git')}`;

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
    execFileSync('git', [repository, 'archive', '--prefix=tree/', `--output=${archive}`, commit], { cwd: projectRoot });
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
