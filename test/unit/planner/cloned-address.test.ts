import { describe, expect, it } from 'vitest';
import { parametersFromArguments, partFromParameters } from '../../../resource-agents/clusterip/parameters.ts';
import { clonedAddress } from '../../../src/planner/cloned-address.ts';

const stock = { class: 'ocf', provider: 'heartbeat', type: 'IPaddr2' };
const own = { class: 'ocf', provider: 'pairbeat', type: 'CLUSTERIP' };
const place = { ip: '192.168.1.100', cidr_netmask: '24', nic: 'eth0' };
const cloneMeta = (clone: number, clone_max = 2) => ({
  globally_unique: 'true',
  clone: String(clone),
  clone_max: String(clone_max),
});

describe('an address in a globally unique clone', () => {
  it.each([
    ['shares of one address, the first with the director', stock, {}, 0, '2::sourceip-sourceport::share=1+director'],
    ['the others without', stock, {}, 1, '2::sourceip-sourceport::share=2'],
    ['divided as the parameters say', stock, { clusterip_hash: 'sourceip' }, 1, '2::sourceip::share=2'],
    [
      'with a shared hardware address there is no director',
      stock,
      { mac: '02:00:00:00:00:01' },
      0,
      '2::sourceip-sourceport::mac=02:00:00:00:00:01::share=1',
    ],
    ['the own agent', own, {}, 0, '2::sourceip::share=1+director'],
    ['what has no meaning there', stock, { arp_count: '3' }, 1, '2::sourceip-sourceport::share=2'],
  ])('%s', (_, agent, more, number, expected) => {
    const found = clonedAddress(agent, { ...place, ...more }, cloneMeta(number));
    expect(found).toEqual({ clusterAddress: `192.168.1.100/24/eth0::${expected}` });
    const parameters = parametersFromArguments(found!.clusterAddress!.split('::'));
    if (!parameters.ok) throw new Error(JSON.stringify(parameters.problem));
    const request = partFromParameters(parameters.value);
    expect(request).toMatchObject({ ok: true, value: { shares: 2, part: number + 1 } });
    expect(request.ok && request.value.leads === true).toBe(expected.endsWith('director'));
  });

  it('is an address for each instance with unique_clone_address', () => {
    const parameter = { ...place, ip: '192.168.1.255', unique_clone_address: 'true' };
    expect(clonedAddress(stock, parameter, cloneMeta(0))).toEqual({ address: '192.168.1.255/24/eth0' });
    expect(clonedAddress(stock, parameter, cloneMeta(1))).toEqual({ address: '192.168.2.0/24/eth0' });
  });

  it.each([
    ['an anonymous clone', stock, place, { ...cloneMeta(0), globally_unique: 'false' }],
    ['no clone', stock, place, {}],
    ['a single instance', stock, place, cloneMeta(0, 1)],
    ['more than the own agent can do', stock, { ...place, lvs_support: 'true' }, cloneMeta(0)],
    ['another agent', { ...stock, type: 'Dummy' }, place, cloneMeta(0)],
  ])('is left as it is: %s', (_, agent, parameters, clone) => {
    expect(clonedAddress(agent, parameters, clone)).toBeUndefined();
  });
});
