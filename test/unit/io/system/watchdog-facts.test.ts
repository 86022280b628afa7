/** Tests what is read about watchdogs from copies of /sys, /proc and systemd's settings. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { listedDriver, machineIdentity, rebootWatchdog } from '../../../../src/io/system/watchdog-facts.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

function rootWith(files: Readonly<Record<string, string>>): string {
  const root = temporaryDirectory();
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), `${text}\n`);
  }
  return root;
}

it('identifies a driver without opening the device', () => {
  const root = rootWith({
    'sys/class/watchdog/watchdog0/identity': 'iTCO_wdt',
    'sys/class/watchdog/watchdog1/identity': 'other',
    'sys/class/watchdog/watchdog1/options': '0x8080',
  });
  expect(['', '1', '2'].map((number) => listedDriver(`/dev/watchdog${number}`, root))).toEqual([
    { identity: 'iTCO_wdt', hasMagicClose: true },
    { identity: 'other', hasMagicClose: false },
    undefined,
  ]);
});

it.each([
  ['Dell Inc.', 'fpu vmx', false],
  ['Dell Inc.', 'fpu hypervisor', true],
  ['QEMU', 'fpu', true],
])('takes a machine of %s with the flags "%s" for a guest: %s', (vendor, flags, isGuest) => {
  const root = rootWith({
    'sys/class/dmi/id/sys_vendor': vendor,
    'proc/cpuinfo': `processor\t: 0\nflags\t\t: ${flags}`,
  });
  expect(machineIdentity(root).isGuest).toBe(isGuest);
});

const main = 'etc/systemd/system.conf';
const vendorDropIn = 'usr/lib/systemd/system.conf.d/a.conf';

it.each<[Record<string, string>, string | undefined]>([
  [{ [main]: '#RebootWatchdogSec=0' }, '10min'],
  [{ [main]: 'RebootWatchdogSec = off' }, undefined],
  [{ [main]: 'ShutdownWatchdogSec=0' }, undefined],
  [{ [main]: 'RebootWatchdogSec=0', [vendorDropIn]: 'RebootWatchdogSec=2min' }, '2min'],
  [{ [`${main}.d/a.conf`]: 'RebootWatchdogSec=0', [vendorDropIn]: 'RebootWatchdogSec=2min' }, undefined],
])('reads %o as RebootWatchdogSec=%s, if systemd runs', (files, value) => {
  expect(rebootWatchdog(rootWith({ ...files, 'run/systemd/system/unit': '' }))).toBe(value);
  expect(rebootWatchdog(rootWith(files))).toBeUndefined();
});
