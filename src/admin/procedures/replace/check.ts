/** Examines the survivor and the new host, and decides what `pairbeat replace` will do, or why it must not begin. */

import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import { ask } from '../../../client/connection.ts';
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { Configuration } from '../../../core/config/configuration.ts';
import { isEncrypted } from '../../../core/volume/settings.ts';
import { loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import type { AbsenceProof, StatusReport } from '../../../protocol/status.ts';
import { readAttribute } from '../../attributes.ts';
import { type FirewallBlock, findFirewallBlocks } from '../../firewall.ts';
import { withEsp } from '../../firewall-rules.ts';
import { findNode } from '../../nodes.ts';
import { primitivesWithin } from '../../resources.ts';
import { peerOf } from '../../witness-state.ts';
import { partsOf } from '../features.ts';
import type { Both, HostNetworks } from '../init/host.ts';
import { hostNetwork } from '../init/host-network.ts';
import { readAddress } from '../init/networks.ts';
import { runProgram } from '../init/systemd.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import type { TaskCheck, TaskContext } from '../runner/task.ts';
import { decode, encode, readFiles, type WitnessFiles, withDirective } from '../witness/witness-files.ts';
import { isMoved, type Succession, unicastTargets, withNewLinks } from './addresses.ts';
import type { DatabasePlan, DatabaseSituation } from './database.ts';
import type { NewHost, WithHost } from './login.ts';
import { listNeeds, type Needs } from './needs.ts';
import { keyDigestIn, type NewHostFacts } from './new-host.ts';
import { checkDevices, checkPoweredOff, proofOfAbsence } from './old-host.ts';
import { timeStamp } from './replica.ts';
import { packSettings } from './settings-archive.ts';
import type { VolumePlan } from './volume.ts';

export interface DataPlans {
  readonly databases: readonly DatabasePlan[];
  readonly volumes: readonly VolumePlan[];
}

export interface ReplaceSituation extends DatabaseSituation {
  readonly pair: RunningPair;
  readonly newHost: NewHost;
  readonly cib: Cib;
}

export interface ReplacePlan extends DataPlans {
  readonly host: string;
  readonly node: string;
  readonly proof: AbsenceProof;
  readonly stamp: string;
  readonly isConfigured: boolean;
  readonly needs: Needs;
  /** The survivor's files without and with the new links and the UUID of the old host. */
  readonly files: { readonly before: WitnessFiles; readonly after: WitnessFiles };
  readonly formerStandby: string | undefined;
  readonly moves: readonly Succession[];
  readonly blocks: Both<readonly FirewallBlock[]>;
  /** The resources whose replicated data the command cannot restore. */
  readonly manual: readonly string[];
  readonly hasDevices: boolean;
  /** The refusal of the old host travels on the detour. */
  readonly hasDetour: boolean;
  readonly witness: 'etcd' | 'qnetd' | undefined;
}

interface Survivor {
  readonly status: StatusReport;
  readonly cib: Cib;
  readonly configuration: Configuration;
  readonly needs: Needs;
}

const replacedMax = 16;

export const standbyOf = (cib: Cib, node: string) =>
  ({ location: { scope: 'nodes', nodeId: findNode(cib, node)?.id ?? node }, name: 'standby' }) as const;

async function readSurvivor({ pair }: TaskContext): Promise<Result<Survivor>> {
  const { haDir, runDir } = pair.directories;
  const [status, cib, edits] = [
    await pair.status(),
    await pair.readCib(),
    await ask(runDir, 'reload', { dryRun: true }),
  ];
  if (!status.ok) return status;
  if (!cib.ok) return cib;
  if (!edits.ok) return edits;
  const { configuration } = await loadConfiguration({ haDir }, { awaitedDevices: 'any' });
  // The command reloads the files, and the new host would get settings that the daemon does not use.
  if (configuration === undefined || edits.value.changes.length > 0 || edits.value.keysChanged)
    return failure('replace-unapplied', { folder: haDir });
  const needs = await listNeeds(runProgram, haDir, configuration, cib.value);
  return needs.ok ? success({ status: status.value, cib: cib.value, configuration, needs: needs.value }) : needs;
}

/** A resumed run repeats this, because the address may lead to another machine by then. */
export async function identify(
  newHost: NewHost,
  { host, node, needs }: Pick<ReplacePlan, 'host' | 'node' | 'needs'>,
  haDir: string,
): Promise<Result<NewHostFacts>> {
  const facts = await newHost.steps.survey(needs);
  if (!facts.ok) return facts;
  const { name, keyDigest, missing } = facts.value;
  if (name !== node) return failure('replace-other-name', { host, name, node });
  if (keyDigest !== undefined && keyDigest !== keyDigestIn(haDir)) return failure('replace-other-pair', { host });
  return missing.length === 0 ? facts : failure('replace-missing', { host, missing: missing.join('; ') });
}

export async function checkReplacement(
  { host, ignoresOldAddresses }: { readonly host: string; readonly ignoresOldAddresses: boolean },
  context: TaskContext,
  withHost: WithHost,
): Promise<Result<TaskCheck<ReplacePlan>>> {
  const survivor = await readSurvivor(context);
  if (!survivor.ok) return survivor;
  const { status, needs } = survivor.value;
  const [, node] = context.pair.nodes;
  const { haDir, runDir } = context.pair.directories;
  const proof = proofOfAbsence(status);
  if (!proof.ok && proof.problem.code !== 'replace-peer-online') return proof;
  context.progress(`Connecting to ${host} with ssh ...`);
  if (!proof.ok) {
    const facts = await withHost(host, ({ steps }) => steps.survey(needs));
    if (!facts.ok || facts.value.uuid !== peerOf(status)?.uuid) return proof;
    const line = `${host} is the peer ${node} already, and is online. To set it up anew, first run "systemctl stop heartbeat" there.`;
    return success({ unchanged: { lines: [line], data: { host, node } } });
  }
  return withHost(host, async (newHost) => {
    const networks = await readNetworks(newHost, status);
    if (!networks.ok) return networks;
    if (isDeepStrictEqual(...networks.value)) return failure('init-peer-is-self', { node: status.node });
    const facts = await identify(newHost, { host, node, needs }, haDir);
    if (!facts.ok) return facts;
    const changes = await planChanges(newHost, context.pair, survivor.value, networks.value);
    if (!changes.ok) return changes;
    const isConfigured = facts.value.keyDigest !== undefined;
    const plan = { ...changes.value, host, node, proof: proof.value, isConfigured, needs };
    const checked = await inOrder(
      () => checkPoweredOff(plan.proof, ignoresOldAddresses ? [] : allMoves(plan)),
      () => checkDevices(runDir),
    );
    return checked.ok ? success({ plan }) : checked;
  });
}

export const allMoves = ({ moves, databases, volumes }: ReplacePlan): Succession[] => [
  ...moves,
  ...databases.flatMap((database) => database.moves),
  ...volumes.map(({ succession }) => succession).filter(isMoved),
];

/** A service address belongs to no host. */
async function readNetworks(newHost: NewHost, { cluster }: StatusReport): Promise<Result<Both<HostNetworks>>> {
  const [here, there] = [await hostNetwork().networks(), await newHost.networks()];
  if (!here.ok) return here;
  if (!there.ok) return there;
  const floating = new Set(cluster?.resources.map(({ address = '' }) => readAddress(address)?.ip));
  const fixed = (host: HostNetworks): HostNetworks => ({
    ...host,
    addresses: host.addresses.filter(({ ip }) => !floating.has(ip)),
  });
  return success([fixed(here.value), fixed(there.value)]);
}

export async function resolveTargets(haCf: string): Promise<Map<string, string>> {
  const resolved = new Map<string, string>();
  for (const name of unicastTargets(haCf)) {
    const found = isIP(name) === 0 ? await lookup(name).catch(() => undefined) : undefined;
    if (found !== undefined) resolved.set(name, found.address);
  }
  return resolved;
}

const endOf = ({ link }: Succession, side: 0 | 1) => ({ device: link[side].device, from: link[side === 0 ? 1 : 0].ip });

/** `devices` are those of the broadcast and multicast links. */
export const incomingOn = (side: 0 | 1, links: readonly Succession[], devices: readonly string[], port: number) =>
  [...links.map((one) => endOf(one, side)), ...devices.map((device) => ({ device }))].map((one) => ({ ...one, port }));

async function planChanges(
  newHost: NewHost,
  pair: RunningPair,
  { status, cib, configuration, needs }: Survivor,
  networks: Both<HostNetworks>,
): Promise<Result<Omit<ReplacePlan, 'host' | 'node' | 'proof' | 'isConfigured' | 'needs'>>> {
  const { haDir } = pair.directories;
  const [before, archive] = [readFiles(haDir), await packSettings(haDir)];
  if (!before.ok) return before;
  if (!archive.ok) return archive;
  const haCf = decode(before.value['ha.cf']);
  const linked = withNewLinks(haCf, networks, await resolveTargets(haCf));
  if (!linked.ok) return linked;
  const { successions } = linked.value;
  let data: DataPlans = { databases: [], volumes: [] };
  for (const part of partsOf('replace')) {
    const planned = await part.plan?.({ pair, newHost, cib, status, networks, successions });
    if (planned?.ok === false) return planned;
    data = { ...data, ...planned?.value };
  }
  const incoming = (side: 0 | 1) => [
    ...incomingOn(side, successions, needs.devices, configuration.udpport),
    ...data.volumes.flatMap(({ succession, volume }) =>
      withEsp({ ...endOf(succession, side), port: volume.port, protocol: 'tcp' }, isEncrypted(volume)),
    ),
  ];
  const blocks = await newHost.steps.findBlocks({ links: incoming(1) });
  if (!blocks.ok) return blocks;
  const former = [...(configuration.tuning.replacedUuids?.split(',') ?? []), peerOf(status)?.absence?.uuid ?? ''];
  const uuids = [...new Set(former.filter((uuid) => uuid !== ''))].slice(-replacedMax).join(',');
  const relinked = { ...before.value, ...(linked.value.haCf !== haCf && { 'ha.cf': encode(linked.value.haCf) }) };
  const after = withDirective(
    relinked,
    'pairbeat.conf',
    'replaced_uuids',
    uuids ? `replaced_uuids ${uuids}` : undefined,
  );
  const standby = standbyOf(cib, networks[1].name);
  return success({
    stamp: timeStamp(),
    files: { before: before.value, after },
    formerStandby: readAttribute(cib, standby.location, standby.name),
    moves: successions.filter(isMoved),
    blocks: [await findFirewallBlocks(incoming(0)), blocks.value],
    ...data,
    manual: cib.configuration.resources
      .flatMap(primitivesWithin)
      .flatMap((one) => (traitsOf(one).replication && !traitsOf(one).feature ? one.id : [])),
    hasDevices: (status.fencing?.devices.length ?? 0) > 0,
    hasDetour: configuration.tuning.detour,
    witness: status.witness?.kind,
  });
}
