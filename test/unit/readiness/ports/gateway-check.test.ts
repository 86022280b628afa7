/** Two hosts of a gateway exchange their reports until these are settled. */
import { expect, test, vi } from 'vitest';
import type { CheckContext, CheckResult } from '../../../../src/readiness/check.ts';
import { gatewayCheck } from '../../../../src/readiness/ports/gateway-check.ts';

const machine = vi.hoisted(() => ({ texts: {} as Record<string, string> }));
vi.mock('../../../../src/readiness/ports/system.ts', () => ({
  outputOf: async (file: string, ...args: string[]) => machine.texts[args.at(-1) ?? file] ?? '',
  textOf: (path: string) => machine.texts[path] ?? '',
}));

interface Node {
  readonly texts?: Record<string, string>;
  readonly devices?: readonly string[];
  readonly agent?: string;
}

const forward = '/proc/sys/net/ipv4/ip_forward';

async function check(number: 1 | 2, node: Node, cluster: string[], peer?: CheckResult): Promise<CheckResult> {
  const { devices = ['eth0', 'eth1'], agent = 'ocf:heartbeat:IPaddr2' } = node;
  machine.texts = { [forward]: '1', ...node.texts };
  const localAddresses = devices.flatMap((device, at) => {
    const start = ['192.0.2.', '10.9.9.', '172.17.0.'][at]!;
    const held = number === 1 ? cluster.filter((address) => address.startsWith(start)) : [];
    return [start + number, ...held].map((address) => ({ device, address, network: `${address}/24` }));
  });
  const host = { localAddresses, clusterAddresses: cluster, resources: [{ agent }], services: [] };
  return gatewayCheck.run({ ...host, fromPeer: peer?.forPeer } as unknown as CheckContext);
}

async function findings(active: Node, passive: Node, cluster = ['192.0.2.100', '10.9.9.100']): Promise<string> {
  let [first, second]: (CheckResult | undefined)[] = [];
  const all = new Set<string>();
  for (let round = 0; round < 3; round += 1) {
    first = await check(1, active, cluster, second);
    second = await check(2, passive, cluster, first);
    for (const { text } of first.findings) all.add(`active: ${text}`);
    for (const { text } of second.findings) all.add(`passive: ${text}`);
  }
  return [...all].join('\n');
}

const chain = (name: string, hook: string, rules: readonly string[], policy = 'accept'): string =>
  `\tchain ${name} {\n${hook && `\t\ttype filter hook ${hook} priority filter; policy ${policy};\n`}${rules.map((rule) => `\t\t${rule}\n`).join('')}\t}\n`;
const table = (name: string, ...parts: string[]): string => `table ${name} {\n${parts.join('\n')}}\n`;
const nft = (...parts: string[]): Node => ({ texts: { ruleset: table('inet gateway', ...parts) } });
const rules = (...lines: string[]): Node => nft(chain('forward', 'forward', lines));
const iptables = (...lines: string[]): Node => ({
  texts: {
    'iptables-nft-save': `*filter\n:FORWARD DROP [${lines.length}:0]\n:f2b-sshd - [0:0]\n${lines.join('\n')}\nCOMMIT\n`,
  },
});
const withSet = (kind: string, type: string, elements: string): Node => ({
  texts: {
    ...nft(`\t${kind} known {\n\t\ttype ${type}\n\t}\n`, chain('forward', 'forward', ['match @known accept'])).texts,
    known: `elements = { ${elements} }`,
  },
});
const off: Node = { texts: { [forward]: '0' } };
const out = (device: string): string => `oifname "${device}" masquerade`;
const fromBoth = 'ip saddr { 192.0.2.1, 192.0.2.2 } accept';
const renamed = { devices: ['ens3', 'eth1'] };

test('names forwarding that is off on either host', async () => {
  expect(await findings({}, off)).toMatch(/^passive: .*net\.ipv4\.ip_forward is 0 here[^\n]*$/);
  expect(await findings(off, {})).toMatch(/^active: .*ip_forward/);
  expect(await findings({}, off, ['192.0.2.100'])).toContain('ip_forward');
  expect(await findings({ devices: ['eth0', 'br-lan'], agent: 'dnsmasq' }, { ...off, agent: 'dnsmasq' })).toContain(
    'ip_forward',
  );
  const ipv6 = (value: string): Node => ({ texts: { '/proc/sys/net/ipv6/conf/all/forwarding': value } });
  expect(await findings(ipv6('1'), ipv6('0'), ['fd00::100'])).toContain('net.ipv6.conf.all.forwarding');
});

