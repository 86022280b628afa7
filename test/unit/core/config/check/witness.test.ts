/** Tests the `witness` line of pairbeat.conf: its syntax, its findings, and the protection that `check` derives. */
import { describe, expect, it } from 'vitest';
import { configuredProtection } from '../../../../../src/core/config/check/protection.ts';
import { configuredFailoverMs } from '../../../../../src/core/config/check/witness-protection.ts';
import { configurationChanges, reloadableConfiguration } from '../../../../../src/core/config/configuration-changes.ts';
import type { CredentialFile } from '../../../../../src/core/config/host-facts.ts';
import { baseHaCf, parse, spots } from '../parsing.ts';

const etcd = 'witness etcd https://10.9.9.9 name=web\n';
const service = 'node1 192.168.1.100 apache\n';
const codes = (...args: Parameters<typeof parse>): string[] => spots(parse(...args)).map((spot) => spot.split(' ')[1]!);
const configurationOf = (...args: Parameters<typeof parse>) => parse(...args).configuration!;

describe('the witness line', () => {
  it.each([
    ['qnetd Arbiter', ['arbiter:5403']],
    ['QNETD 10.9.9.9:99', ['10.9.9.9:99']],
    ['qnetd 2001:DB8:0::9', ['[2001:db8::9]:5403']],
    ['etcd https://a/, https://[2001:db8::9]:1,https://A:2379', ['https://a:2379', 'https://[2001:db8::9]:1']],
  ])('reads %s', (words, addresses) => {
    const parsed = parse({ pairbeatConf: `witness ${words} name=web # remark\r\n` });
    expect(spots(parsed)).toEqual([]);
    expect(parsed.configuration?.witness).toMatchObject({ addresses, credentialsDirectory: '/etc/ha.d/witness' });
  });

  it.each([
    ['witness', 'witness-kind'],
    ['witness consul a name=web', 'witness-kind'],
    ['witness qnetd name=web', 'arguments-missing'],
    ['witness qnetd a', 'witness-name'],
    ['witness qnetd a name=a/b', 'witness-name'],
    ['witness qnetd a b name=web', 'witness-address'],
    ['witness qnetd 10.9.9.999 name=web', 'witness-address'],
    ['witness qnetd a:70000 name=web', 'witness-address'],
    ['witness etcd a:2379 name=web', 'witness-address'],
    ['witness etcd https://a/v3 name=web', 'witness-address'],
    [`${etcd}${etcd}`, 'directive-once'],
  ])('refuses %j', (pairbeatConf, code) => {
    expect(codes({ pairbeatConf })).toEqual([code]);
    expect(parse({ pairbeatConf }).configuration).toBeUndefined();
  });

  it.each(['https://root:hunter2@a', 'https://root:hunter2#/x@a', 'root:hunter2@a', 'https://a password=hunter2'])(
    'refuses %s without showing the password',
    (words) => {
      const parsed = parse({ pairbeatConf: `witness etcd ${words} name=web\n` });
      expect(parsed.configuration).toBeUndefined();
      expect(JSON.stringify(parsed.findings)).not.toContain('hunter2');
    },
  );

  it('is compared between the nodes in any order of the members, and a reload applies it', () => {
    const [without, first, second] = ['', 'https://a,https://b', 'https://b,https://a'].map((members) =>
      configurationOf({ pairbeatConf: members && `witness etcd ${members} name=web\n` }),
    );
    expect(first!.digest).toBe(second!.digest);
    expect(first!.digest).not.toBe(without!.digest);
    expect(configurationChanges(without!, first!)).toEqual([
      { sign: '+', line: 'witness etcd https://a:2379,https://b:2379 name=web', effect: 'now' },
    ]);
    expect(reloadableConfiguration(without!, first!).witness).toEqual(first!.witness);
    expect(reloadableConfiguration(first!, without!).witness).toBeUndefined();
  });
});

describe('the warnings about a witness', () => {
  it.each([
    ['witness etcd http://10.9.9.9 name=web', ['witness-plain-http']],
    ['witness etcd http://127.0.0.1 name=web', ['witness-on-node']],
    ['witness qnetd node2 name=web', ['witness-on-node']],
    ['witness qnetd 192.168.1.8 name=web', ['witness-on-node']],
    ['witness etcd https://node1,https://node2,https://third name=web', []],
    ['witness qnetd 192.168.1.100 name=web', ['witness-on-service-address']],
    [`${etcd}fence_delay 0`, ['witness-fence-delay']],
    [`${etcd}two_node off`, ['witness-two-node']],
    [`${etcd}wait_for_all on`, []],
  ])('for %j are %j', (pairbeatConf, expected) => {
    expect(codes({ pairbeatConf })).toEqual(expected);
  });

  const file = (name: CredentialFile['name'], rest = {}): CredentialFile => ({ name, mode: 0o600, ...rest });
  it.each([
    ['qnetd a', [], ['witness-credentials-missing']],
    ['etcd https://a', [], []],
    ['etcd https://a', [file('cert.pem')], ['witness-credentials-missing']],
    ['etcd https://a', [file('user', { mode: 0o640 })], ['witness-secret-readable']],
    ['etcd https://a', [file('ca.pem', { mode: 0o644, expiry: { date: '', daysLeft: 31 } })], []],
    ['etcd https://a', [file('ca.pem', { expiry: { date: '', daysLeft: 0 } })], ['witness-certificate-expires']],
    ['etcd https://a', [file('ca.pem', { expiry: { date: '', daysLeft: -1 } })], ['witness-certificate-expired']],
    ['etcd https://a', [file('ca.pem', { fault: 'empty' })], ['witness-credentials-invalid']],
  ])('for %s with the files %j are %j', (words, files, expected) => {
    expect(codes({ pairbeatConf: `witness ${words} name=web` }, { witnessCredentials: () => files })).toEqual(expected);
  });
});

describe('the protection by a witness', () => {
  const haCf = baseHaCf.replace('keepalive 2\ndeadtime 30', 'keepalive 100ms\ndeadtime 1');

  it('covers addresses without any device, within 3 s at a deadtime of 1 s', () => {
    const configuration = configurationOf({ haCf, pairbeatConf: etcd });
    expect(configuredProtection(configuration).state).toBe('PROTECTED');
    expect(configuredFailoverMs(configuration, configuration.witness!)).toBeLessThan(3000);
  });

  it('covers a service only with a watchdog, whose timeout adds to the failover', () => {
    const texts = { haCf, pairbeatConf: etcd, haresources: service };
    expect(codes(texts)).toContain('witness-no-watchdog');
    expect(configuredProtection(configurationOf(texts)).state).toBe('UNPROTECTED');
    const guarded = configurationOf({ ...texts, haCf: `${haCf}watchdog /dev/null\n` });
    expect(configuredProtection(guarded).state).toBe('PROTECTED');
    expect(configuredFailoverMs(guarded, guarded.witness!)).toBeGreaterThan(1500 + 2000);
  });
});
