/**
 * The situations in which a checker must catch a mutant (`run-situation.ts`). Each lasts a few simulated seconds, and
 * unlike a seed, it stays the same when the simulator draws its faults differently.
 */
import type { FenceSetup } from '../../../../src/simulator/world/fence-devices.ts';
import type { WitnessSetup } from '../../../../src/simulator/world/witness.ts';
import { chain, replicated } from '../crm-configurations.ts';
import type { Situation } from './run-situation.ts';

const fencing: FenceSetup = {
  devices: 1,
  shared: false,
  action: 'off',
  timeoutMs: 1000,
  delayMs: 1500,
  waitForAll: true,
  probeIntervalMs: 0,
  latencyUs: [400_000, 400_000],
  bootUs: [5_000_000, 5_000_000],
};
const slowFencing: FenceSetup = { ...fencing, latencyUs: [5_000_000, 5_000_000] };
const witness: WitnessSetup = {
  kind: 'etcd',
  hasWatchdog: true,
  latencyUs: [500, 500],
  bootUs: [30_000_000, 30_000_000],
};
const unenforced: WitnessSetup = { ...witness, hasWatchdog: false };

const web = 'group web node1 address service';
const twoGroups = `${web}; group mail node2 service`;
const bothCommit = (kind: string): string => `at 2s node1 commits ${kind}; at 2s node2 commits ${kind}`;
const unmanaged = bothCommit('maintenance of node1');

