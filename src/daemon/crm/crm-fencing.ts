/**
 * Merges the fencing configuration of the CIB with that of ha.cf and pairbeat.conf, in crm mode. A setting in the CIB
 * takes precedence, and the files supply the rest.
 */
import type { Configuration } from '../../core/config/configuration.ts';
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';
import type { ConfiguredFencing } from '../../ports/planner.ts';

/**
 * Returns the merged configuration, in which the CIB's devices are tried before those of ha.cf. `cluster` holds the
 * CIB's settings. The files' own values are kept in `files`, so the function can be applied to its own result when the
 * CIB changes.
 */
export function withFencing(configuration: Configuration, cluster: ConfiguredFencing): Configuration {
  const files = configuration.files ?? { fencing: configuration.fencing, tuning: configuration.tuning };
  const { tuning, fencing } = files;
  const devices = [...cluster.devices, ...(fencing?.devices ?? []).map(withUniqueName(cluster.devices))];
  const clusterOwn = cluster.ownDevices ?? [];
  const ownDevices = [...clusterOwn, ...(fencing?.ownDevices ?? []).map(withUniqueName(clusterOwn))];
  const { fencing: _, ...rest } = configuration;
  // Fencing counts as configured even if only the peer has a device, with which it can fence this node
  // (`peerCanFence`). `lines` are the fencing lines of ha.cf, which the nodes compare.
  const isConfigured = fencing !== undefined || devices.length > 0 || cluster.peerCanFence;
  const peerCanFence = cluster.peerCanFence || fencing?.peerCanFence === true;
  return {
    ...rest,
    files,
    ...(isConfigured
      ? {
          fencing: {
            devices,
            ...(ownDevices.length === 0 ? {} : { ownDevices }),
            lines: fencing?.lines ?? [],
            peerCanFence,
            ...(cluster.peerTypes && { peerTypes: [...cluster.peerTypes, ...(fencing?.peerTypes ?? [])] }),
          },
        }
      : {}),
    tuning: {
      ...configuration.tuning,
      fenceAction: cluster.action ?? tuning.fenceAction,
      fenceTimeoutMs: cluster.timeoutMs ?? tuning.fenceTimeoutMs,
      // Both delays decide a fencing race. The first applies to the node that runs fewer resources. The fixed delay
      // (`pcmk_delay_base`) exists only in the CIB, and replaces that comparison.
      fenceDelayMs: cluster.delayMs ?? tuning.fenceDelayMs,
      fenceFixedDelayMs: cluster.fixedDelayMs,
      // A probe tests a fence device without fencing anything.
      fenceProbeIntervalMs: cluster.probeIntervalMs ?? tuning.fenceProbeIntervalMs,
    },
  };
}

/** Prefixes the name of a device from ha.cf if the CIB has a device of the same name. */
const withUniqueName =
  (devices: readonly FenceDevice[]) =>
  (device: FenceDevice): FenceDevice =>
    devices.some(({ name }) => name === device.name) ? { ...device, name: `ha.cf/${device.name}` } : device;
