/**
 * The everyday operations of pcs, in the order of one session: later ones use the resources of earlier ones. `site` is a
 * group of the address `vip` and the nginx unit `web`; `d1` to `d4` are Dummy resources.
 */
import { existsSync } from 'node:fs';
import { type Details, type Operation, until } from './operation.ts';
import { dummyStateFile, isOneNode, type Pair } from './pair.ts';

const vip = '192.168.122.120';
const vip2 = '192.168.122.121';
const dummy = 'ocf:heartbeat:Dummy';

const siteIsOn = (node: string) => (p: Pair) => p.addressIsOn(vip) === node && p.nginxRunsOn() === node;
const runs = (id: string) => (p: Pair) => isOneNode(p.dummyRunsOn(id));
const lacks = (text: string) => (p: Pair) => !p.cib.includes(text);
const after = (...lines: string[]): Details => ({
  async before(p) {
    for (const line of lines) await p.mustPcs(line);
  },
});
const hasFailed = async (p: Pair): Promise<boolean> => /web: .*fail-count=/.test(await p.status());
const isCleanedUp = async (p: Pair): Promise<boolean> => !(await hasFailed(p)) && siteIsOn('node1')(p);
const afterWebFails: Details = {
  async before(p) {
    await until('nginx runs on node1', () => siteIsOn('node1')(p));
    await p.node1.must(['systemctl', 'stop', 'nginx']);
    await until('nginx is recovered', async () => siteIsOn('node1')(p) && (await hasFailed(p)));
  },
};
const nginxPid = (p: Pair): number | undefined => p.node1.processesOf('nginx.service')[0]?.pid;

const agents: Operation[] = [
  ['resource standards', /^ocf$.*^systemd$/ms],
  ['resource agents ocf:heartbeat', /^IPaddr2$/m],
  ['resource list IPaddr', /ocf:heartbeat:IPaddr2 - \w+/],
  ['resource describe ocf:heartbeat:IPaddr2', /ip \(required\)/],
  ['resource describe systemd:nginx', /systemd:nginx.*Default operations/s],
  ['stonith list', /^fence_strip - /m],
  ['stonith describe fence_strip', /pcmk_host_list/],
];

const fencing: Operation[] = [
  ['property set stonith-enabled=false', (p) => p.sets('stonith-enabled', 'false')],
  [
    'stonith create pdu fence_strip pcmk_host_list="node1 node2"',
    (p) => p.sets('pcmk_host_list', 'node1 node2', 'pdu'),
  ],
  ['stonith update pdu pcmk_delay_max=2', (p) => p.sets('pcmk_delay_max', '2', 'pdu')],
  ['stonith level add 1 node2 pdu', (p) => p.has('fencing-level', { target: 'node2', devices: 'pdu', index: '1' })],
  ['stonith level config', /node2.*Level 1.*pdu/s],
  ['stonith config', /Resource: pdu.*pcmk_delay_max=2/s],
  ['stonith status', /pdu\s+\(stonith:fence_strip\):\s+Started/],
  ['property set stonith-enabled=true', (p) => p.sets('stonith-enabled', 'true')],
  ['property config', /stonith-enabled=true/],
  ['property config --all', /no-quorum-policy=stop \(default\)/],
];

