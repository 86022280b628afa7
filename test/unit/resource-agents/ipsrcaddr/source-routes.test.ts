/** Tests which source routes IPsrcaddr plans for a given routing table. */
import { describe, expect, it } from 'vitest';
import type { NetworkAddress, NetworkLink, NetworkRoute } from '../../../../resource-agents/context.ts';
import { bytesOfAddress, textOfAddress } from '../../../../resource-agents/ipaddr/address-text.ts';
import { requestFromParameters } from '../../../../resource-agents/ipsrcaddr/parameters.ts';
import { planSourceRoutes } from '../../../../resource-agents/ipsrcaddr/source-routes.ts';

const link = (index: number, name: string, loopback = false): NetworkLink => ({
  index,
  name,
  hardware: new Uint8Array(6),
  up: true,
  loopback,
  ethernet: !loopback,
});
const links = [link(1, 'lo', true), link(2, 'eth0'), link(3, 'eth1')];
const at = (text: string, index: number): NetworkAddress => ({
  index,
  family: text.includes(':') ? 'ipv6' : 'ipv4',
  address: bytesOfAddress(text)!,
  prefixLength: 24,
  secondary: false,
});
const addresses = [at('10.77.0.1', 2), at('10.77.0.100', 2), at('10.78.0.1', 3), at('fd77::100', 2)];

/** Parses a route such as `10.77.0.0/24 eth0` or `0.0.0.0/0 eth0 via 10.77.0.254 metric 100`. */
function route(text: string): NetworkRoute {
  const [destination = '', device = '', ...rest] = text.split(' ');
  const [network = '', length = ''] = destination.split('/');
  const word = (name: string): string | undefined => rest[rest.indexOf(name) + 1 || rest.length];
  const gateway = word('via');
  return {
    family: network.includes(':') ? 'ipv6' : 'ipv4',
    destination: bytesOfAddress(network)!,
    prefixLength: Number(length),
    index: links.find(({ name }) => name === device)!.index,
    viaGateway: gateway !== undefined,
    metric: Number(word('metric') ?? 0),
    protocol: Number(word('proto') ?? 3),
    ...(gateway === undefined ? {} : { gateway: bytesOfAddress(gateway)! }),
  };
}

function planned(parameters: Record<string, string>, ...routes: readonly string[]): unknown {
  const request = requestFromParameters({ ipaddress: '10.77.0.100', ...parameters });
  if (!request.ok) return request.problem.code;
  const plan = planSourceRoutes(request.value, { links, addresses, routes: routes.map(route) });
  if (!plan.ok) return plan.problem.code;
  return plan.value.map((one) => {
    const way = one.gateway === undefined ? '' : ` via ${textOfAddress(one.gateway)}`;
    expect(textOfAddress(one.source!)).toBe(parameters['ipaddress'] ?? '10.77.0.100');
    return `${textOfAddress(one.destination)}/${one.prefixLength} ${links[one.index - 1]!.name}${way}`;
  });
}

const network = '10.77.0.0/24 eth0 proto 2';
const gateway = '0.0.0.0/0 eth0 via 10.77.0.254 metric 100';
const everywhere = [
  '0.0.0.0/1 eth0 via 10.77.0.254',
  '128.0.0.0/2 eth0 via 10.77.0.254',
  '192.0.0.0/3 eth0 via 10.77.0.254',
];

