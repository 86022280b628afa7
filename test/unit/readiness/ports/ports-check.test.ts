import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test, vi } from 'vitest';
import type { LocalAddress } from '../../../../src/protocol/readiness.ts';
import type { CheckResult, Service } from '../../../../src/readiness/check.ts';
import { intersection, rangesOf } from '../../../../src/readiness/ports/firewall/ranges.ts';
import { refusals } from '../../../../src/readiness/ports/firewall/rules.ts';
import { portsCheck } from '../../../../src/readiness/ports/ports-check.ts';
import { readFirewall } from '../../../../src/readiness/ports/read-firewall.ts';
import { formatReport } from '../../../../src/readiness/ports/records.ts';
import type * as System from '../../../../src/readiness/ports/system.ts';
import { parseProperties } from '../../../../src/readiness/unit-properties.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import type { Recording } from './record-firewalls.ts';

const machine = vi.hoisted(() => ({ texts: {} as Record<string, string>, local: [] as LocalAddress[] }));
vi.mock('../../../../src/readiness/ports/system.ts', async (original) => {
  const { outputOf } = await original<typeof System>();
  return {
    outputOf: async (file: string, ...args: string[]) =>
      file === 'grep' ? outputOf(file, ...args) : (machine.texts[`${file} ${args[0]}`] ?? machine.texts[file] ?? ''),
    textOf: (path: string) => machine.texts[path] ?? '',
    namesIn: (path: string) => machine.texts[path]?.split(' ') ?? [],
  };
});
vi.mock('../../../../src/io/files/file-start.ts', () => ({ readStart: (path: string) => machine.texts[path] ?? '' }));
vi.mock('../../../../src/io/agents/address-check.ts', () => ({
  addressRefusal: ([address]: string[]) => machine.texts[`refusal of ${address}`],
}));
vi.mock('../../../../src/readiness/ports/read-firewall.ts', async (original) => ({
  ...(await original<object>()),
  firewallGeneration: () => Number(machine.texts['generation']) || undefined,
}));

const recordings: Recording[] = JSON.parse(
  gunzipSync(readFileSync(new URL('firewalls.json.gz', import.meta.url))).toString(),
);
const listingsOf = (firewall: string) => recordings.find(({ name }) => name === firewall)!.listings;

test.each(recordings)('admits the same clients as the kernel did: $name', async ({ listings, probes }) => {
  machine.texts = listings;
  const { tables } = await readFirewall(['192.0.2.100', '2001:db8::100']);
  for (const estimate of ['likely', 'possible'] as const) {
    const computed = probes.map(([protocol, client, address]) => {
      const refused = refusals(tables, { protocol, address, port: 80, device: 'eth0' }, estimate);
      return [
        protocol,
        client,
        address,
        refused.every(({ clients }) => intersection(clients, rangesOf([client])).length === 0),
      ];
    });
    expect(computed).toEqual(probes);
  }
});

interface Node {
  readonly isAccepted?: boolean;
  readonly firewall?: string;
  /** `PROTOCOL ADDRESS:PORT [UNIT]` */
  readonly sockets?: readonly string[];
  readonly properties?: string;
  readonly resource?: Partial<Service>;
  readonly texts?: Record<string, string>;
}

async function check(isActive: boolean, node: Node, peer?: CheckResult, last?: CheckResult): Promise<CheckResult> {
  const lines = (node.sockets ?? (isActive ? ['tcp 0.0.0.0:80'] : [])).map((socket) => {
    const [protocol, local, unit = 'shop.service'] = socket.split(' ');
    return `${protocol} LISTEN 0 5 ${local} *:* users:(("prog",pid=7,fd=3)) ino:1 sk:1 cgroup:/${unit} <->`;
  });
  machine.texts = { ...listingsOf(node.firewall ?? 'none'), ss: lines.join('\n'), ...node.texts };
  machine.local = (isActive ? ['10.9.9.1', '192.0.2.1', '192.0.2.100'] : ['10.9.9.2', '192.0.2.2']).map(
    (address, at) => ({ device: at === 0 ? 'eth1' : 'eth0', address, network: `${address}/24` }),
  );
  const state = isActive ? 'ActiveState=active\nControlGroup=/shop.service' : 'ActiveState=inactive';
  const service: Service = {
    id: 'shop',
    instance: 'shop',
    agent: 'systemd:shop',
    kind: 'call',
    args: [],
    parameters: {},
    addresses: ['192.0.2.100'],
    isActive,
    isActiveAtPeer: !isActive,
    unit: 'shop.service',
    properties: parseProperties(`${node.properties ?? ''}\n${state}`),
    ...node.resource,
  };
  return portsCheck.run({
    self: 'a',
    peer: 'b',
    directories: { haDir: '', stateDir: '', runDir: '' },
    resources: [service],
    services: service.agent.startsWith('systemd:') ? [service] : [],
    heartbeatUnit: undefined,
    localAddresses: machine.local,
    clusterAddresses: ['192.0.2.100'],
    isOnClusterMount: () => false,
    isRequested: false,
    isAccepted: node.isAccepted ?? false,
    memory: last?.memory,
    fromPeer: peer?.forPeer,
  });
}

