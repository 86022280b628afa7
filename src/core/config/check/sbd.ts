/**
 * Warns about settings that keep SBD from working: a watchdog that both Pairbeat and the `sbd` daemon want, a fence
 * timeout that ends every attempt before it can succeed, and a `msgwait` that is too short for the watchdog. The
 * daemon's settings and the disks' headers come from the facts about this machine.
 */
import type { FenceDevice } from '../fencing/fence-device.ts';
import {
  isSameWatchdog,
  type SbdHeader,
  safeMsgwaitSeconds,
  sbdAgentTimeoutMs,
  sbdDisksOf,
  shortestMsgwaitSeconds,
  usesSbd,
} from '../fencing/sbd.ts';
import { type Place, type Reporter, wholeFile } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import { numberValue } from '../parse/directive-value.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';
import { printTime } from '../syntax/values.ts';

type PlacedDevice = Pick<FenceDevice, 'type' | 'parameters' | 'parts' | 'timeoutMs'> & { readonly place: Place };

export function checkSbd(haCf: ParsedDirectives, tuning: ParsedDirectives, host: HostFacts, reporter: Reporter): void {
  const lines = haCf.fenceLines.filter(({ type }) => usesSbd(type));
  const inCib = host.sbdDevicesInCib ?? [];
  if (lines.length + inCib.length === 0 && haCf.watchdog === undefined) return;
  const settings = host.sbdSettings?.();
  if (settings === undefined) return;
  // Disks in the daemon's settings reveal its use even if the CIB is not known.
  const isUsed = lines.length + inCib.length > 0 || settings.disks.length > 0;
  if (isUsed && haCf.watchdog !== undefined && isSameWatchdog(haCf.watchdog, settings.watchdog))
    reporter.report('sbd-watchdog-shared', haCf.firstPlaces.get('watchdog')!, { device: haCf.watchdog });
  const written = tuning.scalars.get('fence_timeout')?.place;
  const devices: PlacedDevice[] = [
    ...lines.flatMap(({ type, parameters, place }) =>
      parameters ? [{ type, parameters, place: written ?? place }] : [],
    ),
    ...inCib.map((device) => ({ ...device, place: wholeFile('ha.cf') })),
  ];
  for (const device of devices) {
    const timeoutMs = Math.min(
      device.timeoutMs ?? numberValue(tuning, 'fence_timeout'),
      sbdAgentTimeoutMs(device) ?? Infinity,
    );
    const named = sbdDisksOf(device);
    const disks = named.length > 0 ? named : settings.disks;
    const headers = disks.flatMap((disk) => host.sbdHeader?.(disk) ?? []);
    if (headers.length === 0) continue;
    checkMsgwait(device, headers, reporter);
    const msgwait = Math.max(...headers.map(({ msgwaitSeconds }) => msgwaitSeconds));
    if (timeoutMs <= msgwait * 1000)
      reporter.report('sbd-timeout-short', device.place, { timeout: printTime(timeoutMs), type: device.type, msgwait });
  }
}

function checkMsgwait({ type, place }: PlacedDevice, headers: readonly SbdHeader[], reporter: Reporter): void {
  const msgwait = shortestMsgwaitSeconds(headers);
  const watchdog = Math.max(...headers.map(({ watchdogSeconds }) => watchdogSeconds));
  const needed = safeMsgwaitSeconds(headers);
  const advised = Math.max(needed, 2 * watchdog);
  if (msgwait < needed) reporter.report('sbd-msgwait-short', place, { type, msgwait, needed, advised });
  else if (msgwait < advised) reporter.report('sbd-msgwait-below-twice', place, { type, msgwait, watchdog, advised });
}
