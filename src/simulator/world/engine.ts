/**
 * Builds the core (the transport and the node state machine) of a simulated daemon from the machine's setup and disk.
 * It mirrors what the real daemon builds from its configuration files.
 *
 * Both are pure state machines: the transport handles packets and liveness, and the node handles membership, fencing
 * and resources. `files` is the machine's current configuration. `generation` is the increasing number of this run of
 * the daemon.
 */

import type { CrmConfiguration } from '../../core/config/crm-configuration.ts';
import type { Engine } from '../../core/engine.ts';
import { physicalCapability } from '../../core/node/fencing/device-wait.ts';
import type { FencingSettings } from '../../core/node/fencing/settings.ts';
import type { NodeSettings } from '../../core/node/settings.ts';
import type { TransportSettings } from '../../core/transport/settings.ts';
import type { FenceLines } from './fence-devices.ts';
import type { Machine } from './machine.ts';
import { withMaintenance } from './maintenance.ts';
import type { Setup } from './setup.ts';
import { settingsOfWitness } from './witness.ts';

export function createEngine(machine: Machine, generation: number): Engine {
  const { world } = machine;
  const { createNode, createTransport, createLease, capabilities } = world.coreOf(machine.version);
  const transport = createTransport({
    localNode: machine.name,
    localUuid: machine.uuid,
    generation,
    peer: machine.other.name,
    ...transportSettings(machine.files),
    authentication: machine.keys,
    seed: machine.streams.clock.uint32(),
    // The peer generations that earlier daemons accepted and stored, with which replayed packets are recognized.
    persistedPeers: machine.disk.peers,
    hashes: world.hashes,
    // The real daemon passes random text, so that encryption never repeats a nonce. This text is unique but repeatable.
    entropy: `entropy of ${machine.name}, life ${++machine.daemonStarts}`,
    capabilities: isAnnouncedPhysical(machine) ? [...capabilities, physicalCapability] : capabilities,
    wallSeconds: 1_700_000_000,
    loadAverage: '0.00 0.00 0.00 1/1 1',
  });
  const node = createNode(
    {
      self: machine.name,
      peer: machine.other.name,
      uuid: machine.uuid,
      ...settingsOf(machine),
    },
    generation,
  );
  return { transport, node, lease: createLease() };
}

const isAnnouncedPhysical = ({ isPhysical, version }: Machine): boolean =>
  isPhysical && (version === 'present' || version === 'previous');

/**
 * Builds the resource list of crm mode, in which each group is one resource. `call` names the agent and parameters with
 * which a resource is run; here the group's key serves. `isShared` marks a clone instance, and `roleOf` marks the
 * Promoted role of the instance that it names.
 */
function crmConfiguration(files: Setup): CrmConfiguration {
  const { groups, startTimeoutMs, stopTimeoutMs, fencing, crmDigest, stopOrder } = files;
  return {
    digest: crmDigest ?? '0123456789abcdef0123456789abcdef',
    resources: groups.map(({ key, isShared, roleOf }) => ({
      id: key,
      agent: 'simulated',
      call: key,
      startTimeoutMs,
      stopTimeoutMs,
      ...(isShared === undefined ? {} : { isShared }),
      ...(roleOf === undefined ? {} : { roleOf }),
      ...files.cibFacts?.[key],
    })),
    requiresFencing: fencing !== undefined && files.isFencingDisabled !== true,
    isStartFailureFatal: true,
    ...(stopOrder === undefined ? {} : { stopOrder }),
  };
}

/** Returns the transport settings that a start or a reload applies. */
export function transportSettings(files: Setup): TransportSettings {
  const { keepaliveMs, deadtimeMs, warntimeMs, initdeadMs, links, messageFormat } = files;
  const timing = { keepaliveMs, deadtimeMs, warntimeMs, initdeadMs, deadpingMs: deadtimeMs };
  // The detour sends keepalives over the service network while all configured links are down.
  const detour = files.serviceNetwork === true;
  // `hopfudge` is added to a packet's hop limit, as in ha.cf. `maxRexmitDelayMs` is the longest random delay before a
  // lost message is requested from a Heartbeat 3 peer.
  return { links, timing, messageFormat, hopfudge: 1, maxRexmitDelayMs: 250, detour };
}