const textOf = ({ findings }: CheckResult): string => findings.map(({ level, text }) => `${level}: ${text}`).join('\n');
const onPassive = async (passive: Node, active: Node = {}) =>
  textOf(await check(false, passive, await check(true, active)));
/** The finding must outlast the run that saw the change. */
const afterChange = async (before: Node, after: Node) =>
  textOf(await check(true, after, undefined, await check(true, after, undefined, await check(true, before))));
const none = /^$/;
const withBackend = ['tcp *:80', 'tcp *:8080'];

describe('a filtered port', () => {
  test.each([
    ['drop', /^blocker: The firewall blocks TCP port 80 of 192.0.2.100, .* chain c of the nftables table "inet t"/],
    ['peer only', /^blocker/],
    ['own address only', /^blocker/],
    ['iptables-legacy policy', /^blocker.*INPUT of the iptables-legacy table/],
    ['ufw closed', /^blocker.*"ufw prepend allow in on eth0 from any to any port 80 proto tcp"/],
    ['firewalld closed', /^blocker.*"firewall-cmd --add-port=80\/tcp"/],
    ['local network', /^warning.* for 192.0.2.0\/24, which the peer admits/],
    ['local network only', /^warning.* for most networks/],
    ['iptables-nft redirect', /^warning: The firewall redirects/],
  ])('is reported on the passive host: %s', async (firewall, finding) => {
    expect(await onPassive({ firewall })).toMatch(finding);
  });

  test.each([
    'iptables-nft fail2ban',
    'iptables-nft docker',
    'remote network',
    'limits',
    'reject',
    'ufw open',
    'ufw advice',
    'firewalld open',
  ])('is not reported for: %s', async (firewall) => {
    expect(await onPassive({ firewall })).toBe('');
    expect((await check(true, { firewall })).forPeer).toBe((await check(true, {})).forPeer);
  });

  test('is not reported if both hosts have always filtered alike', async () => {
    for (const { name: firewall } of recordings) expect(await onPassive({ firewall }, { firewall }), firewall).toBe('');
  });

  test('is not reported for the table of portblock', async () => {
    const nft = listingsOf('drop')['nft']!.replaceAll('"t"', '"pairbeat_port_tcp_80"');
    expect(await onPassive({ texts: { nft } })).toBe('');
  });

  test('is not reported if a rule that cannot be evaluated may admit the clients', async () => {
    const nft = listingsOf('peer only')['nft']!.replace('"iifname"', '"iifgroup"');
    expect(await onPassive({ texts: { nft } })).toBe('');
  });

  test('is judged with the plain listing where the JSON of nft 1.0.6 is incomplete', async () => {
    const old = (name: string, plain: string): Node => {
      const json = listingsOf(name)['nft']!.replace(/, "(dev|flags)": \[?"\w+"\]?/, '');
      return { texts: { nft: json.replace(/"version": ".*?"/, '"version": "1.0.6"'), 'nft --terse': plain } };
    };
    const ingress = 'table netdev t {\n\tchain c {\n\t\ttype filter hook ingress device "eth0" priority filter;';
    expect(await onPassive(old('ingress', ingress))).toMatch(/^blocker/);
    expect(await onPassive(old('dormant', 'table inet t {\n\tflags dormant\n'))).toBe('');
  });

  test('that was closed on purpose can be accepted', async () => {
    const accepted = await check(true, { firewall: 'drop', isAccepted: true }, undefined, await check(true, {}));
    expect(textOf(await check(true, { firewall: 'drop' }, undefined, accepted))).toBe('');
  });

  test('is opened only for the clients that the peer admits', async () => {
    expect(await onPassive({ firewall: 'ufw closed' }, { firewall: 'local network only' })).toContain(
      'from 192.0.2.0/24',
    );
  });

  test('is only a warning if it may belong to a backend', async () => {
    expect(await onPassive({ firewall: 'backend' }, { sockets: withBackend })).toMatch(/^warning/);
    expect(await onPassive({ firewall: 'backend' }, { sockets: ['tcp *:8080'] })).toMatch(/^blocker/);
    expect(await onPassive({ firewall: 'backend' }, { sockets: ['tcp 127.0.0.1:8080'] })).toBe('');
  });

  test.each([
    ['drop', ['tcp *:80'], /^outage/],
    ['drop', ['tcp *:80', 'tcp *:443'], /^warning/],
    ['backend', withBackend, none],
    ['local network only', ['tcp *:80'], none],
    ['iptables-nft redirect', ['tcp *:80'], none],
  ])('that was open on the active host: %s, %s', async (firewall, sockets, finding) => {
    expect(await afterChange({ sockets }, { sockets, firewall })).toMatch(finding);
  });

  test('is found for the database with the configured data directory', async () => {
    const node = {
      resource: { agent: 'ocf:pairbeat:PostgreSQL', parameters: { pgdata: '/b/' }, isActive: true },
      sockets: ['tcp *:5432', 'tcp *:5433'],
      texts: {
        '/run/postgresql': '.s.PGSQL.5432.lock .s.PGSQL.5433.lock',
        '/run/postgresql/.s.PGSQL.5432.lock': '7\n/a\n0\n5432',
        '/run/postgresql/.s.PGSQL.5433.lock': '8\n/b\n0\n5433',
      },
    };
    expect(await onPassive({ ...node, firewall: 'database' }, node)).toMatch(/^blocker.*5433/);
  });

  test('is sought again only in a new generation of the rules', async () => {
    const before = { texts: { generation: '1' } };
    expect(await afterChange(before, { firewall: 'drop', ...before })).toBe('');
    expect(await afterChange(before, { firewall: 'drop', texts: { generation: '2' } })).toMatch(/^outage/);
  });
});

