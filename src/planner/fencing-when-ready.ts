/** Reads the properties from which the daemon decides when a pair from `pairbeat init` turns fencing on. */
import type { Cib } from '../core/cib/model.ts';
import { parseBoolean } from '../core/cib/values.ts';
import type { Configured } from '../ports/planner.ts';
import { fencingWhenReady } from '../protocol/fencing-when-ready.ts';

export function fencingWhenReadyOf({ configuration }: Cib): Pick<Configured, 'fencingWhenReady'> {
  const pairs = configuration.properties.find(({ id }) => id === fencingWhenReady.set)?.pairs ?? [];
  const isOn = (wanted: string): boolean => pairs.some(({ name, value }) => name === wanted && parseBoolean(value));
  return isOn(fencingWhenReady.name)
    ? { fencingWhenReady: { firstDeviceWorks: isOn(fencingWhenReady.firstDevice) } }
    : {};
}
