/** The device of a link is missing when the daemon starts or reloads. */
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { beforeEach, expect, test } from 'vitest';
import {
  type LoadedConfiguration,
  loadConfiguration,
} from '../../../../src/daemon/configuration/load-configuration.ts';
import { loadForStart, waitForLinkDevice } from '../../../../src/daemon/startup/late-devices.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let haDir: string;
beforeEach(() => {
  haDir = temporaryDirectory();
  writeFileSync(join(haDir, 'nodeinfo'), 'alpha\n');
  writeFileSync(join(haDir, 'haresources'), '');
  writeFileSync(join(haDir, 'authkeys'), `auth 1\n1 sha256 ${'0123456789abcdef'.repeat(2)}\n`, { mode: 0o600 });
});

const writeLinks = (...links: string[]) =>
  writeFileSync(join(haDir, 'ha.cf'), `logfile /x\nnode alpha beta\nauto_failback off\n${links.join('\n')}\n`);
const codes = ({ findings }: LoadedConfiguration, wanted: string) =>
  findings.filter(({ severity }) => severity === wanted).map(({ code }) => code);

test.each([
  'bcast late0',
  'mcast late0 225.0.0.1 694 1 0',
  'ucast late0 192.0.2.9',
  'ucast6 late0 fd00::9',
  'mcast6 late0 ff12::694 694 1 0',
  'serial /dev/ttyLATE0',
])('a start keeps the link "%s" and warns that its device is missing', async (link) => {
  writeLinks('bcast lo', link);
  const loaded = await loadForStart({ haDir }, false);
  expect(codes(loaded, 'error')).toEqual([]);
  expect(loaded.configuration?.links).toHaveLength(2);
  expect(codes(loaded, 'warning').filter((code) => code.endsWith('-later'))).toHaveLength(1);
});

test('an address in place of a device stays an error', async () => {
  writeLinks('bcast lo', 'bcast 192.0.2.255');
  expect(codes(await loadForStart({ haDir }, true), 'error')).toEqual(['device-missing']);
});

test('the missing device of the only link is an error, unless a service manager repeats the start', async () => {
  writeLinks('bcast late0');
  expect(codes(await loadForStart({ haDir }, false), 'error')).toEqual(['device-missing']);
  expect(codes(await loadForStart({ haDir }, true), 'error')).toEqual([]);
});

test('a reload accepts the missing device of a running link, but not that of a new link', async () => {
  writeLinks('bcast lo late0');
  const options = { awaitedDevices: ['lo', 'late0'] };
  expect(codes(await loadConfiguration({ haDir }, options), 'error')).toEqual([]);
  writeLinks('bcast lo late0 typo0');
  expect(codes(await loadConfiguration({ haDir }, options), 'error')).toEqual(['device-missing']);
});

test('a start waits until one device appears, and not longer than its timeout', async () => {
  const device = join(haDir, 'tty');
  const links = [{ id: 'serial', kind: 'serial', device, baud: 19_200 }] as never;
  await waitForLinkDevice(links, 1);
  const waiting = waitForLinkDevice(links, 200_000).then(() => 'ended');
  expect(await Promise.race([waiting, pause(300, 'waits')])).toBe('waits');
  symlinkSync('/dev/null', device);
  expect(await waiting).toBe('ended');
});
