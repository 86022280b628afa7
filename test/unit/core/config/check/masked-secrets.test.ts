/** Tests that the files of a support report do not load with their masks. */
import { expect, it } from 'vitest';
import { maskLikelySecrets } from '../../../../../src/admin/local/report-secrets.ts';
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
])('refuses the masked form of this line in %s: %s', (file, line) => {
  expect(masksIn(file, line)).toEqual([]);
  expect(masksIn(file, maskLikelySecrets(line))).toMatchObject([{ severity: 'error', line: 1 }]);
});

it('accepts stars in a comment or in a longer text', () => {
  expect(masksIn('haresources', '# password=******\nalpha MailTo::root::******ALERT******')).toEqual([]);
});
