/** Performs each operation through every front end that offers it, and expects the same result from all of them. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { sampleCib, TestCluster } from './front-ends.ts';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster.close());

/** The command lines that mean the same, and the changes that each must make to the sample CIB. */
type Case = readonly [lines: readonly string[], changes: readonly string[]];

const perLine = (cases: readonly Case[]) =>
  cases.flatMap(([lines, changes]) => lines.map((line) => [line, changes.toSorted()] as const));

async function expectChanges(line: string, changes: readonly string[]): Promise<void> {
  const { code, error } = await cluster.run(line);
  expect(code, error).toBe(0);
  expect(cluster.changesSince()).toEqual(changes);
}

describe('move, ban and clear', () => {
  const preferBeta = '+ cli-prefer-g Started beta INFINITY';
  const [banAlpha, banBeta] = [
    '+ cli-ban-g-on-alpha Started alpha -INFINITY',
    '+ cli-ban-g-on-beta Started beta -INFINITY',
  ];
  it.each(
    perLine([
      [
        [
          'crm resource move g beta',
          'crm move g',
          'crm move g BETA',
          'crm_resource -M -r g -N beta',
          'crm_resource -M -r g -N Beta',
        ],
        [preferBeta],
      ],
      [['crm resource move vip beta', 'crm_resource -M -r vip -N beta'], ['+ cli-prefer-vip Started beta INFINITY']],
      [
        ['crm resource move ms beta', 'crm_resource -M -r ms -N beta --promoted'],
        ['+ cli-prefer-ms Promoted beta INFINITY'],
      ],
      [
        [
          'crm move g beta PT90M',
          'crm move g beta --for 1.5h',
          'crm move g --for=90min',
          'crm_resource -M -r g -N beta -u PT1H30M',
          'crm_resource -M -r g -N beta -u 90m',
        ],
        [`${preferBeta} for 90 min`],
      ],
      [
        [
          'crm resource ban g',
          'crm resource ban g ALPHA',
          'crm resource ban g alpha force',
          'crm_resource -B -r g',
          'crm_resource -B -r g -N ALPHA',
        ],
        [banAlpha],
      ],
      [
        ['crm resource ban g alpha P1M', 'crm resource ban g --for 30d', 'crm_resource -B -r g -u P1M'],
        [`${banAlpha} for 43200 min`],
      ],
      [['crm resource ban ms', 'crm_resource -B -r ms'], ['+ cli-ban-ms-on-alpha Started alpha -INFINITY']],
      [
        [
          'crm resource ban g alpha; crm resource ban g beta',
          'crm_resource -B -r g -N alpha; crm_resource -B -r g -N beta',
        ],
        [banAlpha, banBeta],
      ],
      [
        ['crm resource ban g beta; crm move g beta', 'crm_resource -B -r g -N beta; crm_resource -M -r g -N beta'],
        [preferBeta],
      ],
      [
        ['crm resource ban g alpha; crm move g beta', 'crm_resource -B -r g; crm_resource -M -r g -N beta'],
        [banAlpha, preferBeta],
      ],
      [
        [
          'crm move d1 alpha; crm move d1 beta',
          'crm move d1 alpha; crm_resource -M -r d1 -N beta',
          'crm_resource -M -r d1 -N alpha -u PT1H; crm_resource -M -r d1 -N beta',
        ],
        ['+ cli-prefer-d1 Started beta INFINITY'],
      ],
      [
        [
          'crm move g beta; crm resource ban g alpha 1h; crm resource clear g',
          'crm move g beta; crm resource ban g alpha 1h; crm_resource -U -r g',
        ],
        [],
      ],
      [
        [
          'crm move g beta; crm resource ban g alpha; crm resource clear g BETA',
          'crm move g beta; crm resource ban g alpha; crm_resource -U -r g -N BETA',
        ],
        [banAlpha],
      ],
      [
        ['crm resource ban ms beta; crm move ms beta; crm resource ban ms alpha; crm_resource -U -r ms --promoted'],
        ['+ cli-ban-ms-on-alpha Started alpha -INFINITY'],
      ],
    ]),
  )('%s', expectChanges);
});

