/** The links, the timers and the place of the address that `pairbeat init` chooses. */
import { expect, it } from 'vitest';
import { chooseLinks } from '../../../../../src/admin/procedures/init/link-choice.ts';
import {
  findLinks,
  type Link,
  linkLines,
  placeAddress,
  readAddress,
} from '../../../../../src/admin/procedures/init/networks.ts';
import { judgeLinks } from '../../../../../src/cli/pairbeat/link-test/link-test-text.ts';
import { networksOf, reportOf } from './fake-hosts.ts';

const hostsOf = (here: string, there: string) =>
  [networksOf('a', ...here.split(', ')), networksOf('b', ...there.split(', '))] as const;
const ipv4 = 'ucast eth0 10.0.0.1, ucast eth0 10.0.0.2';

it.each([
  ['different device names', 'eth0 10.0.0.1/24', 'ens3 10.0.0.2/24', 'ucast ens3 10.0.0.1, ucast eth0 10.0.0.2'],
  ['only IPv6', 'eth0 fd00::1/64', 'eth0 fd00::2/64', 'ucast6 eth0 fd00::1, ucast6 eth0 fd00::2'],
  ['both families', 'eth0 fd00::1/64, eth0 10.0.0.1/24', 'eth0 fd00::2/64, eth0 10.0.0.2/24', ipv4],
  ['/32 addresses', 'eth0 10.0.0.1/32', 'eth0 10.0.0.2/32', ipv4],
  ['equal private bridges', 'eth0 10.0.0.1/24, br9 10.7.0.1/16', 'eth0 10.0.0.2/24, br9 10.7.0.1/16', ipv4],
  ['container bridges', 'eth0 10.0.0.1/24, docker0 10.7.0.1/16', 'eth0 10.0.0.2/24, docker0 10.7.0.2/16', ipv4],
  ['no common family', 'eth0 10.0.0.1/24', 'eth0 fd00::2/64', 'init-no-network'],
])('finds the links of hosts with %s', (_what, here, there, expected) => {
  const links = findLinks(hostsOf(here, there), []);
  expect(links.ok ? linkLines(links.value).join(', ') : links.problem.code).toBe(expected);
});

it.each([
  ['10.0.0.9', { ip: '10.0.0.9', prefix: 24, device: 'eth0' }],
  ['FD00:0::9/64', { ip: 'fd00::9' }],
  ['203.0.113.9/32', { ip: '203.0.113.9', prefix: 32, device: 'eth0' }],
  ['203.0.113.9/24', 'init-address-outside'],
  ['10.7.0.9', 'init-address-outside'],
  ['10.0.0.2', 'init-address-in-use'],
  ['10.0.0.255', 'init-address-reserved'],
  ['10.0.0.9/8', 'init-address-prefix'],
])('places %s', (text, expected) => {
  const hosts = hostsOf(
    'eth0 10.0.0.1/24, eth1 fd00::1/64, br9 10.7.0.1/16',
    'eth0 10.0.0.2/24, ens4 fd00::2/64, br9 10.7.0.1/16',
  );
  const placed = placeAddress(hosts, readAddress(text)!);
  expect(placed.ok ? placed.value.address : placed.problem.code).toEqual(expected);
});

it.each(['10.1', '10.0.0.9/33', '10.0.0.9/', '127.0.0.2', '224.0.0.1', 'fe80::9', '::', 'www'])(
  'refuses the address %s',
  (text) => {
    expect(readAddress(text)).toBeUndefined();
  },
);

const linkOn = (device: string): Link => [
  { device, ip: '10.0.0.1', prefix: 24 },
  { device, ip: '10.0.0.2', prefix: 24 },
];

it.each([
  ['good', reportOf(), 'eth0 500 2000'],
  ['slightly lossy', reportOf({ answered: 28 }), 'eth0 200 2000'],
  ['lossy', reportOf({ answered: 20 }), 'eth0 200 5000'],
  ['slow', reportOf({ roundTripMs: { least: 600, median: 600, most: 600 } }), 'eth0 500 3000'],
  ['nearly dead', reportOf({ answered: 2 }), 'init-links-poor'],
  ['silent', undefined, 'init-links-dead'],
])('drops a dead link, and fits the timers to one that the peer finds %s', (_what, report, expected) => {
  const choice = chooseLinks([linkOn('eth0'), linkOn('eth1')], [reportOf(), report], judgeLinks);
  const { links, timers } = choice.ok ? choice.value : {};
  const chosen = `${links?.map(([near]) => near.device)} ${timers?.keepaliveMs} ${timers?.deadtimeMs}`;
  expect(choice.ok ? chosen : choice.problem.code).toBe(expected);
});
