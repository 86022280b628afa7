/**
 * Translates the `stonith` primitives and the fencing topology of a CIB into the same form as the fence devices of
 * `ha.cf`. The planner works out which devices this node can use against its peer, in which order, and with which
 * delays and timeouts. The result contains passwords: it goes to the agent host, and never into a log, a journal or a
 * status.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. The agent host is the process that
 * runs fence agents and resource agents.
 */

import { compilePosixPattern } from '../core/base/posix-pattern.ts';
import { nodeName } from '../core/base/types.ts';
import type { Cib, FencingLevel, Primitive, RuleExpression } from '../core/cib/model.ts';
import { infinity, parseBoolean, parseDurationMs } from '../core/cib/values.ts';
import {
  type FenceDevice,
  type FenceParameters,
  fenceKindOf,
  hostCheckOf,
  servesPeer,
  unidentifiedAttribute,
} from '../core/config/fencing/fence-device.ts';
import { isHeuristic, noProofReason } from '../core/config/fencing/no-proof.ts';
import { mayNeedUnfencing } from '../core/config/fencing/storage-fencing.ts';
import type { CibReader } from '../core/scheduler/cluster-state/cib-reader.ts';
import { operationsOf, readOperations } from '../core/scheduler/cluster-state/operations.ts';
import { resolveRule } from '../core/scheduler/cluster-state/rules.ts';
import { type ClusterState, type Node, stopped } from '../core/scheduler/model.ts';
import { withParents } from '../core/scheduler/resource-queries.ts';
import type { ConfiguredFencing } from '../ports/planner.ts';
import { agentOf, templateOf } from './agent-of.ts';
import { primitiveFor } from './resource-keys.ts';

export interface PreparedFencing {
  readonly fencing: ConfiguredFencing;
  /** Devices that neither node uses, because their type is malformed or cannot confirm that a node is off. */
  readonly leftOut: readonly { readonly resource: string; readonly why: 'fence-no-proof' | 'fence-type' }[];
}

interface Pair {
  readonly self: string;
  readonly peer: string;
}

/** One primitive, or a topology level of several, as `self` would use it against `peer`. */
interface UsableDevice {
  readonly device: FenceDevice;
  /** The fixed delay before fencing (`pcmk_delay_base`). */
  readonly delayMs: number;
  /** The longest delay for the node that should lose a fencing race (`pcmk_delay_max`). */
  readonly delayMaxMs: number;
  /** The interval at which the device is checked, or 0 if none is configured. */
  readonly monitorMs: number;
}

export function prepareFencing(cibReader: CibReader, cluster: ClusterState, self: string): PreparedFencing {
  const primitives = fencePrimitives(cibReader.cib);
  const leftOut = primitives.flatMap((primitive) => {
    const why = unusableReason(cibReader.cib, primitive);
    return why === undefined ? [] : [{ resource: primitive.id, why }];
  });
  const peer = cibReader.cib.configuration.nodes.find(({ uname }) => uname !== undefined && uname !== self)?.uname;
  const usable = primitives.filter(({ id }) => !leftOut.some(({ resource }) => resource === id));
  const localDevices = peer === undefined ? [] : devicesFor(cibReader, cluster, usable, { self, peer });
  const peerDevices = peer === undefined ? [] : devicesFor(cibReader, cluster, usable, { self: peer, peer: self });
  const devices = localDevices.map(({ device }) => device);
  const ownDevices = peer === undefined ? [] : ownDevicesOf(cibReader, cluster, usable, { self, peer });
  return {
    fencing: {
      devices,
      ...(ownDevices.length === 0 ? {} : { ownDevices }),
      peerCanFence: peerDevices.length > 0,
      peerTypes: peerDevices.map(({ device }) => device.type),
      ...settingsOf(cibReader, localDevices, peerDevices),
    },
    leftOut,
  };
}

/**
 * Returns the devices with which this node may have to unfence itself: those that the peer could use against it, with
 * the parameters that apply here. A ban does not matter, because a device is usually banned from its own target.
 */