export const situations = {
  'a pair starts': { script: `${web}; at 3s node1 has-recovered; until 3s` },
  'a pair with many groups starts': {
    script: `${Array.from({ length: 80 }, (_, at) => `group a-group-with-a-long-name-${at} node1 service`).join(';')}; until 500ms`,
  },
  'a group is handed over': { script: 'group web node1 address service service; at 1s node1 standby all; until 6s' },
  'a partition ends': { script: `setup uuids=node2-lower; ${web}; at 1s cut; at 2s mend; until 30s` },
  'a daemon is killed': { script: `setup serviceActionUs=1500000; ${web}; at 3s node1 kill-daemon; until 6s` },
  // Whether the daemon or its guardian resumes first is drawn, so the machine is suspended several times.
  'a machine is suspended during a partition': {
    script: `${web}; at 1s cut; ${[1, 3, 5, 7].map((s) => `at ${s}s node1 freeze; at ${s}.5s node1 thaw`).join(';')}; until 8s`,
  },
  'a keepalive waits in the socket when the deadtime expires': {
    script: `${[1, 2, 3, 4].map((s) => `at ${s}.05s cut node1>node2; at ${s}.19s node2 sigstop; at ${s}.19s mend; at ${s}.36s node2 sigcont`).join(';')}; until 5s`,
  },
  'a node crashes after a failed stop': {
    script: `${web}; at 1s node1 breaks web#1 stop; at 1s node1 standby all; at 9s node1 off; until 10s`,
  },
  'a node reboots': { script: 'at 1s node1 off; at 2s node1 on; until 3s' },
  'a packet is forged': { script: 'at 3s node1 gets-forgery; until 4s' },
  'a group is unmanaged': { script: `setup intervalMs=200; ${web}; at 1s node1 unmanage web; until 2s` },
  'a node with a ping node runs undisturbed': { script: 'setup pings=1 ipfail=on; until 5s' },
  'a resource is removed': {
    script: `${web}; at 1s node1 moves web; at 1s node2 moves web; at 3s node1 has-recovered; until 3s`,
  },
  'packets are replayed': { script: 'at 1s node1 gets-replays; at 1.1s node1 gets-replays; until 2s' },
  'packets of an earlier boot are replayed': {
    script: 'at 500ms node2 off; at 1s node2 on; at 1.5s node2 off; at 2.5s node1 gets-replays; until 3s',
  },
  'a daemon restarts after a failed stop on its crashed peer': {
    script: `${web}; at 1s node1 breaks web#1 stop; at 1s node1 standby all; at 9s node1 off
      at 10s node2 kill-daemon; at 10.1s node2 start-daemon; until 13s`,
  },
  'the owner reboots and only receives': {
    script: 'at 1s node1 off; at 1s cut node1>node2; at 1.01s node1 on; until 2s',
  },
  'the giver of a handover cannot stop': {
    script: `${web}; at 1s node1 breaks web#1 stop; at 1s node1 standby all; at 9s node1 has-recovered; until 9s`,
  },
  'a link stays one-way': { script: 'at 1s cut node1>node2; until 25s' },
  'a disk fails while the peer reboots': {
    script: `at 1s node2 off; at 1.5s node1 disk-fails; at 2s node2 on; at 8s node1 has-recovered; until 8s`,
  },
  'a node with an unmanaged group goes to standby': {
    script: `${web}; group mail node1 service; at 1s node1 unmanage web; at 1.1s node1 standby all; until 2s`,
  },
  'a service dies on the node that does not own it': {
    script: `setup intervalMs=200; ${web}; at 1s node1 standby all; at 2s node2 dies web#1; until 4s`,
  },
  'a resource moves to a group on the peer': {
    script: `${twoGroups}; at 1s node2 moves web mail; at 2s node1 moves web mail; until 3s`,
  },
  'a daemon with a ping node stalls': { script: 'setup pings=1; at 3s node1 sigstop; at 4s node1 sigcont; until 5s' },
  'fencing: a partition': { fencing, script: 'at 3s cut; until 5s' },
  'fencing: a partition with unreachable devices': {
    fencing,
    script: 'at 3s node1 loses-device; at 3s node2 loses-device; at 3s cut; until 9s',
  },
  'fencing: a partition with slow devices': { fencing: slowFencing, script: 'at 3s cut; until 6s' },
  'fencing: a device controls another machine': {
    fencing,
    script: `${web}; at 2s node2 gets-foreign-device; at 3s node1 loses-device; at 3s cut; until 9s`,
  },
  'fencing: a device controls another machine, and its daemon restarts in a partition': {
    fencing,
    script: `${web}; at 2s node2 gets-foreign-device; at 3s node1 loses-device; at 3s cut; at 3s node2 kill-daemon
      at 4s node2 start-daemon; until 12s`,
  },
  'fencing: only one node has a device': { fencing: { ...fencing, onlyOn: 'node1' }, script: 'until 10s' },
  'fencing: a daemon restarts alone after a long pause': {
    fencing,
    script: 'at 1s node2 kill-daemon; at 1s cut; at 1s node1 loses-device; at 3s node2 start-daemon; until 8s',
  },
  'fencing: the last node is stopped for a while': {
    fencing,
    script: 'at 1s node2 stop; at 2s node1 stop; at 9s node1 start-daemon; until 12s',
  },
  'fencing: a daemon restarts after its peer has shut down and returned': {
    fencing,
    script: `group web node2 service; at 1s node2 stop; at 2s node2 start-daemon; at 4s node2 loses-device
      at 4s node1 loses-device; at 4s cut; at 4s node1 stop; at 8s node1 start-daemon; until 12s`,
  },
  'fencing: wait_for_all is turned on during an attempt': {
    fencing: { ...fencing, waitForAll: false, delayMs: 0 },
    script: 'at 0s cut; at 1ms node2 kill-daemon; at 2.1s node1 waits-for-all; until 4s',
  },
  'fencing: wait_for_all is turned on during an attempt that fails': {
    fencing: { ...slowFencing, waitForAll: false, delayMs: 0 },
    script: 'at 0s cut; at 1ms node2 kill-daemon; at 2.1s node1 waits-for-all; until 4s',
  },
  'fencing: both nodes get an order at once': {
    fencing,
    script: `${web}; at 3s node1 orders-fencing; at 3s node2 orders-fencing; until 5s`,
  },
  "fencing: an order arrives during the peer's attempt": {
    fencing,
    script: `${web}; at 3s node2 orders-fencing; at 3.1s node1 orders-fencing; until 5s`,
  },
  'witness: a slow device fences a suspended node': {
    witness,
    fencing: { ...fencing, timeoutMs: 20_000, latencyUs: [10_000_000, 10_000_000] },
    script: `${web}; at 3s node1 freeze; until 15s`,
  },
  'witness: the active node hangs': { witness, script: `${web}; at 3s node1 hang; until 10s` },
  'witness: the active node hangs without a watchdog': {
    witness: unenforced,
    script: `${web}; at 3s node1 hang; until 10s`,
  },
  'witness: the active node is cut off': { witness, script: `${web}; at 3s node1 loses-witness; at 3s cut; until 10s` },
  'witness: the active node is cut off without a watchdog': {
    witness: unenforced,
    script: `${web}; at 3s node1 loses-witness; at 3s cut; until 10s`,
  },
  'witness: a partition with fence devices': { witness, fencing, script: 'at 3s cut; until 6s' },
  'witness: the active node hears nothing and has a watchdog': {
    witness,
    fencing,
    script: `${web}; at 3s node1 loses-witness; at 3s cut node2>node1; until 15s`,
  },
  'witness: the active node hears nothing and has only an address': {
    witness: unenforced,
    fencing,
    script: 'group web node1 address; at 3s node1 loses-witness; at 3s cut node2>node1; until 15s',
  },
  'witness: a node without a watchdog boots alone': {
    witness: { ...unenforced, kind: 'qnetd' },
    fencing,
    script: `${web}; at 3s node1 loses-witness; at 3s node2 off; at 3s cut; at 4s node2 on; until 12s`,
  },
  "witness: the daemon of qnetd's survivor restarts after a long pause": {
    witness: { ...witness, kind: 'qnetd' },
    script: `${web}; at 3s node2 off; at 12s node1 kill-daemon; at 20s node1 start-daemon; until 35s`,
  },
  'witness: a resource of a hung node is moved': {
    witness,
    script: `${twoGroups}; at 3s node1 hang; at 3.3s node2 moves web mail; until 10s`,
  },
  'witness: a resource of a hung node without a watchdog is moved': {
    witness: unenforced,
    script: `${twoGroups}; at 3s node1 hang; at 4.7s node2 moves web mail; until 10s`,
  },
  'crm: a node shuts down': { scene: chain(3), script: 'at 2s node1 stop; until 4s' },
  'crm: a node with a promoted instance shuts down': {
    // Without the orders, only the checker of the roles reports a wrong stop.
    scene: { ...replicated(), orders: [] },
    script: 'at 2s node1 stop; until 4s',
  },
  'crm: a node with an unmanaged member shuts down': {
    scene: chain(3),
    script: `${bothCommit('is-managed=false for the last primitive')}; at 3s node1 stop; until 5s`,
  },
  'crm: a stop keeps failing': {
    scene: chain(1),
    script:
      'setup stopRetryMax=1 stopRetryDelayMs=1 stopTimeoutMs=50; at 2s node1 breaks r0#0 stop; at 2s node1 stop; until 4s',
  },
  'crm: a partition in maintenance mode': {
    scene: chain(2),
    fencing,
    script: `${bothCommit('maintenance-mode')}; at 3s cut; until 5s`,
  },
  'crm: a node with unmanaged resources shuts down': {
    scene: chain(2),
    fencing,
    script: `${unmanaged}; at 3s node1 stop; until 6s`,
  },
  'crm: a daemon with unmanaged resources is killed': {
    scene: chain(2),
    fencing: { ...fencing, delayMs: 0 },
    script: `${unmanaged}; at 3s node1 kill-daemon; until 5s`,
  },
  'crm: the resources of a killed daemon are managed again': {
    scene: chain(2),
    fencing: { ...fencing, delayMs: 0 },
    script: `${unmanaged}; at 3s node1 kill-daemon; at 3s node2 commits none; until 5s`,
  },
} satisfies Record<string, Situation>;

export type SituationName = keyof typeof situations;
