import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withVolume } from '../../../../../src/admin/procedures/add-volume/resources.ts';
import { restoredCib, startingOn } from '../../../../../src/admin/procedures/backup/restored-cib.ts';
import { withDatabase } from '../../../../../src/admin/procedures/postgresql/resources.ts';
import { withoutResources } from '../../../../../src/admin/procedures/resources/delete.ts';
import { runCrmCommand } from '../../../../../src/cli/common/pacemaker/command.ts';
import { cibadmin } from '../../../../../src/cli/pacemaker/commands/cibadmin.ts';
import { emptyCibText } from '../../../../../src/core/cib/empty.ts';
import type { Cib } from '../../../../../src/core/cib/model.ts';
import { printCib } from '../../../../../src/core/cib/xml.ts';
import { settingsOf } from '../../../../../src/core/volume/settings.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { run } from '../../../cli/run-command.ts';
import { inShell } from '../resources/fake-pair.ts';

const service = `node 1: node1 attributes standby=on master-db=1000 rack=left
node 2: node2 attributes maintenance=true
property maintenance-mode=true stonith-enabled=false
primitive address IPaddr2 params ip=192.168.122.120
primitive nginx systemd:nginx
group service address nginx
`;

async function restore(commands: string) {
  const { cib } = await inShell(emptyCibText, ['-F', 'configure', 'load', 'update', '-'], service + commands);
  const restored = restoredCib(cib, [], []);
  if (!restored.ok) throw new Error(restored.problem.code);
  const { lost, ...rest } = restored.value;
  const advice = lost.flatMap((one) => one.advice({ hostOf: () => ['node2', 'node1'], megabytes: { www: 200 } }));
  const { out } = await inShell(printCib(rest.cib), ['configure', 'show']);
  return { ...rest, shown: out, commands: advice.filter((line) => line.startsWith(' ')).map((line) => line.trim()) };
}

it('ends standby and maintenance mode, and keeps everything else', async () => {
  const { shown, stopped, commands, settings } = await restore('');
  expect(shown).not.toMatch(/standby|maintenance|target-role/);
  expect(shown).toMatch(/rack=left/);
  expect([stopped, commands, settings]).toEqual([[], [], undefined]);
});

it('leaves a database and its address out, and stops only the resources that depend on it', async () => {
  const { shown, stopped, commands, settings } = await restore(`
primitive db ocf:pairbeat:PostgreSQL params pgdata="/data" strict=true
clone ms-db db meta promotable=true
primitive db-address IPaddr2 params ip=192.168.122.50 cidr_netmask=24
colocation db-address-with-primary inf: db-address ms-db:Promoted
primitive shop systemd:shop
primitive worker systemd:worker
primitive retired systemd:retired meta target-role=Stopped
order shop-after-db Mandatory: ms-db:promote shop:start
order worker-after-shop Mandatory: shop worker
colocation retired-with-db inf: retired db-address
`);
  expect(shown).not.toMatch(/PostgreSQL|122\.50|master-db/);
  expect(shown.match(/target-role=Stopped/g)).toHaveLength(3);
  expect(stopped).toEqual(['shop', 'worker']);
  expect(commands).toEqual(['pairbeat add postgresql --address 192.168.122.50/24 --cluster /data --name db --strict']);
  expect(settings).toMatch(/id="shop-after-db"[^>]* first="db-clone"/);
  expect(settings).not.toMatch(/worker-after-shop/);
});

it.each([
  ['yes', ' --encrypt'],
  ['no', ' --no-encrypt'],
])('keeps the choice encrypted=%s of a volume', async (value, option) => {
  const { commands } = await restore(`
primitive www ocf:pairbeat:Volume params directory="/var/www" disks="node1=/dev/sdb node2=/dev/sdb" encrypted=${value}
clone www-clone www meta promotable=true
`);
  expect(commands[0]?.split('--name www')[1]).toBe(option);
});

it.each([
  ['node1=/dev/sdb node2=/dev/sdc', '--device /dev/sdc --peer-device /dev/sdb'],
  ['node1=/dev/data/pairbeat-www node2=/dev/data/pairbeat-www', '--size 200M'],
])('starts no service on the empty folder of a volume on %s', async (disks, options) => {
  const { shown, stopped, commands } = await restore(`
primitive www ocf:pairbeat:Volume params directory="/var/www" disks="${disks}"
clone www-clone www meta promotable=true
colocation service-with-www inf: service www-clone:Promoted
order service-after-www Mandatory: www-clone:promote service:start
`);
  expect(shown).not.toMatch(/Volume/);
  expect(stopped).toEqual(['nginx']);
  expect(commands).toEqual([`pairbeat add volume /var/www ${options} --with service --name www`]);
});