function ownDevicesOf(
  cibReader: CibReader,
  cluster: ClusterState,
  primitives: readonly Primitive[],
  { self, peer }: Pair,
): FenceDevice[] {
  return primitives
    .flatMap((primitive) => usableDeviceFor(cibReader, cluster, primitive, { self: peer, peer: self }, self) ?? [])
    .map(({ device }) => device)
    .filter(mayNeedUnfencing);
}

const unusedTexts = {
  'fence-no-proof': 'Pairbeat does not use this device, because it cannot confirm that a node is off',
  'fence-type': 'Pairbeat does not use this device, because its type is not valid',
} as const;

/** Returns the reason why neither node uses a device, by its ID, as `crm_mon` shows it. */
export function unusedDevices(cib: Cib): ReadonlyMap<string, string> {
  return new Map(
    fencePrimitives(cib).flatMap((primitive) => {
      const why = unusableReason(cib, primitive);
      return why === undefined ? [] : [[primitive.id, unusedTexts[why]]];
    }),
  );
}

/** Returns whether the CIB has a device of a type that can confirm a fencing, even if no node may use it now. */
export const hasProvingDevice = (cib: Cib): boolean =>
  fencePrimitives(cib).some((primitive) => unusableReason(cib, primitive) === undefined);

function unusableReason(cib: Cib, primitive: Primitive): 'fence-no-proof' | 'fence-type' | undefined {
  const { type } = agentOf(primitive, templateOf(cib, primitive));
  // The kind says how the device is run: as a fence agent, an `external/` script or a plugin. A malformed name has
  // none.
  if (fenceKindOf(type) === undefined) return 'fence-type';
  // A heuristic proves nothing, but it has a use in a level beside other devices.
  const sharesLevel = cib.configuration.fencingTopology
    .map(deviceNamesOf)
    .some((names) => names.length > 1 && names.includes(primitive.id));
  if (isHeuristic(type) && sharesLevel) return undefined;
  return noProofReason(type) === undefined ? undefined : 'fence-no-proof';
}

function settingsOf(
  cibReader: CibReader,
  localDevices: readonly UsableDevice[],
  peerDevices: readonly UsableDevice[],
): Omit<ConfiguredFencing, 'devices' | 'peerCanFence'> {
  const { clusterOptionReader: options } = cibReader;
  // `raw` applies no default, so an option that the CIB does not set is left out of the result.
  const action = options.raw('stonith-action');
  const timeoutMs = parseDurationMs(options.raw('stonith-timeout')) || undefined;
  // These are the fixed delays of the first device of this node and of the peer.
  const [own = 0, other = 0] = [localDevices[0]?.delayMs, peerDevices[0]?.delayMs];
  const priorityMs = parseDurationMs(options.raw('priority-fencing-delay')) ?? 0;
  const loserDelayMs = Math.max(priorityMs, own, ...localDevices.map(({ delayMaxMs }) => delayMaxMs));
  const monitorsMs = localDevices.map(({ monitorMs }) => monitorMs).filter((ms) => ms > 0);
  return {
    ...(action === undefined ? {} : { action: action === 'reboot' ? 'reset' : 'off' }),
    ...(timeoutMs === undefined ? {} : { timeoutMs }),
    // Equal delays on both nodes would not decide a fencing race.
    ...(own === other ? {} : { fixedDelayMs: own }),
    // `delayMs` is the wait of the node that runs fewer resources, so that it loses the race. If `fixedDelayMs` is set,
    // this node waits that long instead, however many resources it runs.
    ...(loserDelayMs === 0 ? {} : { delayMs: loserDelayMs }),
    ...(monitorsMs.length === 0 ? {} : { probeIntervalMs: Math.min(...monitorsMs) }),
  };
}

export const hasFenceDevices = (cib: Cib): boolean => fencePrimitives(cib).length > 0;

/**
 * Returns all `stonith` primitives, including those in groups and clones. A device can be used wherever it is placed.
 */
