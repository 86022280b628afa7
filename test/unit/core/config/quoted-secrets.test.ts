/** A finding quotes its line, and a reload lists the changed ones. Neither may show a secret. */
import { expect, it } from 'vitest';
import { configurationChanges } from '../../../../src/core/config/configuration-changes.ts';
import { parse, parseAdded } from './parsing.ts';

it.each([
  ['haCf', 'env 1A=SECRET'],
  ['haCf', 'env DB_PASSWORD SECRET'],
  ['haCf', 'env DB_PASSWORD = SECRET'],
  ['haCf', 'env DB_PASSWORD =SECRET'],
  ['haCf', 'env A=one,SECRET'],
  ['haCf', 'DB_PASSWORD=SECRET'],
  ['haCf', 'respawn nobody-here /missing --password=SECRET'],
  ['haCf', 'stonith_host nowhere external/ipmi SECRET\r'],
  ['haresources', 'nowhere db::password=SECRET'],
  ['haresources', 'node1 db::pg://a:SECRET@b\nnode2 db::pg://a:SECRET@b'],
  ['pairbeat.conf', 'alert_agent relative https://chat.invalid/SECRET token=SECRET'],
  ['pairbeat.conf', 'alert_agent /bin/true ops https://chat.invalid/SECRET'],
  ['pairbeat.conf', 'alert_webhook htps://chat.invalid/SECRET'],
])('reports a mistake in %s without the secret: %s', (file, line) => {
  const name = file === 'haresources' ? file : 'pairbeatConf';
  const { findings } = file === 'haCf' ? parseAdded(`${line}\n`) : parse({ [name]: `${line}\n` });
  expect(JSON.stringify(findings)).toContain('******');
  expect(JSON.stringify(findings)).not.toContain('SECRET');
});

it('lists a changed variable without a hash of its value', () => {
  const [before, after] = ['a', 'b'].map((value) => parseAdded(`env LOGIN=${value}\n`).configuration!);
  expect(configurationChanges(before!, after!).map(({ line }) => line)).toEqual([
    'env LOGIN=******',
    'env LOGIN=******',
  ]);
});
