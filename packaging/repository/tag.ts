/** Checks that a checkout is exactly the release that a tag names. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareVersions } from '../runtime/runtime.ts';
import { BuildError, run } from '../tools.ts';

const releaseTag: RegExp = /^v\d+\.\d+\.\d+$/;

export function checkTag(checkout: string, tag: string): void {
  const read = (file: string): string => readFileSync(join(checkout, file), 'utf8');
  const git = (...args: string[]): string[] => run('git', args, checkout, 'pipe').split('\n').filter(Boolean);
  if (!releaseTag.test(tag))
    throw new BuildError(
      `${JSON.stringify(tag)} is not a tag such as v1.3.0. Prereleases are refused, because every host would upgrade to them.`,
    );
  const { version } = JSON.parse(read('package.json')) as { version: string };
  if (tag !== `v${version}`)
    throw new BuildError(`The tag is ${tag}, but package.json has the version ${version}. Correct one of them.`);
  if (!new RegExp(`^## ${version.replaceAll('.', '\\.')}(?![\\w.-]\\w|\\w)`, 'm').test(read('CHANGELOG.md')))
    throw new BuildError(`CHANGELOG.md has no heading "## ${version}". Add it, and tag that commit.`);
  if (!git('tag', '--points-at', 'HEAD').includes(tag))
    throw new BuildError(`This commit does not have the tag ${tag}. Create the tag, or check it out.`);
  const [change] = git('status', '--porcelain');
  if (change !== undefined)
    throw new BuildError(`The checkout differs from ${tag} (${change}). Commit or remove the changes.`);
  const newer = git('tag').find((other) => releaseTag.test(other) && compareVersions(other, tag) > 0);
  if (newer !== undefined)
    throw new BuildError(
      `${newer} is newer than ${tag}, which would take its place in the indexes. Release a higher version, or delete that tag.`,
    );
}
