import { expect, it } from 'vitest';
import { whyShared } from '../../../../src/io/volume/shared-link.ts';

const routes = `10.9.9.0/24 proto kernel scope link src 10.9.9.1
local 10.9.9.1 table local proto kernel scope host src 10.9.9.1
fd00:9::/64 proto kernel metric 256 pref medium
multicast ff00::/8 table local proto kernel metric 256 pref medium
`;
const neighbours =
  '10.9.9.2 lladdr 02:00:00:01:00:02 REACHABLE\nfe80::2 lladdr 02:00:00:01:00:02 STALE\n10.9.9.7 FAILED\n';

it.each<[string, string, string[], string | undefined]>([
  ['', '', ['192.168.122.120', 'fd00:1::9'], undefined],
  ['', '', ['10.9.9.50'], 'eth1 has the service address 10.9.9.50'],
  ['', '', ['fd00:9::50'], 'eth1 has the service address fd00:9::50'],
  ['local 203.0.113.5 table local\n', '', ['203.0.113.5'], 'eth1 has the service address 203.0.113.5'],
  ['10.8.0.0/16 via 10.9.9.254 table 7\n', '', [], 'eth1 has a gateway'],
  ['default scope link\n', '', [], 'eth1 has a gateway'],
  ['', 'fe80::9 lladdr 02:00:00:01:00:09 STALE\n', [], 'eth1 has the neighbour fe80::9'],
])('judges a link with the route %j, the neighbour %j and the addresses %j', async (route, neighbour, served, why) => {
  const answers: Record<string, string> = {
    '-o': '3: eth1    inet 10.9.9.1/24 scope global eth1',
    route: routes + route,
    neighbour: neighbours + neighbour,
  };
  expect(await whyShared({ own: '10.9.9.1', peer: '10.9.9.2' }, served, async (word) => answers[word])).toBe(why);
});

it.each(['-o', 'route', 'neighbour'])('takes a link for a shared one if ip %s fails', async (failing) => {
  const answers: Record<string, string> = { '-o': '3: eth1', route: routes, neighbour: neighbours };
  delete answers[failing];
  expect(await whyShared({ own: '10.9.9.1', peer: '10.9.9.2' }, [], async (word) => answers[word])).toContain(
    'unknown',
  );
});
