/** Tests what `pairbeat check` says about this machine's watchdog. */
import { expect, it } from 'vitest';
import { configuredProtection } from '../../../../../src/core/config/check/protection.ts';
import { configuredEnforcement } from '../../../../../src/core/config/check/witness-protection.ts';
import { baseHaCf, parse } from '../parsing.ts';

const haCf = `${baseHaCf}watchdog /dev/null\n`;
const pairbeatConf = 'witness etcd https://10.9.9.9 name=web\n';

it.each([
  ['a witness relies on the watchdog', { haCf, pairbeatConf }, '10min', true],
  ['SBD relies on it', { haCf: `${baseHaCf}stonith_host * fence_sbd devices=/dev/vdc\n` }, '10min', true],
  ['the setting is off', { haCf, pairbeatConf }, undefined, false],
  ['the peer does not rely on it', { haCf }, '10min', false],
  ['there is no watchdog', { pairbeatConf }, '10min', false],
])('judges RebootWatchdogSec if %s', (_, texts, value, warns) => {
  const { findings } = parse(texts, { rebootWatchdog: () => value });
  expect(findings.some(({ code }) => code === 'watchdog-taken-at-reboot')).toBe(warns);
});

it('derives the protection from the installed driver', () => {
  const configuration = parse({ haCf, pairbeatConf, haresources: 'node1 apache\n' }).configuration!;
  const driver = { identity: 'iTCO_wdt', hasMagicClose: true };
  const tested = { ...configuration, installedWatchdog: { driver, doubt: undefined } };
  expect(configuredEnforcement(tested)).toEqual({ kind: 'watchdog', timeoutMs: 62_000 });
  expect(configuredProtection({ ...configuration, installedWatchdog: { driver, doubt: 'untested' } })).toMatchObject({
    state: 'UNPROTECTED',
    advice: expect.stringContaining('pairbeat watchdog-test'),
  });
});
