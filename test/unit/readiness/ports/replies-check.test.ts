import { expect, test, vi } from 'vitest';
import type { DnsQuery } from '../../../../src/io/requests/dns-query.ts';
import type { CheckContext } from '../../../../src/readiness/check.ts';
import { repliesCheck } from '../../../../src/readiness/ports/replies-check.ts';
import { parseProperties } from '../../../../src/readiness/unit-properties.ts';

const machine = vi.hoisted(() => ({
  texts: {} as Record<string, string>,
  notesAddress: false,
  containers: [] as object[],
}));
vi.mock('../../../../src/readiness/containers/check.ts', () => ({
  containersOfService: async () => machine.containers,
}));
vi.mock('../../../../src/readiness/ports/system.ts', () => ({
  outputOf: async (file: string) => machine.texts[file] ?? '',
}));
// The kernel answers a local client from that client's own address.
vi.mock('../../../../src/io/requests/dns-query.ts', () => ({
  queryDns: async ({ address, from = address }: DnsQuery) => ({
    kind: 'dns',
    status: 0,
    ...(!machine.notesAddress && from !== address && { strayFrom: from }),
  }),
}));

const socket = (local: string, group: string, protocol = 'udp'): string =>
  `${protocol} UNCONN 0 0 ${local} *:* ino:1 sk:1 cgroup:${group} <->`;
const wrong = /^warning: unbound.service answers DNS queries for \S+100 .*interface-automatic/;

test.each<[string, string, string, boolean, RegExp]>([
  ['a server that replies by its routes', '0.0.0.0:53', 'default via 192.0.2.254', false, wrong],
  ['a server that notes the address', '0.0.0.0:53', '', true, /^$/],
  ['a server on the service address', '192.0.2.100:53', '', false, /^$/],
  ['the service address as the source of a route', '0.0.0.0:53', 'default dev eth0 src 192.0.2.100\n', false, /^$/],
  ['a deprecated IPv6 address', '[::]:53', '2: eth0 inet6 fd00::100/64 deprecated', false, wrong],
  ['an IPv6 address that the kernel may prefer', '[::]:53', '', false, /^$/],
  ['another protocol', '0.0.0.0:1194', '', false, /^note: .*UDP port 1194/],
])('judges %s', async (_name, local, ip, notesAddress, expected) => {
  Object.assign(machine, { texts: { ss: socket(local, '/unbound.service'), ip }, notesAddress, containers: [] });
  expect(await judge()).toMatch(expected);
});

const inContainer = (local: string, protocol?: string): string =>
  socket(local, '/system.slice/docker-c0ffee.scope', protocol);
const resolver = [inContainer('0.0.0.0:53'), inContainer('0.0.0.0:53', 'tcp'), inContainer('0.0.0.0:20417')];

test.each<[string, string[], number[], boolean, RegExp]>([
  ["a container on the host's network", [inContainer('0.0.0.0:1194')], [], false, /^note: .*UDP port 1194/],
  ["a DNS server on the host's network", resolver, [], false, wrong],
  ["the port of a resolver's own query", resolver, [], true, /^$/],
  ['a published DNS server', [], [53], false, wrong],
  ['a published port, whose replies the kernel translates', [], [1194], false, /^$/],
])('judges %s', async (_name, sockets, ports, notesAddress, expected) => {
  const containers = [
    { id: 'c0ffee', published: ports.map((port) => ({ protocol: 'udp', address: '0.0.0.0', port })) },
  ];
  Object.assign(machine, { texts: { ss: sockets.join('\n') }, notesAddress, containers });
  expect(await judge()).toMatch(expected);
});

async function judge(): Promise<string> {
  const addresses = ['192.0.2.100', 'fd00::100'];
  const properties = parseProperties('ControlGroup=/unbound.service');
  const { findings } = await repliesCheck.run({
    services: [{ id: 'dns', unit: 'unbound.service', isActive: true, addresses, properties }],
    clusterAddresses: addresses,
    localAddresses: [...addresses, '192.0.2.1', 'fd00::1'].map((address) => ({ device: 'eth0', address })),
  } as unknown as CheckContext);
  return findings.map(({ level, text }) => `${level}: ${text}`).join('\n');
}