describe('meta attributes and parameters', () => {
  it.each(
    perLine([
      ...['vip', 'g', 'ms'].map(
        (id): Case => [
          [
            `crm resource stop ${id}`,
            `crm resource meta ${id} set target-role Stopped`,
            `crm_resource -r ${id} -m -p target-role -v Stopped`,
          ],
          [`+ ${id} meta_attributes target-role=Stopped`],
        ],
      ),
      [
        ['crm resource stop site', 'crm resource stop g ms'],
        ['+ g meta_attributes target-role=Stopped', '+ ms meta_attributes target-role=Stopped'],
      ],
      [
        ['crm resource start d1', 'crm_resource -r d1 -m -p target-role -v Started'],
        ['- d1 meta_attributes target-role=Stopped', '+ d1 meta_attributes target-role=Started'],
      ],
      [
        ['crm resource meta d1 delete target-role', 'crm_resource -r d1 -m -d target-role'],
        ['- d1 meta_attributes target-role=Stopped'],
      ],
      [
        [
          'crm resource maintenance g',
          'crm resource maintenance g TRUE',
          'crm maintenance on g',
          'crm_resource -r g -m -p maintenance -v true',
        ],
        ['+ g meta_attributes maintenance=true'],
      ],
      [['off', 'OFF', 'false', 'no', '0'].map((off) => `crm maintenance on g; crm resource maintenance g ${off}`), []],
      [
        ['crm maintenance on', 'crm_attribute -n maintenance-mode -v true'],
        ['+ cluster cluster_property_set maintenance-mode=true'],
      ],
      [['crm_attribute -n maintenance-mode -v true -s other; crm maintenance off'], []],
      // `nic` is in the second of two sets.
      [
        [
          'crm resource param vip set nic eth1',
          'crm resource secret vip set nic eth1',
          'crm_resource -r vip -p nic -v eth1',
        ],
        ['- vip instance_attributes nic=eth0', '+ vip instance_attributes nic=eth1'],
      ],
      [
        ['crm resource param vip delete nic', 'crm resource secret vip delete nic', 'crm_resource -r vip -d nic'],
        ['- vip instance_attributes nic=eth0'],
      ],
      [['crm resource param d1 set fake -x', 'crm_resource -r d1 -p fake -v -x'], ['+ d1 instance_attributes fake=-x']],
      [
        ['crm resource param d1 set faek 1', 'crm -F resource param d1 set faek 1'],
        ['+ d1 instance_attributes faek=1'],
      ],
      [
        [
          'crm resource utilization d1 set cpu 2',
          'crm resource utilization d1 SET cpu 2',
          'crm_resource -r d1 -z -p cpu -v 2',
        ],
        ['+ d1 utilization cpu=2'],
      ],
    ]),
  )('%s', expectChanges);
});

describe('manage and unmanage', () => {
  const groupUnmanaged = ['- web meta_attributes is-managed=true', '+ g meta_attributes is-managed=false'];
  const both = (...steps: string[]): string[] =>
    ['crm resource', 'pairbeat'].map((program) => steps.map((step) => `${program} ${step}`).join('; '));
  beforeEach(() => cluster.start());
  it.each(
    perLine([
      [both('unmanage d1'), ['+ d1 meta_attributes is-managed=false']],
      [both('unmanage g'), groupUnmanaged],
      [both('unmanage ms'), ['+ ms meta_attributes is-managed=false']],
      [both('unmanage site'), [...groupUnmanaged, '+ ms meta_attributes is-managed=false']],
      [both('unmanage d1', 'manage d1'), []],
      [both('unmanage vip', 'manage g'), ['- web meta_attributes is-managed=true']],
      [
        both('manage d1').map((line) => `crm_attribute -t rsc_defaults -n is-managed -v false; ${line}`),
        ['+ cluster meta_attributes is-managed=false', '+ d1 meta_attributes is-managed=true'],
      ],
    ]),
  )('%s', expectChanges);

  it.each(both('unmanage o1'))('%s is refused, because o1 is a constraint', async (line) => {
    expect((await cluster.run(line)).code).toBe(105);
  });
});