const resources: Operation[] = [
  ['resource defaults update resource-stickiness=100', (p) => p.sets('resource-stickiness', '100')],
  ['resource defaults', /resource-stickiness=100/],
  [`resource create vip ocf:heartbeat:IPaddr2 ip=${vip} cidr_netmask=24`, (p) => isOneNode(p.addressIsOn(vip))],
  [`resource create vip2 IPaddr2 ip=${vip2} cidr_netmask=24`, (p) => isOneNode(p.addressIsOn(vip2))],
  ['resource create web systemd:nginx op monitor interval=10s', (p) => isOneNode(p.nginxRunsOn())],
  [
    'resource group add site vip web',
    (p) => p.has('group', { id: 'site' }) && (siteIsOn('node1')(p) || siteIsOn('node2')(p)),
  ],
  [`resource create d1 ${dummy} --wait=60`, (p, output) => runs('d1')(p) && /'d1' is running on/.test(output)],
  [`resource create d2 ${dummy}`, runs('d2')],
  [`resource create av ${dummy} --agent-validation`, runs('av')],
  ['resource create pd ocf:pacemaker:Dummy', async (p) => /pd\s.*Started/.test(await p.status())],
  [`resource create cl ${dummy} clone`, (p) => p.dummyRunsOn('cl') === 'node1 node2'],
  [
    'resource create st ocf:heartbeat:Stateful promotable notify=true',
    async (p) => /Promoted: \[ node\d \]/.test(await p.status()),
  ],
  ['resource update vip cidr_netmask=24 nic=eth0', (p) => p.sets('nic', 'eth0', 'vip')],
  [
    'resource update web op monitor interval=2s timeout=100s',
    (p) => p.has('op', { name: 'monitor', interval: '2s', timeout: '100s' }),
  ],
  ['resource meta d1 migration-threshold=3', (p) => p.sets('migration-threshold', '3', 'd1')],
  ['resource op add d1 monitor interval=33s OCF_CHECK_LEVEL=10', (p) => p.sets('OCF_CHECK_LEVEL', '10', 'd1')],
  ['resource config', /Group: site.*Resource: web \(class=systemd type=nginx\)/s],
  ['resource config --output-format=cmd', /pcs resource group add site/],
  ['resource disable d1 --simulate', (p, output) => /Stop\s+d1/.test(output) && runs('d1')(p)],
  ['resource disable d1 --wait=60', (p, output) => p.dummyRunsOn('d1') === '' && /'d1' is not running/.test(output)],
  ['resource enable d1 --wait=60', (p, output) => runs('d1')(p) && /'d1' is running/.test(output)],
  ['resource disable d1 --safe', (p) => p.dummyRunsOn('d1') === ''],
  ['resource enable d1', runs('d1')],
  ['resource unmanage d2', async (p) => /d2\s.*unmanaged/.test(await p.status())],
  ['resource manage d2', async (p) => /d2\s.*Started node\d$/m.test(await p.status())],
  ['resource delete av', (p) => lacks('id="av"')(p) && p.dummyRunsOn('av') === ''],
];

function placement(): Operation[] {
  let pidBeforeRestart: number | undefined;
  const expiredBan = async (p: Pair): Promise<void> => {
    await p.mustPcs('resource ban d2 node1 lifetime=PT1S');
    await new Promise((resolve) => setTimeout(resolve, 2500));
  };
  return [
    [
      'resource move-with-constraint site node1',
      (p) => siteIsOn('node1')(p) && p.cib.includes('cli-prefer-site'),
      after('resource ban site node1 --wait=60', 'resource clear site'),
    ],
    ['resource clear site', lacks('cli-prefer-site')],
    ['resource move site node2', (p) => siteIsOn('node2')(p) && lacks('cli-prefer-site')(p)],
    ['resource ban d2 node1', (p) => p.dummyRunsOn('d2') === 'node2' && p.cib.includes('cli-ban-d2-on-node1')],
    ['resource clear d2', lacks('cli-ban-d2')],
    [
      'resource ban d2 node2 lifetime=PT1H',
      (p) => p.dummyRunsOn('d2') === 'node1' && p.cib.includes('date_expression'),
    ],
    [
      'resource clear d2 --expired',
      (p) => lacks('cli-ban-d2-on-node1')(p) && p.cib.includes('cli-ban-d2-on-node2'),
      { before: expiredBan },
    ],
    ['node standby node2', (p) => siteIsOn('node1')(p) && p.dummyRunsOn('cl') === 'node1', after('resource clear d2')],
    ['status nodes', /Online: node1\n\s*Standby.*node2/s],
    ['node unstandby node2 --wait=60', (p) => p.dummyRunsOn('cl') === 'node1 node2'],
    ['node maintenance node2', async (p) => /node2: maintenance/.test(await p.status())],
    ['node unmaintenance node2', async (p) => /Online: \[ node1 node2 \]/.test(await p.status())],
    ['node attribute node1 rack=1', (p) => p.sets('rack', '1', 'node1')],
    ['property set maintenance-mode=true', async (p) => /management is DISABLED/.test(await p.status())],
    ['property unset maintenance-mode', async (p) => !/management is DISABLED/.test(await p.status())],
    [
      'resource restart web',
      (p) => siteIsOn('node1')(p) && nginxPid(p) !== pidBeforeRestart,
      { before: (p) => (pidBeforeRestart = nginxPid(p)) },
    ],
  ];
}

const failures: Operation[] = [
  ['resource failcount show', /'web'.*node1: 1/s, afterWebFails],
  ['resource cleanup web node=node1 operation=monitor interval=2s', isCleanedUp],
  ['resource cleanup web', isCleanedUp, afterWebFails],
  ['resource cleanup', isCleanedUp, afterWebFails],
  [
    'resource refresh d2',
    runs('d2'),
    {
      // Without a monitor, only the probe of a refresh can notice that the resource has stopped.
      async before(p) {
        await p.mustPcs('resource op remove d2 monitor');
        await p.mustPcs('status wait 60');
        await p.site.both((host) => host.remove(dummyStateFile('d2')));
      },
    },
  ],
  [
    'resource debug-start vip2 --full',
    (p) => p.addressIsOn(vip2) === 'node1',
    after('resource disable vip2 --wait=60'),
  ],
  ['resource debug-stop vip2', (p) => p.addressIsOn(vip2) === ''],
  ['resource debug-monitor vip2', /not running/i, { exitCode: 7 }],
];

