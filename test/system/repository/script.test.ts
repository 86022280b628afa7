/** The parts of a release that need gpg, the packaging tools or actionlint, but no build and no host. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { takeSecret, withKey } from '../../../packaging/repository/key.ts';
import { template, write } from '../../../packaging/tools.ts';
import { appendEntry, readRecord } from '../../runner/record.ts';
import { projectRoot } from '../../support/project-root.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { cache, createOnce } from '../hosts/cache.ts';
import { commitAndTag, git, prepareCheckout, runRelease, runSigning, tag } from './checkout.ts';
import { createKey, type KeyPlan, leakedLines } from './keys.ts';

let key: string;
beforeAll(() => {
  key = createKey();
});

describe('the key', () => {
  const homeOf = (text: string, passphrase = ''): string =>
    withKey(takeSecret({ PAIRBEAT_SIGNING_KEY: text, PAIRBEAT_SIGNING_PASSPHRASE: passphrase }), ({ home }) => home);

  it.each(['\r\n', '\n    ', '\u00a0\n', '\\n'])('may have %j between its lines, and is deleted after use', (end) => {
    expect(existsSync(homeOf(key.replaceAll('\n', end)))).toBe(false);
  });

  it('needs its passphrase', () => {
    const locked = createKey({ passphrase: 'right' });
    for (const wrong of ['', 'wrong']) expect(() => homeOf(locked, wrong)).toThrow('PASSPHRASE is missing or wrong');
    expect(() => homeOf(locked, 'right\n')).not.toThrow();
  });

  it.each<[string, KeyPlan, string]>([
    ['has expired', { expiry: '1y', options: ['--faked-system-time', '20200101T000000'] }, 'has expired'],
    ['expires soon', { expiry: '6m' }, 'within a year'],
    ['is certified with SHA-1', { options: ['--cert-digest-algo', 'SHA1', '--allow-weak-key-signatures'] }, 'SHA-1'],
    ['is short', { algorithm: 'rsa1024' }, 'at least 3072 bits'],
    ['is not RSA', { algorithm: 'ed25519' }, 'with RSA'],
    ['signs only with a subkey', { uses: 'cert', hasSigningSubkey: true }, 'a primary key that can sign'],
  ])('is refused if it %s', (_name, plan, message) => {
    const bad = createKey(plan);
    expect(() => homeOf(bad)).toThrow(message);
  });

  it('must be the only one', () => {
    expect(() => homeOf(key + createKey({ algorithm: 'ed25519' }))).toThrow('has 2 keys');
  });
});

describe('npm run release', () => {
  let checkout: string;
  beforeAll(() => {
    checkout = temporaryDirectory();
    const files = ['package.json', '.gitignore', 'README.md', 'CHANGELOG.md', 'docs/start/install.md'];
    prepareCheckout(checkout, [
      ...files,
      'packaging',
      'scripts',
      'src',
      'test/runner',
      'test/support/*.ts',
      ':(glob)test/*.ts',
    ]);
  });

  function refusal(text: string, ...nodes: string[]): string {
    const temporary = temporaryDirectory();
    const variables = { PAIRBEAT_SIGNING_KEY: text, TMPDIR: temporary };
    const { status, stdout, stderr } =
      nodes.length > 0 ? runRelease(checkout, [tag, ...nodes], variables) : runSigning(checkout, variables);
    expect(status).toBe(1);
    expect(leakedLines(key, stdout + stderr)).toEqual([]);
    expect(git(checkout, 'status', '--porcelain', '--ignored')).toBe('!! node_modules\n');
    expect(readdirSync(temporary).filter((name) => name.startsWith('pairbeat-'))).toEqual([]);
    return stderr;
  }

  it.each([
    ['its line breaks', (text: string): string => text.replaceAll('\n', ' ')],
    ['its end', (text: string): string => text.slice(0, 1000)],
  ])('refuses a key that has lost %s, prints none of it, and changes nothing', (_name, damage) => {
    expect(refusal(damage(key))).toMatch(/^sign.ts: gpg cannot read PAIRBEAT_SIGNING_KEY/);
  });

  it('refuses two folders of one architecture, and changes nothing', () => {
    const folder = dirname(process.execPath);
    expect(refusal('', folder, folder)).toContain('Name one for x64 and one for arm64');
  });

  it.each<[string, () => void, string]>([
    ['has no record', () => rmSync(join(checkout, '.ci/gate.ndjson')), 'Run "npm test -- --tier gate"'],
    ['has changed src since the gate', () => write(join(checkout, 'src/new.ts'), ''), 'no record of this commit'],
    [
      'has an open failure in the rotation',
      () =>
        appendEntry(checkout, 'rotation', {
          ...readRecord(checkout, 'gate')[0]!,
          suite: 'release-script',
          outcome: 'failed',
        }),
      'blocks the release',
    ],
  ])('refuses a commit that %s', (_name, change, message) => {
    change();
    commitAndTag(checkout);
    onTestFinished(() => {
      git(checkout, 'reset', '--hard', 'HEAD~');
      git(checkout, 'tag', '--force', tag);
    });
    expect(refusal('', 'x64', 'arm64')).toContain(message);
  });

  it('builds nothing while the key is in its environment', () => {
    expect(refusal(key, 'x64', 'arm64')).toContain('Set it only for sign.ts');
  });

  it('is followed by a signing that needs no npm package, and refuses a link among the packages', () => {
    const bare = temporaryDirectory();
    cpSync(checkout, bare, {
      recursive: true,
      verbatimSymlinks: true,
      filter: (path) => !path.endsWith('node_modules'),
    });
    const packages = join(bare, 'release/packages');
    write(
      join(bare, 'release/deb/DEBIAN/control'),
      'Package: pairbeat\nVersion: 1\nArchitecture: all\nDescription: x\n',
    );
    write(
      join(bare, 'release/spec'),
      'Name: pairbeat\nVersion: 1\nRelease: 1\nSummary: x\nLicense: MIT\n%description\n%files\n',
    );
    const macros = [`_topdir ${bare}/release/rpm`, `_rpmdir ${packages}`, '_build_name_fmt pairbeat.rpm'];
    execFileSync('rpmbuild', ['--quiet', ...macros.flatMap((one) => ['-D', one]), '-bb', join(bare, 'release/spec')]);
    execFileSync('dpkg-deb', ['--build', join(bare, 'release/deb'), join(packages, 'pairbeat.deb')], { stdio: 'pipe' });
    symlinkSync('/etc/hostname', join(packages, 'link'));
    expect(runSigning(bare, { PAIRBEAT_SIGNING_KEY: key }).stderr).toContain('"link" in');
    rmSync(join(packages, 'link'));
    expect(runSigning(bare, { PAIRBEAT_SIGNING_KEY: key }).stdout).toContain('Signed with the key');
    expect(readFileSync(join(bare, 'release/upload', tag, 'InRelease'), 'utf8')).toContain('BEGIN PGP SIGNATURE');
  });
});

describe('fetch-node.sh', () => {
  const version = template('repository/node-version').trim();
  const archiveOf = (arch: string): string => `node-v${version}-linux-${arch}.tar.gz`;

  function fetchAfter(change: (folder: string) => void): { status: number | null; stderr: string; target: string } {
    const mirror = temporaryDirectory();
    const folder = join(mirror, `v${version}`);
    for (const arch of ['x64', 'arm64']) {
      write(join(folder, arch, 'bin/node'), arch);
      execFileSync('tar', ['-czf', archiveOf(arch), arch], { cwd: folder });
    }
    const sums = execFileSync('sha256sum', ['x64', 'arm64'].map(archiveOf), { cwd: folder });
    write(join(mirror, 'node-checksums'), sums);
    for (const name of ['fetch-node.sh', 'node-version'])
      cpSync(join(projectRoot, 'packaging/repository', name), join(mirror, name));
    change(folder);
    write(join(folder, 'SHASUMS256.txt'), execFileSync('sha256sum', ['x64', 'arm64'].map(archiveOf), { cwd: folder }));
    const target = join(mirror, 'target');
    const script = join(mirror, 'fetch-node.sh');
    return { ...spawnSync(script, [target, `file://${mirror}`], { encoding: 'utf8' }), target };
  }

  it('unpacks both architectures', () => {
    const { status, target } = fetchAfter(() => {});
    expect(status).toBe(0);
    for (const arch of ['x64', 'arm64']) expect(readFileSync(join(target, arch, 'bin/node'), 'utf8')).toBe(arch);
  });

  it('has a stored checksum for each archive', () => {
    const names = template('repository/node-checksums').match(/(?<=^[\da-f]{64} {2}).*/gm);
    expect(names).toEqual(['arm64', 'x64'].map(archiveOf));
  });

  it.each(['x64', 'arm64'].map(archiveOf))("unpacks nothing if %s has changed, with the server's list", (name) => {
    const { status, stderr, target } = fetchAfter((folder) => writeFileSync(join(folder, name), ''));
    expect([status, existsSync(target)]).toEqual([1, false]);
    expect(stderr).toContain('does not match');
  });
});

