import * as fs from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { addFiles } from '../../../../../src/admin/procedures/files/add.ts';
import { keepFiles } from '../../../../../src/admin/procedures/files/choose.ts';
import { readAddRequest } from '../../../../../src/admin/procedures/files/request.ts';
import { changeState } from '../../../../../src/admin/procedures/files/store.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { readSets, readTroubles } from '../../../../../src/io/kept-files/records.ts';
import type { CheckContext } from '../../../../../src/readiness/check.ts';
import { otherUsers } from '../../../../support/abilities.ts';
import { needs } from '../../../../support/needs.ts';
import { removeTemporaryDirectories } from '../../../../support/temporary-directory.ts';
import { contextOf, put } from '../../../readiness/units/fixture.ts';
import { type Node, TwoHosts } from './two-hosts.ts';

const systemd = vi.hoisted(() => ({ host: undefined as CheckContext | undefined, reloads: 0 }));

vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number) => new Promise((resolve) => setTimeout(resolve, Math.min(ms, 30))),
}));
vi.mock('../../../../../src/io/agents/unit-drop-in.ts', async (original) => ({
  ...(await original<object>()),
  hasSystemd: () => true,
}));
vi.mock('../../../../../src/admin/procedures/runner/running-pair.ts', async (original) => ({
  ...(await original<object>()),
  runningPair: () => ({
    status: async () => success({}),
    readCib: async () => success({ configuration: { resources: [] } }),
  }),
}));
vi.mock('../../../../../src/protocol/model-of-status.ts', () => ({ modelOf: () => ({ resources: [] }) }));
vi.mock('../../../../../src/readiness/survey.ts', () => ({ surveyHost: async () => systemd.host }));
vi.mock('../../../../../src/readiness/servers/configuration-test.ts', () => ({
  testConfiguration: async () => ({ kind: 'passed' }),
}));
vi.mock('../../../../../src/readiness/unit-properties.ts', async (original) => ({
  ...(await original<object>()),
  showUnits: async (units: string[]) => units.map(() => systemd.host!.services[0]!.properties),
}));
vi.mock('../../../../../src/readiness/program.ts', () => ({
  runProgram: async (_: string, [verb]: string[]) => {
    if (verb === 'reload') systemd.reloads += 1;
    return { kind: 'exited', exitCode: 0, output: '', errorOutput: '' };
  },
}));

const refused = 'kept-files-writer-gets-root';
const nobody = 65534;
let hosts: TwoHosts;

function defineUnit(...lines: string[]): void {
  systemd.host = contextOf([...lines, 'CanReload=yes', 'ActiveState=active']);
}
const defineServer = (configuration: string, ...lines: string[]): void =>
  defineUnit(`ExecStart=${hosts.top}/nginx -c ${put(`${hosts.top}/main.conf`, configuration)}`, ...lines);
const give = (node: Node, name: string, uid = nobody): void => fs.chownSync(hosts.path(node, name), uid, 0);

beforeEach(() => {
  hosts = new TwoHosts();
  fs.chmodSync(hosts.top, 0o755);
  hosts.write('node1', { 'site/rules.conf': '# first', 'site/pages/index.html': 'page' });
  defineServer(`include ${hosts.site}/*.conf;\nroot ${hosts.site}/pages;`);
  systemd.reloads = 0;
});
afterEach(removeTemporaryDirectories);