test('leaves a pair alone that is no gateway', async () => {
  const agent = 'systemd:nginx';
  expect(await findings({ ...rules('drop'), agent }, { ...off, agent }, ['192.0.2.100'])).toBe('');
  expect(await findings({ agent, devices: ['eth0', 'eth1', 'docker0'] }, { ...off, agent })).toBe('');
  expect(await findings({ texts: { ...rules('drop').texts, ...off.texts } }, off)).toBe('');
});

test.each<[string, Node, Node, string?]>([
  ['flushed rules', rules(out('eth0')), {}],
  ['a rule that only the passive host has', rules(), rules('tcp dport 25 drop')],
  ['another policy', rules(), nft(chain('forward', 'forward', [], 'drop'))],
  ['another order of verdicts', rules('tcp dport 25 drop', 'accept'), rules('accept', 'tcp dport 25 drop')],
  ["the peer's name for a device", rules(out('eth0')), { ...rules(out('eth0')), ...renamed }],
  [
    'a missing port',
    withSet('map', 'inet_service : ipv4_addr', '80 : 10.9.9.8'),
    withSet('map', 'inet_service : ipv4_addr', ''),
  ],
  ['a copied SNAT address', rules('snat ip to 192.0.2.1:1024-2048'), rules('snat ip to 192.0.2.1:1024-2048')],
  [
    'a copied SNAT address of iptables',
    iptables('-A FORWARD -j SNAT --to-source 192.0.2.1'),
    iptables('-A FORWARD -j SNAT --to-source 192.0.2.1'),
    'FORWARD of the table "ip filter"',
  ],
  ['a blocked network', rules('ip saddr 10.9.9.0/24 drop'), rules()],
  [
    'a chain that a rule jumps to',
    nft(chain('forward', 'forward', ['jump lan']), chain('lan', '', ['accept'])),
    nft(chain('forward', 'forward', ['jump lan']), chain('lan', '', [])),
    'lan of the table "inet gateway"',
  ],
  ['a rule of iptables', iptables('-A FORWARD -i eth1 -j ACCEPT'), iptables(), 'FORWARD of the table "ip filter"'],
])('names %s', async (_name, active, passive, where = 'forward of the table "inet gateway"') => {
  expect(await findings(active, passive)).toMatch(new RegExp(`^passive: The NAT .* in the chain ${where}, so[^\\n]*$`));
});

test.each<[string, Node, Node]>([
  ['counters and comments', rules('counter packets 7 bytes 9 accept comment "a b"'), rules('accept')],
  ['a banned address', rules('ip saddr 203.0.113.7 counter drop', 'accept'), rules('accept')],
  ['a set of banned addresses', withSet('set', 'ipv4_addr', '203.0.113.7'), withSet('set', 'ipv4_addr', '')],
  ['the table of fail2ban', { texts: { ruleset: table('inet f2b-table', chain('bans', 'forward', ['reject'])) } }, {}],
  ['the chain of fail2ban', iptables('-A FORWARD -j f2b-sshd', '-A f2b-sshd -j RETURN'), iptables()],
  ['the rules of Docker', iptables('-A FORWARD -o br-0123456789ab -j ACCEPT', '-A FORWARD -j DOCKER-USER'), iptables()],
  ['own addresses', rules('snat ip to 192.0.2.1:1024-2048'), rules('snat ip to 192.0.2.2:1024-2048')],
  ['a rule for the peer', rules('ip daddr 10.9.9.2 accept'), rules('ip daddr 10.9.9.1 accept')],
  ['the same rule for one host', rules('ip daddr 10.9.9.2 accept'), rules('ip daddr 10.9.9.2 accept')],
  ['a rule for both hosts', rules(fromBoth), rules(fromBoth)],
  ['SNAT to the service address', rules('snat to 192.0.2.100'), rules('snat to 192.0.2.100')],
  ['SNAT for one host', rules('ip saddr 10.9.9.2 snat to 192.0.2.1'), rules('ip saddr 10.9.9.2 snat to 192.0.2.2')],
  ['own device names', rules(out('eth0')), { ...rules(out('ens3')), ...renamed }],
  ['rules for both names', rules(out('eth0'), out('ens3')), { ...rules(out('eth0'), out('ens3')), ...renamed }],
  [
    'a set of both names',
    rules('iifname { "ens3", "eth0" } drop'),
    { ...rules('iifname { "ens3", "eth0" } drop'), ...renamed },
  ],
  [
    'an order without effect',
    rules('tcp dport 1 accept', 'tcp dport 2 accept'),
    rules('tcp dport 2 accept', 'tcp dport 1 accept'),
  ],
  ['the rules for the host itself', nft(chain('input', 'input', ['tcp dport 22 accept'])), {}],
  ['an empty chain', rules(), {}],
])('ignores %s', async (_name, active, passive) => {
  expect(await findings(active, passive)).toBe('');
});