describe('a taken port', () => {
  test.each([
    [
      'tcp 0.0.0.0:80',
      'tcp 127.0.0.1:80',
      /^blocker: shop.service cannot listen on TCP port 80, .* b.service \(prog\)/,
    ],
    ['tcp 192.0.2.100:80', 'tcp *:80', /^blocker/],
    ['tcp *:80', 'tcp 127.0.0.1:80', /^blocker/],
    ['tcp 0.0.0.0:53', 'tcp 127.0.0.53%lo:53', /^blocker/],
    ['udp 0.0.0.0:53', 'udp 0.0.0.0:53', /^warning/],
    ['tcp 192.0.2.100:53', 'tcp 127.0.0.53%lo:53', none],
    ['tcp 127.0.0.1:80', 'tcp 192.0.2.2:80', none],
    ['tcp 0.0.0.0:80', 'tcp [::]:80', none],
    ['tcp 0.0.0.0:80', 'udp 0.0.0.0:80', none],
    ['udp 0.0.0.0%eth0:67', 'udp 0.0.0.0%virbr0:67', none],
  ])('%s beside %s', async (needed, held, finding) => {
    expect(await onPassive({ sockets: [`${held} b.service`] }, { sockets: [needed] })).toMatch(finding);
  });

  const sockets = ['tcp *:80 b.service'];
  test.each<Node>([
    { sockets, properties: 'Conflicts=shutdown.target b.service' },
    { sockets, properties: 'ConflictedBy=b.service' },
    { sockets, properties: 'ActiveState=deactivating' },
    { sockets: ['tcp *:80'] },
  ])('is not reported for %j', async (node) => {
    expect(await onPassive(node)).toBe('');
  });

  test('is not reported if the active host shares it too', async () => {
    expect(await onPassive({ sockets }, { sockets: ['tcp *:80', ...sockets] })).toBe('');
  });

  test("names a socket unit, unless it is the unit's own", async () => {
    const node = { sockets: ['tcp *:80 init.scope'], texts: { systemctl: '[::]:80 Stream b.socket b.service' } };
    expect(await onPassive(node)).toContain('b.socket');
    expect(await onPassive({ ...node, properties: 'TriggeredBy=b.socket' })).toBe('');
  });

  test('is found after a move, before the peer has reported', async () => {
    expect(textOf(await check(false, { sockets }, undefined, await check(true, {})))).toMatch(/^blocker/);
  });
});

