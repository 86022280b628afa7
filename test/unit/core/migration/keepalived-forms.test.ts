/** Forms of keepalived.conf whose meaning is not obvious. The expectations are what keepalived 2.2.7 does with them. */
import { describe, expect, it } from 'vitest';
import { parametersFromArguments } from '../../../../resource-agents/ipaddr/parameters.ts';
import { Route } from '../../../../resource-agents/Route.ts';
import { priorityAttribute } from '../../../../src/core/checks/report.ts';
import type { Configuration } from '../../../../src/core/config/configuration.ts';
import { parseConfiguration } from '../../../../src/core/config/parse-configuration.ts';
import { switchSteps } from '../../../../src/core/migration/keepalived/steps.ts';
import { isAttributeName } from '../../../../src/core/node/attributes/attributes.ts';
import { imported, instance, lines, refusal, script, tracked } from './keepalived-texts.ts';

/** Returns what the daemon of the first node reads from the imported files. */
function loaded(first: string, second?: string): Configuration {
  const { haCf, haresources, pairbeatConf } = imported(first, second);
  const texts = { haCf: haCf[0], haresources, pairbeatConf, authkeys: 'auth 1\n1 sha1 secret\n' };
  return parseConfiguration(texts, { nodeName: 'lb1', directory: '/etc/ha.d', sha256: () => '' }).configuration!;
}
const checked = (body: string, more = ''): string => script(body) + instance(`${tracked}\n${more}`);
const routed = (route: string): string => instance(`virtual_routes {\n${route}\n}`);
const lastArguments = (text: string): readonly string[] => loaded(text).groups[0]!.resources.at(-1)!.args;

describe('commands', () => {
  it.each([
    ['http://h/?a=1&b=2', ['http://h/?a=1&b=2']],
    ['a;b `id` $(id) *', ['a;b', '`id`', '$(id)', '*']],
    ['>/dev/null || true', ['>/dev/null', '||', 'true']],
    ["'a b' '' #c", ['a b', '', '#c']],
    ['\u201ca\u201d', ['\u201ca\u201d']],
    [`\${_HASH}x \${_BANG}`, ['#x', '!']],
  ])('passes %s to checks and notify scripts without a shell', (written, args) => {
    const { checks, notifications } = loaded(checked(`script "/opt/c ${written}"`, `notify "/opt/c ${written}"`))
      .tracking!;
    expect([checks[0]!.subject, notifications[0]!.program]).toEqual([
      { file: '/opt/c', args },
      { file: '/opt/c', args },
    ]);
  });

  it("refuses a line break in an argument at the script's line", () => {
    expect(refusal(checked('script "/opt/c -w %{http_code}\\\\n"'))).toContain('a:2: The command has a line break');
    expect(refusal(instance('notify "/opt/c \'a\\rb\'"'))).toContain('a:4: The command has a line break');
  });

  it('runs only the first of a repeated notify script, with a day to finish', () => {
    const text = instance('notify_master /opt/one\nnotify_master /opt/two');
    expect(loaded(text).tracking!.notifications).toMatchObject([
      { program: { file: '/opt/one' }, timeoutMs: 86_400_000 },
    ]);
    expect(imported(text).notes).toContain('a:5: This had no effect');
  });

  it.each([
    ['an unknown user', '', '/opt/one -q'],
    ['no user', 'global_defs {\nenable_script_security\n}\n', '/opt/one'],
  ])('keeps a repeated notify script that ran because the first had %s', (_what, globals, first) => {
    const commands = [first, '"/opt/two x" root', '"/opt/three x" root'];
    const text = globals + instance(commands.map((command) => `notify_master ${command}`).join('\n'));
    expect(loaded(text).tracking!.notifications.map(({ program }) => program.file)).toEqual(['/opt/one', '/opt/two']);
  });

  it('keeps an unusual name of an instance', () => {
    expect(loaded(instance('notify /opt/n', '10.0.0.9', '"web/1 a"')).tracking!.notifications[0]!.name).toBe('web/1 a');
  });
});

describe('weights and failback', () => {
  it("subtracts a reversed weight while the script succeeds, and counts the script's results", () => {
    const texts = [
      checked('script /opt/drain\nweight 100 reverse\nrise 3\nfall 2', 'priority 150'),
      instance(),
    ] as const;
    expect(loaded(...texts).tracking!.checks).toMatchObject([{ weight: -100, isReversed: true, fall: 3, rise: 2 }]);
    expect(imported(...texts).notes).not.toContain('does not move');
  });

  const weighted = 'script /opt/c\nweight -60';
  it.each([
    ['a repeated entry', checked(weighted, 'track_script { alive weight -5 }'), [-60]],
    ['a repeated definition', script('script /opt/d\nweight 3') + checked(weighted), [3]],
    ['priority 255', checked(weighted, 'priority 255'), []],
    ['a member of a sync group', `${checked(weighted)}vrrp_sync_group G {\ngroup { WEB }\n}`, []],
    ['the own interface', instance('track_interface { eth0 weight 5 }'), []],
  ])('leaves out the weight that keepalived ignores for %s', (_, text, weights) => {
    expect(loaded(text).tracking!.checks.map(({ weight }) => weight)).toEqual(weights);
    expect(imported(text).notes).toContain('This had no effect in keepalived');
  });

  it('lets a weight move the group if only the preferred node has nopreempt', () => {
    const [high, low] = [checked(weighted, 'priority 150\nnopreempt'), checked(weighted)];
    const { haCf, pairbeatConf, notes } = imported(high, low);
    expect(haCf[0]).toContain('auto_failback off');
    expect(pairbeatConf + notes).not.toMatch(/preempt=no|does not move/);
    const other = (body: string): string => instance(body, '10.0.0.8', 'MAIL');
    expect(imported(high + other('priority 110'), low + other('')).notes).toContain(
      'Unlike with keepalived, WEB fails back',
    );
  });

  it.each([
    [90, false],
    [100, false],
    [110, true],
  ])('says that a MASTER with nopreempt and priority %i fails back only if it does', (priority, failsBack) => {
    const { pairbeatConf, notes } = imported(
      instance(`state MASTER\nnopreempt\npriority ${priority}`),
      instance('nopreempt'),
    );
    expect([notes.includes('fails back'), !pairbeatConf.includes('preempt=no')]).toEqual([failsBack, failsBack]);
  });
});

