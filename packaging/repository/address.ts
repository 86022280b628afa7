/** The address of the project's repository on GitHub. Its only source is the field `repository` of package.json. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { BuildError } from '../tools.ts';

const advice: string = 'Run: npm pkg set repository=https://github.com/OWNER/NAME';

/** Returns the address without `.git` and a final slash, or undefined if none is set. */
export function addressOf(checkout: string): string | undefined {
  const { repository } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as {
    repository?: string | { url?: string };
  };
  if (repository === undefined) return undefined;
  const given = (typeof repository === 'string' ? repository : (repository.url ?? '')).trim();
  // The address becomes part of shell commands in the README, so it may have only these characters.
  const address = /^(?:git\+)?(https?:\/\/[\w.-]+(?::\d+)?\/[\w.-]+\/[\w.-]+?)(?:\.git)?\/?$/.exec(given)?.[1];
  if (address === undefined)
    throw new BuildError(`"repository" in package.json is not the web address of a repository. ${advice}`);
  return address;
}

/** Returns the address for a release. In a fork or a renamed repository, the hosts would get the wrong one. */
export function releaseAddress(checkout: string, environment: NodeJS.ProcessEnv): string {
  const address = addressOf(checkout);
  if (address === undefined)
    throw new BuildError(`package.json has no "repository", so hosts could not find the release. ${advice}`);
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: name } = environment;
  if (server && name && `${server}/${name}`.toLowerCase() !== address.toLowerCase())
    throw new BuildError(`package.json names ${address}, but this workflow publishes to ${server}/${name}. ${advice}`);
  return address;
}

/** GitHub redirects the files below this address to those of the newest release. */
export function latestFiles(address: string): string {
  return `${address}/releases/latest/download`;
}
