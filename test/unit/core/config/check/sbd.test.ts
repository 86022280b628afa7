/** Tests the findings about SBD, and the reading of the `sbd` daemon's settings. */

import { expect, it } from 'vitest';
import type { FenceDevice } from '../../../../../src/core/config/fencing/fence-device.ts';
import { parseSbdHeader, parseSbdSettings } from '../../../../../src/core/config/fencing/sbd.ts';
import { parseAdded } from '../parsing.ts';

function findings(lines: string, settings: string, msgwaitSeconds = 10, sbdDevicesInCib: FenceDevice[] = []): string[] {
  const host = {
    sbdDevicesInCib,
    sbdSettings: () => parseSbdSettings(settings),
    sbdHeader: (disk: string) => (disk === '/dev/a' ? { uuid: 'a', watchdogSeconds: 5, msgwaitSeconds } : undefined),
  };
  return parseAdded(lines, host)
    .findings.map(({ code }) => code)
    .filter((code) => code.startsWith('sbd-'));
}

const device = 'stonith_host * fence_sbd devices=/dev/a\n';

it.each([
  [`watchdog /dev/watchdog\n${device}`, '', true],
  ['watchdog /dev/watchdog0\n', 'SBD_DEVICE="/dev/a"', true],
  ['watchdog /dev/watchdog\n', '#SBD_DEVICE="/dev/a"', false],
  [`watchdog /dev/watchdog\n${device}`, 'SBD_WATCHDOG_DEV=/dev/watchdog1\r\n', false],
])('with %j and the settings %j, the watchdog is shared: %s', (lines, settings, isShared) => {
  expect(findings(lines, settings)).toEqual(isShared ? ['sbd-watchdog-shared'] : []);
});

it('warns if the fence timeout is not above msgwait', () => {
  expect(findings(device, '', 59)).toEqual([]);
  expect(findings(device, '', 60)).toEqual(['sbd-timeout-short']);
  expect(findings('stonith_host * fence_sbd method=cycle\n', "SBD_DEVICE='/dev/b; /dev/a'", 60)).toEqual([
    'sbd-timeout-short',
  ]);
});

it.each([
  [undefined, []],
  [20_000, ['sbd-timeout-short']],
])('judges a device of the CIB with the timeout %s', (timeoutMs, expected) => {
  const parameters = { form: 'named', values: { devices: '/dev/a' } } as const;
  const inCib = { name: 'd', type: 'fence_sbd', kind: 'agent', parameters, ...(timeoutMs && { timeoutMs }) } as const;
  expect(findings('', '', 20, [inCib])).toEqual(expected);
});

it.each([
  ['power_timeout=40', ['sbd-timeout-short']],
  ['disable_timeout=false', ['sbd-timeout-short']],
  ['power_timeout=40 disable_timeout=true', []],
  ['power_timeout=50', []],
])('judges the timeout of the agent with %s', (parameters, expected) => {
  expect(findings(`${device.trim()} ${parameters}\n`, '', 40)).toEqual(expected);
});

it.each([
  [14, 1, ['sbd-msgwait-short']],
  [15, 1, ['sbd-msgwait-below-twice']],
  [20, 1, []],
  [20, 7, ['sbd-msgwait-short']],
])('judges msgwait %i with a watchdog timeout of 10 and a loop timeout of %i', (msgwait, loop, expected) => {
  const dump = `UUID : ${'a'.repeat(36)}\nTimeout (watchdog) : 10\nTimeout (loop)     : ${loop}\nTimeout (msgwait)  : ${msgwait}\n`;
  const parsed = parseAdded(device, { sbdSettings: () => parseSbdSettings(''), sbdHeader: () => parseSbdHeader(dump) });
  expect(parsed.findings.map(({ code }) => code).filter((code) => code.startsWith('sbd-'))).toEqual(expected);
});
