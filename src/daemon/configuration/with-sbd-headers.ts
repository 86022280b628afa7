/**
 * Loads the configuration for `pairbeat check`, together with the headers of the SBD disks that ha.cf or the CIB
 * names. The daemon loads it without them, because a disk that hangs must not delay its start or a reload.
 */

import { parseSbdHeader, type SbdHeader, sbdDisksOf, usesSbd } from '../../core/config/fencing/sbd.ts';
import { sbdCommand } from '../../io/fencing/sbd-observer.ts';
import { readSbdSettings } from '../../io/fencing/sbd-settings.ts';
import { lastConfigured } from '../../io/planner/last-configured.ts';
import { type LoadedConfiguration, loadConfiguration } from './load-configuration.ts';

/** `runDir` has the planner's summary of the CIB, if a daemon has run in crm mode since the boot. */
export async function loadWithSbdHeaders(haDir: string, runDir: string): Promise<LoadedConfiguration> {
  const loaded = await loadConfiguration({ haDir });
  const { fencing, resourceManager } = loaded.configuration ?? {};
  const cib = resourceManager === 'crm' ? lastConfigured(runDir)?.fencing : undefined;
  const common = cib?.timeoutMs === undefined ? {} : { timeoutMs: cib.timeoutMs };
  const sbdDevicesInCib = (cib?.devices ?? [])
    .filter(({ type }) => usesSbd(type))
    .map((device) => ({ ...common, ...device }));
  const devices = [...sbdDevicesInCib, ...(fencing?.devices.filter(({ type }) => usesSbd(type)) ?? [])];
  if (devices.length === 0) return loaded;
  const sbd = sbdCommand({ toolsDir: '/usr/sbin', marker: `check ${process.pid}`, nowMs: () => performance.now() });
  const sbdHeaders = new Map<string, SbdHeader>();
  for (const disk of new Set([...devices.flatMap(sbdDisksOf), ...readSbdSettings().disks])) {
    const header = parseSbdHeader(await sbd(disk, 'dump'));
    if (header !== undefined) sbdHeaders.set(disk, header);
  }
  return loadConfiguration({ haDir }, { sbd: { sbdDevicesInCib, sbdHeader: (disk) => sbdHeaders.get(disk) } });
}
