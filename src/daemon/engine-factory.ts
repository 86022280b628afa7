/** From a checked configuration and this node's identity to the pure core that runs it. */

import { isDeepStrictEqual } from 'node:util';
import { failure, type Result, success } from '../core/base/result.ts';
import type { Configuration } from '../core/config/configuration.ts';
import type { FenceDevice } from '../core/config/fencing/fence-device.ts';
import { tuningFor } from '../core/config/tuning.ts';
import type { Engine } from '../core/engine.ts';
import type { FencingSettings } from '../core/node/fencing/settings.ts';
import { configurationCapability } from '../core/node/membership/configuration-difference.ts';
import { reachOptions } from '../core/node/ping/reach-options.ts';
import type { NodeSettings } from '../core/node/settings.ts';
import { createNode } from '../core/node/state.ts';
import { guardianCapability } from '../core/transport/liveness/guardian-report.ts';
import { createTransport, type TransportSettings } from '../core/transport/machine.ts';
import { partsCapability } from '../core/transport/reliability/parts.ts';
import type { PersistedPeer } from '../core/transport/settings.ts';
import { nodeHashes } from '../io/system/hashes.ts';
import { nodeZlib } from '../io/system/zlib.ts';

export interface EngineInputs {
  readonly uuid: string;
  readonly generation: number;
  readonly persistedPeers: readonly PersistedPeer[];
  readonly seed: number;
  readonly entropy: string;
  readonly wallSeconds: number;
  readonly loadAverage: string;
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
    capabilities: ['groups', configurationCapability, 'zlib', 'bz2', 'probe', guardianCapability, partsCapability],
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
  return success({ transport, node });
}

/** What a reload takes up of the transport's options. */
export function transportSettings(configuration: Configuration): TransportSettings {
  const { links, timing, messageFormat, hopfudge, maxRexmitDelayMs, pingNodes } = configuration;
  return {
    links: links.map((link) => link.id),
    serialLinks: links.filter(({ kind }) => kind === 'serial').map(({ id }) => id),
    timing,
    messageFormat,
    hopfudge,
    pingNodes: pingNodes.length,
    maxRexmitDelayMs,
    detour: configuration.tuning.detour,
  };
}

/** `before`: the fence devices until now, of a daemon that reads its files again. */
export function nodeSettings(configuration: Configuration, before?: readonly FenceDevice[]): NodeSettings {
  const { timing, tuning } = configuration;
  return {
    groups: configuration.groups,
    deadtimeMs: timing.deadtimeMs,
    keepaliveMs: timing.keepaliveMs,
    initdeadMs: timing.initdeadMs,
    autoFailback: configuration.autoFailback !== 'off',
    legacyFailback: configuration.autoFailback === 'legacy',
    configurationDigest: configuration.digest,
    configurationMeaning: configuration.digestLines,
    clients: configuration.builtInPrograms.map(({ kind }) => kind),
    ...tuningFor('node', tuning),
    monitoring: tuning.monitoring,
    reach: reachOptions(configuration),
    fencing: fencingSettings(configuration, before),
    ...(tuning.twoNode ? {} : { isTwoNode: false }),
    crm: configuration.crm,
    awaitsCib: configuration.resourceManager === 'crm' && configuration.crm === undefined,
  };
}

/** Names only: what a device is told stays out of the core. */
function fencingSettings(
  { fencing, tuning, crm }: Configuration,
  before: readonly FenceDevice[] | undefined,
): FencingSettings | undefined {
  // Where the CIB requires fencing, silence permits nothing, whether there is a device or not.
  if (fencing === undefined && crm?.requiresFencing !== true) return undefined;
  return {
    devices: (fencing?.devices ?? []).map((device) => {
      const { name, type, timeoutMs } = device;
      const isNew = before !== undefined && !before.some((known) => isDeepStrictEqual(known, device));
      return { name, type, ...(isNew ? { isNew } : {}), ...(timeoutMs === undefined ? {} : { timeoutMs }) };
    }),
    action: tuning.fenceAction,
    timeoutMs: tuning.fenceTimeoutMs,
    delayMs: tuning.fenceDelayMs,
    ...(tuning.fenceFixedDelayMs === undefined ? {} : { fixedDelayMs: tuning.fenceFixedDelayMs }),
    ...tuningFor('fencing', tuning),
    probeIntervalMs: tuning.fenceProbeIntervalMs,
  };
}
