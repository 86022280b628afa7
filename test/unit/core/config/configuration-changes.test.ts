/** Tests that a reload reports every added line that has an effect. */
import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { Configuration } from '../../../../src/core/config/configuration.ts';
import { configurationChanges, reloadableConfiguration } from '../../../../src/core/config/configuration-changes.ts';
import { parseConfiguration } from '../../../../src/core/config/parse-configuration.ts';

const base = 'keepalive 1\ndeadtime 10\nbcast eth0\nbcast eth1\nnode node1 node2\nauto_failback on\n';

function load(line: string, pairbeatConf = ''): Configuration {
  const { configuration, findings } = parseConfiguration(
    {
      haCf: `${base}${line}\n`,
      pairbeatConf,
      haresources: 'node1 10.0.0.1/24/eth0 web\n',
      authkeys: 'auth 1\n1 sha256 known-only-to-this-pair-8d1c\n',
    },
    {
      nodeName: 'node1',
      directory: '/etc/ha.d',
      sha256: (text) => createHash('sha256').update(text).digest('hex'),
    },
  );
  if (configuration === undefined) throw new Error(JSON.stringify(findings));
  return configuration;
}

describe('a line that is added to ha.cf', () => {
  const before = load('');

  it.each([
    ['respawn hacluster /usr/lib/heartbeat/ipfail', '+ respawn ipfail'],
    ['respawn hacluster /usr/lib/heartbeat/dopd', '+ respawn dopd'],
    [
      'respawn root /usr/lib/heartbeat/pingd -m 100',
      '+ respawn pingd multiplier 100 dampen 0 attribute pingd hosts all interval 1000 attempts 2',
    ],
    ['respawn root /usr/local/bin/watch-it -x', '+ respawn root /usr/local/bin/watch-it -x'],
    ['watchdog /dev/watchdog', '+ watchdog /dev/watchdog'],
    ['apiauth ping uid=a,b gid=c', '+ apiauth ping uid=a,b gid=c'],
    ['serial /dev/ttyS0', '+ serial /dev/ttyS0 19200'],
    ['compression zlib', '+ compression zlib'],
  ])('is reported as needing a restart: %s', (line, named) => {
    const changes = configurationChanges(before, load(line));
    expect(changes.map(({ sign, line: text, effect }) => `${sign} ${text} ${effect}`)).toContain(`${named} restart`);
  });

  it('is not applied by a reload if it needs a restart', () => {
    const after = load('respawn hacluster /usr/lib/heartbeat/ipfail\nwatchdog /dev/watchdog');
    expect(reloadableConfiguration(before, after)).toMatchObject({ builtInPrograms: [] });
    expect(reloadableConfiguration(before, after).watchdog).toBeUndefined();
  });
});

it.each([
  ['alert_agent_user root /bin/true', 'alert_agent_user root /bin/true'],
  ['alert_webhook https://chat.example.com/T0KEN', 'alert_webhook chat.example.com'],
])('a reload reports the new line %s', (written, line) => {
  expect(configurationChanges(load(''), load('', `${written}\n`))).toEqual([{ sign: '+', line, effect: 'now' }]);
});
