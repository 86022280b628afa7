/** The translation of keepalived.conf, on files in memory. test/compatibility/move-in/keepalived.ts switches a real pair. */
import { describe, expect, it } from 'vitest';
import { importKeepalived } from '../../../../src/core/migration/keepalived/import-keepalived.ts';
import { switchSteps } from '../../../../src/core/migration/keepalived/steps.ts';
import { describeLine } from '../../../../src/messages/catalogue.ts';
import { filesOf, imported, instance, lines, machine, refusal, script, tracked } from './keepalived-texts.ts';

describe('addresses and priorities', () => {
  it('prefers the node with the higher priority, for each instance', () => {
    const node = (web: number, mail: number): string =>
      instance(`priority ${web}\nadvert_int 0.5`) + instance(`priority ${mail}\nnopreempt`, '10.0.0.8', 'MAIL');
    const { haCf, haresources, pairbeatConf, notes } = imported(node(150, 90), node(100, 120));
    expect(lines(haresources)).toEqual(['lb1 10.0.0.9/24/eth0', 'lb2 10.0.0.8/32/eth0']);
    expect(lines(pairbeatConf)).toEqual([
      'priority 10.0.0.9/24/eth0 lb1=150 lb2=100',
      'priority 10.0.0.8/32/eth0 lb1=90 lb2=120 preempt=no',
    ]);
    expect(lines(haCf[0])).toEqual([
      'node lb1 lb2',
      'bcast eth0',
      'keepalive 500ms',
      'deadtime 1500ms',
      'initdead 30',
      'auto_failback on',
    ]);
    expect(notes).toContain('The advert_int of MAIL is not used');
  });

  it('keeps devices, labels, excluded addresses and routes, and names the options that it cannot keep', () => {
    const { groups, notes } = imported(
      instance(
        'virtual_ipaddress_excluded {\nFD00:0::9/64\n10.1.0.9 label vip scope link\n}\nvirtual_routes {\n10.5.0.0/16 via 10.0.0.254\ndefault dev eth1 mtu 1400\n}',
        '10.0.0.9/24 brd 10.0.0.255 dev eth1 label eth1:w',
      ),
    );
    expect(groups[0]!.resources).toEqual([
      '10.0.0.9/24/eth1:w/10.0.0.255',
      'IPv6addr::fd00::9/64/eth0',
      '10.1.0.9/32/eth0',
      'Route::10.5.0.0/16::gateway=10.0.0.254::prepend=yes',
    ]);
    expect(notes).toMatch(/a:6: "scope link" of 10.1.0.9.*a:6: "label vip"/s);
    expect(notes).toContain('a:10: This route was left out, because it has "mtu".');
  });

  it('makes one group of a sync group', () => {
    const { haresources, pairbeatConf } = imported(
      `vrrp_sync_group BOTH {\ngroup {\nIN OUT\n}\nnotify /opt/n\n}\n${instance('priority 120', '10.0.0.9', 'IN')}${instance('priority 120', '10.2.0.9', 'OUT')}`,
    );
    expect(lines(haresources)).toEqual(['lb1 10.0.0.9/32/eth0 10.2.0.9/32/eth0']);
    expect(pairbeatConf).toContain(
      'notify all for=10.0.0.9/32/eth0 name=BOTH type=GROUP priority=0 timeout=86400s /opt/n\n',
    );
  });

  it.each([
    ['state MASTER', 'lb1', 99],
    ['state BACKUP\npriority 90', 'lb2', 91],
  ])('says what it assumes about the peer of a node with %j', (body, preferred, priority) => {
    const { haresources, notes } = imported(instance(body));
    expect(lines(haresources)).toEqual([`${preferred} 10.0.0.9/24/eth0`]);
    expect(notes).toContain(`a:1: lb2 is assumed to have the same settings for WEB, with priority ${priority}.`);
  });

  it('turns failback off for nopreempt, except with state MASTER', () => {
    expect(imported(instance('nopreempt')).haCf[0]).toContain('auto_failback off');
    expect(imported(instance('nopreempt\nstate MASTER')).haCf[0]).toContain('auto_failback on');
  });

  it('uses unicast between the peers, and finds its own address if the file lacks it', () => {
    const peer = (ip: string): string => instance(`unicast_peer {\n${ip}\n}`);
    expect(imported(peer('10.0.0.4'), peer('10.0.0.3')).haCf[1]).toContain(
      'ucast eth0 10.0.0.4\nucast eth0 10.0.0.3\n',
    );
    expect(imported(peer('10.0.0.2')).haCf[0]).toContain('ucast eth0 10.0.0.2\nucast eth0 10.0.0.1\n');
    expect(imported(peer('10.0.0.2').replace('eth0', 'eth5')).notes).toContain('a:1: Only one end of the unicast');
  });

  it('names no device in haresources if the nodes call it differently', () => {
    const { haresources, haCf } = imported(instance('priority 101'), instance().replace('eth0', 'ens3'));
    expect(lines(haresources)).toEqual(['lb1 10.0.0.9/24']);
    expect(haCf.map((text) => lines(text)[1])).toEqual(['bcast eth0', 'bcast ens3']);
  });

  it('runs notify_master_rx_lower_pri after a split', () => {
    expect(imported(instance('notify_master_rx_lower_pri /opt/claim')).pairbeatConf).toMatch(
      /^notify split .*\/opt\/claim$/m,
    );
  });

  it('gives an instance without an address a resource', () => {
    expect(imported(instance('notify_master /opt/claim', '')).groups[0]!.resources).toEqual(['Dummy::WEB']);
  });
});

