/**
 * Tests the conversion of haresources to a CIB: the resources, the notes, and that the scheduler places everything as
 * haresources mode does.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { nodeName } from '../../../../src/core/base/types.ts';
import { setProperty } from '../../../../src/core/cib/edit.ts';
import type { Cib } from '../../../../src/core/cib/model.ts';
import { hasCibErrors, validateCib } from '../../../../src/core/cib/validate.ts';
import { parseCib, printCib } from '../../../../src/core/cib/xml.ts';
import { createReporter } from '../../../../src/core/config/findings.ts';
import { parseHaCf } from '../../../../src/core/config/parse/ha-cf.ts';
import { parseHaresources } from '../../../../src/core/config/parse/haresources.ts';
import {
  type HaresourcesCluster,
  type ImportResult,
  importHaresources,
} from '../../../../src/core/migration/import-cib.ts';
import type { InstalledScripts } from '../../../../src/core/migration/resource.ts';
import { simulate } from '../../../../src/core/scheduler/simulate.ts';
import { inject } from '../../../../src/core/scheduler/simulation/inject.ts';

const nodes = ['node1', 'node2'].map(nodeName);
const facts = { nodeName: 'node1', directory: '/etc/ha.d', sha256: () => '' };
const nothingHere: InstalledScripts = {
  agent: () => false,
  unit: () => false,
  resourceScript: () => undefined,
  initScript: () => false,
  parameters: () => ({}),
};

function clusterOf(haresources: string, more: Partial<HaresourcesCluster> = {}): HaresourcesCluster {
  return {
    nodes,
    groups: parseHaresources(haresources, nodes, facts, createReporter()).map(({ group }) => group),
    autoFailback: 'on',
    tuning: {
      startTimeoutMs: 3_600_000,
      stopTimeoutMs: 3_600_000,
      statusTimeoutMs: 60_000,
      monitoring: { intervalMs: 10_000, intervalsMs: {}, failuresMax: 3, failureWindowMs: 600_000 },
    },
    fenceLines: [],
    helpers: [],
    ...more,
  };
}

const imported = (
  haresources: string,
  places: Partial<InstalledScripts> = {},
  more: Partial<HaresourcesCluster> = {},
): ImportResult => importHaresources(clusterOf(haresources, more), { ...nothingHere, ...places });

/** Returns `id agent name=value ...` for every primitive, with each group before its members. */
function outline({ cib }: ImportResult): string[] {
  return cib.configuration.resources.flatMap((resource) => {
    const primitives = resource.kind === 'group' ? resource.members : resource.kind === 'primitive' ? [resource] : [];
    const lines = primitives.map(({ id, class: standard, provider, type, params }) =>
      [
        id,
        [standard, provider, type].filter((part) => part !== undefined).join(':'),
        ...params.flatMap(({ pairs }) => pairs.map(({ name, value }) => `${name}=${value}`)),
      ].join(' '),
    );
    return resource.kind === 'group' ? [resource.id, ...lines.map((line) => `  ${line}`)] : lines;
  });
}