function fencePrimitives(cib: Cib): Primitive[] {
  return cib.configuration.resources
    .flatMap((resource): readonly Primitive[] => {
      if (resource.kind === 'bundle') return [];
      const child = resource.kind === 'clone' ? resource.child : resource;
      return child.kind === 'group' ? child.members : [child];
    })
    .filter((primitive) => agentOf(primitive, templateOf(cib, primitive)).class === 'stonith');
}

/**
 * Returns the topology levels for the peer if there are any, and otherwise each device by itself, in configuration
 * order.
 */
function devicesFor(
  cibReader: CibReader,
  cluster: ClusterState,
  primitives: readonly Primitive[],
  pair: Pair,
): UsableDevice[] {
  const candidates = primitives.flatMap((primitive) => usableDeviceFor(cibReader, cluster, primitive, pair) ?? []);
  const levels = levelsFor(cibReader, pair.peer);
  if (levels.length === 0) return candidates.filter(cutsPower);
  return levels.flatMap((level) => {
    const names = deviceNamesOf(level);
    const parts = names.flatMap((name) => candidates.find(({ device }) => device.name === name) ?? []);
    // A level with a missing device is unusable, because the node might keep its power.
    return parts.length === names.length && parts.some(cutsPower) ? [combineLevel(parts)] : [];
  });
}

const deviceNamesOf = (level: FencingLevel): string[] => level.devices.split(',').map((name) => name.trim());

const cutsPower = ({ device }: UsableDevice): boolean => !isHeuristic(device.type);

function combineLevel(parts: readonly UsableDevice[]): UsableDevice {
  // The level takes its timeout from this device.
  const first = parts.find(cutsPower);
  if (parts.length === 1) return first!;
  const devices = parts.map(({ device }) => device);
  const type = [...new Set(devices.map((device) => device.type))].join('+');
  const monitorsMs = parts.map(({ monitorMs }) => monitorMs).filter((ms) => ms > 0);
  return {
    device: { ...first!.device, name: devices.map(({ name }) => name).join('+'), type, parts: devices },
    delayMs: Math.max(...parts.map(({ delayMs }) => delayMs)),
    delayMaxMs: Math.max(...parts.map(({ delayMaxMs }) => delayMaxMs)),
    monitorMs: monitorsMs.length === 0 ? 0 : Math.min(...monitorsMs),
  };
}

function levelsFor(cibReader: CibReader, target: string): FencingLevel[] {
  const { fencingTopology, nodes } = cibReader.cib.configuration;
  const attributes = cibReader.pairs(nodes.find(({ uname }) => uname === target)?.attributes ?? []);
  return fencingTopology
    .filter(({ target: name, targetPattern, targetAttribute, targetValue }) => {
      if (name !== undefined) return name.toLowerCase() === target.toLowerCase();
      if (targetPattern !== undefined) return compilePosixPattern(targetPattern, 'i')?.test(target) === true;
      return targetAttribute !== undefined && attributes.get(targetAttribute) === targetValue;
    })
    .sort((left, other) => Number(left.index) - Number(other.index));
}

