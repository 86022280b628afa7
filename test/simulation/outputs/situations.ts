/** The rows of the table in agreement.test.ts: what happens to the cluster of site.ts, and the verdict that is then true. */
import type { NodeName } from '../../compatibility/differential/story.ts';
import { type Mode, primitive, type Site, type SiteOptions } from './site.ts';

export interface Situation extends SiteOptions {
  readonly name: string;
  /** Set if the other mode has no such situation. */
  readonly only?: Mode;
  readonly cause: (site: Site) => unknown;
  readonly state: 'ok' | 'degraded' | 'down';
  readonly canFailOver: boolean;
  /** The node to which a load balancer should send clients. */
  readonly primary: NodeName | 'neither';
  /** Whether a healthy pair is PROTECTED. By default it is if it has fence devices. */
  readonly isProtected?: boolean;
  /** The answer in the line `Service` of the status, unless it is that everything runs on the primary. */
  readonly service?: string;
  /** The resource that the reasons must name, in crm mode. */
  readonly names?: string;
}

const ok = { state: 'ok', canFailOver: true, primary: 'node1' } as const;
const degraded = { ...ok, state: 'degraded' } as const;
const noFailover = { ...degraded, canFailOver: false } as const;
const down = { state: 'down', canFailOver: false, primary: 'neither' } as const;
const onNode2 = { primary: 'node2' } as const;

const nothing = (): void => undefined;
const clone = [primitive('cache'), 'clone caches cache'];
export const promotable = [
  `${primitive('db')} op monitor interval=1s role=Promoted`,
  'clone dbs db meta promotable=true promoted-max=1',
];

/** Puts a command of the crm shell into a row. */
const crm = (line: string) => ({ only: 'crm', cause: (site: Site) => site.crm(line) }) as const;

export const split = ({ pair }: Site): void => void pair.cutDevices.add('eth0').add('eth1');
export const loseWitness = ({ pair }: Site): void => void pair.witness.cutOff.add('node1').add('node2');
const cutFromWitness = (node: NodeName) => (site: Site) => site.pair.witness.cutOff.add(node);
const cutPower = (node: NodeName) => (site: Site) => site.pair.cutPower(node);

/** Lets the pair settle between the causes. */
export const inTurn =
  (...causes: Situation['cause'][]) =>
  async (site: Site): Promise<void> => {
    for (const cause of causes) {
      await cause(site);
      await site.settle();
    }
  };

const etcd = { witness: 'etcd', hasFencing: false, isProtected: true } as const;
const qnetd = { ...etcd, witness: 'qnetd' } as const;
const stonithEnabled = { only: 'crm', more: ['property stonith-enabled=true'] } as const;

const withWitness: readonly Situation[] = [
  { name: 'it is healthy', ...etcd, cause: nothing, ...ok },
  { name: 'there is no watchdog', ...etcd, hasWatchdog: false, isProtected: false, cause: nothing, ...ok },
  { name: 'the witness is down', ...etcd, cause: loseWitness, ...noFailover },
  {
    name: 'the witness is back',
    ...qnetd,
    cause: inTurn(loseWitness, ({ pair }) => pair.witness.cutOff.clear()),
    ...ok,
  },
  { name: 'the standby does not reach it', ...qnetd, cause: cutFromWitness('node2'), ...noFailover },
  { name: 'the active node does not reach it', ...etcd, cause: cutFromWitness('node1'), ...noFailover },
  {
    name: 'the witness and then the standby fail',
    ...qnetd,
    cause: inTurn(loseWitness, cutPower('node2')),
    ...noFailover,
  },
  {
    name: 'the witness and then the active node fail',
    ...etcd,
    cause: inTurn(loseWitness, cutPower('node1')),
    ...down,
  },
  { name: 'the active node is dead', ...etcd, cause: cutPower('node1'), ...noFailover, ...onNode2 },
  { name: 'the active node is frozen', ...qnetd, cause: ({ pair }) => pair.freeze('node1'), ...noFailover, ...onNode2 },
  { name: 'the active node is stopped', ...qnetd, cause: ({ pair }) => pair.stop('node1'), ...noFailover, ...onNode2 },
  { name: 'a survivor loses etcd', ...etcd, cause: inTurn(cutPower('node2'), loseWitness), ...noFailover },
  { name: 'a survivor loses qnetd', ...qnetd, cause: inTurn(cutPower('node2'), loseWitness), ...down },
  { name: 'a split has healed', ...etcd, cause: inTurn(split, ({ pair }) => pair.cutDevices.clear()), ...ok },
  {
    name: 'the active node is dead, and so is its fence device',
    witness: 'etcd',
    cause: ({ pair }) => {
      pair.fenceDevicesAnswer = false;
      pair.cutPower('node1');
    },
    ...noFailover,
    ...onNode2,
  },
  { name: 'fencing is demanded', ...etcd, ...stonithEnabled, cause: nothing, ...ok },
  {
    name: 'fencing is demanded and the active node is dead',
    ...etcd,
    ...stonithEnabled,
    cause: cutPower('node1'),
    ...noFailover,
    ...onNode2,
  },
  {
    name: 'the node with the promoted instance is dead',
    ...qnetd,
    only: 'crm',
    more: promotable,
    cause: cutPower('node1'),
    ...noFailover,
    ...onNode2,
  },
  { name: 'the cluster is in maintenance', ...etcd, ...crm('configure property maintenance-mode=true'), ...noFailover },
];

