/**
 * Sets up everything that a chaos fault can touch: two hosts on two networks, the relay on the second network, the
 * watcher, the status poller, and the supervisors that restore power and restart daemons.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../../src/demo/lab/host.ts';
import { createLab, type Lab } from '../../../src/demo/lab/lab.ts';
import type { Observer } from '../../../src/demo/lab/probe.ts';
import { storageDirectory } from '../../../src/demo/lab/storage.ts';
import { Bmc, bmcConfiguration, installBoard } from './bmc.ts';
import { cibOf, roleFile, roleName } from './cib.ts';
import { setClock } from './clock.ts';
import { Committer } from './commits.ts';
import {
  type ChaosNode,
  configurationOf,
  groups,
  type ManagerKind,
  nodeNames,
  type ProtectionKind,
  relayAddress,
  relayPort,
  writerProgram,
  writerScript,
} from './configuration.ts';
import { Relay } from './relay.ts';
import { StatusPoller } from './status-poller.ts';
import { Supervisor } from './supervisor.ts';
import { Watcher } from './watcher.ts';

export interface World {
  readonly lab: Lab;
  readonly protection: ProtectionKind;
  readonly manager: ManagerKind;
  /** Whether the CIB has a promotable clone. */
  readonly roles: boolean;
  readonly sharedDirectory: string;
  readonly relay: Relay;
  readonly watcher: Watcher;
  readonly observers: ReadonlyMap<string, Observer>;
  readonly supervisors: ReadonlyMap<ChaosNode, Supervisor>;
  readonly status: StatusPoller;
  /** The source of commits, in crm mode only. */
  readonly committer: Committer | undefined;
  /** The fence device. It is absent in an unprotected round. */
  readonly board: Bmc | undefined;
  readonly close: () => Promise<void>;
}

export interface WorldOptions {
  readonly protection: ProtectionKind;
  readonly manager?: ManagerKind;
  readonly roles?: boolean;
  readonly seed: number;
}

/** The size of the daemon's state disk, which is separate so that it alone can be full or read-only. */
const stateBytes = 160 * 1024 * 1024;
/** The interval between requests for each address. */
const askEveryMs = 5;

let worldNumber = 0;

export async function openWorld(options: WorldOptions): Promise<World> {
  const { protection, roles = false, manager = roles ? 'crm' : 'haresources', seed } = options;
  worldNumber += 1;
  const sharedDirectory = storageDirectory(`shared${worldNumber}`);
  writeFileSync(join(sharedDirectory, 'writers'), '');
  const lab = await createLab({ client: { eth0: ['192.168.1.200/24'], eth1: [`${relayAddress}/24`] } });
  for (const host of lab.hosts) await prepare(host, sharedDirectory, protection, manager, roles);
  const between = ['10.0.9.103', '10.0.9.121'] as const;
  const relay = await Relay.start(lab.client, { address: relayAddress, port: relayPort, between, seed });
  const addresses = groups.map((group) => group.address);
  const watcher = await Watcher.start(
    sharedDirectory,
    addresses,
    groups.map((group) => group.service),
    roles ? { [roleName]: roleFile } : {},
  );
  const observers = new Map<string, Observer>();
  for (const address of addresses) observers.set(address, await lab.observe(address, askEveryMs));
  const supervisors = new Map(nodeNames.map((name) => [name, new Supervisor(lab.host(name), watcher)]));
  const status = new StatusPoller(lab);
  const bmc = protection === 'fence' ? Bmc.open(sharedDirectory, supervisors) : undefined;
  for (const supervisor of supervisors.values()) supervisor.begin();
  status.begin();
  const committer = manager === 'crm' ? new Committer(lab) : undefined;
  committer?.begin();
  const close = async (): Promise<void> => {
    status.end();
    await committer?.end();
    for (const supervisor of supervisors.values()) await supervisor.end();
    await bmc?.close();
    await relay.stop();
    await watcher.stop();
    for (const observer of observers.values()) await observer.stop();
    await lab.close();
    for (const host of lab.hosts) execFileSync('umount', [host.stateDirectory]);
  };
  const seen = { relay, watcher, observers, supervisors, status, committer, board: bmc };
  return { lab, protection, manager, roles, sharedDirectory, ...seen, close };
}

/** Prepares a host and reboots it, because outside mounts must exist before its PID 1 starts. */
async function prepare(
  host: Host,
  sharedDirectory: string,
  protection: ProtectionKind,
  manager: ManagerKind,
  roles: boolean,
): Promise<void> {
  host.crash();
  mkdirSync(host.stateDirectory, { recursive: true });
  execFileSync('mount', ['-t', 'tmpfs', '-o', `mode=0755,size=${stateBytes}`, 'pairbeat-lab', host.stateDirectory]);
  const isProtected = protection === 'fence';
  const [haCf, pairbeat] = isProtected ? [bmcConfiguration.haCf, bmcConfiguration.pairbeat] : [[], []];
  host.writeConfiguration(configurationOf(haCf, pairbeat, manager));
  if (manager === 'crm') {
    mkdirSync(join(host.stateDirectory, 'crm'), { mode: 0o700 });
    writeFileSync(join(host.stateDirectory, 'crm', 'cib.xml'), cibOf(protection, roles), { mode: 0o600 });
  }
  if (isProtected) installBoard(host, sharedDirectory);
  setClock(host, 0);
  host.writeFile('resource.d/writer', writerScript, 0o755);
  host.writeFile('chaos/writer', writerProgram(sharedDirectory), 0o755);
}

export function otherNode(name: ChaosNode): ChaosNode {
  return name === 'node1' ? 'node2' : 'node1';
}
