/** Tests the corrections that `check` suggests for the syntax of other programs. A suggestion must itself be valid. */
import { describe, expect, it } from 'vitest';
import { renderFinding } from '../../../../../src/core/config/messages/render-finding.ts';
import { nearestNode } from '../../../../../src/core/config/syntax/nearest-node.ts';
import { baseHaCf, parse, parseAdded, spots } from '../parsing.ts';

describe('a resource', () => {
  it.each([
    ['10.0.0.1,', '10.0.0.1'],
    ['10.0.0.1:255.255.255.0:eth0', '10.0.0.1/255.255.255.0/eth0'],
    ['2001:db8::100/64/eth0', 'IPv6addr::2001:db8::100/64/eth0'],
    ['fd00::1', 'IPv6addr::fd00::1'],
    ['/etc/init.d/apache2', 'apache2'],
    ['/etc/rc.d/init.d/httpd', 'httpd'],
    ['/etc/ha.d/resource.d/ldirectord::ldirectord.cf', 'ldirectord::ldirectord.cf'],
    ['/lib/systemd/system/nginx.service', 'systemd::nginx.service'],
    ['IPaddr:10.0.0.1/24/eth0', 'IPaddr::10.0.0.1/24/eth0'],
    ['Filesystem:/dev/sdb1:/data:ext3', 'Filesystem::/dev/sdb1::/data::ext3'],
    ['"apache2"', 'apache2'],
    ['apache2;', 'apache2'],
  ])('%s: did you mean %s?', (written, meant) => {
    const { findings } = parse({ haresources: `node1 ${written}\n` }, { scriptExists: (type) => type !== 'fd00' });
    expect(findings.map((finding) => renderFinding(finding)).join('')).toContain(`Did you mean ${meant}?`);
    expect(spots(parse({ haresources: `node1 ${meant}\n` })).filter((spot) => !/systemd|unit/.test(spot))).toEqual([]);
  });

  it('is not guessed from one half of a quoted text', () => {
    const { findings } = parse({ haresources: 'node1 MailTo::root::"web failed"\n' });
    const output = findings.map((finding) => renderFinding(finding)).join('');
    expect(output).toContain('do not use quotes');
    expect(output).not.toContain('Did you mean');
  });

  it('followed by an action gets the advice to remove the action', () => {
    const { findings } = parse({ haresources: 'node1 httpd start\n' }, { scriptExists: (type) => type === 'httpd' });
    expect(findings.map((finding) => renderFinding(finding)).join('')).toContain('Remove this word');
  });

  it('that is a host name gets its address as a suggestion', () => {
    const host = { scriptExists: () => false, addressOf: () => '10.0.0.7' };
    const { findings } = parse({ haresources: 'node1 www.example.com\n' }, host);
    expect(findings.map((finding) => renderFinding(finding)).join('')).toContain('write its address, 10.0.0.7');
  });
});

describe('a node', () => {
  it.each([
    ['node1', ['node1.example.com', 'node2.example.com'], 'node1.example.com'],
    ['node1.example.com', ['node1', 'node2'], 'node1'],
    ['nod1', ['node1', 'node2'], 'node1'],
    ['node1:', ['node1', 'node2'], 'node1'],
    ['node1', ['localhost', 'node2'], undefined],
    ['db-a', ['localhost', 'db-b'], undefined],
    ['node1', ['192.168.1.6', '192.168.1.7'], undefined],
  ])('%s of %j: %s', (written, names, meant) => {
    expect(nearestNode(written, names)).toBe(meant);
  });

  it('that is missing from two named nodes should replace one, because a third is refused', () => {
    const { findings } = parse({ haCf: baseHaCf.replace('node1 node2', 'alpha beta') });
    const output = findings.map((finding) => renderFinding(finding)).join('');
    expect(output).toContain('Write node1 instead of the name that is meant for this machine');
    expect(output).not.toContain('Add node1');
  });
});

describe('a value', () => {
  it.each([
    ['deadtime=40', 'deadtime 40'],
    ['deadtime = 40', 'deadtime 40'],
    ['deadtime: 40', 'deadtime VALUE'],
    ['auto_failback = off', 'auto_failback off'],
  ])('%s: write %s', (line, right) => {
    const { findings } = parseAdded(`${line}\n`);
    expect(findings.filter(({ severity }) => severity === 'error').map(({ code }) => code)).toEqual(['directive-sign']);
    expect(findings.map((finding) => renderFinding(finding)).join('')).toContain(`Write \`${right}\`.`);
  });

  it('with a decimal comma gets a decimal point as a suggestion', () => {
    const { findings } = parseAdded('warntime 0,5\n');
    expect(findings.map((finding) => renderFinding(finding)).join('')).toContain('Did you mean 0.5?');
  });
});
