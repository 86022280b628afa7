import type { Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import type { Login } from '../../../../../src/admin/procedures/fencing/kinds/kind.ts';
import { kinds, parametersOf } from '../../../../../src/admin/procedures/fencing/kinds/kinds.ts';
import {
  devicePassword,
  type Handler,
  type MockMachine,
  proxmoxMock,
  redfishMock,
  serveMock,
} from '../../../../support/fence-devices/mocks.ts';

const orders: string[] = [];
const machines = [1, 2].map(
  (number): MockMachine => ({
    name: `vm${number}`,
    uuid: `4c4c4544-0031-3510-8052-b4c04f4e333${number}`,
    mac: `bc:24:11:00:00:0${number}`,
    isOn: () => true,
    switchTo: (order) => orders.push(`${order} vm${number}`),
  }),
);
let server: Server;

afterEach(() => {
  server.close();
  orders.length = 0;
});

async function serve(handler: Handler, user: string): Promise<Login> {
  server = await serveMock(handler, '127.0.0.1', 0);
  const { port } = server.address() as AddressInfo;
  return { host: '127.0.0.1', port, user, secret: { password: devicePassword }, isInsecure: true, folder: '/f' };
}

describe.each([
  ['redfish', redfishMock, '', '/redfish/v1/Systems/0', { systems_uri: '/redfish/v1/Systems/0' }],
  ['proxmox', proxmoxMock, '@pve', '101', { pve_node_auto: '1', pcmk_host_map: 'node1:101' }],
] as const)('a mock of %s', (name, mock, realm, handle, parameters) => {
  const kind = kinds[name];
  const first = { handle, uuid: machines[0]!.uuid, macs: [] };

  it('lists its machines for a password with special characters, and switches nothing', async () => {
    const login = await serve(mock(machines), `admin${realm}`);
    expect(await kind.list(login)).toMatchObject({
      value: [{ handle, uuid: first.uuid }, { uuid: machines[1]!.uuid }],
    });
    expect(await kind.isReadOnly(login, first)).toBe(false);
    expect(orders).toEqual([]);
  });

  it('resets only the chosen machine', async () => {
    expect(await kind.restart(await serve(mock(machines), `admin${realm}`), first)).toMatchObject({ ok: true });
    expect(orders).toEqual(['reset vm1']);
  });

  it.each(['viewer', 'hidden'])('shows that the account %s is read-only', async (user) => {
    const login = await serve(mock(machines), user + realm);
    expect(await kind.isReadOnly(login, first)).toBe(true);
    expect(await kind.restart(login, first)).toMatchObject({
      problem: { fields: { detail: expect.stringContaining('403') } },
    });
  });

  it('gets no password while its certificate is not trusted', async () => {
    const login = await serve(() => [orders.push('request')], `admin${realm}`);
    expect(await kind.list({ ...login, isInsecure: false })).toMatchObject({
      problem: { code: 'fencing-certificate' },
    });
    expect(orders).toEqual([]);
  });

  it.each([
    ['a wrong password', mock(machines), 'refuses the user'],
    ['another web server', (() => [200, 'Welcome']) satisfies Handler, 'not what this kind of device sends'],
  ])('is reported with the cause for %s', async (_, handler, detail) => {
    const login = { ...(await serve(handler, `admin${realm}`)), secret: { password: 'wrong' } };
    expect(await kind.list(login)).toMatchObject({ problem: { fields: { detail: expect.stringContaining(detail) } } });
  });

  it('gets parameters that select the machine, without the password', async () => {
    const login = { ...(await serve(mock(machines), 'admin')), isInsecure: false };
    const values = parametersOf(name, login, first, 'node1');
    expect(values).toMatchObject({ ...parameters, ip: '127.0.0.1', ipport: String(login.port) });
    expect(Object.entries(values).join()).not.toMatch(/Kx9|ssl_insecure/);
  });
});

describe('an unusual Redfish BMC', () => {
  const { redfish } = kinds;
  const first = { handle: '/redfish/v1/Systems/0', uuid: machines[0]!.uuid, macs: [] };
  const usual = redfishMock(machines);

  async function redirecting(handler: Handler, locationOf: (path: string) => string): Promise<Login> {
    const login = await serve(handler, 'admin');
    server.prependListener('request', ({ url = '' }, response) => response.setHeader('location', locationOf(url)));
    return login;
  }

  // ansible/ansible#48296, PegaProx/project-pegaprox#609
  it.each([301, 308])('is listed and reset although it answers %i to a path without a final slash', async (status) => {
    const handler: Handler = (request, body) =>
      request.url?.endsWith('/') ? usual(Object.assign(request, { url: request.url.slice(0, -1) }), body) : [status];
    const login = await redirecting(handler, (path) => `${path}/`);
    expect(await redfish.list(login)).toMatchObject({ value: [first, { uuid: machines[1]!.uuid }] });
    expect(await redfish.restart(login, first)).toMatchObject({ ok: true });
    expect(orders).toEqual(['reset vm1']);
  });

  it.each([
    ['to another page', () => '/login/', ['/redfish/v1/Systems']],
    ['without end', (path: string) => `${path}/`, ['/redfish/v1/Systems', '/redfish/v1/Systems/']],
  ])('is not followed if it redirects %s', async (_, locationOf, expected) => {
    const paths: unknown[] = [];
    const handler: Handler = ({ url }) => {
      paths.push(url);
      return [302];
    };
    expect(await redfish.list(await redirecting(handler, locationOf))).toMatchObject({
      problem: { fields: { detail: expect.stringContaining('HTTP status 302') } },
    });
    expect(paths).toEqual(expected);
  });

  // ibm-openbmc/bmcweb#157
  it.each([
    ['gets a power cycle if it lacks ForceRestart', 400, ['ForceRestart', 'PowerCycle'], true],
    ['gets no second reset after an error of its own', 500, ['ForceRestart'], false],
  ])('%s', async (_, status, expected, ok) => {
    const handler: Handler = (request, body) => {
      if (request.method === 'GET') return usual(request, body);
      orders.push(JSON.parse(body).ResetType);
      return [orders.at(-1) === 'PowerCycle' ? 200 : status];
    };
    expect(await redfish.restart(await serve(handler, 'admin'), first)).toMatchObject({ ok });
    expect(orders).toEqual(expected);
  });

  // dsx-ai-factory/infra-controller#6137
  it('has its IPv6 address in brackets, because the agent puts it into a URL', async () => {
    const login = { ...(await serve(usual, 'admin')), host: 'fd00::1' };
    expect(parametersOf('redfish', login, first, 'node1')).toMatchObject({ ip: '[fd00::1]' });
  });
});
