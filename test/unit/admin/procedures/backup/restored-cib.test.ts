import { expect, it } from 'vitest';
import { restoredCib, startingOn } from '../../../../../src/admin/procedures/backup/restored-cib.ts';
import { emptyCibText } from '../../../../../src/core/cib/empty.ts';
import { printCib } from '../../../../../src/core/cib/xml.ts';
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
  const { shown, stopped, commands, constraints } = await restore('');
  expect(shown).not.toMatch(/standby|maintenance|target-role/);
  expect(shown).toMatch(/rack=left/);
  expect([stopped, commands, constraints]).toEqual([[], [], undefined]);
});

it('leaves a database and its address out, and stops only the resources that depend on it', async () => {
  const { shown, stopped, commands, constraints } = await restore(`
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
  expect(constraints).toMatch(/id="shop-after-db"[^>]* first="db-clone"/);
  expect(constraints).not.toMatch(/worker-after-shop/);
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
  expect(commands).toEqual([`pairbeat add volume /var/www ${options} --with service`]);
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