describe('the workflows', () => {
  const folder = join(projectRoot, '.github/workflows');
  const files = readdirSync(folder).map((name) => join(folder, name));

  it('pass actionlint and shellcheck', () => {
    const target = join(cache, 'actionlint');
    const create = ['create', '-y', '-c', 'conda-forge', 'actionlint', 'shellcheck', '-p'];
    if (!existsSync(target))
      createOnce(target, (at) => execFileSync('micromamba', [...create, join(at, 'environment')]));
    const tool = (name: string): string => join(target, 'environment/bin', name);
    const lint = (...paths: string[]): string => {
      const args = ['-shellcheck', tool('shellcheck'), ...paths];
      const { status, stdout, stderr } = spawnSync(tool('actionlint'), args, { encoding: 'utf8' });
      return `${status}${stdout}${stderr}`;
    };
    expect(lint(...files)).toBe('0');
    const planted = join(temporaryDirectory(), 'planted.yml');
    write(planted, readFileSync(join(folder, 'release.yml'), 'utf8').replace('-- "$TAG"', '-- $TAG'));
    expect(lint(planted)).toContain('SC2086');
  });

  it('name each action by its commit', () => {
    const actions = files.flatMap((file) => readFileSync(file, 'utf8').match(/(?<=uses: )\S+/g) ?? []);
    expect(actions).not.toEqual([]);
    expect(actions.filter((action) => !/@[\da-f]{40}$/.test(action))).toEqual([]);
  });

  it('give the key only to a job that has a protected environment and runs no npm', () => {
    const jobs = files.flatMap((file) =>
      readFileSync(file, 'utf8')
        .replace(/#.*/g, '')
        .split(/^ {2}(?=[\w-]+:$)/m),
    );
    const [job = '', ...others] = jobs.filter((text) => text.includes('secrets.'));
    expect(others).toEqual([]);
    expect(job).toContain('environment: release');
    expect(job).not.toMatch(/\bnp[mx]\b|setup-node/);
  });

  it('use expressions only as the values of variables, so that no tag becomes part of a command', () => {
    const lines = files
      .flatMap((file) => readFileSync(file, 'utf8').split('\n'))
      .filter((line) => line.includes('${{'));
    expect(lines).not.toEqual([]);
    expect(lines.filter((line) => !/^ +[A-Z_]+: \$\{\{ [\w.]+ \}\}$/.test(line))).toEqual([]);
  });
});