describe('the agent of an imported resource', () => {
  it.each([
    [
      '192.168.1.100/24/eth0:0/192.168.1.255',
      'ip-192.168.1.100 ocf:heartbeat:IPaddr2 ip=192.168.1.100 cidr_netmask=24 nic=eth0 iflabel=0 broadcast=192.168.1.255',
    ],
    [
      '192.168.1.100/255.255.255.0/eth0',
      'ip-192.168.1.100 ocf:heartbeat:IPaddr2 ip=192.168.1.100 cidr_netmask=24 nic=eth0',
    ],
    [
      'IPv6addr::2001:db8::10/64/eth0',
      'ip-2001_db8__10 ocf:heartbeat:IPaddr2 ip=2001:db8::10 cidr_netmask=64 nic=eth0',
    ],
    ['IPsrcaddr::192.168.1.100/24/eth0', 'source-192.168.1.100 ocf:heartbeat:IPsrcaddr ipaddress=192.168.1.100'],
    [
      'Filesystem::/dev/sdb1::/srv::ext4',
      'Filesystem ocf:heartbeat:Filesystem device=/dev/sdb1 directory=/srv fstype=ext4',
    ],
    ['systemd::postgresql@14-main.service', 'postgresql_14-main systemd:postgresql@14-main'],
    ['OCF::pgsql::main', 'pgsql-main ocf:heartbeat:pgsql'],
    ['httpd', 'httpd service:httpd'],
  ])('%s', (word, expected) => expect(outline(imported(`node1 ${word}\n`))).toEqual([expected]));

  it('is the one that this machine would run for it', () => {
    const of = (places: Partial<InstalledScripts>, word = 'httpd'): string[] =>
      outline(imported(`node1 ${word}\n`, places));
    expect(of({ initScript: () => true })).toEqual(['httpd lsb:httpd']);
    expect(of({ unit: (name) => name === 'apache2' })).toEqual(['apache2 systemd:apache2']);
    expect(of({ resourceScript: () => 'script' }, 'app::/srv::x')).toEqual(['app heartbeat:app 1=/srv 2=x']);
    expect(of({ resourceScript: () => 'wrapper' }, 'MailTo::root')).toEqual(['MailTo ocf:heartbeat:MailTo email=root']);
  });
});

it('keeps the order of lines, gives unique IDs, and prefers the node of each line', () => {
  const result = imported('node1 192.168.1.100 httpd\nnode2 httpd2 httpd\nnode2 192.168.1.101\n');
  expect(outline(result).map((line) => line.split(' ocf:')[0]?.split(' service:')[0])).toEqual([
    'group-1',
    '  ip-192.168.1.100',
    '  httpd',
    'group-2',
    '  httpd2',
    '  httpd-2',
    'ip-192.168.1.101',
  ]);
  expect(
    result.cib.configuration.constraints.map((each) => each.kind === 'location' && `${each.resource} ${each.node}`),
  ).toEqual(['group-1 node1', 'group-2 node2', 'ip-192.168.1.101 node2']);
});

it('uses the monitor intervals of pairbeat.conf, and no monitor where they are disabled', () => {
  const monitoring = { intervalMs: 5000, intervalsMs: { httpd: 0 }, failuresMax: 3, failureWindowMs: 0 };
  const { tuning } = clusterOf('');
  const { cib } = imported('node1 192.168.1.100 httpd\n', {}, { tuning: { ...tuning, monitoring } });
  const [group] = cib.configuration.resources;
  const operations =
    group?.kind === 'group'
      ? group.members.map((each) => each.operations.map(({ name, interval }) => `${name} ${interval}`))
      : [];
  expect(operations).toEqual([['monitor 5s'], ['start 0', 'stop 0']]);
});

describe('fence devices', () => {
  const fencing = (lines: string): ImportResult => {
    const parsed = nodes.map((node) => parseHaCf(lines, { ...facts, nodeName: node }, createReporter()).fenceLines);
    const fenceLines = parsed[0]!.map((line, at) => (line.parameters === undefined ? parsed[1]![at]! : line));
    return imported('node1 192.168.1.100\n', {}, { fenceLines });
  };

  it('fence the peer of the node that the line names, and do not run on their target', () => {
    const result = fencing(
      'stonith_host node1 fence_ipmilan ip=10.0.0.2 password=x\nstonith_host node2 rhcs/ipmilan ip=10.0.0.1\n',
    );
    expect(outline(result).slice(1)).toEqual([
      'fence-node2 stonith:fence_ipmilan ip=10.0.0.2 password=x pcmk_host_list=node2',
      'fence-node1 stonith:fence_ipmilan ip=10.0.0.1 pcmk_host_list=node1',
    ]);
    expect(result.canFence).toBe(true);
    expect(printCib(result.cib)).toContain('rsc="fence-node2" score="-INFINITY" node="node2"');
  });

  it('get a note if their parameters are positional', () => {
    const result = fencing('stonith_host * external/ipmi node2 10.0.0.2 admin x\n');
    expect(result.canFence, 'by its line in ha.cf').toBe(true);
    expect(result.remarks).toContainEqual({ code: 'import-fence-line', fields: { type: 'external/ipmi' } });
  });
});