describe('the address of a single host', () => {
  it.each([
    ['10.0.0.', '/32', 'ucast'],
    ['10.0.0.', '/24', 'ucast'],
    ['10.0.0.', '/255.255.255.0', 'ucast'],
    ['10.0.0.', '-5', 'ucast'],
    ['fd00::', '/64', 'ucast6'],
  ])('is the same in %s1%s as without the suffix', (network, suffix, kind) => {
    const node = (own: string, peer: string): string =>
      instance(`unicast_src_ip ${network}${own}\nunicast_peer {\n${network}${peer}\n}`, `${network}9`);
    const { haCf } = imported(node(`1${suffix}`, `2${suffix}`), node('2', '1'));
    expect(haCf[0].match(/^.cast.*/gm)).toEqual([`${kind} eth0 ${network}1`, `${kind} eth0 ${network}2`]);
  });

  it.each([
    ['10.0.0.25/32', '10.0.0.25'],
    ['mail-1', 'mail-1'],
  ])('is read from smtp_server %s', (written, server) => {
    const mail = `global_defs {\nnotification_email {\nroot@example.org\n}\nsmtp_server ${written}\n}\n`;
    expect(lines(imported(mail + instance('smtp_alert')).pairbeatConf)).toContain(`alert_smtp ${server}`);
  });

  it('is refused as written if it is no address', () => {
    expect(refusal(instance('unicast_peer {\n10.0.0/24\n}'))).toContain('10.0.0/24');
  });
});

describe('the order of the files and names', () => {
  const installed = '/etc/keepalived/keepalived.conf';
  const from = (ip: string): string => instance(`unicast_src_ip ${ip}`);
  function outcome(sources: Parameters<typeof importKeepalived>[0], names: [string, string]): string {
    const result = importKeepalived(sources, names, machine);
    return result.ok ? `imported ${result.value.remarks.map(describeLine).join(' ')}` : describeLine(result.problem);
  }

  it("refuses to read a file with this host's address as the peer's", () => {
    const sources = [filesOf('a', from('10.0.0.1')), filesOf('b', from('10.0.0.2'))] as const;
    expect(outcome(sources, ['lb2', 'lb1'])).toContain(
      'a is the configuration of this host, lb1, but would be read as that of lb2',
    );
    expect(outcome(sources, ['lb1', 'lb2'])).toMatch(/^imported/);
  });

  it("refuses to read the installed file as the peer's, unless it describes both nodes", () => {
    const own = filesOf(installed, instance('priority 150'));
    expect(outcome([filesOf('b', instance()), own], ['lb1', 'lb2'])).toContain('would be read as that of lb2');
    expect(outcome([own], ['lb2', 'lb1'])).toContain('would be read as that of lb2');
    expect(outcome([filesOf(installed, instance('@lb1 priority 150'))], ['lb2', 'lb1'])).toMatch(/^imported/);
  });

  it('remarks if the installed file is imported, and neither node has the name of this host', () => {
    expect(outcome([filesOf(installed, instance())], ['lbl', 'lb2'])).toContain('This host is called lb1');
    expect(outcome([filesOf('a', instance())], ['lbl', 'lb2'])).not.toContain('This host');
  });

  it('remarks if one file without conditions is named twice', () => {
    const twice = (text: string): string => outcome([filesOf('a', text), filesOf('a', text)], ['lb1', 'lb2']);
    expect(twice(instance())).toContain('a was read for both nodes');
    expect(twice(instance('@lb1 priority 150'))).not.toContain('for both nodes');
  });
});

