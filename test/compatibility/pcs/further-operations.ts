/** Less common operations of pcs. They start and end with a configuration that has no resources. */
import type { Operation } from './operation.ts';
import { isOneNode, type Pair } from './pair.ts';

const bothRun = (p: Pair): boolean => isOneNode(p.dummyRunsOn('a')) && isOneNode(p.dummyRunsOn('b'));

export const furtherOperations: readonly Operation[] = [
  ['resource create a ocf:heartbeat:Dummy', (p) => isOneNode(p.dummyRunsOn('a'))],
  ['resource create b ocf:heartbeat:Dummy --disabled', (p) => p.sets('target-role', 'Stopped', 'b')],
  ['tag create both a b', (p) => p.has('obj_ref', { id: 'b' })],
  ['resource enable both', bothRun],
  ['constraint order set a b setoptions id=in-turn', (p) => p.has('resource_ref', { id: 'b' })],
  ['constraint delete in-turn', (p) => !p.cib.includes('in-turn')],
  ['resource utilization a cpu=1', (p) => p.sets('cpu', '1', 'a')],
  ['resource op defaults update timeout=90s', (p) => p.sets('timeout', '90s')],
  ['resource clone b', (p) => p.dummyRunsOn('b') === 'node1 node2'],
  ['resource unclone b', bothRun],
  ['resource group add g a b', (p) => bothRun(p) && p.dummyRunsOn('a') === p.dummyRunsOn('b')],
  ['resource ungroup g', (p) => bothRun(p) && !p.has('group', { id: 'g' })],
  ['cluster config', /Nodes:.*node1.*node2/s],
  ['cluster stop', /./, { isUnsupported: true }],
  [
    'cluster start --wait=100',
    (p) => p.node1.processesOf('heartbeat.service').length > 0 && bothRun(p),
    { before: (p) => p.node1.must(['systemctl', 'stop', 'heartbeat']) },
  ],
  ['config checkpoint view 2', /Cluster Properties|Resources/],
  ['resource delete a b', (p) => !p.cib.includes('<primitive') && p.dummyRunsOn('a') === ''],
];