describe('addresses and routes', () => {
  it.each([
    ['10.5.0.0/16 via 10.0.0.2', { destination: '10.5.0.0/16', gateway: '10.0.0.2' }],
    ['src 10.0.0.9 to 10.5.0.1 dev eth0', { destination: '10.5.0.1/32', device: 'eth0', source: '10.0.0.9' }],
    [
      'default gw 10.0.0.2 metric 5 table 7 no_track',
      { destination: '0.0.0.0/0', gateway: '10.0.0.2', metric: '5', table: '7' },
    ],
    ['default via fd00::', { destination: '::/0', gateway: 'fd00::0' }],
    ['fd01::/64 via fe80::1 dev eth0', { destination: 'fd01::/64', gateway: 'fe80::1', device: 'eth0' }],
  ])('gives the agent the route %s', (route, parameters) => {
    expect(Route.parametersFromArguments(lastArguments(routed(route)))).toEqual({
      ok: true,
      value: { ...parameters, prepend: 'yes' },
    });
  });

  it("deletes only keepalived's own route at the switch", () => {
    const plan = {
      ...imported(routed('default via 10.0.0.2 table 7')),
      files: [],
      peerHaCf: undefined,
      isInPlace: true,
    };
    expect(switchSteps({ ...plan, local: 0 })[3]!.commands.at(-1)!.command).toBe(
      'ip route delete 0.0.0.0/0 via 10.0.0.2 table 7 proto 18',
    );
  });

  it.each([
    ['fd00::9', { cidr_netmask: '128', preferred_lft: '0' }],
    ['fd00::9/128 preferred_lft forever', { cidr_netmask: '128' }],
    ['fd00::9/64', { cidr_netmask: '64' }],
    ['fd00::9/64 preferred_lft 0 noprefixroute', { cidr_netmask: '64', preferred_lft: '0', noprefixroute: 'yes' }],
  ])('gives the agent the address %s', (address, parameters) => {
    expect(parametersFromArguments(lastArguments(instance('', address)))).toEqual({
      ok: true,
      value: { ip: 'fd00::9', nic: 'eth0', ...parameters },
    });
  });

  it('can publish the priority of a group whose first address has an option', () => {
    const { group } = loaded(instance('', 'fd00::9')).tracking!.priorities[0]!;
    expect([group.includes('='), isAttributeName(priorityAttribute(group))]).toEqual([true, true]);
  });

  it('expands sequences and lists', () => {
    const { haresources } = imported(
      instance('', `\n~LST({A, B}, {1,2}, {3,4}) ~SEQ(C, 8, -2, 5) 10.\${A}.\${B}.$C\n`),
    );
    expect(
      lines(haresources)
        .join()
        .match(/10[\d.]+/g),
    ).toEqual(['10.1.2.8', '10.1.2.6', '10.3.4.8', '10.3.4.6']);
  });
});

it.each([
  ['a:2: The arguments look like shell syntax', checked('script "/opt/c | grep x"')],
  ['a:2: The command has a backslash', checked('script "/opt/c a\\.b"')],
  ['a:2: Pairbeat would not run /home/watch/c on this host: it belongs to watch', checked('script /home/watch/c')],
  ['a:4: Pairbeat would not run /home/watch/c', instance('notify /home/watch/c')],
  ['a:2: The script runs as gone', checked('script /opt/c\nuser gone')],
  ['a:4: 300 was read as 100', instance('priority 300')],
  ['a:2: opt/c was read as /opt/c', checked('script opt/c')],
  ['a:1: The block that begins here is never closed', instance().slice(0, -2)],
  ['a:2: WEB has no address on eth0', instance('', '10.0.0.9 dev eth1')],
  ['a:5: This had no effect', routed('src 10.0.0.9 default via 10.0.0.2')],
  ['a:2: The program has no path', checked('script "pidof web"\nuser watch')],
  ['a:6: If this check fails on both', instance('track_interface {\neth1\neth2\n}')],
  ['a:3: 2s was read as 2', checked('script /opt/c\ninterval 2s')],
  ['a:4: keepalived did not run this check', instance(tracked) + script('script /opt/c')],
  ['a:4: alive is tracked, but no vrrp_script', instance(tracked)],
  ['a:5: This had no effect', instance('}')],
  ['a:5: This had no effect', routed('via 10.0.0.2')],
  ['a:5: This had no effect', routed('10.5.0.1/16 via 10.0.0.2')],
  ['a:4: This had no effect', instance('', '10.0.0.9\nfd00::9')],
  ['a:3: keepalived does not read a dotted netmask', instance('', '10.0.0.9/255.255.255.0')],
  ['a:2: enable_script_security has no exact equivalent', `global_defs {\nenable_script_security\n}\n${instance()}`],
  [
    'a:3: The script of notify_down will no longer run',
    `virtual_server 10.0.0.9 1 {\nreal_server 10.0.0.1 1 {\nnotify_down /opt/n\n}\n}\n${instance()}`,
  ],
])('remarks %s (%#)', (remark, text) => {
  expect(imported(text).notes).toContain(remark);
});