describe('checks, notify scripts and mail', () => {
  it('quotes an argument that looks like an option of the check', () => {
    const { pairbeatConf } = imported(script('script "/opt/probe timeout=5 --x=1"') + instance(tracked));
    expect(pairbeatConf).toContain("/opt/probe 'timeout=5' --x=1");
  });

  const checks = (first: string, second?: string): string[] =>
    lines(imported(first, second).pairbeatConf)
      .slice(1)
      .map((line) => line.replace(' for=10.0.0.9/24/eth0', ''));

  it.each([
    [
      'script "pidof web"\ninterval 2\nweight -20\nrise 3\nfall 2',
      'interval=2s rise=3 fall=2 weight=-20 /usr/bin/pidof web',
    ],
    [
      'script "probe -q"\ntimeout 0.5\nuser watch adm',
      'interval=1s timeout=500ms user=watch:adm /usr/bin/env probe -q',
    ],
    ['script "/opt/c \'a #b\' !" ! a comment\nweight 0 reverse', "interval=1s reverse=yes /opt/c 'a #b' '!'"],
    ['script "</dev/tcp/127.0.0.1/80"', "interval=1s /bin/bash -c '</dev/tcp/127.0.0.1/80'"],
  ])('translates the script %j', (body, expected) => {
    expect(checks(instance(tracked) + script(body))).toEqual([`check alive ${expected}`]);
  });

  it('restricts a line to its node if the nodes differ, and lets an instance override the weight', () => {
    const definition = script('script /opt/c\nweight 5');
    expect(checks(instance('track_script {\nalive weight -9\n}') + definition, instance(tracked) + definition)).toEqual(
      ['check alive interval=1s weight=-9 node=lb1 /opt/c', 'check alive interval=1s weight=5 node=lb2 /opt/c'],
    );
  });

  it('prefers the node that is master while all checks pass', () => {
    const { haresources, notes } = imported(
      instance(`priority 110\n${tracked}`) + script('script /opt/c'),
      instance(tracked) + script('script /opt/c\nweight 20'),
    );
    expect(lines(haresources)).toEqual(['lb2 10.0.0.9/24/eth0']);
    expect(notes).not.toContain('does not move');
  });

  it('says that a check without a weight never stops the group', () => {
    expect(imported(instance(tracked) + script('script /opt/c')).notes).toContain('a:4: If this check fails on both');
  });

  it('tracks interfaces and processes', () => {
    const text = `${instance('track_interface { eth1 weight -5 }\ntrack_process { p }')}vrrp_track_process p {\nprocess web.d\ndelay 2\n}`;
    expect(checks(text)).toEqual([
      'check link-eth1 interface=eth1 weight=-5',
      expect.stringMatching(/^check p interval=1s timeout=5s rise=3 fall=3 \/bin\/sh -c '.*pgrep.*' sh -x 'web\\\.d'$/),
    ]);
  });

  it('passes arguments only to the general notify script, and sets up mail', () => {
    const globals =
      'global_defs {\nnotification_email {\nops@example.com\n}\nsmtp_server 10.0.0.25 2525\nscript_user watch\n}';
    expect(checks(instance('notify /opt/n root\nnotify_fault "/opt/f now"') + globals)).toEqual([
      'notify fault arguments=no timeout=86400s user=watch /opt/f now',
      'notify all name=WEB timeout=86400s /opt/n',
      'alert_mail ops@example.com',
      'alert_smtp 10.0.0.25:2525',
      'alert_smtp_tls verify',
    ]);
  });

  it('warns of a script that stops keepalived, and of a weight that moves nothing', () => {
    const definition = script('script /opt/give-up\nweight -10');
    const { notes } = imported(instance(`${tracked}\npriority 150`) + definition, instance(tracked) + definition);
    expect(notes).toContain('a:8: This script seems to stop or start keepalived.');
    expect(notes).toContain('a:4: A failure of alive does not move the group');
  });
});