export const situations: readonly Situation[] = [
  ...withWitness.map((situation) => ({ ...situation, name: `with a witness, ${situation.name}` })),
  { name: 'healthy', cause: nothing, ...ok },
  { name: 'no fencing', hasFencing: false, cause: nothing, ...ok },
  {
    name: 'a resource fails on both nodes',
    cause: (site) => {
      site.breakResource('node2', 'web');
      site.breakResource('node1', 'web');
    },
    ...down,
    names: 'web',
  },
  {
    name: 'a start has failed on the standby',
    cause: (site) => site.breakResource('node1', 'web'),
    ...noFailover,
    ...onNode2,
    names: 'web',
  },
  {
    name: 'a failed start has been cleaned up',
    cause: async (site) => {
      site.breakResource('node1', 'web');
      await site.settle();
      site.pair.shared.faults.clear();
      await site.pairbeat('cleanup');
    },
    more: ['rsc_defaults resource-stickiness=100'],
    ...ok,
    ...onNode2,
  },
  { name: 'the standby is stopped', cause: ({ pair }) => pair.stop('node2'), ...noFailover },
  { name: 'the active node is stopped', cause: ({ pair }) => pair.stop('node1'), ...noFailover, ...onNode2 },
  { name: 'the active node is dead', cause: ({ pair }) => pair.cutPower('node1'), ...noFailover, ...onNode2 },
  {
    name: 'the active node is dead and cannot be fenced',
    cause: ({ pair }) => {
      pair.fenceDevicesAnswer = false;
      pair.cutPower('node1');
    },
    ...down,
  },
  {
    name: 'the group is unmanaged',
    cause: (site) => site.pairbeat(`unmanage ${site.group}`),
    ...noFailover,
  },
  {
    name: 'a stop has failed',
    hasFencing: false,
    cause: async (site) => {
      site.pair.fail('node1', 'web', 'stop');
      for (const action of ['monitor', 'probe']) site.pair.fail('node1', 'web', action);
      await site.settle();
    },
    ...down,
    names: 'web',
  },
  { name: 'one link is dead', cause: ({ pair }) => pair.cutDevices.add('eth1'), ...degraded },
  {
    name: 'the fence device fails',
    cause: ({ pair }) => {
      pair.fenceDevicesAnswer = false;
    },
    ...noFailover,
  },
  {
    name: 'a split brain has healed',
    hasFencing: false,
    cause: async (site) => {
      site.pair.cutDevices.add('eth0').add('eth1');
      await site.settle();
      site.pair.cutDevices.clear();
    },
    ...degraded,
  },
  { name: 'a node is in standby', ...crm('node standby node1'), ...noFailover, ...onNode2 },
  { name: 'the cluster is in maintenance', ...crm('configure property maintenance-mode=true'), ...noFailover },
  { name: 'the standby is in maintenance', ...crm('node maintenance node2'), ...noFailover },
  { name: 'a resource is stopped on purpose', ...crm('resource stop web'), ...ok, service: 'partly running on node1' },
  {
    name: 'a group is stopped on purpose',
    ...crm('resource stop service'),
    ...ok,
    primary: 'neither',
    service: 'stopped',
  },
  { name: 'a resource is banned from the standby', ...crm('resource ban web node2'), ...noFailover, names: 'web' },
  {
    name: 'the health of the standby is red',
    more: ['property node-health-strategy=migrate-on-red'],
    ...crm('node status-attr node2 set #health-disk red'),
    ...noFailover,
  },
  { name: 'clones are healthy', only: 'crm', more: [...clone, ...promotable], cause: nothing, ...ok },
  {
    name: 'one instance of a clone has failed',
    only: 'crm',
    more: clone,
    cause: (site) => site.breakResource('node1', 'cache'),
    ...noFailover,
    names: 'cache',
  },
  {
    name: 'a promotable clone has no primary',
    only: 'crm',
    more: promotable,
    cause: async (site) => {
      for (const node of ['node2', 'node1']) await site.crm(`node status-attr ${node} set master-db -INFINITY`);
    },
    ...down,
    names: 'db',
  },
  {
    name: 'a promotable clone is demoted on purpose',
    service: 'running on node1 and node2',
    more: promotable,
    ...crm('resource meta dbs set target-role Unpromoted'),
    ...ok,
  },
  {
    name: 'the replica cannot be promoted',
    more: promotable,
    ...crm('node status-attr node2 set master-db -INFINITY'),
    ...noFailover,
    names: 'db',
  },
];
