/**
 * Gives a lab a real witness server with TLS. The hosts reach it over a third network, `eth2`, so that a test can cut
 * the link between the nodes and the path to the witness separately. The server runs in the lab's outer namespace, on
 * the address of that network's bridge.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type WitnessConfiguration, witnessLine } from '../../../../src/core/config/runtime/witness.ts';
import { findCommand } from '../../../../src/demo/lab/enter.ts';
import { eventually, waitTimeoutMs } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { type Lab, type LabOptions, seedHosts } from '../../../../src/demo/lab/lab.ts';
import type { Pair } from '../../../../src/demo/lab/pair.ts';
import { execOrThrow } from '../../../../src/demo/lab/processes.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import { startEtcd } from '../../../unit/io/witness/etcd/etcd-server.ts';
import { startQnetd } from '../../../unit/io/witness/qnetd/qnetd-server.ts';
import type { WitnessServer } from '../../../unit/io/witness/witness-server.ts';

export type WitnessKind = WitnessConfiguration['kind'];
export const witnessKinds: readonly WitnessKind[] = ['etcd', 'qnetd'];
export const witnessDevice = 'eth2';

export interface LabWitness {
  /** The caller closes it. */
  readonly server: WitnessServer;
  /** The line for pairbeat.conf. Both hosts already have the credentials. */
  readonly line: string;
}

/** Returns the reason why the server cannot run here, if any. */
export function missingServer(kind: WitnessKind): string | undefined {
  const command = kind === 'etcd' ? 'etcd' : 'corosync-qnetd';
  return findCommand(command) === undefined ? `${command} is not installed` : undefined;
}

/** Starts a server on this local address. It stands for a machine of its own, so the nodes' load must not delay it. */
export function startServer(kind: WitnessKind, host: string, certifiedName?: string): Promise<WitnessServer> {
  const options = { host, hasPriority: true };
  return kind === 'etcd' ? startEtcd({ ...options, certifiedName, isSecure: true }) : startQnetd(options);
}

export interface WitnessNetwork {
  readonly labOptions: LabOptions;
  /** Starts the server for a lab that has these options. */
  readonly start: (kind: WitnessKind, lab: Lab) => Promise<LabWitness>;
}

/** All labs of a process share the outer namespace, so each gets a subnet of its own. */
let subnets = 0;

export function planWitnessNetwork(): WitnessNetwork {
  const subnet = `10.77.${++subnets}`;
  const hosts = seedHosts.map((host, index) => ({
    ...host,
    addresses: { ...host.addresses, [witnessDevice]: [`${subnet}.${index + 1}/24`] },
  }));
  return { labOptions: { hosts }, start: (kind, lab) => startWitness(kind, lab, `${subnet}.9`) };
}

async function startWitness(kind: WitnessKind, lab: Lab, host: string): Promise<LabWitness> {
  const bridge = lab.bridge(witnessDevice);
  // A bridge without a hardware address of its own takes that of a port, which changes when a host reboots.
  const setUp = ['link set lo up', `link set ${bridge} address 02:50:62:ff:ff:09`, `addr add ${host}/24 dev ${bridge}`];
  await execOrThrow('ip', ['-batch', '-'], `${setUp.join('\n')}\n`);
  const server = await startServer(kind, host);
  const configuration = await server.configurationFor('lab');
  installCredentials(lab, configuration);
  return { server, line: `${witnessLine(configuration)}\n` };
}

export function installCredentials(lab: Lab, { credentialsDirectory: folder }: WitnessConfiguration): void {
  for (const node of lab.hosts)
    for (const name of readdirSync(folder).filter((one) => one === 'user' || one.endsWith('.pem')))
      node.writeFile(`witness/${name}`, readFileSync(join(folder, name), 'utf8'), 0o600);
}

type Facts = Partial<Pick<StatusReport, 'protection' | 'witness'>>;
/** The daemons answer at real-time priority, so frequent questions would starve the rest of the machine. */
const statusPauseMs = 150;

export async function untilStatus(
  pair: Pair,
  host: Host,
  sentence: string,
  holds: (facts: Facts) => boolean,
): Promise<void> {
  const read = async (): Promise<Facts> => {
    const report = await pair.status(host);
    return report === undefined
      ? {}
      : { protection: report.protection, ...(report.witness && { witness: report.witness }) };
  };
  await eventually(`${host.name} reports that ${sentence}`, read, holds, waitTimeoutMs, statusPauseMs);
}

/** Waits until both nodes are PROTECTED by the lifetime of addresses, reach the witness, and have their own votes. */
export async function untilProtected(pair: Pair): Promise<void> {
  const isProtected = ({ protection, witness }: Facts): boolean =>
    protection?.state === 'PROTECTED' &&
    witness !== undefined &&
    (witness.voteHolder ?? witness.cededBy) === undefined &&
    witness.nodes.every(({ enforcement, reachesWitness }) => enforcement === 'lifetime' && reachesWitness === true);
  for (const host of pair.lab.hosts) await untilStatus(pair, host, 'the witness protects the pair', isProtected);
}