/** `runsOn` is the node that runs the agent. */
function usableDeviceFor(
  cibReader: CibReader,
  cluster: ClusterState,
  primitive: Primitive,
  pair: Pair,
  runsOn = pair.self,
): UsableDevice | undefined {
  const template = templateOf(cibReader.cib, primitive);
  const agent = agentOf(primitive, template);
  const { type } = agent;
  const kind = fenceKindOf(type);
  const node = cluster.nodes.find(({ name }) => name === pair.self);
  if (kind === undefined || isSwitchedOff(cibReader, cluster, primitive.id, node)) return undefined;
  // Rules select parameters by the attributes of the node that uses the device.
  const attributes = cluster.nodes.find(({ name }) => name === runsOn)?.attributes ?? new Map([['#uname', runsOn]]);
  const sets = [...primitive.params, ...(template?.params ?? [])];
  const values = Object.fromEntries(cibReader.pairs(sets, { attributes }));
  const parameters: FenceParameters = { form: 'named', values };
  const [self, peer] = [nodeName(pair.self), nodeName(pair.peer)];
  // `servesPeer` is false if the agent's own parameters name this node but not the peer.
  if (!servesPeer(parameters, self, peer)) return undefined;
  if (hostCheckOf(parameters) === 'static-list' && !listsTarget(values, peer)) return undefined;
  const action = cibReader.options.fencingAction === 'reboot' ? 'reboot' : 'off';
  const timeoutMs = parseDurationMs(values[`pcmk_${action}_timeout`]) || undefined;
  const operations = [primitive, template].flatMap((owner) => (owner ? operationsOf(owner, cibReader) : []));
  const monitor = readOperations(operations, cibReader, agent).find(
    ({ name, enabled, intervalMs }) => name === 'monitor' && enabled && intervalMs > 0,
  );
  const meta = cibReader.pairs([...primitive.meta, ...(template?.meta ?? [])]);
  const provides = meta.get('provides') ?? values['provides'];
  return {
    device: {
      name: primitive.id,
      type,
      kind,
      parameters,
      pair: { self, peer },
      ...(timeoutMs === undefined ? {} : { timeoutMs }),
      ...(provides?.toLowerCase() === 'unfencing' ? { providesUnfencing: true as const } : {}),
      ...(parseBoolean(meta.get('skip-silent-devices')) ? { skipsSilentDevices: true as const } : {}),
      ...(parseBoolean(meta.get(unidentifiedAttribute)) ? { isUnidentified: true as const } : {}),
    },
    delayMs: delayFor(values['pcmk_delay_base'], peer),
    delayMaxMs: parseDurationMs(values['pcmk_delay_max']) ?? 0,
    monitorMs: monitor?.intervalMs ?? 0,
  };
}

/** Returns whether the device can fence `peer`. A device without a host list or map can fence any node. */
function listsTarget(values: Readonly<Record<string, string>>, peer: string): boolean {
  const listed = [values['pcmk_host_list'], values['pcmk_host_map']].filter((text) => text !== undefined).join(' ');
  const names = listed.toLowerCase().split(/[\s,;]+/);
  return listed.trim() === '' || names.some((name) => name.split(/[:=]/)[0] === peer);
}

/** Parses `pcmk_delay_base`, which is a duration such as `5s`, or one for each target: `node1:0;node2:5s`. */
function delayFor(text: string | undefined, target: string): number {
  if (text?.includes(':') !== true) return parseDurationMs(text) ?? 0;
  const entry = text.split(/[\s;]+/).find((entryText) => entryText.toLowerCase().startsWith(`${target}:`));
  return parseDurationMs(entry?.slice(target.length + 1)) ?? 0;
}

/** Returns whether `target-role` or a ban, of the device or of its group or clone, keeps `node` from using it. */
function isSwitchedOff(cibReader: CibReader, cluster: ClusterState, id: string, node: Node | undefined): boolean {
  const device = primitiveFor(cluster, id);
  if (device === undefined) return false;
  if (device.options.targetRole === stopped) return true;
  const resources = withParents(device);
  return cluster.locations.some(
    (location) =>
      resources.includes(location.resource) &&
      !location.promotedOnly &&
      node !== undefined &&
      (location.scores.get(node) ?? 0) <= -infinity &&
      !dependsOnStatus(cibReader, cluster, location.id),
  );
}

/**
 * Returns whether the constraint tests an attribute that the configuration gives to no node, such as `pingd`. Devices
 * are prepared without the status section, where `not_defined pingd` would always hold and end all fencing.
 */
function dependsOnStatus(cibReader: CibReader, cluster: ClusterState, constraintId: string): boolean {
  const seen = new Set<RuleExpression>();
  const testsStatus = (expression: RuleExpression): boolean => {
    // References between rules may form a loop.
    if (seen.has(expression)) return false;
    seen.add(expression);
    if (expression.kind === 'rule') return resolveRule(expression, cibReader.context).expressions.some(testsStatus);
    return (
      expression.kind === 'attribute' && !cluster.nodes.some(({ attributes }) => attributes.has(expression.attribute))
    );
  };
  const constraint = cibReader.cib.configuration.constraints.find(({ id }) => id === constraintId);
  return constraint?.kind === 'location' && constraint.rules.some(testsStatus);
}