const constraints: Operation[] = [
  [
    'constraint location vip2 prefers node1=50',
    (p) => p.has('rsc_location', { rsc: 'vip2', node: 'node1', score: '50' }),
    after('resource enable vip2'),
  ],
  [
    'constraint location vip2 avoids node2',
    (p) => p.has('rsc_location', { rsc: 'vip2', node: 'node2', score: '-INFINITY' }) && p.addressIsOn(vip2) === 'node1',
  ],
  ['constraint delete location-vip2-node2--INFINITY', lacks('location-vip2-node2')],
  [
    'constraint location d2 rule score=10 "date gt 2020-01-01"',
    (p) => p.has('date_expression', { operation: 'gt', start: '2020-01-01' }),
  ],
  [
    'constraint location site rule score=-INFINITY "defined pingd and pingd lt 1"',
    (p) => p.has('expression', { attribute: 'pingd', operation: 'lt' }),
  ],
  [
    'constraint colocation add d1 with site INFINITY',
    (p) => p.has('rsc_colocation', { rsc: 'd1', 'with-rsc': 'site' }) && p.dummyRunsOn('d1') === p.nginxRunsOn(),
  ],
  ['constraint order site then d1', (p) => p.has('rsc_order', { first: 'site' }) && p.cib.includes(' then="d1"')],
  [
    'constraint order promote st-clone then start d2',
    (p) => p.has('rsc_order', { first: 'st-clone', 'first-action': 'promote' }),
  ],
  ['constraint config --full', /date gt 2020-01-01.*colocation-d1-site-INFINITY/s],
  ['constraint ref d1', /colocation-d1-site-INFINITY/],
  ['resource relations site', /order.*d1/s],
  ['resource relocate show', /Current cluster status.*site/is],
];

const wholeCib: Operation[] = [
  ['alert create id=al path=/bin/true', (p) => p.has('alert', { id: 'al', path: '/bin/true' })],
  ['cluster cib /root/w.xml', (p) => p.has('primitive', { id: 'web' }, p.node1.read('/root/w.xml'))],
  [
    `-f /root/w.xml resource create d4 ${dummy}`,
    (p) => p.has('primitive', { id: 'd4' }, p.node1.read('/root/w.xml')) && lacks('id="d4"')(p),
  ],
  ['cluster cib-push /root/w.xml --config', runs('d4')],
  [
    'cluster cib-push /root/b.xml diff-against=/root/a.xml',
    // The change that was made after the copy must survive.
    (p) => runs('d3')(p) && p.sets('rack', '2', 'node2'),
    after(
      'cluster cib /root/a.xml',
      'cluster cib /root/b.xml',
      `-f /root/b.xml resource create d3 ${dummy}`,
      'node attribute node2 rack=2',
    ),
  ],
  ['cluster cib-upgrade', async (p) => /validate-with="pacemaker-3.9"/.test(await p.node2.must(['cibadmin', '-Q']))],
  ['cluster verify --full', (_, output) => !/error/i.test(output)],
  ['config', /Corosync Nodes:\s+node1 node2.*Resource: web.*Alert: al/s],
  ['config checkpoint', /(^checkpoint \d+: date .*\n){10}/m],
  ['config backup /root/saved', (p) => existsSync(p.node1.path('/root/saved.tar.bz2')), { isUnsupported: true }],
];

const status: Operation[] = [
  ['status wait 60', async (p) => !/Starting|Stopping|Stopped/.test(await p.status())],
  ['status', /Online: \[ node1 node2 \].*web\s+\(systemd:nginx\):\s+Started node1/s],
  ['status --full', /Node Attributes:.*rack/s],
  ['status resources', /Resource Group: site/],
  ['resource status', /d1\s.*Started node1/],
  ['status xml', /<resource id="web"[^>]* role="Started"/],
  ['status query resource web is-state started', /^True$/m],
  ['cluster status', /Current DC: node\d/],
  ['status corosync', /node1 \(local\)\n.*node2/],
  ['quorum status', /Quorate:\s+Yes/],
  [
    'stonith history',
    /able to turn off node node2|of node2 .*success/,
    {
      async before(p) {
        await p.mustPcs('stonith fence node2 --off');
        await until('node2 is off', () => !p.node2.isUp);
      },
    },
  ],
  ['stonith history cleanup', async (p) => !/node2/.test(await p.mustPcs('stonith history'))],
];

/** The last two fence node2, and leave it off. */
export function everydayOperations(): Operation[] {
  return [agents, fencing, resources, placement(), failures, constraints, wholeCib, status].flat();
}
