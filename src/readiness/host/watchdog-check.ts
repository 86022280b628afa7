/** Checks that the watchdog that `pairbeat add witness` has prepared will be there, and free, after the next boot. */
import { join } from 'node:path';
import { textAt } from '../../io/health/kernel-files.ts';
import { systemdWatchdog } from '../../io/system/watchdog-facts.ts';
import type { Check } from '../check.ts';

/** The name of a device that Pairbeat has chosen. It is the same on both hosts, and after a boot has changed the numbers. */
export const watchdogLink: string = '/dev/pairbeat-watchdog';

export const watchdogFiles = {
  /** It has the path of the prepared device. */
  record: '/var/lib/heartbeat/prepared-watchdog',
  unit: '/etc/systemd/system/pairbeat-watchdog.service',
  wanted: '/etc/systemd/system/heartbeat.service.wants/pairbeat-watchdog.service',
  rule: '/etc/udev/rules.d/90-pairbeat-watchdog.rules',
  dropIn: '/etc/systemd/system.conf.d/zz-pairbeat-watchdog.conf',
} as const;

export const preparedWatchdog = (root = ''): string | undefined =>
  textAt(root + watchdogFiles.record).trim() || undefined;

/** It reads systemd's files, because `systemctl show` has their values only after the next reload. */
export function preparationFaults(device: string, root = ''): string[] {
  const { unit, wanted, rule, dropIn } = watchdogFiles;
  const missing = [unit, wanted, dropIn, ...(device === watchdogLink ? [rule] : [])].find(
    (path) => textAt(root + path) === '',
  );
  if (missing !== undefined) return [`${missing} is missing`];
  return (['Runtime', 'Reboot'] as const).flatMap((phase) => {
    const value = systemdWatchdog(phase, root);
    return value === undefined
      ? []
      : `a later file in system.conf.d sets ${phase}WatchdogSec=${value} (delete that line)`;
  });
}

/** Only tests pass `root`. */
export const watchdogCheck = (root = ''): Check => ({
  name: 'watchdog',
  run({ directories: { haDir }, heartbeatUnit }) {
    const device = heartbeatUnit && preparedWatchdog(root);
    const configured = /^\s*watchdog\s+([^\s#]+)/im.exec(textAt(join(haDir, 'ha.cf')))?.[1];
    if (device === undefined || device !== configured) return { checked: [], findings: [] };
    const faults = preparationFaults(device, root).join(', and ');
    const text = `After the next boot, the watchdog may not protect this node, because ${faults}. To prepare it again, repeat "pairbeat add witness" with the same address.`;
    return { checked: [{ what: 'watchdog at boot' }], findings: faults === '' ? [] : [{ level: 'warning', text }] };
  },
});
