import { describe, expect, test } from 'vitest';
import type { HostFacts } from '../../../../../src/core/config/host-facts.ts';
import { renderFinding } from '../../../../../src/core/config/messages/render-finding.ts';
import { parse, spots } from '../parsing.ts';

const groupsOf = (haresources: string): unknown =>
  parse({ haresources }).configuration?.groups.map((group) => [
    group.owner,
    group.key,
    group.resources.map((resource) => resource.written),
  ]);
const found = (haresources: string): string[] => spots(parse({ haresources }));

describe('haresources', () => {
  test('a line is a group: its node, its key, its resources in order', () => {
    const { configuration } = parse({
      haresources: 'NODE1 10.0.0.1/24/eth0 httpd OCF::db::main Filesystem::/dev/x::/data::ext4\n',
    });
    expect(configuration?.groups).toEqual([
      {
        key: '10.0.0.1/24/eth0',
        index: 0,
        owner: 'node1',
        resources: [
          { written: '10.0.0.1/24/eth0', kind: 'script', type: 'IPaddr', args: ['10.0.0.1/24/eth0'] },
          { written: 'httpd', kind: 'script', type: 'httpd', args: [] },
          { written: 'OCF::db::main', kind: 'ocf', type: 'db', args: ['main'] },
          {
            written: 'Filesystem::/dev/x::/data::ext4',
            kind: 'script',
            type: 'Filesystem',
            args: ['/dev/x', '/data', 'ext4'],
          },
        ],
      },
    ]);
  });

  test('a backslash at the end continues the line', () => {
    expect(groupsOf('node1 a \\\n b \\\n\tc\nnode2 d\n')).toEqual([
      ['node1', 'a', ['a', 'b', 'c']],
      ['node2', 'd', ['d']],
    ]);
    expect(groupsOf('node1 a \\\n')).toEqual([['node1', 'a', ['a']]]);
  });

  test('a comment in a continued line hides the rest, as in Heartbeat, and gets a warning', () => {
    const text = 'node1 a # why \\\n b\nnode2 c\n';
    expect(groupsOf(text)).toEqual([
      ['node1', 'a', ['a']],
      ['node2', 'c', ['c']],
    ]);
    expect(found(text)).toEqual(['haresources:1:9 continuation-in-comment']);
  });

  test('a comment line is never continued', () => {
    expect(groupsOf('# x \\\nnode1 b\n')).toEqual([['node1', 'b', ['b']]]);
  });

  test('a source address must be configured earlier in the line', () => {
    expect(found('node1 10.0.0.1/24/eth0 IPsrcaddr::10.0.0.1\n')).toEqual([]);
    expect(found('node1 IPv6addr::FD00:0::1/64 IPsrcaddr::fd00::1\n')).toEqual([]);
    expect(found('node1 OCF::IPaddr2::vip IPsrcaddr::10.0.0.1\n')).toEqual([]);
    expect(found('node1 IPsrcaddr::10.0.0.1 10.0.0.1/24/eth0\n')).toEqual(['haresources:1:7 source-address-before']);
    expect(found('node1 10.0.0.1 IPsrcaddr::10.0.0.2\n')).toEqual(['haresources:1:16 source-address-before']);
    for (const address of ['10.0.0.2', 'fd00::2']) {
      const { findings } = parse({ haresources: `node1 apache IPsrcaddr::${address}\n` });
      const output = findings.map((finding) => renderFinding(finding)).join('');
      const [, advised] = /Write the address first: `([^`]+)`/.exec(output)!;
      expect(found(`node1 ${advised}\n`), advised).toEqual([]);
    }
    expect(found('node1 10.0.0.1 IPsrcaddr::10.0.0\n')).toEqual(['haresources:1:16 source-address-invalid']);
    expect(found('node1 10.0.0.1 IPsrcaddr\n')).toEqual(['haresources:1:16 source-address-invalid']);
  });

  test('a cluster address becomes one group per part, with the odd shares on the node of the line', () => {
    const { configuration } = parse({
      haresources: 'node2 CLUSTERIP::10.0.0.1/24/eth0::3::sourceip-sourceport\nnode1 b\n',
    });
    expect(configuration?.groups.map(({ key, index, owner }) => `${index} ${owner} ${key}`)).toEqual([
      '0 node2 10.0.0.1#director',
      '1 node2 10.0.0.1#1',
      '2 node1 10.0.0.1#2',
      '3 node2 10.0.0.1#3',
      '4 node1 b',
    ]);
    expect(configuration?.groups[2]?.resources).toEqual([
      {
        written: 'CLUSTERIP::10.0.0.1/24/eth0::3::sourceip-sourceport::share=2',
        kind: 'script',
        type: 'CLUSTERIP',
        args: ['10.0.0.1/24/eth0', '3', 'sourceip-sourceport', 'share=2'],
      },
    ]);
  });

  test.each([
    ['node1 CLUSTERIP::10.0.0.1/24/eth0 httpd', '1:35 cluster-address-alone'],
    ['node1 httpd CLUSTERIP::10.0.0.1/24/eth0', '1:7 cluster-address-alone'],
    ['node1 CLUSTERIP::10.0.0/24', '1:7 cluster-address-invalid'],
    ['node1 CLUSTERIP::10.0.0.1/24::17', '1:7 cluster-address-invalid'],
    ['node1 CLUSTERIP::10.0.0.1/24::share=1', '1:7 cluster-address-invalid'],
    ['node1 CLUSTERIP::fd00::1', '1:7 cluster-address-invalid'],
    ['node1 CLUSTERIP::fd00::1/64::mac', '1:7 cluster-address-invalid'],
    ['node1 CLUSTERIP::10.0.0.1/24\nnode2 CLUSTERIP::10.0.0.1/24/eth0', '2:7 address-in-two-groups'],
    ['node1 CLUSTERIP::fd00::1/64\nnode1 CLUSTERIP::fd00::1/64/eth0', '2:7 group-twice'],
    ['node1 CLUSTERIP::10.0.0.1/24\nnode2 10.0.0.1/24/eth0', '2:7 address-in-two-groups'],
  ])('%s', (text, finding) => {
    const findings = found(`${text}\n`).filter((one) => !one.endsWith('cluster-address-heartbeat'));
    expect(findings).toEqual([`haresources:${finding}`]);
  });

  test('Heartbeat would look for a script of that name', () => {
    expect(found('node1 CLUSTERIP::10.0.0.1/24\n')).toEqual(['haresources:1:7 cluster-address-heartbeat']);
  });

  test('parameters of a built-in agent that have no effect are reported', () => {
    const parameterFaults: HostFacts['parameterFaults'] = (type, instance) =>
      type === 'IPaddr2' && instance === 'vip'
        ? [
            { kind: 'no-effect', name: 'arp_bg', reason: 'nobody waits' },
            { kind: 'unknown', name: 'ipp', nearest: 'ip' },
          ]
        : [];
    const { findings } = parse({ haresources: 'node1 OCF::IPaddr2::vip\n' }, { parameterFaults });
    expect(findings.map((finding) => renderFinding(finding)).join('')).toContain(
      'conf/OCF/IPaddr2/vip: the parameter arp_bg has no effect: nobody waits',
    );
    expect(findings.map(({ code }) => code)).toContain('resource-parameter-unknown');
  });

  test('an OCF agent that is not installed is reported', () => {
    const { findings } = parse({ haresources: 'node1 OCF::db::main\n' }, { missingOcfAgent: (type) => `/ocf/${type}` });
    expect(findings.map((finding) => renderFinding(finding)).join('')).toContain('db is not installed as /ocf/db');
  });

  test.each([
    ['ping fd00::1', 'ping6 fd00::1'],
    ['ping6 192.0.2.1', 'ping 192.0.2.1'],
  ])('"%s" is corrected to the directive for its IP version', (line, meant) => {
    const { findings } = parse({ haCf: `node node1 node2\nbcast eth0\n${line}\n` }, { addressOf: () => undefined });
    expect(
      findings
        .map((finding) => renderFinding(finding))
        .join('')
        .replace(/\s+/g, ' '),
    ).toContain(meant);
  });

  test('auto_failback is not asked for in crm mode', () => {
    const codes = (line: string) =>
      parse({ haCf: `node node1 node2\nbcast eth0\n${line}\n` }).findings.map(({ code }) => code);
    expect(codes('crm off')).toContain('auto-failback-legacy');
    expect(codes('crm on')).not.toContain('auto-failback-legacy');
  });

  test('a space after the backslash is reported', () => {
    expect(found('node1 a \\ \nnode2 b\n')).toEqual(['haresources:1:9 continuation-broken']);
  });

  test('empty arguments are dropped, as in Heartbeat', () => {
    const { configuration } = parse({ haresources: 'node1 a::1::::2::\n' });
    expect(configuration?.groups[0]?.resources[0]).toMatchObject({ type: 'a', args: ['1', '2'] });
  });

  test.each([
    ['node3 a\n', 'haresources:1:1 resource-node-unknown'],
    ['node1 a\nnode2 a\n', 'haresources:2:7 group-twice'],
    ['node1 a\nnode1 a b\n', 'haresources:2:7 group-twice'],
    ['node1 x 10.0.0.1/24\nnode2 y IPaddr2::10.0.0.1/16/eth0\n', 'haresources:2:9 address-in-two-groups'],
    ['node1 ../../bin/sh\n', 'haresources:1:7 resource-type'],
    ['node1 OCF::db\n', 'haresources:1:7 resource-ocf'],
    ['node1 OCF::../x::y\n', 'haresources:1:7 resource-ocf'],
  ])('%j is refused', (text, spot) => {
    expect(found(text)).toEqual([spot]);
    expect(parse({ haresources: text }).configuration).toBeUndefined();
  });

  test.each([
    ['', 'haresources:0:0 groups-missing'],
    [Array.from({ length: 513 }, (_, at) => `node1 s${1000 + at}\n`).join(''), 'haresources:0:0 groups-too-many'],
    ['node1 x 10.0.0.1/24\nnode1 y 10.0.0.1/24\n', 'haresources:2:9 resource-twice'],
    ['node1 axb\nnode2 a.b\n', 'haresources:2:7 group-ambiguous'],
    ['node1 a b\nnode2 b\n', 'haresources:2:7 group-ambiguous'],
    ['node1 10.0.0.300/24\n', 'haresources:1:7 address-invalid'],
    ['node1 10.0.0.1/33\n', 'haresources:1:7 address-invalid'],
    ['node1 IPaddr\n', 'haresources:1:7 address-invalid'],
    ['node1 IPv6addr::2001:zz::1/64\n', 'haresources:1:7 address-invalid'],
    ['node1 IPaddr::10.0.0.1::x\n', 'haresources:1:7 address-invalid'],
    ['node1 10.0.0.1/24/10.0.0.999\n', 'haresources:1:7 address-invalid'],
  ])('%j is accepted with a warning', (text, spot) => {
    expect(found(text)).toContain(spot);
    expect(parse({ haresources: text }).configuration).toBeDefined();
  });

  test.each(['10.0.0.1', '10.0.0.1/24', '10.0.0.1/24/eth0', '10.0.0.1/24/eth0:1/10.0.0.255', '10.0.0.1/24/10.0.0.255'])(
    '%s is a valid address',
    (word) => expect(found(`node1 ${word}\n`)).toEqual([]),
  );

  test('MailTo in every group is not reported as a duplicate', () => {
    expect(found('node1 a MailTo::root\nnode2 b MailTo::root\n')).toEqual([]);
  });

  test('a script that this machine lacks is a warning', () => {
    const parsed = parse({ haresources: 'node1 httpd\n' }, { scriptExists: () => false });
    expect(spots(parsed)).toEqual(['haresources:1:7 resource-script-missing']);
    expect(parsed.configuration).toBeDefined();
  });
});

describe('systemd::unit', () => {
  const units = (haresources: string, scriptExists: (type: string) => boolean): string[] =>
    parse({ haresources }, { scriptExists })
      .findings.map(({ code }) => code)
      .filter((code) => code.startsWith('resource-'));

  test('is a unit where no script is named systemd, which Heartbeat would need', () => {
    expect(units('node1 systemd::web\n', () => false)).toEqual(['resource-unit-heartbeat']);
    expect(units('node1 systemd::getty@tty1.service\n', () => false)).toEqual(['resource-unit-heartbeat']);
  });

  test('runs a script named systemd if there is one', () => {
    expect(units('node1 systemd::web\n', () => true)).toEqual(['resource-unit-script']);
  });

  test.each(['systemd', 'systemd::a::b', 'systemd::-H', 'systemd::../web'])('%s is an error', (word) => {
    expect(units(`node1 ${word}\n`, () => false)).toEqual(['resource-unit-name']);
  });
});

describe('a resource that could not start on this machine is reported', () => {
  const on = (haresources: string, host: Partial<HostFacts>): string[] =>
    parse({ haresources }, host)
      .findings.filter(({ file }) => file === 'haresources')
      .map((finding) => renderFinding(finding));

  test("an address, with the agent's reason", () => {
    const [text] = on('node1 10.0.0.9/24/eth7\n', { addressRefusal: () => 'There is no network device eth7.' });
    expect(text).toContain('There is no network device eth7.');
  });

  test('a script whose package is gone', () => {
    const [text] = on('node1 Filesystem::/dev/x::/data\n', {
      missingScriptDependency: () => '/usr/lib/ocf/.ocf-shellfuncs',
    });
    expect(text).toContain('apt-mark manual resource-agents');
  });

  test('a missing script, with a suggestion of the right case or a unit', () => {
    const host = { scriptExists: () => false, scriptNames: () => ['IPaddr', 'apache'] };
    expect(on('node1 IPAddr::10.0.0.9/24\n', host)[0]).toContain('Did you mean IPaddr?');
    expect(on('node1 httpd\n', host)[0]).toContain('systemd::httpd');
  });

  test('several slashes count as one', () => {
    expect(found('node1 IPaddr2::10.0.0.9//24//eth0:10\n')).toEqual([]);
  });
});