it.each([
  ['app address data-clone:Promoted', ['app']],
  ['( app other ) data-clone:Promoted', ['app', 'other']],
  ['data-clone:Promoted app other', []],
])('stops the resources that follow a volume in the sets of the colocation %s', async (sets, expected) => {
  const { stopped } = await restore(`
primitive data ocf:pairbeat:Volume params directory="/srv" disks="node1=/dev/sdb node2=/dev/sdb"
clone data-clone data meta promotable=true
primitive app systemd:app
primitive other systemd:other
colocation c inf: ${sets}
`);
  expect(stopped.filter((id) => id !== 'nginx')).toEqual(expected);
});

const nodes = ['node1', 'node2'];

function withData(cib: Cib, secret: string): Cib {
  const database = {
    ...{ resource: 'db', clone: 'db-clone', nodes, hosts: [['10.0.0.1'], ['10.0.0.2']], origin: { kind: 'new' } },
    cluster: { pgdata: '/data', config: '/data/conf', debianCluster: 'main', systemUser: 'postgres' },
    address: { state: 'new', resource: 'db-address', ip: '192.168.122.50', prefix: 24 },
  };
  const settings = settingsOf({ directory: '/www', secret, disks: 'node1=/dev/sdb node2=/dev/sdb' });
  return withVolume(withDatabase(cib, database as never, secret), {
    id: 'www',
    settings,
    user: 'service',
    nodes,
  } as never);
}

it.each([
  ['nothing', (xml: string) => xml],
  [
    'parameters, options and operations',
    (xml: string) =>
      xml
        .replace(/<nvpair id="db-instance_attributes-hosts".*/, '$&<nvpair id="own" name="start_opts" value="-N 9"/>')
        .replace(/<nvpair id="db-address-instance_attributes-cidr.*/, '$&<nvpair id="nic" name="nic" value="eth1"/>')
        .replace(/<nvpair id="www-clone-meta_attributes-promo.*/, '$&<nvpair id="p" name="priority" value="5"/>')
        .replace(/id="db-meta_attributes-migration-threshold"(.*)"3"/, 'id="threshold"$1"7"')
        .replace(/id="db-monitor-3s"(.*)"3s"/, 'id="db-monitor-9s"$1"9s"')
        .replace(/(id="www-stop-0".*)"120s"/, '$1"600s"')
        .replaceAll('db-instance_attributes', 'renamed'),
  ],
])(
  'restores the settings of a database and a volume without their secrets, if the user has changed %s',
  async (name, edit) => {
    const show = async (xml: string): Promise<string[]> =>
      (await inShell(xml, ['configure', 'show'])).out.split(/\s+/).toSorted();
    const base = (await restore('')).cib;
    const saved = (secret: string): string => edit(printCib(withData(base, secret)));
    expect(saved('new').match(/-N 9|eth1|"priority"|"7"|"9s"|600s/g) ?? []).toHaveLength(name === 'nothing' ? 0 : 6);
    const restored = restoredCib((await inShell(saved('old'), ['configure', 'show'])).cib, [], []);
    if (!restored.ok) return expect.fail();
    const file = join(temporaryDirectory(), 'cib.xml');
    writeFileSync(file, printCib(withData(base, 'new')));
    const argv = ['--modify', '--xml-text', restored.value.settings!];
    const modified = await run((terminal) => runCrmCommand('cibadmin', cibadmin, argv, terminal), {
      environment: { CIB_file: file },
    });
    expect(modified).toMatchObject({ code: 0 });
    expect(readFileSync(file, 'utf8')).not.toContain('"old"');
    expect(await show(readFileSync(file, 'utf8'))).toEqual(await show(saved('new')));
  },
);

it.each(['db-clone', 'db-address', 'www-clone'])(
  'changes nothing with the settings while %s is missing',
  async (id) => {
    const saved = withData((await restore('')).cib, 'old');
    const restored = restoredCib(saved, [], []);
    if (!restored.ok) return expect.fail();
    const [file, before] = [join(temporaryDirectory(), 'cib.xml'), printCib(withoutResources(saved, [id]))];
    writeFileSync(file, before);
    const argv = ['--modify', '--xml-text', restored.value.settings!];
    const modified = await run((terminal) => runCrmCommand('cibadmin', cibadmin, argv, terminal), {
      environment: { CIB_file: file },
    });
    expect([modified.code, readFileSync(file, 'utf8')]).toEqual([78, before]);
  },
);

it("makes another host the first one, but keeps the administrator's preferences", async () => {
  const locations = 'location a service 1: node1\nlocation b service 0: node2\nlocation c nginx 50: node1\n';
  const { constraints } = startingOn((await restore(locations)).cib, 'node2', 'node1').configuration;
  expect(constraints).toMatchObject([{ node: 'node2' }, { node: 'node1' }, { node: 'node1' }]);
});

it('keeps the replicated data of another agent stopped', async () => {
  const { stopped } = await restore(`
primitive disk ocf:linbit:drbd params drbd_resource=r0
clone disk-clone disk meta promotable=true
colocation service-with-disk inf: service disk-clone:Promoted
`);
  expect(stopped.toSorted()).toEqual(['disk', 'nginx']);
});
