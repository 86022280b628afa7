/** What `npm run release` checks before it needs a packaging tool: the address, the tag and the form of the secret. */
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { addressOf, releaseAddress } from '../../../packaging/repository/address.ts';
import { takeSecret, withKey } from '../../../packaging/repository/key.ts';
import { checkTag } from '../../../packaging/repository/tag.ts';
import { write } from '../../../packaging/tools.ts';
import { program } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { git } from '../../system/repository/checkout.ts';

const address: string = 'https://example.org/team/pairbeat';
let checkout: string;
beforeEach(() => {
  checkout = temporaryDirectory();
});
const setManifest = (fields: object): void => write(join(checkout, 'package.json'), JSON.stringify(fields));

describe('the address', () => {
  it.each([address, `${address}/`, ` ${address}.git\r\n`, { type: 'git', url: `git+${address}.git` }])(
    'is read from %j',
    (repository) => {
      setManifest({ repository });
      expect(addressOf(checkout)).toBe(address);
    },
  );

  it.each(['', 'team/pairbeat', 'git@example.org:team/pairbeat.git', `${address}/tree/main`, `${address} two`, {}])(
    'cannot be %j',
    (repository) => {
      setManifest({ repository });
      expect(() => addressOf(checkout)).toThrow(/not the web address.*npm pkg set repository=/);
    },
  );

  it('may be absent, except for a release', () => {
    setManifest({});
    expect(addressOf(checkout)).toBeUndefined();
    expect(() => releaseAddress(checkout, {})).toThrow('has no "repository"');
  });

  it('must be that of the repository in which the workflow runs', () => {
    setManifest({ repository: address });
    const inRepository = (name: string): string =>
      releaseAddress(checkout, { GITHUB_SERVER_URL: 'https://example.org', GITHUB_REPOSITORY: name });
    expect(inRepository('Team/Pairbeat')).toBe(address);
    expect(() => inRepository('fork/pairbeat')).toThrow('publishes to https://example.org/fork/pairbeat');
  });
});

describe('the tag', () => {
  needs(program('git'));

  function commit(heading: string, ...tags: string[]): void {
    setManifest({ version: '1.9.0' });
    write(join(checkout, 'CHANGELOG.md'), `# Changelog\n\n${heading}\n`);
    git(checkout, 'init');
    git(checkout, 'add', '.');
    git(checkout, 'commit', '--allow-empty', '--message', 'change');
    for (const tag of tags) git(checkout, 'tag', '--message', tag, tag);
  }

  it('is accepted beside older releases, prereleases and the tag of the dnf index', () => {
    commit('## 1.9.0 (2027-01-04)', 'v1.8.0', 'v1.9.0', 'v2.0.0-rc1', 'repodata');
    expect(() => checkTag(checkout, 'v1.9.0')).not.toThrow();
  });

  it.each([
    ['v1.9.0-rc1', 'Prereleases are refused'],
    ['1.9.0', 'is not a tag such as'],
    ['v1.9.1', 'package.json has the version 1.9.0'],
  ])('cannot be %s', (tag, message) => {
    commit('## 1.9.0', tag);
    expect(() => checkTag(checkout, tag)).toThrow(message);
  });

  it.each(['## Unreleased', '## 1.9.01', '## 1.9.0-rc1'])('needs another entry in the changelog than %s', (heading) => {
    commit(heading, 'v1.9.0');
    expect(() => checkTag(checkout, 'v1.9.0')).toThrow('has no heading "## 1.9.0"');
  });

  // A later commit would get a version with "+git".
  it('must be on this commit', () => {
    commit('## 1.9.0', 'v1.9.0');
    commit('## 1.9.0');
    expect(() => checkTag(checkout, 'v1.9.0')).toThrow('does not have the tag');
  });

  it('must contain every file', () => {
    commit('## 1.9.0', 'v1.9.0');
    write(join(checkout, 'docs/key.asc'), '');
    expect(() => checkTag(checkout, 'v1.9.0')).toThrow('differs from v1.9.0 (?? docs/)');
  });

  it('must be the newest, because it becomes the latest release', () => {
    commit('## 1.9.0', 'v1.9.0', 'v1.10.0');
    expect(() => checkTag(checkout, 'v1.9.0')).toThrow('v1.10.0 is newer');
  });
});

describe('the secret', () => {
  it('is not passed on to the programs of the build', () => {
    const environment = { PAIRBEAT_SIGNING_KEY: 'key', PAIRBEAT_SIGNING_PASSPHRASE: ' two words \r\n', PATH: '/bin' };
    expect(takeSecret(environment)).toEqual({ armored: 'key\n', passphrase: ' two words ' });
    expect(environment).toEqual({ PATH: '/bin' });
  });

  it.each([
    ['', 'PAIRBEAT_SIGNING_KEY is not set'],
    ['-----BEGIN PGP PUBLIC KEY BLOCK-----', '--export-secret-keys'],
    ['/home/owner/key.asc', '--export-secret-keys'],
  ])('cannot be %j', (text, message) => {
    expect(() => withKey(takeSecret({ PAIRBEAT_SIGNING_KEY: text }), () => {})).toThrow(message);
  });
});