describe('syntax', () => {
  it('reads braces on any line, both kinds of comment, CRLF and odd spaces', () => {
    const text = 'vrrp_instance WEB # one\r\n{\r\ninterface\u00a0eth0!two\r\nvirtual_ipaddress{10.0.0.9/24}}\r\n';
    expect(imported(text).haresources).toBe(imported(instance()).haresources);
  });

  it('reads one file for both nodes, with conditions and definitions', () => {
    const text = `$NET=10.0.\${N}\n$N=7\n@lb2 $P=200\n@^lb2 $P=50\n$BODY= \\\npriority $P \\\nnopreempt\n${instance('$BODY', `\${NET}.9`)}`;
    expect(lines(imported(text).pairbeatConf)).toEqual(['priority 10.0.7.9/32/eth0 lb1=50 lb2=200 preempt=no']);
  });

  it('names every line that it leaves out, and never the password', () => {
    const text = `${instance('use_vmac\nauthentication {\nauth_pass se"cr{et\n}\nauth_pas secret\ntrack_file { f }')}virtual_server 10.0.0.9 80{\n}\n${script('script /opt/c')}`;
    const result = imported(text);
    for (const note of [
      'a:4: use_vmac',
      'authentication (line 5)',
      'a:8: auth_pas has no',
      'a:9: track_file',
      'a:11: virtual_server',
      'a:13: No instance tracks',
    ])
      expect(result.notes).toContain(note);
    expect(JSON.stringify(result)).not.toMatch(/se.{0,2}cr/);
  });

  it.each([
    [instance('priority {{ prio }}'), 'a:4: The line has a placeholder'],
    [instance('', '<vip>/24'), 'a:3: The line has a placeholder of a template, "<vip>"'],
    [instance('priority $P'), 'a:4: The line has a placeholder'],
    [instance('priority high'), 'a:4: high is not valid here. Expected a whole number from 1 to 255'],
    [instance('', '10.0.0.256'), 'a:3: 10.0.0.256 is not valid here'],
    [instance('notify "/opt/n'), 'a:4: A quote is not closed'],
    [instance('priority 10').slice(0, -2), 'a:1: The block that begins here is never closed'],
    [instance('', '{$VIP}'), 'a:3: The line has a placeholder'],
    [instance('unicast_peer {\n10.0.0.2\n10.0.0.3\n}'), 'a:6: The instance has two peers'],
    [
      instance('unicast_src_ip 10.0.0.1\nunicast_peer {\n10.0.0.2\n10.0.0.3\n}'),
      'a:7: The instance runs on more than two nodes',
    ],
    [instance('unicast_peer { 10.0.0.2 10.0.0.3 }'), 'a:4: The instance has two peers'],
    [instance('notify "/opt/n {{ vip }}"'), 'a:4: The line has a placeholder'],
    [instance('@lb3 priority 5'), 'a:4: The condition @lb3 is for neither'],
    [instance() + instance('', '10.0.0.9', 'TWO'), 'a:8: 10.0.0.9 is defined twice'],
    [`$A=\${A}\${A}\n${instance('$A')}`, 'a:5: The configuration exceeds'],
    [`$A=$A\n${instance('$A')}`, 'a:5: A definition in this line refers to itself'],
    ['~SEQ(N, 1, 0, 3) x', 'a:1: This ~SEQ or ~LST has no valid list'],
    ['~SEQ(N, 999999999) ~SEQ(M, 999999999)', 'a:1: The configuration exceeds'],
    ['\nvirtual_server 10.0.0.9 80 {\n}', 'a:2: The configuration has a virtual_server, but no vrrp_instance'],
  ])('refuses with line and cause: %#', (text, expected) => {
    expect(refusal(text)).toContain(expected);
  });

  it('refuses files that are not of one pair', () => {
    expect(refusal(instance(), instance('', '10.0.0.8'))).toContain('a:3: 10.0.0.9 has no counterpart');
  });
});

describe('the switch', () => {
  const commands = (text: string): string[] =>
    switchSteps({ ...imported(text), local: 0, files: [], peerHaCf: undefined, isInPlace: true })
      .flatMap((step) => step.commands)
      .map(({ node, command }) => `${node}# ${command}`);

  it('starts Pairbeat first on the node where keepalived has left the addresses', () => {
    expect(commands(instance('priority 90')).slice(-4)).toEqual([
      'lb2# systemctl kill --signal=KILL keepalived',
      'lb2# systemctl stop keepalived',
      'lb2# systemctl enable --now heartbeat',
      'lb1# systemctl enable --now heartbeat',
    ]);
  });

  it('lets keepalived remove a virtual device itself, because its address would stay behind', () => {
    expect(commands(instance('use_vmac')).join('\n')).not.toContain('KILL');
  });
});