function fencingSettings({ fencing, witness }: Setup, lines: FenceLines): FencingSettings | undefined {
  // `lines` describes the fence lines in this node's ha.cf, which a fault may edit. `devices` is their number, or
  // `undefined` if the file has none.
  if (fencing === undefined || lines.devices === undefined) return undefined;
  const { action, timeoutMs, delayMs, waitForAll, probeIntervalMs } = fencing;
  // `isNew` marks a device whose parameters a reload has changed.
  const isNew = lines.areNew ? { isNew: true } : {};
  const devices = Array.from({ length: lines.devices }, (_, index) => ({
    name: `fence${index}`,
    type: 'simulated',
    hasPowerQuery: true as const,
    ...isNew,
  }));
  const unset = witness === undefined ? {} : ({ trustsPhysicalPeer: true } as const);
  const wait = fencing.fenceWaitMs === undefined ? unset : { fenceWaitMs: fencing.fenceWaitMs };
  return { devices, action, timeoutMs, delayMs, waitForAll, probeIntervalMs, ...wait };
}

/** Returns the node settings. In crm mode, a daemon may have to start before it has a CIB. */
export function settingsOf(machine: Machine): NodeSettings {
  const settings = settingsWithoutWitness(machine);
  const { witness } = machine.world.setup;
  // The settings that `pairbeat prove` derives from a user's files may have a witness already.
  if (witness === undefined || settings.witness !== undefined) return settings;
  if (machine.witnessName === undefined) return { ...settings, witness: undefined };
  const isWitnessOnly = settings.crm?.requiresFencing !== true;
  return {
    ...settings,
    witness: settingsOfWitness(witness, machine.witnessName),
    // With a witness, silence never permits a takeover, even without a device.
    fencing: settings.fencing ?? { ...withoutDevices, ...(isWitnessOnly ? { isWitnessOnly } : {}) },
  };
}

const withoutDevices: FencingSettings = {
  devices: [],
  action: 'reset',
  timeoutMs: 60_000,
  delayMs: 0,
  waitForAll: true,
  probeIntervalMs: 0,
};

function settingsWithoutWitness({ name, index, files, fenceLines, isConfigured }: Machine): NodeSettings {
  const { daemonSettings, keepaliveMs, deadtimeMs, initdeadMs } = files;
  if (daemonSettings !== undefined) return { ...daemonSettings[index]!, keepaliveMs, deadtimeMs, initdeadMs };
  const settings = nodeSettings(files, fenceLines);
  // With `awaitsCib`, the node starts and stops nothing until a reload brings the CIB.
  if (!isConfigured) return { ...settings, groups: [], crm: undefined, awaitsCib: true };
  const { crm } = settings;
  // `withMaintenance` marks the resources that the CIB makes unmanaged on this node, and copies its maintenance mode.
  return crm === undefined ? settings : { ...settings, crm: withMaintenance(crm, files.maintenance?.[name]) };
}

function nodeSettings(files: Setup, lines: FenceLines): NodeSettings {
  return {
    groups: files.groups,
    deadtimeMs: files.deadtimeMs,
    keepaliveMs: files.keepaliveMs,
    initdeadMs: files.initdeadMs,
    autoFailback: files.autoFailback,
    // The nodes compare these two values to detect different configurations. Here they always agree.
    configurationDigest: '0123456789abcdef',
    configurationMeaning: [],
    startTimeoutMs: files.startTimeoutMs,
    stopTimeoutMs: files.stopTimeoutMs,
    statusTimeoutMs: files.startTimeoutMs,
    stopRetryDelayMs: files.stopRetryDelayMs,
    stopRetryMax: files.stopRetryMax,
    announceIntervalMs: files.announceIntervalMs,
    monitoring: files.monitoring,
    fencing: fencingSettings(files, lines),
    ...(files.crm === true ? { crm: crmConfiguration(files), awaitsCib: false } : {}),
    // The settings for ping nodes and ipfail. pingd is not simulated.
    reach: {
      pingNodes: files.pingNodes.map((name) => ({
        name,
        kind: 'ping' as const,
        targets: [{ address: name, family: 4 as const }],
        intervalUs: files.keepaliveMs * 1000,
        deadUs: files.deadpingMs * 1000,
        // A `ping` line of ha.cf, as opposed to a host that only pingd watches.
        listed: true,
      })),
      ipfail: files.ipfail,
      pingd: [],
    },
  };
}
