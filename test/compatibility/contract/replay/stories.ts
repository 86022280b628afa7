/**
 * The requests whose answers are recorded whole, so that their values can be compared. A request is a command line or
 * `GET PATH`, and runs on node1 unless it begins with `node2: `. Every release is asked the same, and a request that a
 * release does not know is left out of its recording. Add queries, but change no command: the recordings depend on them.
 */
import { seedAddress } from '../../../../src/demo/lab/seed.ts';
import type { Release } from '../releases.ts';

export interface Stage {
  readonly name: string;
  /** The commands that lead to this stage. Each runs once. */
  readonly commands: readonly string[];
  /** The stage is reached when these keys of the status run on exactly these nodes. */
  readonly running: Readonly<Record<string, string>>;
  /** These change nothing. */
  readonly queries: readonly string[];
}

export interface Story {
  readonly mode: 'haresources' | 'crm';
  readonly since: Release;
  readonly stages: readonly Stage[];
}

/** The agent of the promotable clone. Unlike the built-in Stateful, it sets a promotion score. */
export const replicaAgent: string = `#!/bin/sh
case $1 in
meta-data) echo '<resource-agent name="Replica"><parameters/><actions><action name="promote" timeout="20s"/><action name="demote" timeout="20s"/></actions></resource-agent>' ;;
start) echo 0 >/run/replica; crm_master -l reboot -v 10 ;;
promote) echo 8 >/run/replica ;;
demote) echo 0 >/run/replica ;;
stop) rm -f /run/replica ;;
monitor) exit "$(cat /run/replica 2>/dev/null || echo 7)" ;;
esac
`;

/** The monitors are rare, so that none is under way when the status is read. */
export const storyConfiguration: string = `primitive switch stonith:fence_lab params pcmk_host_list="node1 node2" op monitor interval=600s
primitive vip ocf:heartbeat:IPaddr2 params ip=${seedAddress} cidr_netmask=24 nic=eth0 op monitor interval=600s
primitive www heartbeat:httpd op monitor interval=600s
group web vip www
primitive db ocf:heartbeat:Replica op monitor interval=600s op monitor interval=590s role=Promoted
clone dbs db meta promotable=true
primitive job ocf:pairbeat:Dummy
location switch-home switch 1000: node1
location web-home web 1000: node1
location job-home job 1000: node1
location db-home dbs role=Promoted 1000: node1
op_defaults timeout=180s
`;

const onBoth = (requests: readonly string[]): string[] => requests.flatMap((one) => [one, `node2: ${one}`]);
const pages = (...names: string[]): string[] => [
  'GET /metrics',
  'GET /health',
  ...onBoth(['GET /primary', ...names.map((name) => `GET /primary?group=${encodeURIComponent(name)}`)]),
];

const line = `IPaddr::${seedAddress}/24/eth0`;
const ofHaresources = ['pairbeat status --json', 'cl_status rscstatus', 'pairbeat check-health --json', ...pages(line)];
const ofCrm = [
  ...['pairbeat status --json', 'crm status --json', 'crm doctor --json', 'pairbeat check-health --json'],
  ...pages('db#promoted', 'db', 'vip', 'job'),
];
const atHome = { vip: 'node1', www: 'node1', job: 'node1', db: 'node1 node2', 'db#promoted': 'node1' };

export const stories: readonly Story[] = [
  {
    mode: 'haresources',
    since: '838c15b',
    stages: [
      {
        name: 'healthy',
        commands: [],
        running: { [line]: 'node1' },
        queries: [
          ...ofHaresources,
          ...['cl_status listnodes', 'cl_status nodestatus node2', 'cl_status listhblinks node2'],
          ...['cl_status hbparameter -p deadtime', 'pairbeat fence-status --json', 'GET /primary?group=httpd'],
        ],
      },
      { name: 'moved', commands: ['hb_standby all --wait'], running: { [line]: 'node2' }, queries: ofHaresources },
    ],
  },
  {
    mode: 'crm',
    since: '0373321f',
    stages: [
      {
        name: 'healthy',
        commands: ['crm -F -w configure load update /etc/ha.d/first.crm'],
        running: atHome,
        queries: [
          ...ofCrm,
          ...onBoth(['dbs', 'web', 'switch', 'nosuch'].map((name) => `GET /primary?group=${name}`)),
          ...[
            'crm_mon --output-as=json',
            'crm configure show',
            'crm resource locate dbs --json',
            'crm node show --json',
          ],
          ...['crm_resource --locate -r dbs', 'crm_resource --locate -r web', 'crm_resource -r vip -g ip'],
          ...['crm_node -l', 'cibadmin -Q -o tags', 'pairbeat attributes --json'],
        ],
      },
      {
        name: 'edited',
        commands: [
          'crm -w resource param job set note hello',
          'crm -w resource stop job',
          'crm_attribute -N node2 -n site -v north',
        ],
        running: { ...atHome, job: '' },
        queries: ['crm resource param job show note', 'crm_attribute -N node2 -n site -G', ...pages('job')],
      },
      {
        name: 'maintenance',
        commands: ['crm -w resource start job', 'crm -w node maintenance node2'],
        running: atHome,
        queries: ofCrm,
      },
      {
        name: 'standby',
        commands: ['crm -w node ready node2', 'crm -w node standby node1'],
        running: { vip: 'node2', www: 'node2', job: 'node2', db: 'node2', 'db#promoted': 'node2' },
        queries: ofCrm,
      },
    ],
  },
];
