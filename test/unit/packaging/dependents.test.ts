/** Tests that pairbeat-crm never stands in for a Corosync or Pacemaker that another package needs. dpkg gets its own database. */
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { program } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const root = join(import.meta.dirname, '../../..');

/** The dependencies of each package. */
type Packages = Readonly<Record<string, string>>;

const controlOf = ([name, depends]: [string, string]): string =>
  `Package: ${name}\nVersion: 1\nArchitecture: all\nMaintainer: Test\nDescription: stub\n${depends && `Depends: ${depends}\n`}`;

function build(entry: [string, string]): string {
  const tree = join(temporaryDirectory(), 'a package');
  mkdirSync(join(tree, 'DEBIAN'), { recursive: true });
  chmodSync(join(tree, 'DEBIAN'), 0o755);
  writeFileSync(join(tree, 'DEBIAN/control'), controlOf(entry));
  execFileSync('dpkg-deb', ['--root-owner-group', '--build', tree]);
  return `${tree}.deb\n`;
}

/** Returns the exit code, and the packages that a refusal names. */
function check(argument: string, installed: Packages, added: Packages, accepted = ''): [number | null, string] {
  const database = temporaryDirectory();
  const records = Object.entries(installed).map((entry) => `${controlOf(entry)}Status: install ok installed\n\n`);
  const removed = `${controlOf(['removed', 'corosync'])}Status: deinstall ok config-files\n`;
  writeFileSync(join(database, 'status'), records.join('') + removed);
  const { status, stderr } = spawnSync('sh', [join(root, 'packaging/debian/pairbeat-crm.preinst'), argument], {
    encoding: 'utf8',
    input: Object.entries(added).map(build).join(''),
    env: { PATH: process.env['PATH'], DPKG_ADMINDIR: database, PAIRBEAT_CRM_ACCEPT: accepted },
  });
  return [status, /or Pacemaker: (.*)/.exec(stderr)?.[1] ?? stderr];
}

describe('pairbeat-crm', () => {
  needs(program('dpkg-deb', 'dpkg'));
  const crm = { 'pairbeat-crm': '' };
  const dlm = { dlm: 'corosync' };

  it.each(['corosync', 'libc6, corosync:any (>= 1:3.0), perl', 'pacemaker | pacemaker-remote', 'absent | corosync'])(
    'is refused, in any order, together with a package that depends on %s',
    (other) => {
      expect(check('apt', { other }, crm)).toEqual([1, 'other']);
      expect(check('apt', crm, { other })).toEqual([1, 'other']);
      expect(check('apt', {}, { ...crm, other })).toEqual([1, 'other']);
      expect(check('install', { other }, {})).toEqual([1, 'other']);
    },
  );

  it.each<[string, Packages, Packages]>([
    ["the replacement of Pacemaker's stack", { pacemaker: 'corosync', 'corosync-qdevice': 'corosync' }, crm],
    ['pcs and PAF', crm, { pcs: 'pacemaker', 'resource-agents-paf': 'corosync' }],
    ['a package that needs the commands or qnetd', { other: 'pacemaker-cli-utils, corosync-qnetd' }, crm],
    ['a package whose alternative is installed', { other: 'corosync | etcd', etcd: '' }, crm],
    ['an upgrade', { ...crm, ...dlm }, { ...crm, ...dlm }],
    ['the return of Corosync', crm, { corosync: '', ...dlm }],
    ['anything while it is not installed', { corosync: '' }, dlm],
  ])('permits %s', (_what, installed, added) => {
    expect(check('apt', installed, added)).toEqual([0, '']);
  });

  it('accepts exactly the packages that the administrator names', () => {
    expect(check('apt', { ...dlm, 'dlm-agent': 'pacemaker' }, crm, 'dlm-agent')).toEqual([1, 'dlm']);
  });
});

it('the manual installs both packages with one command only in an upgrade, when the hook of apt is not needed', () => {
  const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).map((page) => `docs/${page}`);
  const installsBoth = /(apt(-get)? install|dpkg -i)[^`&\n]*(pairbeat\*|\/\*\.deb|\.deb +\S+\.deb)/;
  const found = ['README.md', ...pages].filter(
    (page) => page.endsWith('.md') && installsBoth.test(readFileSync(join(root, page), 'utf8')),
  );
  expect(found).toEqual(['docs/operate/upgrade.md']);
});