describe('node attributes and standby', () => {
  const standby = '+ beta instance_attributes standby=on';
  it.each(
    perLine([
      [
        [
          'crm node attribute BETA set a 1',
          'crm_attribute -N BETA -n a -v 1',
          'crm_attribute -N beta -t forever -n a -v 1',
        ],
        ['+ beta instance_attributes a=1'],
      ],
      // `rack` is in the second of two sets.
      [
        ['crm node attribute alpha delete rack', 'crm_attribute -N alpha -n rack -D'],
        ['- alpha instance_attributes rack=7'],
      ],
      [['crm node utilization beta set cpu 4', 'crm_attribute -N beta -z -n cpu -v 4'], ['+ beta utilization cpu=4']],
      [
        ['crm node status-attr Beta set a 1', 'crm_attribute -N Beta -l reboot -n a -v 1'],
        ['+ beta status instance_attributes a=1'],
      ],
      [['crm node standby BETA', 'crm node standby beta forever', 'crm_standby -N BETA -v on'], [standby]],
      [
        ['crm node standby alpha beta', 'crm node standby --all'],
        [standby, '+ alpha instance_attributes standby=on'],
      ],
      [
        ['crm node online beta', 'crm_standby -N beta -D'].map(
          (end) => `crm node standby beta; crm_standby -N beta -l reboot -v on; ${end}`,
        ),
        [],
      ],
      [
        ['crm node maintenance beta', 'crm node maintenance beta ON', 'crm_attribute -N beta -n maintenance -v true'],
        ['+ beta instance_attributes maintenance=true'],
      ],
      [
        ['off', 'OFF', 'false', 'no', '0'].map((off) => `crm node maintenance beta; crm node maintenance beta ${off}`),
        [],
      ],
      [
        [
          'crm node maintenance; crm node maintenance off',
          'crm node maintenance alpha beta; crm node ready alpha beta',
        ],
        [],
      ],
    ]),
  )('%s', expectChanges);
});

describe('failures in a file', () => {
  const webCleaned = [
    '- alpha status instance_attributes fail-count-web#monitor_10000=2',
    '- alpha status history web_last_failure_0',
  ];
  const dbCleaned = '- beta status instance_attributes fail-count-db#start_0=1';
  it.each(
    perLine([
      [
        [
          'crm resource cleanup web',
          'crm resource cleanup g ALPHA',
          'crm resource failcount web delete alpha',
          'crm_resource -C -r g',
          'crm_failcount -r web -N ALPHA -D',
        ],
        webCleaned,
      ],
      [['crm resource cleanup ms', 'crm_resource -C -r db', 'crm_resource -C -N beta'], [dbCleaned]],
      [
        ['crm resource cleanup', 'crm resource cleanup site', 'crm_resource -C'],
        [...webCleaned, dbCleaned],
      ],
      [
        ['crm resource failcount d1 set beta 3', 'crm_failcount -r d1 -N beta -v 3'],
        ['+ beta status instance_attributes fail-count-d1=3'],
      ],
    ]),
  )('%s', expectChanges);

  it.each(['crm resource failcount g show ALPHA', 'crm_failcount -r g -N ALPHA -G'])(
    '%s adds up the members',
    async (line) => {
      expect((await cluster.run(line)).out).toMatch(/name=fail-count-g value=2\n$/);
    },
  );
});

describe('requests to a running daemon', () => {
  beforeEach(() => cluster.start());
  const cases: readonly (readonly [readonly string[], string, object])[] = [
    [
      ['crm resource cleanup g BETA', 'crm_resource -C -r g -N BETA', 'crm_failcount -D -r g -N BETA'],
      'cleanup',
      { group: 'g', node: 'beta' },
    ],
    [['crm resource refresh g', 'crm_resource -R -r g'], 'cleanup', { group: 'g', looks: true }],
    [
      ['crm resource failcount web set BETA infinity', 'crm_failcount -r web -N BETA -v INFINITY'],
      'failures',
      { resource: 'web', node: 'beta', count: 1_000_000 },
    ],
    [
      [
        'crm node standby BETA reboot',
        'crm_standby -N BETA -l reboot -v on',
        'crm node status-attr beta set standby on',
      ],
      'attribute',
      { node: 'beta', name: 'standby', value: 'on' },
    ],
    [
      ['crm node status-attr beta delete master-db', 'crm_master -r db -N beta -l reboot -D'],
      'attribute',
      { node: 'beta', name: 'master-db' },
    ],
  ];
  it.each(cases.flatMap(([lines, verb, args]) => lines.map((line) => [line, { verb, args }] as const)))(
    '%s',
    async (line, request) => {
      await expectChanges(line, []);
      expect(cluster.daemonRequests).toEqual([request]);
    },
  );

  it.each([
    'resource cleanup g',
    'resource refresh',
    'resource failcount web set beta 1',
    'node standby beta reboot',
    'node status-attr beta set a 1',
    'node clearstate beta',
  ])('are not sent by crm --dry-run %s', async (line) => {
    await expectChanges(`crm --dry-run ${line}`, []);
    expect(cluster.daemonRequests).toEqual([]);
  });

  // The CIB of this cluster never changes its status, like that of a cluster that does not stop an unmanaged resource.
  it.each(['crm resource restart g', 'crm_resource --restart -r g -T 1s'])(
    '%s fails for an unmanaged group, and keeps the roles of its members',
    async (line) => {
      await cluster.run('crm resource start vip; crm resource unmanage g ms both');
      const before = cluster.text;
      expect((await cluster.run(line)).code).toBe(1);
      expect(cluster.changesSince(before)).toEqual([]);
    },
  );
});