it('adds notes for settings that have no equivalent', () => {
  const result = imported('node1 CLUSTERIP::192.168.1.100/24/eth0\nnode1 app::x\n', {}, { helpers: ['ipfail'] });
  expect(result.remarks.map(({ code }) => code)).toEqual([
    'import-arguments-lost',
    'import-cluster-address',
    'import-ipfail',
    'import-failures',
  ]);
});

/** The node on which each line runs in haresources mode. */
type Places = Readonly<Record<string, string>>;

function placesIn(cib: Cib): { readonly after: Cib; readonly places: Places } {
  const { report: answer, applied: played } = simulate(cib, {
    nowS: 1_700_000_000,
    md5: (text) => createHash('md5').update(text).digest('hex'),
  });
  return {
    after: played.cib,
    places: Object.fromEntries(
      Object.entries(answer.revised.resources).map(([id, roles]) => [id, Object.keys(roles).join(' ')]),
    ),
  };
}

const withNode = (cib: Cib, node: string, state: 'up' | 'down'): Cib => {
  const changed = inject(cib, [{ kind: 'node', node, state }], 1_700_000_000);
  if (!changed.ok) throw new Error(changed.problem.code);
  return changed.value;
};

describe('the scheduler places resources as haresources mode does', () => {
  const files = [
    readFileSync(new URL('../../../support/data/seed-config/haresources', import.meta.url), 'utf8'),
    'node1 192.168.1.100 Filesystem::/dev/sdb1::/srv::ext4 systemd::postgresql\nnode2 192.168.1.101 nginx\n',
    'node2 a b c d e\nnode1 f\nnode2 g h\nnode1 i j k l\n',
    'node1 x\nnode1 y z\n',
  ];
  const cases = files.flatMap((file) =>
    (['on', 'off', 'legacy'] as const).map((autoFailback) => [autoFailback, file] as const),
  );

  it.each(cases)('auto_failback %s: %j', (autoFailback, file) => {
    const { cib } = imported(file, {}, { autoFailback });
    const homes = Object.fromEntries(
      cib.configuration.resources.flatMap((resource) => {
        const home = cib.configuration.constraints.find(
          (each) => each.kind === 'location' && each.resource === resource.id,
        );
        const owner = home?.kind === 'location' ? home.node! : '';
        return (resource.kind === 'group' ? resource.members : [resource]).map(({ id }) => [id, owner]);
      }),
    );
    const everythingOn = (node: string): Places => Object.fromEntries(Object.keys(homes).map((id) => [id, node]));
    for (const lost of nodes) {
      const other = nodes.find((node) => node !== lost)!;
      const open = setProperty(cib, 'stonith-enabled', 'false');
      const both = placesIn(withNode(withNode(open, 'node1', 'up'), 'node2', 'up'));
      expect(both.places, 'both up').toEqual(homes);
      const alone = placesIn(withNode(both.after, lost, 'down'));
      expect(alone.places, `${lost} lost`).toEqual(everythingOn(other));
      const back = placesIn(withNode(alone.after, lost, 'up'));
      expect(back.places, `${lost} back`).toEqual(autoFailback === 'off' ? everythingOn(other) : homes);
    }
  });
});

it('yields a configuration without findings', () => {
  const { cib } = imported('node1 192.168.1.100 httpd\nnode2 Filesystem::/dev/sdb1::/srv\n');
  const read = parseCib(printCib(cib));
  if (!read.ok) throw new Error(read.problem.code);
  const findings = validateCib(read.value.cib, read.value.positions);
  expect(hasCibErrors(findings)).toBe(false);
  expect(findings).toEqual([]);
});
