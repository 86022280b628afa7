/** Tests the text of the CLUSTERIP nftables rules. Lab tests show that the kernel accepts them and what they do. */
import { describe, expect, it } from 'vitest';
import { type ClusterRules, clusterRules, withoutRules } from '../../../../resource-agents/clusterip/rules.ts';
import { expectGolden } from '../../../support/golden.ts';

const rules: ClusterRules = {
  family: 'ipv4',
  ip: '10.77.0.100',
  device: 'eth0',
  shares: 4,
  held: [1, 3],
  hash: 'sourceip',
  peer: { ip: '10.77.0.2', hardware: '02:00:00:00:00:02' },
};

describe('the rules of a CLUSTERIP address', () => {
  it('match the golden file', () => {
    const cases: Record<string, ClusterRules> = {
      director: rules,
      'not the director': { ...rules, held: [2, 4], silent: { ownIp: '10.77.0.1' } },
      'everything here, the other node alive': { ...rules, held: [1, 2, 3, 4] },
      'shared hardware address': { ...rules, mac: '02:00:0a:4d:00:64' },
      IPv6: { ...rules, family: 'ipv6', ip: 'fd77::100', peer: { ip: 'fd77::2', hardware: '02:00:00:00:00:02' } },
    };
    const text = Object.entries(cases).map(([name, each]) => `### ${name}\n${clusterRules(each)}`);
    expectGolden('test/unit/resource-agents/clusterip/golden/rules.txt', text.join('\n'));
  });

  it('forward nothing while the peer is absent', () => {
    const { peer: _, ...alone } = rules;
    expect(clusterRules(alone)).not.toMatch(/goto peer|dup to/);
  });

  it('hash the ports if that is configured', () => {
    expect(clusterRules({ ...rules, hash: 'sourceip-sourceport' })).toContain('jhash ip saddr . th sport mod 4');
    expect(clusterRules({ ...rules, hash: 'sourceip-sourceport-destport' })).toContain(
      'jhash ip saddr . th sport . th dport mod 4',
    );
  });

  it('leave no table behind', () => {
    const tables = (text: string): string[] => [...text.matchAll(/^delete table (.*)$/gm)].map(([, table]) => table!);
    expect(tables(withoutRules(rules))).toEqual(tables(clusterRules(rules)));
  });
});
