/** Tests the warnings about ping nodes, links and resources that use an unsuitable address of the cluster itself. */
import { describe, expect, it } from 'vitest';
import { permanentAddresses } from '../../../../../src/io/netlink/machine-addresses.ts';
import { baseHaCf, parse, parseAdded, spots } from '../parsing.ts';

describe('a ping node', () => {
  it.each([
    ['127.0.0.1', 'ping-is-this-node'],
    ['192.168.1.6', 'ping-is-this-node'],
    ['node1', 'ping-is-this-node'],
    ['192.168.1.8', 'ping-is-the-other-node'],
    ['node2', 'ping-is-the-other-node'],
  ])('%s is one of the two nodes: %s', (address, code) => {
    const addressOf = (name: string) =>
      new Map([
        ['node1', '10.1.0.1'],
        ['node2', '10.1.0.2'],
      ]).get(name);
    expect(spots(parseAdded(`ping ${address}\n`, { addressOf }))).toContain(`ha.cf:7:6 ${code}`);
  });

  it('in a group is checked too, and a router gets no warning', () => {
    expect(spots(parseAdded('ping_group wan 192.168.1.1 192.168.1.8\n'))).toContain(
      'ha.cf:7:12 ping-is-the-other-node',
    );
    expect(spots(parseAdded('ping 192.168.1.1\n')).join(' ')).not.toContain('ping-is');
  });
});

describe('a service address from haresources', () => {
  const haresources = 'node1 web 192.168.1.100/24/eth0\nnode2 IPv6addr::fd00:0::9/64\n';
  const of = (line: string): string[] => spots(parse({ haCf: `${baseHaCf}${line}\n`, haresources }));

  it('gets a warning as the target of a link', () => {
    expect(of('ucast eth0 192.168.1.100')).toEqual(['ha.cf:7:12 link-to-service-address']);
    expect(of('ucast6 eth0 fd00::9')).toContain('ha.cf:7:13 link-to-service-address');
    expect(of('ucast eth0 192.168.1.9')).toEqual([]);
  });

  it('gets a warning as a ping node', () => {
    expect(of('ping 192.168.1.100')).toEqual(['ha.cf:7:6 ping-is-a-service-address']);
    expect(of('ping_group g 192.168.1.1 192.168.1.100')).toEqual(['ha.cf:7:12 ping-is-a-service-address']);
  });
});

describe('a service address', () => {
  const device = (index: number, name: string) => ({ index, name, kind: '', loopback: false, carrier: true });
  const at = (index: number, address: string) => ({ index, address, prefixLength: 24 });
  const view = {
    devices: [device(2, 'eth0'), device(3, 'eth1')],
    addresses: [
      at(2, '192.0.2.6'),
      at(2, '192.0.2.100'),
      at(2, 'fd00::100'),
      at(2, 'fd00::6'),
      at(3, '198.51.100.100'),
    ],
    routes: [{ index: 2, destination: '0.0.0.0', prefixLength: 0, viaGateway: true, metric: 0 }],
  };
  const machineAddresses = () => permanentAddresses(view);

  it.each(['192.0.2.6/24/eth0', 'IPaddr2::192.0.2.6', 'IPv6addr::fd00:0::6/64'])(
    '%s is the address of the machine itself',
    (word) => {
      const found = spots(parse({ haresources: `node1 ${word}\n` }, { machineAddresses }));
      expect(found).toContain('haresources:1:7 address-is-the-machines-own');
    },
  );

  it.each(['192.0.2.100/24/eth0', '198.51.100.100/24/eth1', 'IPv6addr::fd00::100/64'])(
    '%s may be configured while its group runs',
    (word) => {
      const found = spots(parse({ haresources: `node1 ${word}\n` }, { machineAddresses }));
      expect(found.join(' ')).not.toContain('machines-own');
    },
  );
});