it.each(['crm node delete GAMMA', 'crm cluster remove -y -c gamma', 'crm_node -f -R Gamma'])(
  '%s removes a former node',
  async (line) => {
    cluster.text = sampleCib.replace('<nodes>', '<nodes><node id="3" uname="gamma"/>');
    await expectChanges(line, []);
  },
);

it.each([
  ...['1x', 'PT', 'P1H', 'PT0S', '1month', '-1h', 'P99999Y'].flatMap((lifetime) => [
    `crm resource ban g alpha ${lifetime}`,
    `crm move g beta --for ${lifetime}`,
    `crm_resource -B -r g -u ${lifetime}`,
    `crm_resource -M -r g -N beta -u ${lifetime}`,
  ]),
  'crm move g beta --for',
  'crm move g beta alpha',
  'crm move g beta 1h --sticky',
  'crm move d1',
  'crm resource ban both',
  'crm_resource -B -r both',
  'crm resource ban o1 alpha',
  'crm resource clear g gamma',
  'crm_resource -U -r g -N gamma',
  'crm_resource -B -r g --promoted',
  'crm_resource -B -r g beta',
  'crm_resource -B -r g -r d1 -N beta',
  'crm_resource -B -M -r g -N beta',
  'crm_resource -U -r g -u PT1H',
  'crm_resource -r vip -p nic -v eth1 -N beta',
  'crm_resource -r vip -m -z -p cpu -v 1',
  'crm_resource -r vip --restart',
  'crm_resource --wait -T soon',
  'crm_resource -D -r both -t primitive',
  'crm resource promote g',
  'crm resource param vip delete ip',
  'crm resource param vip delete nic eth0',
  'crm resource param vip set nic eth1 eth2',
  'crm resource meta g set target-role Stoped',
  'crm_resource -r g -m -p target-role -v Stoped',
  'crm resource utilization d1 set cpu many',
  'crm_resource -r d1 -z -p cpu -v many',
  'crm resource maintenance g of',
  'crm node maintenance beta of',
  'crm node standby beta off',
  'crm node standby beta gamma',
  'crm node attribute beta set standby of',
  'crm node status-attr beta set a',
  'crm_standby -N beta -v of',
  'crm_standby -N beta -v on -l rebot',
  'crm_standby -v on beta',
  'crm_master -r db -N beta -v high',
  'crm_attribute -D',
  'crm_attribute -N alpha -D',
  'crm_attribute -n a -v 1 2',
  'crm_attribute -t nodse -N beta -n a -v 1',
  'crm_attribute -t nodes -l reboot -N beta -n a -v 1',
  'crm_attribute -N alpha -P ( -D',
  'crm_attribute -n stonith-enabled -v ture',
  'crm resource cleanup g gamma',
  'crm_resource -C -r g -N gamma',
  'crm resource failcount web set alpha many',
  'crm_failcount -r web -N alpha -v many',
  'crm_failcount -r wbe -N alpha -D',
  'crm_failcount -r web -N alpha -G -n monitor -I often',
])('%s is refused and changes nothing', async (line) => {
  const { code, error } = await cluster.run(line);
  expect(code).not.toBe(0);
  expect(code, error).not.toBe(70);
  expect(error).not.toBe('');
  expect(cluster.text).toBe(sampleCib);
});