describe('an address', () => {
  test("of the peer is reported only if this host's configuration names it", async () => {
    const file = `${temporaryDirectory()}/shop`;
    const configured = (text: string) => {
      writeFileSync(file, text);
      return onPassive(
        { properties: `EnvironmentFiles=${file} (ignore_errors=no)` },
        { sockets: ['tcp 192.0.2.1:80'] },
      );
    };
    expect(await configured('BIND=192.0.2.1:80')).toMatch(/^warning.*192.0.2.1, which only the peer has.*\/shop\.$/);
    expect(await configured('#BIND=192.0.2.1\nBIND=192.0.2.100\nPEER=192.0.2.1')).toBe('');
  });

  test.each([
    [['tcp 192.0.2.1:80', 'tcp *:8080'], /^warning: shop.service no longer listens on TCP port 80 of 192.0.2.100/],
    [['tcp 192.0.2.100:80', 'tcp 127.0.0.1:8080'], none],
    [['tcp 127.0.0.1:80', 'tcp 192.0.2.100:80 proxy.service'], none],
    [['tcp *:443'], none],
  ])('of the cluster, after the service has changed to %s', async (sockets, finding) => {
    expect(await afterChange({ sockets: withBackend }, { sockets })).toMatch(finding);
  });

  test('of the cluster needs its network, in both modes', async () => {
    const texts = { 'refusal of 10.1.0.5': 'no route', '/proc/sys/net/ipv6/conf/eth0/disable_ipv6': '1' };
    const agent = 'ocf:heartbeat:IPaddr2';
    expect(await onPassive({ texts, resource: { agent, parameters: { ip: '10.1.0.5' } } })).toMatch(/^blocker/);
    expect(await onPassive({ texts, resource: { agent, parameters: { ip: '10.1.0.6' } } })).toBe('');
    expect(await onPassive({ texts, resource: { agent: 'IPaddr', args: ['10.1.0.5'] } })).toMatch(/^blocker/);
    expect(await onPassive({ texts, resource: { agent: 'IPv6addr', args: ['fd00', '5/64/eth0'] } })).toMatch(
      /IPv6 is off/,
    );
  });
});

test('the report for the peer is at most 8 KiB', () => {
  const ports = Array.from({ length: 32 }, (_, port) => ({ protocol: 'tcp', address: '*', port }) as const);
  const listeners = Object.fromEntries(ports.map(({ port }) => [`unit${port}`, ports]));
  const report = formatReport({ addresses: [], listeners, admitted: {} });
  expect(report.length).toBeLessThanOrEqual(8192);
  expect(report).toContain('unit0');
});

describe('what only the active host has', () => {
  const sockets = ['tcp *:8080'];
  const nat = (rule: string): Node => ({
    texts: {
      nft: '',
      'iptables-nft-save': `*nat\n:PREROUTING ACCEPT\n-A PREROUTING -p tcp --dport 80 ${rule}\nCOMMIT`,
    },
  });
  const place = { family: 'ip', table: 't' };
  const match = { op: '==', left: { payload: { protocol: 'tcp', field: 'dport' } }, right: 80 };
  const nftables = [
    { table: { family: 'ip', name: 't' } },
    { chain: { ...place, name: 'c', type: 'nat', hook: 'prerouting' } },
    { rule: { ...place, chain: 'c', expr: [{ match }, { redirect: { port: 8080 } }] } },
  ];
  const redirect = nat('-j REDIRECT --to-ports 8080');

  test.each([
    redirect,
    nat('-j DNAT --to-destination 192.0.2.100:8080'),
    { texts: { nft: JSON.stringify({ nftables }) } },
  ])('is reported for redirect %#', async (node) => {
    expect(await onPassive({}, { ...node, sockets })).toMatch(/^warning: .* redirects TCP port 80 to 8080/);
    expect(await onPassive(redirect, { ...node, sockets })).toBe('');
    expect(await onPassive({ properties: 'ExecStartPre=/sbin/iptables' }, { ...node, sockets })).toBe('');
  });

  test.each(['-d 192.0.2.1/32 -j REDIRECT --to-ports 8080', '-j DNAT --to-destination 172.17.0.2:8080'])(
    'is harmless: %s',
    async (rule) => {
      expect(await onPassive({}, { ...nat(rule), sockets })).toBe('');
    },
  );

  test.each<[string, string, string, string, Node, boolean]>([
    ['ip_nonlocal_bind', '1', '0', '192.0.2.77', {}, true],
    ['ip_nonlocal_bind', '1', '0', '192.0.2.100', {}, false],
    ['ip_unprivileged_port_start', '80', '1024', '*', { properties: 'User=clerk' }, true],
    ['ip_unprivileged_port_start', '80', '1024', '*', {}, false],
  ])('is reported where it matters: %s %s %s %s %j', async (name, theirs, ours, address, node, matters) => {
    const set = (value: string): Node => ({ ...node, texts: { [`/proc/sys/net/ipv4/${name}`]: value } });
    expect(await onPassive(set(ours), { ...set(theirs), sockets: [`tcp ${address}:80`] })).toMatch(
      matters ? name : /^$/,
    );
  });

  test('is reported for a default route, unless another table has one', async () => {
    const active = { texts: { '/proc/net/route': 'eth0\t00000000\tFE0200C0\t0003' } };
    expect(await onPassive({}, active)).toContain('no default route');
    expect(await onPassive({ texts: { ip: 'default via 192.0.2.254 table 7' } }, active)).toBe('');
  });
});
