/** Fencing in crm mode: what the CIB says of it, and what ha.cf and pairbeat.conf say where the CIB says nothing. */
import type { Configuration } from '../../core/config/configuration.ts';
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';
import type { ConfiguredFencing } from '../../ports/planner.ts';

/** The devices of the CIB are tried first, then those of ha.cf. Can be applied anew to what it has made. */
export function withFencing(configuration: Configuration, cluster: ConfiguredFencing): Configuration {
  const files = configuration.files ?? { fencing: configuration.fencing, tuning: configuration.tuning };
  const { tuning, fencing } = files;
  const devices = [...cluster.devices, ...(fencing?.devices ?? []).map(withUniqueName(cluster.devices))];
  const { fencing: _, ...rest } = configuration;
  const isConfigured = fencing !== undefined || devices.length > 0 || cluster.peerCanFence;
  const peerCanFence = cluster.peerCanFence || fencing?.peerCanFence === true;
  return {
    ...rest,
    files,
    ...(isConfigured ? { fencing: { devices, lines: fencing?.lines ?? [], peerCanFence } } : {}),
    tuning: {
      ...configuration.tuning,
      fenceAction: cluster.action ?? tuning.fenceAction,
      fenceTimeoutMs: cluster.timeoutMs ?? tuning.fenceTimeoutMs,
      fenceDelayMs: cluster.delayMs ?? tuning.fenceDelayMs,
      fenceFixedDelayMs: cluster.fixedDelayMs,
      fenceProbeIntervalMs: cluster.probeIntervalMs ?? tuning.fenceProbeIntervalMs,
    },
  };
}

/** Names are unique on a node. */
const withUniqueName =
  (devices: readonly FenceDevice[]) =>
  (device: FenceDevice): FenceDevice =>
    devices.some(({ name }) => name === device.name) ? { ...device, name: `ha.cf/${device.name}` } : device;