describe('source routes', () => {
  it('cover all unicast behind the gateway and the halves of the local network', () => {
    expect(planned({}, network, gateway)).toEqual(['10.77.0.0/25 eth0', '10.77.0.128/25 eth0', ...everywhere]);
  });

  it('exist for IPv6 as well', () => {
    const routes = [
      'fd77::/64 eth0 metric 256',
      '::/0 eth0 via fe80::1 metric 1024',
      'fe80::/64 eth0',
      'ff00::/8 eth0',
    ];
    expect(planned({ ipaddress: 'fd77::100' }, ...routes)).toEqual([
      'fd77::/65 eth0',
      'fd77::8000:0:0:0/65 eth0',
      '::/1 eth0 via fe80::1',
      '8000::/1 eth0 via fe80::1',
    ]);
  });

  it('follow the static routes of the device, and ignore those of other devices', () => {
    const routes = ['10.50.0.0/15 eth0 via 10.77.0.253', '10.60.0.0/16 eth1 via 10.78.0.254', '10.78.0.0/24 eth1'];
    expect(planned({}, ...routes)).toEqual(['10.50.0.0/16 eth0 via 10.77.0.253', '10.51.0.0/16 eth0 via 10.77.0.253']);
  });

  it('never draw connections away from a better route of another device', () => {
    expect(planned({}, network, gateway, '0.0.0.0/0 eth1 via 10.78.0.254 metric 50')).toEqual([
      '10.77.0.0/25 eth0',
      '10.77.0.128/25 eth0',
    ]);
  });

  it('use the gateway with the lowest metric', () => {
    expect(planned({}, '0.0.0.0/0 eth0 via 10.77.0.9 metric 200', gateway)).toEqual(everywhere);
  });

  it("skip each half that a VPN's routes cover", () => {
    const vpn = ['0.0.0.0/1 eth1 via 10.78.0.9', '128.0.0.0/1 eth1 via 10.78.0.9'];
    expect(planned({}, gateway, vpn[0]!)).toEqual(everywhere.slice(1));
    expect(planned({}, gateway, network, ...vpn)).toEqual(['10.77.0.0/25 eth0', '10.77.0.128/25 eth0']);
  });

  it('cannot override a host route', () => {
    expect(planned({}, gateway, '10.9.9.9/32 eth0 via 10.77.0.253')).toEqual(everywhere);
  });

  it('cover only the configured destination, through the route that leads there', () => {
    expect(planned({ destination: '10.50.7.1/16' }, network, gateway)).toEqual(['10.50.0.0/16 eth0 via 10.77.0.254']);
    expect(planned({ destination: '10.9.9.9' }, gateway)).toEqual(['10.9.9.9/32 eth0 via 10.77.0.254']);
    expect(planned({ destination: '10.77.0.0/24' }, network, gateway)).toHaveLength(2);
    expect(planned({ destination: '0.0.0.0/0' }, gateway)).toEqual(everywhere);
  });

  it('consider only routes with the configured protocol and metric', () => {
    expect(planned({ proto: 'kernel' }, network, gateway)).toEqual(['10.77.0.0/25 eth0', '10.77.0.128/25 eth0']);
    expect(planned({ metric: '100' }, network, gateway)).toEqual(everywhere);
  });

  it('are not possible without the address, or without any route', () => {
    expect(planned({ ipaddress: '10.77.0.101' }, gateway)).toBe('source-address-missing');
    expect(planned({}, '10.78.0.0/24 eth1')).toBe('source-route-missing');
  });

  it('cover only connected networks and the default route of a large table', () => {
    const many = Array.from({ length: 200 }, (_, number) => `10.0.${number}.0/24 eth0 via 10.77.0.253`);
    expect(planned({}, network, gateway, ...many)).toHaveLength(5);
  });
});

it("exempt single machines, which still see the node's own address", () => {
  const request = requestFromParameters({ ipaddress: '10.77.0.100' });
  const spared = ['10.77.0.2', '9.9.9.9', '10.78.0.2', 'fd77::2'].map((text) => bytesOfAddress(text)!);
  const routes = [network, gateway, '10.78.0.0/24 eth1'].map(route);
  const plan = planSourceRoutes(request.ok ? request.value : expect.fail(), { links, addresses, routes }, spared);
  const own = (plan.ok ? plan.value : []).filter((one) => one.spared === true);
  expect(
    own.map((one) => `${textOfAddress(one.destination)}/${one.prefixLength} from ${textOfAddress(one.source!)}`),
  ).toEqual(['10.77.0.2/32 from 10.77.0.1', '9.9.9.9/32 from 10.77.0.1']);
  expect(own[1]?.gateway).toEqual(bytesOfAddress('10.77.0.254'));
});

describe('parameters', () => {
  it.each([
    [{ ipaddress: '' }, 'address-missing'],
    [{ ipaddress: '10.0.0.256' }, 'address-invalid'],
    [{ destination: 'fd00::/8' }, 'source-destination-invalid'],
    [{ destination: '10.0.0.0/33' }, 'source-destination-invalid'],
    [{ destination: '10.0.0.0/8/8' }, 'source-destination-invalid'],
    [{ proto: 'static; reboot' }, 'source-parameter-invalid'],
    [{ metric: '-1' }, 'source-parameter-invalid'],
    [{ table: '99999999999' }, 'source-parameter-invalid'],
  ])('%j: %s', (parameters, code) => {
    expect(planned(parameters as Record<string, string>, gateway)).toBe(code);
  });
});