describe('a configuration that root loads and another user can write', () => {
  needs(otherUsers);

  it.each([
    ['its owner', 'nobody', () => give('node1', 'site/rules.conf')],
    ['the owner of its folder', 'nobody', () => give('node1', 'site')],
    ['every user', 'ALL', () => fs.chmodSync(hosts.path('node1', 'site/rules.conf'), 0o666)],
    [
      'a group',
      '%daemon',
      () => {
        fs.chownSync(hosts.path('node1', 'site/rules.conf'), 0, 1);
        fs.chmodSync(hosts.path('node1', 'site/rules.conf'), 0o664);
      },
    ],
  ])('is refused until root trusts %s', async (_, writer, open) => {
    open();
    const file = expect.stringMatching(/site\/(rules|\*)\.conf$/);
    expect(await hosts.runs.run(addFiles, hosts.request())).toMatchObject({
      problem: { code: refused, fields: { writer, file, unit: 'shop.service' } },
    });
    expect(await hosts.add({ trustedWriters: ['bin'] })).toBe(refused);
    expect([hosts.read('node2'), readSets(hosts.context('node1'))]).toEqual([{}, []]);
    expect(await hosts.add({ trustedWriters: [writer] })).toBe('done');
    expect(hosts.runs.lines.join('\n')).toContain(`${writer} can become root on both hosts`);
    expect(await hosts.add()).toBe('unchanged');
    hosts.write('node1', { 'site/rules.conf': '# second' });
    expect([await hosts.sync(), systemd.reloads]).toEqual([[], 2]);
  });

  describe('in Apache, behind a variable', () => {
    function defineApache(configuration: string, envvars = ''): void {
      put(`${hosts.top}/apache2.conf`, `Include ${hosts.site}/rules.conf\n${configuration.replaceAll('@', '$')}`);
      put(`${hosts.top}/envvars`, envvars);
      defineUnit(`ExecStart=${hosts.top}/apachectl start`, `Environment=APACHE_CONFDIR=${hosts.top} TOP=${hosts.top}`);
    }

    it.each([
      ['of the unit', 'Include @{TOP}/more/a.conf', ''],
      ['of envvars', 'IncludeOptional "@{MORE}/*.conf"', 'SUFFIX=\nexport MORE="$TOP/more"$SUFFIX # a comment'],
      ['of Define', 'Define MORE "@{TOP}/more"\nInclude @{MORE}/a.conf', ''],
      ['with two definitions', 'Define NAME a\nDefine NAME b\nInclude more/@{NAME}.conf', ''],
      ['that an included file defines', 'Include @{TOP}/names.conf\nInclude @{NAME}', ''],
      ['in the path of a module', 'LoadModule a_module @{TOP}/more/a.conf', ''],
    ])('%s', async (_, configuration, envvars) => {
      defineApache(configuration, envvars);
      put(`${hosts.top}/names.conf`, 'Define NAME more/a.conf');
      const file = put(`${hosts.top}/more/a.conf`, '', 0o666);
      expect(await hosts.runs.run(addFiles, hosts.request())).toMatchObject({
        problem: { code: refused, fields: { file } },
      });
      fs.chmodSync(file, 0o644);
      give('node1', 'site/pages');
      expect(await hosts.add()).toBe('done');
    });

    it.each([
      ['that nothing defines', 'Include @{MORE}/a.conf', ''],
      ['that a command sets', 'Include @{MORE}/a.conf', 'export MORE=`cat /etc/more`'],
      ['that refers to itself', 'Include @{MORE}/a.conf', 'export MORE=$MORE/a'],
      ['of a module that nothing defines', 'LoadFile @{MORE}/a.so', ''],
    ])('%s, so that it may be any copied file', async (_, configuration, envvars) => {
      defineApache(configuration, envvars);
      give('node1', 'site/pages/index.html');
      expect(await hosts.add()).toBe(refused);
    });

    it('that nothing defines, if no other line names the copied path', async () => {
      defineApache('');
      put(`${hosts.top}/apache2.conf`, 'Include @{MORE}/a.conf'.replace('@', '$'));
      give('node1', 'site/pages/index.html');
      expect(await hosts.add()).toBe(refused);
    });
  });

  it('is not a folder of pages, or the configuration of a unit that runs as that user', async () => {
    give('node1', 'site/pages');
    expect(await hosts.add()).toBe('done');
    defineServer(`include ${hosts.site}/*.conf;`, 'User=nobody');
    give('node1', 'site/rules.conf');
    expect(await hosts.sync()).toEqual([]);
  });

  it.each([
    ['a module', () => defineServer(`load_module ${hosts.site}/pages/index.html;`)],
    ['an include after a block', () => defineServer(`events { } include ${hosts.site}/pages/[h-j]*;`)],
    [
      'the end of a long file',
      () => defineServer(`${'a b;\n'.repeat(60_000)}include ${hosts.site}/pages/*; root ${hosts.site}/pages;`),
    ],
    ['an unknown server', () => defineUnit(`ExecStart=/bin/true ${hosts.site}/rules.conf`)],
    [
      'a command that has the rights of root',
      () => defineServer(`root ${hosts.site};`, 'User=nobody', `ExecReload=+/bin/sh ${hosts.site}/pages/index.html`),
    ],
  ])('is found behind %s', async (_, define) => {
    define();
    give('node1', 'site/pages/index.html');
    expect(await hosts.add()).toBe(refused);
  });

  it('is found for a unit that only --reload names', async () => {
    defineUnit('ExecStart=/bin/true');
    give('node1', 'site/rules.conf');
    expect(await hosts.add({ reload: ['shop.service'] })).toBe(refused);
    expect(await hosts.add()).toBe('done');
  });

  it('holds the copy of a path that was added before, also if root has trusted another user', async () => {
    await hosts.add({ trustedWriters: ['bin'] });
    hosts.write('node1', { 'site/rules.conf': '# second' });
    give('node1', 'site/rules.conf');
    expect(await hosts.sync()).toEqual(['writer-gets-root node1']);
    expect([hosts.read('node2')['site/rules.conf'], systemd.reloads]).toEqual(['# first', 1]);
    expect(readTroubles(hosts.context('node1'))[0]!.finding).toContain(
      `pairbeat add files ${hosts.site} --trust-writer nobody`,
    );
    await hosts.runs.run(keepFiles, { node: 'node2', paths: [hosts.site] });
    expect(hosts.read('node1')['site/rules.conf']).toBe('# first');
  });

  it('makes the receiver go back if the new files include one that a user can write there', async () => {
    await hosts.add();
    hosts.write('node2', { 'local.conf': '' });
    give('node2', 'local.conf');
    hosts.write('node1', { 'site/rules.conf': `include ${hosts.root}/local.conf;` });
    expect(await hosts.sync()).toEqual(['writer-gets-root node2']);
    expect([hosts.read('node2')['site/rules.conf'], systemd.reloads]).toEqual(['# first', 1]);
    expect(await hosts.add({ trustedWriters: ['nobody'] })).toBe('done');
    expect(systemd.reloads).toBe(2);
  });

  it('holds a reload that is still pending', async () => {
    await hosts.add();
    changeState(hosts.context('node2'), () => ({ unloaded: ['shop.service'] }));
    fs.chownSync(`${hosts.top}/main.conf`, nobody, 0);
    expect([await hosts.sync(), systemd.reloads]).toEqual([['writer-gets-root node2'], 1]);
  });

  it('needs the name of one user or group for --trust-writer', () => {
    const read = (...trustWriter: string[]): unknown => readAddRequest(['/etc/nginx'], { trustWriter }, []);
    expect(read(' www-data', '%web')).toMatchObject({ value: { trustedWriters: ['www-data', '%web'] } });
    for (const word of ['', 'a,b', 'a b', '/var/www']) expect(read(word)).toMatchObject({ problem: { code: 'usage' } });
  });
});
