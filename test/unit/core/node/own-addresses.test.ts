import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import { addressesToAdvertise } from '../../../../src/core/node/own-addresses.ts';
import { LoneNode, vip } from './lone-node.ts';

const own = ['192.0.2.1', '192.0.2.100', '2001:db8::1', '2001:db8::100', 'fe80::1', '127.0.0.1', '198.51.100.1'];

function nodeWith(...resources: readonly (readonly string[])[]): LoneNode {
  const group = {
    ...vip,
    key: groupKey('addresses'),
    resources: nonEmpty(
      resources.map(([type = '', ...args]) => ({
        written: [type, ...args].join('::'),
        kind: 'script' as const,
        type,
        args,
      })),
    ),
  };
  const node = new LoneNode({ groups: [group] }).boot();
  node.dispatch({ type: 'ownAddresses', port: 694, addresses: own });
  return node;
}

const told = (node: LoneNode): string[] => addressesToAdvertise(node.state).split(' ');

describe('the addresses that a node advertises', () => {
  it('are the port and every address that another machine can reach', () => {
    const node = nodeWith(['web']);
    expect(told(node)).toEqual(['694', ...own.filter((address) => !/^(fe80|127)/.test(address))]);
  });

  it('never include a service address, whatever its agent and spelling', () => {
    for (const resources of [
      [
        ['IPaddr', '192.0.2.100/24/eth0'],
        ['IPv6addr', '2001:DB8', '0100/64/eth0'],
      ],
      [
        ['IPaddr2', '192.0.2.100'],
        ['IPv6addr', '2001:db8:0:0:0:0:0:100'],
      ],
      [
        ['portblock', 'tcp', '80', 'block', 'ip=192.0.2.100'],
        ['anything', 'address=2001:db8::100,x'],
      ],
    ]) {
      const node = nodeWith(...resources);
      expect(told(node), JSON.stringify(resources)).toEqual(['694', '192.0.2.1', '2001:db8::1', '198.51.100.1']);
    }
  });

  it('exclude the address of a removed group, which may still be configured', () => {
    const node = nodeWith(['IPaddr', '192.0.2.100']);
    const { self: _self, peer: _peer, uuid: _uuid, ...settings } = node.state.options;
    node.dispatch({ type: 'reconfigure', settings: { ...settings, groups: [vip] } });
    node.dispatch({ type: 'ownAddresses', port: 694, addresses: own });
    expect(told(node)).not.toContain('192.0.2.100');
  });
});
