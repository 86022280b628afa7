/**
 * Creates the engine, which is the pure core with its state machines (transport, node and lease), from the configuration
 * and this node's identity. It also converts the configuration into the settings of each machine, which a reload sends
 * to the running engine.
 *
 * The transport handles packets and keepalives, and the node machine handles membership, fencing and resources.
 */

import { createHmac, randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { failure, type Result, success } from '../core/base/result.ts';
import type { Configuration } from '../core/config/configuration.ts';
import type { FenceDevice } from '../core/config/fencing/fence-device.ts';
import { trustsPhysicalPeer } from '../core/config/fencing/hypervisors.ts';
import { isHeuristic } from '../core/config/fencing/no-proof.ts';
import { sbdAgentTimeoutMs } from '../core/config/fencing/sbd.ts';
import { isStorageDevice } from '../core/config/fencing/storage-fencing.ts';
import { witnessSettings } from '../core/config/runtime/witness.ts';
import { tuningFor } from '../core/config/tuning.ts';
import type { Engine } from '../core/engine.ts';
import { leaseCapability } from '../core/lease/message.ts';
import { createLease } from '../core/lease/state.ts';
import { physicalCapability } from '../core/node/fencing/device-wait.ts';
import { intentCapability } from '../core/node/fencing/intent-report.ts';
import type { FencingSettings, OwnDeviceSettings } from '../core/node/fencing/settings.ts';
import { configurationCapability } from '../core/node/membership/configuration-difference.ts';
import { standbyCapability } from '../core/node/ownership/report.ts';
import { reachOptions } from '../core/node/ping/reach-options.ts';
import type { NodeSettings } from '../core/node/settings.ts';
import { createNode } from '../core/node/state.ts';
import { historyCapability, syncCapability } from '../core/transport/codec/history-message.ts';
import { guardianCapability } from '../core/transport/liveness/guardian-report.ts';
import { createTransport, type TransportSettings } from '../core/transport/machine.ts';
import { partsCapability } from '../core/transport/reliability/parts.ts';
import type { PersistedPeer } from '../core/transport/settings.ts';
import { nodeHashes } from '../io/system/hashes.ts';
import { nodeZlib } from '../io/system/zlib.ts';
import { healthCapability } from '../protocol/health-failover.ts';
import { setupCapability } from '../protocol/postgresql-setup.ts';
import { procedureCapability, stepSerialCapability } from '../protocol/procedures.ts';
import { readinessCapability, sealedCapability, unitRecordsCapability } from '../protocol/readiness.ts';
import { requestsCapability } from '../protocol/requests.ts';
import { unitGuardCapability } from '../protocol/unit-guard.ts';
import { notifiedTargets } from './checks/targets.ts';
import { linesForPeer } from './configuration/shown-digest.ts';

export interface EngineInputs {
  readonly uuid: string;
  /** The increasing number of this run of the daemon. */
  readonly generation: number;
  /** The highest generation seen from the peer, against replayed packets. */
  readonly persistedPeers: readonly PersistedPeer[];
  /** `seed` feeds the core's pseudo-random numbers, and `entropy` the nonces of encrypted packets. */
  readonly seed: number;
  readonly entropy: string;
  readonly wallSeconds: number;
  readonly loadAverage: string;
  /** This host is known to be neither a virtual machine nor a container. */
  readonly isPhysical?: boolean;
}

export function createEngine(configuration: Configuration, inputs: EngineInputs): Result<Engine> {
  const peer = configuration.nodes.find((node) => node !== configuration.localNode);
  if (peer === undefined) return failure('no-peer-configured', { node: configuration.localNode });
  const transport = createTransport({
    localNode: configuration.localNode,
    localUuid: inputs.uuid,
    generation: inputs.generation,
    peer,
    ...transportSettings(configuration),
    authentication: configuration.authentication,
    seed: inputs.seed,
    persistedPeers: inputs.persistedPeers,
    hashes: nodeHashes,
    entropy: inputs.entropy,
    zlib: nodeZlib,
    ...(configuration.compression === undefined ? {} : { compression: configuration.compression }),
    // The protocol extensions that this node announces to the peer: states for each group, showing configuration
    // differences, two kinds of compression, the probes of `link-test`, reports about a dead daemon from its guardian
    // process, and messages that are split into several datagrams.
    capabilities: [
      'groups',
      configurationCapability,
      'zlib',
      'bz2',
      'probe',
      guardianCapability,
      partsCapability,
      historyCapability,
      syncCapability,
      leaseCapability,
      standbyCapability,
      intentCapability,
      setupCapability,
      procedureCapability,
      requestsCapability,
      unitGuardCapability,
      healthCapability,
      readinessCapability,
      sealedCapability,
      unitRecordsCapability,
      stepSerialCapability,
      ...(inputs.isPhysical === true ? [physicalCapability] : []),
    ],
    wallSeconds: inputs.wallSeconds,
    loadAverage: inputs.loadAverage,
  });
  const node = createNode(
    {
      self: configuration.localNode,
      peer,
      uuid: inputs.uuid,
      ...nodeSettings(configuration),
    },
    inputs.generation,
  );
  return success({ transport, node, lease: createLease() });
}

/** Returns the transport's settings that a reload can change. */
export function transportSettings(configuration: Configuration): TransportSettings {
  const { links, timing, messageFormat, hopfudge, maxRexmitDelayMs, pingNodes } = configuration;
  return {
    links: links.map((link) => link.id),
    serialLinks: links.filter(({ kind }) => kind === 'serial').map(({ id }) => id),
    timing,
    messageFormat,
    // `hopfudge` and the number of ping nodes go into the hop limit (`ttl`) of each packet, as in Heartbeat.
    hopfudge,
    pingNodes: pingNodes.length,
    maxRexmitDelayMs,
    // Whether keepalives may take any IP route when all links are down.
    detour: configuration.tuning.detour,
    replaced: { uuids: configuration.tuning.replacedUuids?.split(',') ?? [], port: configuration.udpport },
  };
}

/**
 * Returns the node machine's settings. At a reload, `before` has the previous fence devices, so that new and changed
 * ones can be flagged with `isNew` and tested again.
 */
export function nodeSettings(configuration: Configuration, before?: readonly FenceDevice[]): NodeSettings {
  const { timing, tuning } = configuration;
  const minimumWaitMs = configuration.crm?.minimumWaitMs;
  return {
    groups: configuration.groups,
    deadtimeMs: timing.deadtimeMs,
    keepaliveMs: timing.keepaliveMs,
    initdeadMs: timing.initdeadMs,
    autoFailback: configuration.autoFailback !== 'off',
    // `auto_failback legacy` is Heartbeat's oldest mode, which fails back like `on`. The difference matters only with a
    // Heartbeat 3 peer.
    legacyFailback: configuration.autoFailback === 'legacy',
    configurationDigest: configuration.digest,
    // The normalized lines behind the digest, from which a difference between the nodes is shown.
    configurationMeaning: linesForPeer(configuration),
    // The `respawn` programs, such as ipfail, whose function is built in.
    clients: configuration.builtInPrograms.map(({ kind }) => kind),
    // `tuning` has the settings of pairbeat.conf, and `tuningFor` selects those that one part of the daemon uses.
    ...tuningFor('node', tuning),
    monitoring: tuning.monitoring,
    afterSplit: { notified: notifiedTargets(configuration).flatMap(({ target }) => target.keys) },
    // The ping nodes, and the rules that compare the connectivity of the two nodes.
    reach: reachOptions(configuration),
    fencing: fencingSettings(configuration, before),
    witness: configuration.witness && {
      ...witnessSettings(configuration.witness),
      ...(minimumWaitMs === undefined ? {} : { minimumWaitMs }),
    },
    // With `two_node on`, the default, one node alone has quorum.
    ...(tuning.twoNode ? {} : { isTwoNode: false }),
    crm: configuration.crm,
    // Crm mode before the first CIB has been loaded.
    awaitsCib: configuration.resourceManager === 'crm' && configuration.crm === undefined,
  };
}

/**
 * Returns the fencing settings with only the names and types of the devices. Their parameters contain passwords, and
 * stay out of the core.
 */
function fencingSettings(
  configuration: Configuration,
  before: readonly FenceDevice[] | undefined,
): FencingSettings | undefined {
  const { fencing, tuning, crm, witness } = configuration;
  // If the CIB requires fencing or the pair has a witness, silence never permits a takeover, even without a device.
  const isRequested = fencing !== undefined || crm?.requiresFencing === true;
  if (!isRequested && witness === undefined) return undefined;
  return {
    ...(isRequested ? {} : { isWitnessOnly: true }),
    devices: (fencing?.devices ?? []).map((device) => {
      const { name, type, timeoutMs, skipsSilentDevices } = device;
      const agentTimeoutMs = sbdAgentTimeoutMs(device);
      const isNew = before !== undefined && !before.some((known) => isDeepStrictEqual(known, device));
      const cutsOnlyStorage = (device.parts ?? [device]).every(
        (part) => isStorageDevice(part) || isHeuristic(part.type),
      );
      return {
        name,
        type,
        ...(cutsOnlyStorage ? { cutsOnlyStorage } : {}),
        ...((device.parts ?? [device]).some(({ kind }) => kind === 'agent') ? { hasPowerQuery: true } : {}),
        ...(skipsSilentDevices ? { skipsSilentDevices } : {}),
        ...(isNew ? { isNew } : {}),
        ...(agentTimeoutMs === undefined ? {} : { agentTimeoutMs }),
        ...(timeoutMs === undefined ? {} : { timeoutMs }),
      };
    }),
    ...(fencing?.ownDevices === undefined ? {} : { ownDevices: fencing.ownDevices.map(ownDeviceSettings) }),
    action: tuning.fenceAction,
    timeoutMs: tuning.fenceTimeoutMs,
    // So that the nodes do not power each other off, the one that runs fewer groups waits `delayMs` before it fences.
    // `fixedDelayMs` is a delay for this node that replaces that comparison.
    delayMs: tuning.fenceDelayMs,
    ...(tuning.fenceFixedDelayMs === undefined ? {} : { fixedDelayMs: tuning.fenceFixedDelayMs }),
    ...tuningFor('fencing', tuning),
    ...(witness !== undefined && trustsPhysicalPeer(configuration) ? { trustsPhysicalPeer: true } : {}),
    probeIntervalMs: tuning.fenceProbeIntervalMs,
  };
}

/** The journal records a device's version. This key keeps it from confirming a guess of the device's password. */
const versionKey = randomBytes(32);

function ownDeviceSettings(device: FenceDevice): OwnDeviceSettings {
  const { name, type, parameters } = device;
  const isStorage = isStorageDevice(device);
  const definition = JSON.stringify([type, parameters, isStorage]);
  return {
    name,
    type,
    isStorage,
    version: createHmac('sha256', versionKey).update(definition).digest('hex').slice(0, 16),
  };
}
