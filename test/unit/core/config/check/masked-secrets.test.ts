/** Tests that the files of a support report get a warning at a start, and are refused by a running daemon. */
import { expect, it } from 'vitest';
import { addsMasks } from '../../../../../src/core/config/check/masked-secrets.ts';
import {
  type FenceDevice,
  missingSecretOf,
  readParameters,
} from '../../../../../src/core/config/fencing/fence-device.ts';
import { maskLikelySecrets } from '../../../../../src/core/config/unparsed-secrets.ts';
import { parse } from '../parsing.ts';

const masksIn = (file: string, text: string) =>
  parse({ [file]: `${text}\n` }).findings.filter(({ code }) => code === 'masked-secret');

it.each([
  ['haCf', 'stonith_host * fence_ipmilan ip=192.0.2.9 password=only-a-test'],
  ['haCf', 'env PGPASSWORD=only-a-test'],
  ['pairbeatConf', 'alert_webhook https://example.org/only-a-test'],
  ['pairbeatConf', 'check db /usr/bin/probe only-a-test'],
  ['haresources', 'alpha db::password=only-a-test'],
  ['haresources', 'alpha db::postgres://app:only-a-test@db/shop'],
])('warns of the masked form of this line in %s: %s', (file, line) => {
  expect(masksIn(file, line)).toEqual([]);
  expect(masksIn(file, maskLikelySecrets(line))).toMatchObject([{ severity: 'warning', line: 1 }]);
});

it('accepts stars in a comment or in a longer text', () => {
  expect(masksIn('haresources', '# password=******\nalpha MailTo::root::******ALERT******')).toEqual([]);
});

const withArguments = (text: string) => parse({ haresources: `node1 db::${text}\n` });

it('loads a file with stars, as release 1.0.0 did', () => {
  expect(withArguments('******').configuration?.groups).toHaveLength(1);
});

it.each([
  ['real', '******', true],
  ['******::real', '******::******', true],
  ['******::one', '******::two', false],
  ['******', 'real', false],
])('a reload from %s to %s is refused: %s', (before, after, isRefused) => {
  expect(addsMasks(withArguments(before).configuration!, withArguments(after).configuration!)).toBe(isRefused);
});

it.each([
  ['ip=192.0.2.9 password=********', 'password'],
  ['beta 192.0.2.9 admin ******', 'number 4'],
  ['beta 192.0.2.9 admin a******', undefined],
])('a fence device with %s lacks the parameter %s', (words, name) => {
  expect(missingSecretOf({ parameters: readParameters(words.split(' ')) } as FenceDevice)).toBe(name);
});
